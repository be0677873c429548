package io.althing.cli.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.AgentPage;
import io.althing.answer.RolloutStatus;
import io.althing.answer.VersionStatus;
import io.althing.cli.catalog.QuarantineWarning;
import io.althing.cli.catalog.RollbackNews;
import io.althing.cli.catalog.Withdrawal;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.FormerNames;
import io.althing.cli.view.RolloutShares;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.history.SuccessRate;
import io.althing.registry.RegionRollout;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rollout", mixinStandardHelpOptions = true, addMethodSubcommands = false, description = "Request, watch and steer rollouts.")
public final class RolloutCommands {
    private static final int MOST_DAYS = 3650;
    private static final String REVISION = "only if the rollout is still at this revision, which `rollout show` prints";
    private static final int APPROVAL_TRIES = 10;

    private final InstantSource clock = InstantSource.system();

    /** What a rollout is of. */
    static final class Request {
        @Parameters(index = "0", paramLabel = "MODEL", arity = "0..1")
        private Optional<ModelName> model = Optional.empty();

        @Parameters(index = "1", paramLabel = "VERSION", arity = "0..1")
        private Optional<VersionId> version = Optional.empty();

        @Option(names = {"-f",
                "--file"}, paramLabel = "FILE", description = "a file of the kind Rollout, in place of MODEL and VERSION; a file starts one rollout, however often it is given")
        private Optional<Path> file = Optional.empty();

        @Option(names = "--regions", split = ",", paramLabel = "REGION,…", description = "only these regions (default: all that are neither absent nor on hold)")
        private List<Region> regions = List.of();

        @Option(names = "--reason", defaultValue = "", description = "why; kept in the audit log")
        private String reason = "";

        @Option(names = "--urgent", description = "once it is approved, give all users the version at once, past steps, pauses, waves and windows; needs --reason")
        private boolean urgent;

        @Option(names = "--despite-quarantine", description = "even if the version is quarantined; needs --reason")
        private boolean despiteQuarantine;

        /** The file, once it has been read; a pipe can be read only once. */
        private Optional<FileRollout> sent = Optional.empty();
        /** Whether the file had started its rollout before. */
        private boolean repeat;

        /** Requests it; the rollout. */
        private Decoded<Rollout> send(ClusterOptions cluster, ApiClient operator) {
            if (file.isPresent() && model.isEmpty() && regions.isEmpty() && reason.isEmpty() && !urgent
                    && !despiteQuarantine) {
                FileRollout named = FileRollout.read(file.get());
                sent = Optional.of(named);
                return named.startedInAnyLayout(operator).map(before -> repeated(cluster, named, operator, before))
                        .orElseGet(() -> start(cluster, named, operator));
            }
            if (file.isPresent() || version.isEmpty()) {
                throw UserError.usage("name MODEL and VERSION, or -f FILE alone, which says all that is to be known");
            }
            ObjectNode body = JsonNodes.object().put("model", model.orElseThrow().value())
                    .put("version", version.get().value()).put("reason", reason);
            regions.forEach(region -> body.withArray("regions").add(region.value()));
            if (urgent) {
                body.put("urgent", true);
            }
            if (despiteQuarantine) {
                body.put("despiteQuarantine", true);
            }
            return operator.need(ApiRequest.post("/v1/rollouts", body).withKey(UUID.randomUUID().toString()))
                    .decoded(Rollout.class);
        }

        private Decoded<Rollout> repeated(ClusterOptions cluster, FileRollout named, ApiClient operator,
                Decoded<Rollout> before) {
            repeat = true;
            if (!cluster.json()) {
                cluster.progress("nothing was started, since this file has started its rollout before;"
                        + " to start another: " + named.command());
            }
            if (!named.isRegistered(operator)) {
                cluster.progress("warning: " + named.asked().model() + " " + named.asked().version()
                        + " was deleted or renamed since");
            }
            return RolloutResult.failed(operator, before.value())
                    ? named.latestAttempt(operator).orElse(before)
                    : before;
        }

        private Decoded<Rollout> start(ClusterOptions cluster, FileRollout named, ApiClient operator) {
            Optional<String> quarantine = named.quarantine(operator);
            if (quarantine.isPresent() && !named.overridesQuarantine(operator)) {
                throw new UserError(ExitCode.REFUSED, named.path() + " " + named.heldBy(quarantine.get()));
            }
            List<Region> stopped = named.stoppedSinceRegistration(operator);
            if (!stopped.isEmpty()) {
                throw new UserError(ExitCode.REFUSED,
                        named.path() + " " + named.heldByStop(stopped, "run `" + named.command() + "`"));
            }
            try {
                Decoded<Rollout> rollout = named.start(operator);
                if (named.asked().regions().isEmpty()) {
                    RolloutWarnings.ofIdleRegions(cluster, operator);
                }
                return rollout;
            } catch (ApiProblemException e) {
                // another job may have sent the file at the same moment
                Optional<Decoded<Rollout>> other = e.exitCode() == ExitCode.REFUSED && !e.problem().saysNothing()
                        ? named.started(operator)
                        : Optional.empty();
                return repeated(cluster, named, operator, other.orElseThrow(() -> e));
            }
        }
    }

    @Command(description = "Request a rollout of a version.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            "1:refused; with --file also if that file's rollout has failed, or one of its regions has stopped the model since; with --watch as for rollout watch",
            "4:with --watch: the cluster or the token was lost after the request. The rollout goes on"})
    int start(@Mixin ClusterOptions cluster, @Mixin Request request,
            @Option(names = "--watch", description = "show its progress, as `althing rollout watch` does") boolean watch) {
        ApiClient operator = cluster.client("operator");
        Decoded<Rollout> requested = request.send(cluster, operator);
        Rollout rollout = requested.value();
        QuarantineWarning.print(cluster, operator, rollout);
        if (request.regions.isEmpty() && request.file.isEmpty()) {
            RolloutWarnings.ofIdleRegions(cluster, operator);
        }
        if (rollout.state() == State.AWAITING_APPROVAL) {
            RolloutWarnings.ofLaterFreezes(cluster, operator, rollout);
        }
        if (watch) {
            return new RolloutWatch(cluster, rollout.id()).runAfterRequest(operator,
                    region -> request.sent.filter(file -> file.spares(operator, region)).isPresent());
        }
        cluster.print(requested, Views::rolloutHead);
        RolloutWarnings.ofWaits(cluster, operator, rollout);
        boolean failed = request.repeat
                ? RolloutResult.failed(operator, rollout)
                : RolloutWarnings.knownToHaveFailed(cluster, operator, rollout);
        return failed ? RolloutResult.failure(cluster, rollout) : ExitCode.OK;
    }

    @Command(description = "Show a rollout's state in each region and what it waits for.")
    int show(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout) {
        ApiClient client = cluster.reader();
        Decoded<RolloutStatus> shown = client.need(ApiRequest.get("/v1/rollouts/" + rollout))
                .decoded(RolloutStatus.class);
        Rollout row = shown.value().rollout();
        QuarantineWarning.print(cluster, client, row);
        return cluster.print(shown, (whole, out) -> {
            RolloutShares shares = RolloutShares.readIfTold(client, row);
            List<String> left = shares.left(whole);
            if (!left.isEmpty() || !whole.regions(RegionRollout::left).isEmpty()) {
                rollback(client, rollout).ifPresent(words -> out.println(Views.oneLine(words) + "."));
            }
            Views.rollout(AgentWaits.told(client, whole), shares, out);
            if (!left.isEmpty()) {
                out.println(row.model() + " " + row.version() + " has since been rolled back, stopped or replaced in "
                        + Views.join(left) + RolloutResult.whereToLook(row));
            }
            out.println("revision " + row.revision());
            out.flush();
            whole.regions(RegionRollout::compares)
                    .forEach(region -> analyses(client, region, rollout).forEach(out::println));
        });
    }

    /** The part of a postmortem that tells of a rollback. */
    record RolledBack(Optional<String> rollback) {}

    /** Empty if the node does not say. */
    private static Optional<String> rollback(ApiClient client, RolloutId rollout) {
        try {
            ApiResponse answer = client.send(ApiRequest.get("/v1/rollouts/" + rollout + "/postmortem").briefly());
            return answer.ok() ? answer.as(RolledBack.class).rollback() : Optional.empty();
        } catch (UserError _) {
            return Optional.empty();
        }
    }

    /** What each of the region's agents says of its analysis, the leader first; nothing if they cannot be asked. */
    private static List<String> analyses(ApiClient client, Region region, RolloutId rollout) {
        List<AgentPage> agents = AgentWaits.agents(client, region);
        return agents.stream().sorted(AgentPage.LEADER_FIRST)
                .flatMap(agent -> agent.analyses().stream().filter(analysis -> analysis.rollout().equals(rollout))
                        .map(analysis -> analysis.reason() + analysis.figures()
                                .filter(figures -> !figures.isEmpty()).map("; "::concat).orElse(""))
                        .filter(reason -> !reason.isEmpty())
                        .map(reason -> region + "'s analysis" + (agents.size() > 1 ? by(agent) : "") + ": "
                                + reason))
                .toList();
    }

    private static String by(AgentPage agent) {
        return " by " + agent.name().orElse("") + " (" + agent.role().orElse("") + ")";
    }

    @Command(description = "List rollouts, the newest first.")
    int list(@Mixin ClusterOptions cluster,
            @Option(names = "--model", paramLabel = "MODEL", description = "only those of this model") Optional<ModelName> model,
            @Option(names = "--active", description = "only those still under way") boolean active) {
        ApiClient client = cluster.reader();
        String path = "/v1/rollouts?consistency=linearizable" + (active ? "&active=true" : "");
        ObjectNode rollouts = Listing.newestFirst(client, path + model.map(m -> "&model=" + m).orElse(""),
                "requestedAt");
        model.filter(_ -> !active).stream().flatMap(name -> FormerNames.of(client, name).former().stream())
                .flatMap(name -> Answers
                        .items(Listing.newestFirst(client, path + "&model=" + name.model(), "requestedAt"))
                        .filter(item -> name.includes(Answers.read(Rollout.class, item).requestedAt())))
                .forEach(rollouts.withArrayProperty("items")::add);
        // a deleted model keeps its rollouts, so only an empty list may mean a mistyped name
        model.filter(m -> Answers.items(rollouts).findAny().isEmpty()).ifPresent(cluster::readerOf);
        return cluster.printItems(rollouts, Rollout.class, (rows, out) -> Views.rollouts(rows,
                rows.stream().anyMatch(row -> row.state() == Rollout.State.RUNNING)
                        ? FreezeCommand.active(client)
                        : List.of(),
                rolledBackSince(client, model, rows), out));
    }

    /** The registry goes on calling such a rollout succeeded. None if the node does not say. */
    private static Predicate<Rollout> rolledBackSince(ApiClient client, Optional<ModelName> model, List<Rollout> rows) {
        Predicate<Rollout> succeeded = row -> row.state() == State.SUCCEEDED || row.state() == State.SUCCEEDED_PARTLY;
        if (rows.stream().noneMatch(succeeded)) {
            return succeeded;
        }
        try {
            Set<VersionRef> gone = Answers.items(VersionStatus.class, Listing.all(client,
                    "/v1/search/versions?stage=rolled-back" + model.map(name -> "&model=" + name).orElse(""), false))
                    .stream().filter(version -> version.quarantine().isPresent())
                    .map(version -> new VersionRef(version.row().model(), version.row().version()))
                    .collect(Collectors.toSet());
            return succeeded.and(row -> gone.contains(new VersionRef(row.model(), row.version())));
        } catch (UserError _) {
            return _ -> false;
        }
    }

    @Command(description = "Show a rollout's progress as it happens, until it ends or only its monitoring is left. With -o json it prints one object a line: the rollout, its events, and the rollout at its end. It outlasts a lost node or quorum.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            "0:every region of the rollout has confirmed that it serves the version",
            "1:the rollout failed, a region rolled the version back, or it has since been stopped or replaced",
            "3:no region has reported for two minutes. The rollout goes on, so run it again",
            "4:the output was closed. The rollout goes on"})
    int watch(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout,
            @Option(names = "--until-monitored", description = "also wait for the end of the monitoring") boolean untilMonitored) {
        try {
            return new RolloutWatch(cluster, rollout).run(cluster.reader(), untilMonitored);
        } catch (ApiProblemException e) {
            throw e.unreachableIfUnanswered();
        }
    }

    @Command(description = "Show what a rollout did: how it ended and who decided that, what users got, on what evidence, and what the policies could do better. Prints Markdown.")
    int postmortem(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout) {
        ApiRequest call = ApiRequest.get("/v1/rollouts/" + rollout + "/postmortem");
        if (cluster.json()) {
            cluster.write(cluster.reader().need(call).json());
        } else {
            cluster.out().print(new String(cluster.reader().need(call.with("Accept", "text/markdown")).body(),
                    StandardCharsets.UTF_8));
        }
        cluster.out().flush();
        return ExitCode.OK;
    }

    @Command(description = "Show how many rollouts and rollbacks succeeded, by model and region, beside their aims.")
    int success(@Mixin ClusterOptions cluster,
            @Option(names = "--model", paramLabel = "MODEL", description = "only of this model") Optional<ModelName> model,
            @Option(names = "--days", paramLabel = "N", defaultValue = "30", description = "what ended in the last N days (default: ${DEFAULT-VALUE})") int days) {
        if (days < 1 || days > MOST_DAYS) {
            throw UserError.usage("--days must be from 1 to " + MOST_DAYS);
        }
        String path = "/v1/success-rates?since=" + clock.instant().minus(Duration.ofDays(days))
                + model.map(m -> "&model=" + m).orElse("");
        return cluster.printItems(cluster.reader().need(ApiRequest.get(path)).json(), SuccessRate.class,
                Views::successRates);
    }

    @Command(description = "Approve a rollout, or its full promotion. Not for one's own requests.")
    int approve(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout,
            @Option(names = "--comment", defaultValue = "", description = "a comment; kept in the audit log") String comment) {
        return act(cluster, cluster.client("approver-1"), rollout, "approve",
                JsonNodes.object().put("meaning", "approve").put("comment", comment), Optional.empty());
    }

    @Command(description = "Reject a rollout that waits for approval; this ends it. If only its full promotion waits, it goes on in its steps.")
    int reject(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout,
            @Option(names = "--comment", required = true, description = "why; kept in the audit log") String comment) {
        return act(cluster, cluster.client("approver-1"), rollout, "approve",
                JsonNodes.object().put("meaning", "reject").put("comment", comment), Optional.empty());
    }

    @Command(description = "Pause a rollout. Users keep their versions, and a step that was ordered before is still carried out; the command names such regions.")
    int pause(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout,
            @Option(names = "--reason", defaultValue = "", description = "why; kept in the audit log") String reason) {
        ApiClient client = cluster.client("operator").connectedFirst();
        Decoded<Rollout> paused = stop(client, rollout, "pause", reason);
        int exit = cluster.print(paused, Views::rolloutHead);
        if (paused.value().state() != State.PAUSED) {
            cluster.progress(
                    "warning: the rollout was paused, but is " + Views.word(paused.value().state()) + " by now");
        }
        try {
            RolloutShares.read(client, paused.value()).ordered().forEach(step -> cluster.progress("warning: " + step
                    + ". Only taking the version back prevents that, and may affect other regions; see docs/explain/rollbacks.md"));
        } catch (UserError unanswered) {
            cluster.progress("warning: it could not be read whether a region still carries out a step that was ordered"
                    + " before; `althing region list` shows what is not confirmed");
        }
        return exit;
    }

    @Command(description = "Resume a paused rollout. An analysis that ran out of time goes on measuring.")
    int resume(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout,
            @Option(names = "--without-evidence", description = "a region whose analysis ran out of time takes its remaining steps without a result, up to all its users; proven harm rolls back only until the last step or a monitoring ends, which may be at once") boolean withoutEvidence,
            @Option(names = "--reason", defaultValue = "", description = "why; kept in the audit log") String reason,
            @Option(names = "--revision", paramLabel = "N", description = REVISION) Optional<Long> seen)
            throws InterruptedException {
        ObjectNode body = JsonNodes.object().put("reason", reason);
        ApiClient client = cluster.client("operator");
        Rollout resumed = withoutEvidence
                ? waive(cluster, client, rollout, body, seen)
                : change(cluster, client, rollout, "resume", body, seen);
        RolloutWarnings.awaitQuestions(client, List.of(resumed));
        RolloutWarnings.ofWaits(cluster, client, resumed);
        return ExitCode.OK;
    }

    private static Rollout waive(ClusterOptions cluster, ApiClient client, RolloutId rollout, ObjectNode body,
            Optional<Long> seen) {
        RolloutStatus before = Answers.get(client, "/v1/rollouts/" + rollout, RolloutStatus.class);
        Rollout resumed = change(cluster, client, rollout, "resume", body.put("withoutEvidence", true),
                seen.or(() -> Optional.of(before.rollout().revision())));
        if (!before.waivable().orElse(List.of()).isEmpty()) {
            cluster.progress("going on without evidence: " + Views.join(before.waivable().orElse(List.of())));
        } else if (before.waivable().isPresent()) {
            cluster.progress(
                    "this waives no further evidence. A region asks again if its time to measure has run out, or if the"
                            + " canary has got worse since it asked, there or in another region. Before you answer, read: althing rollout show "
                            + rollout);
        }
        return resumed;
    }

    @Command(description = "Pass the pauses in which a rollout waits for a person, and, with a reason, closed windows. With --full, pass all steps.")
    int promote(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout,
            @Option(names = "--reason", defaultValue = "", description = "why; kept in the audit log") String reason,
            @Option(names = "--revision", paramLabel = "N", description = REVISION) Optional<Long> seen,
            @Option(names = "--full", description = "give all users the version at once, past steps, pauses, waves and windows; needs --reason, and the policies' approvals once more") boolean full,
            @Option(names = "--despite-quarantine", description = "with --full: even if the version is quarantined") boolean despiteQuarantine) {
        if (despiteQuarantine && !full) {
            throw UserError.usage("--despite-quarantine goes with --full");
        }
        ObjectNode body = JsonNodes.object().put("reason", reason);
        return act(cluster, cluster.client("operator"), rollout, "promote",
                full ? body.put("full", true).put("despiteQuarantine", despiteQuarantine) : body, seen);
    }

    @Command(description = "End a rollout and return to the previous version; a region without one serves nothing."
            + " A rollback that is under way stands, and can still escalate.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
                    Withdrawal.EXIT_KEPT, Withdrawal.EXIT_UNCONFIRMED})
    int abort(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout,
            @Option(names = "--reason", defaultValue = "", description = "why; kept in the audit log") String reason)
            throws InterruptedException {
        ApiClient client = cluster.client("operator").connectedFirst();
        Decoded<Rollout> aborted = stop(client, rollout, "abort", reason);
        cluster.print(aborted, Views::rolloutHead);
        return new RollbackNews(client, aborted.value().model()).afterAbort(aborted.value(), cluster.toPerson())
                .exitCode();
    }

    private static int act(ClusterOptions cluster, ApiClient client, RolloutId rollout, String verb, JsonNode body,
            Optional<Long> seen) {
        RolloutWarnings.ofWaits(cluster, client, change(cluster, client, rollout, verb, body, seen));
        return ExitCode.OK;
    }

    /** Prints the changed rollout, and returns it. */
    private static Rollout change(ClusterOptions cluster, ApiClient client, RolloutId rollout, String verb,
            JsonNode body,
            Optional<Long> seen) {
        // each person's approval counts, but two people who answer the same pause must end only one
        for (int left = verb.equals("approve") ? APPROVAL_TRIES : 1;; left--) {
            Optional<RolloutStatus> before = seen.isPresent()
                    ? RolloutWarnings.shownIfReadable(client, rollout)
                    : Optional.of(Answers.get(client, "/v1/rollouts/" + rollout, RolloutStatus.class));
            ApiRequest call = verb(rollout, verb, body)
                    .ifMatch(seen.orElseGet(() -> before.orElseThrow().rollout().revision()));
            try {
                Decoded<Rollout> changed = client.need(call).decoded(Rollout.class);
                QuarantineWarning.print(cluster, client, changed.value());
                cluster.print(changed, Views::rolloutHead);
                before.ifPresent(shown -> RolloutWarnings.ofWaiver(cluster, shown));
                return changed.value();
            } catch (ApiProblemException e) {
                if (e.problem().rule().equals("not-awaiting-approval")) {
                    throw e.saying(e.problem().detail() + ", so it is too late to approve or reject it."
                            + " If users have the version, only an operator can take it back; see docs/explain/rollbacks.md");
                }
                if (!e.problem().type().equals("stale-revision")) {
                    throw e;
                }
                if (left == 1) {
                    throw e.saying(seen.map(at -> "the rollout has changed, and is no longer at revision " + at)
                            .orElse("the rollout changed at the same moment") + ", so nothing was done; look at it with"
                            + " `althing rollout show " + rollout + "`, then repeat the command if it is still needed");
                }
            }
        }
    }

    /** Stopping takes effect whatever has happened meanwhile. */
    private static Decoded<Rollout> stop(ApiClient client, RolloutId rollout, String verb, String reason) {
        ApiRequest call = verb(rollout, verb, JsonNodes.object().put("reason", reason));
        return client.need(call).decoded(Rollout.class);
    }

    private static ApiRequest verb(RolloutId rollout, String verb, JsonNode body) {
        return ApiRequest.post("/v1/rollouts/" + rollout + "/" + verb, body).withKey(UUID.randomUUID().toString());
    }
}
