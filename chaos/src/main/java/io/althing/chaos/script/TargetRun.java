package io.althing.chaos.script;

import io.althing.chaos.arena.Gateways;
import io.althing.chaos.arena.ServedModel;
import io.althing.chaos.check.CheckResult;
import io.althing.chaos.cluster.Waiting;
import io.althing.chaos.fault.Faults;
import io.althing.chaos.history.History;
import io.althing.chaos.history.Line;
import io.althing.chaos.history.RolloutLine;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.web.Http;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One run on a cluster of somebody's own. It cleans up however it ends, also after Ctrl-C and SIGTERM. */
final class TargetRun {

    private static final String CHECK = "cleaned-up";

    private final TargetConfig config;
    private final ApiClient client;
    private final TargetArena arena;
    private final TargetModel model;
    private final Runner runner;
    private final List<String> inactiveBefore;
    private final List<String> left = new ArrayList<>();
    private boolean cleaned;

    TargetRun(TargetConfig config, ApiClient client, Runner runner) {
        this.config = config;
        this.client = client;
        this.runner = runner;
        long entries = client.need(ApiRequest.get("/v1/cluster")).json().path("auditSize").asLong();
        this.arena = new TargetArena(config, client, Math.max(0, entries - 1));
        this.model = new TargetModel(client, config.model());
        this.inactiveBefore = inactive(client);
    }

    /** @throws UserError naming everything that is missing, before anything is changed */
    static DrillReport run(Path file, DrillScript script, boolean dangerous, Runner runner)
            throws IOException, InterruptedException {
        TargetConfig config = TargetConfig.read(file);
        try (HttpClient http = Http.client(Duration.ofSeconds(10), config.tls())) {
            ApiClient client = config.client(http);
            List<String> missing = TargetFit.missing(config, script, client, dangerous);
            if (!missing.isEmpty()) {
                throw UserError.usage("this drill cannot run on " + file + ":\n  " + String.join("\n  ", missing));
            }
            return new TargetRun(config, client, runner).judged(script);
        }
    }

    private DrillReport judged(DrillScript script) throws IOException, InterruptedException {
        var hook = new Thread(() -> cleanUp(script), "drill clean-up");
        Runtime.getRuntime().addShutdownHook(hook);
        History history;
        try {
            history = record(script);
        } catch (IOException commandFailed) {
            throw new UserError(ExitCode.REFUSED, "the drill failed: " + commandFailed.getMessage(), commandFailed);
        } finally {
            cleanUp(script);
            remove(hook);
        }
        return runner.judged(script, history, canaries(script, history), BadVersions.caught(history), left.isEmpty()
                ? new CheckResult(CHECK, CheckResult.Standing.HELD,
                        List.of("every fault is healed, and " + config.model() + " is not served"))
                : new CheckResult(CHECK, CheckResult.Standing.BROKEN, left));
    }

    /** Without a canary the checks of rollouts pass with nothing to judge. */
    static CheckResult canaries(DrillScript script, History history) {
        String check = "canaries-served";
        if (script.load().rollouts().isEmpty()) {
            return new CheckResult(check, CheckResult.Standing.SKIPPED, List.of("the drill has no rollouts"));
        }
        List<String> versions = history.all(RolloutLine.Gateway.class).stream().map(RolloutLine.Gateway::canary)
                .filter(version -> !version.isEmpty()).distinct().toList();
        return versions.isEmpty()
                ? new CheckResult(check, CheckResult.Standing.UNKNOWN,
                        List.of("no canary got traffic; see `althing rollout list`, or give a longer --duration"))
                : new CheckResult(check, CheckResult.Standing.HELD, versions);
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            throw new UserError(ExitCode.REFUSED, "the drill was stopped", shuttingDown);
        }
    }

    private History record(DrillScript script) throws IOException, InterruptedException {
        String mark = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
        runner.say().accept("preparing the model " + config.model());
        ServedModel served = ServedModel.train().named(config.model(), mark);
        Optional<TargetPolicies> policies = script.load().rollouts()
                .map(wanted -> TargetPolicies.read(client, config.model()));
        Optional<DrillRun.Serving> serving = policies
                .map(active -> new DrillRun.Serving(served, new TargetAgents(config, client, active)));
        prepare(served, serving);
        List<Line.Unseen> unseen = new ArrayList<>(TargetAgents.unseen(config, client, script));
        policies.map(TargetPolicies::unseen).ifPresent(unseen::addAll);
        History history = new DrillRun(script, new DrillRun.Draw(runner.seed(), mark), runner.say()).run(arena,
                serving);
        return new History(Stream.<Line>concat(history.lines().stream(), unseen.stream()).toList());
    }

    void prepare(ServedModel served, Optional<DrillRun.Serving> serving)
            throws InterruptedException {
        ApiClient admin = arena.admin();
        model.clear();
        model.create(served);
        if (serving.isPresent()) {
            served.registerFirst(admin);
            startFirst(served, serving.get().gateways());
            served.awaitFirst(serving.get().gateways());
        }
    }

    /** Never beside the clean-up, which would miss a rollout that starts after it. A closed arena gives no client. */
    private synchronized void startFirst(ServedModel served, Gateways gateways) throws InterruptedException {
        served.startFirst(arena.admin(), gateways);
    }

    synchronized void cleanUp(DrillScript script) {
        if (cleaned) {
            return;
        }
        cleaned = true;
        runner.say().accept("healing, and taking " + config.model() + " out of service");
        left.addAll(arena.undo());
        try {
            Waiting.until("the cluster has a quorum", Duration.ofMinutes(2), this::hasQuorum);
            model.clear();
            if (!script.timeline().stream().map(DrillScript.Step::fault).allMatch(Faults::gentle)) {
                left.addAll(dropped(client, inactiveBefore));
            }
        } catch (UserError | InterruptedException e) {
            left.add("run `althing model stop " + config.model() + " --reason drill`: " + e.getMessage());
        }
        left.forEach(what -> runner.say().accept("left for you: " + what));
    }

    private static List<String> inactive(ApiClient client) {
        return Listing.all(client, "/v1/regions").path("items").valueStream()
                .filter(region -> region.path("absent").asBoolean() || region.path("paused").asBoolean())
                .map(region -> region.path("region").asText()).toList();
    }

    /** A region that a fault has made absent returns on hold, and later rollouts of every model leave it out. */
    static List<String> dropped(ApiClient client, List<String> before) {
        return inactive(client).stream().filter(region -> !before.contains(region))
                .map(region -> region + " became absent or was held during the drill, and takes part in no rollout;"
                        + " see `althing region list`, then run `althing region release " + region + "`")
                .toList();
    }

    private boolean hasQuorum() {
        try {
            return client.send(ApiRequest.get("/v1/regions")).ok();
        } catch (UserError unreachable) {
            return false;
        }
    }
}
