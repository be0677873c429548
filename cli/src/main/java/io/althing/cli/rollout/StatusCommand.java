package io.althing.cli.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.ClusterStatus;
import io.althing.answer.RegionStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Needs;
import io.althing.cli.view.Views;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "status", description = "Show every region's node, leader, lag and what it serves, with freezes and alarms.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
        "0:every region answers and has a leader"})
public final class StatusCommand implements Callable<Integer> {
    private static final int SERVER_ERRORS = 500;
    /** So many needs, and so many rows of what is served, leave one screen. */
    private static final int NEEDS = 6;
    private static final int ROWS = 12;
    private static final Duration LATE = Duration.ofSeconds(2);
    private static final String FIGURES = "/metrics?names=althing_clock_ahead_seconds,althing_replicas_differ,"
            + "althing_disk_low,althing_disk_free_bytes";

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(names = "--all", description = "list all that needs a person, and every model")
    private boolean all;

    /** @param refused whether the node answered, and refused to tell */
    private record Failure(String error, Optional<String> cause, boolean refused) {
        JsonNode json() {
            ObjectNode json = JsonNodes.object().put("error", error);
            cause.ifPresent(why -> json.put("cause", why));
            return refused ? json.put("refused", true) : json;
        }
    }

    /**
     * What a region's node said: its status or a failure.
     *
     * @param told the same as a document
     * @param metrics its page for Prometheus
     */
    private record Node(ApiClient.Place place, Optional<ClusterStatus> status, Optional<Failure> failure, JsonNode told,
            String metrics) {
        Optional<Long> clockAheadMillis() {
            return figure(metrics, "althing_clock_ahead_seconds").map(seconds -> Math.round(1000 * seconds));
        }

        Optional<Boolean> differs() {
            return figure(metrics, "althing_replicas_differ").map(flag -> flag > 0);
        }

        Optional<Boolean> diskLow() {
            return figure(metrics, "althing_disk_low").map(flag -> flag > 0);
        }

        Optional<Long> diskFreeBytes() {
            return figure(metrics, "althing_disk_free_bytes").map(Double::longValue);
        }

        JsonNode json() {
            ObjectNode json = JsonNodes.object().put("region", place.region()).put("api", place.api().toString())
                    .set("status", told);
            clockAheadMillis().ifPresent(millis -> json.put("clockAheadMillis", millis));
            differs().ifPresent(flag -> json.put("differs", flag));
            diskLow().ifPresent(flag -> json.put("diskLow", flag));
            diskFreeBytes().ifPresent(bytes -> json.put("diskFreeBytes", bytes));
            return json;
        }
    }

    @Override
    public Integer call() {
        ApiClient client = cluster.reader();
        var asked = client.places().stream()
                .map(place -> CompletableFuture.supplyAsync(() -> ask(client, place), Thread::startVirtualThread))
                .toList();
        tellOfLate(client.places(), asked);
        List<Node> nodes = asked.stream().map(CompletableFuture::join).toList();
        // those that refused come last
        List<ApiClient.Place> answered = Stream.concat(nodes.stream().filter(node -> node.status().isPresent()),
                nodes.stream().filter(node -> node.failure().filter(Failure::refused).isPresent())).map(Node::place)
                .toList();
        if (cluster.json()) {
            cluster.write(nodes.stream().map(Node::json).toList());
        } else {
            if (!answered.isEmpty()) {
                Needs.print(Needs.of(client.asking(answered)), all ? Integer.MAX_VALUE : NEEDS, cluster.out());
            }
            print(nodes);
            if (answered.isEmpty()) {
                cluster.out().flush();
                throw new UserError(ExitCode.UNREACHABLE, "no region can be reached; is the cluster running?");
            }
            serving(client.asking(answered));
            answered.forEach(place -> SplitLines.at(client.asking(List.of(place))).forEach(cluster.out()::println));
            FreezeCommand.print(FreezeCommand.active(client.asking(answered)), cluster.out());

        }
        cluster.out().flush();
        boolean well = nodes.stream().allMatch(node -> node.status().flatMap(ClusterStatus::leader).isPresent());
        return answered.isEmpty() ? ExitCode.UNREACHABLE : well ? ExitCode.OK : ExitCode.REFUSED;
    }

    private void tellOfLate(List<ApiClient.Place> places, List<CompletableFuture<Node>> asked) {
        CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, LATE.toMillis(), TimeUnit.MILLISECONDS).join();
        IntStream.range(0, places.size()).filter(turn -> !asked.get(turn).isDone())
                .forEach(turn -> cluster.progress("waiting for " + places.get(turn).region()));
    }

    private static Node ask(ApiClient client, ApiClient.Place place) {
        try {
            ApiClient region = client.only(place.region());
            ApiResponse answer = region.need(ApiRequest.get("/v1/cluster?consistency=local"));
            return new Node(place, Optional.of(answer.as(ClusterStatus.class)), Optional.empty(), answer.json(),
                    metrics(region));
        } catch (UserError e) {
            Optional<String> cause = place.causeIn(e);
            var failure = cause.isPresent()
                    ? new Failure("cannot be reached", cause, false)
                    : new Failure(e.text().lines().findFirst().orElse(""), cause,
                            e instanceof ApiProblemException said && said.problem().status() < SERVER_ERRORS);
            return new Node(place, Optional.empty(), Optional.of(failure), failure.json(), "");
        }
    }

    /** What the alerts read; it has no figures if the node does not show them to this caller. */
    private static String metrics(ApiClient region) {
        try {
            return new String(region.send(ApiRequest.get(FIGURES)).body(), StandardCharsets.UTF_8);
        } catch (UserError e) {
            return "";
        }
    }

    private static Optional<Double> figure(String metrics, String name) {
        return Pattern.compile("^" + name + "\\S* (-?[0-9.E]+)$", Pattern.MULTILINE).matcher(metrics).results()
                .findFirst()
                .map(found -> Double.parseDouble(found.group(1)));
    }

    private void print(List<Node> nodes) {
        TextTable table = new TextTable("REGION", "API", "NODE", "ROLE", "TERM", "APPLIED", "LOG", "AUDIT ENTRIES",
                "LEVEL");
        for (Node node : nodes) {
            node.status().ifPresent(s -> table.row(node.place().region(), node.place().api(), s.node(), role(s),
                    s.term(), s.appliedIndex(), s.lastIndex(), s.auditSize(), s.featureLevel()));
            node.failure().ifPresent(failure -> table.row(node.place().region(), node.place().api(), "-",
                    (failure.refused() ? "refused: " : "down: ") + failure.error(), "-", "-", "-", "-", "-"));
        }
        table.print(cluster.out(), "no regions");
        for (Node node : nodes) {
            String name = Views.orDash(node.status().map(ClusterStatus::node));
            node.failure().flatMap(Failure::cause)
                    .ifPresent(cause -> cluster.out().println(node.place().region() + ": " + cause));
            if (node.differs().orElse(false)) {
                cluster.out().println("The data of " + name
                        + " differs from another node's, so regions may answer differently and nothing is promoted."
                        + " See AlthingReplicasDiffer in docs/MONITORING.md.");
            }
            if (node.diskLow().orElse(false)) {
                cluster.out().println("The disk of " + name + " is nearly full ("
                        + (node.diskFreeBytes().orElse(0L) >> 20) + " MiB free), so it takes only rollbacks and"
                        + " deletions. Make room, as with `althing artifact prune`.");
            }
            long ahead = node.clockAheadMillis().orElse(0L);
            if (ahead != 0) {
                cluster.out().println("The clock of " + name + " is "
                        + Math.abs(ahead) + " ms " + (ahead > 0 ? "ahead of" : "behind")
                        + " the other nodes'. A node more than 500 ms from the majority does not lead. Set the clock, and check the time service (NTP).");
            }
        }
    }

    private static String role(ClusterStatus status) {
        if (status.fenced()) {
            return "fenced";
        }
        if (status.leads()) {
            return "leader";
        }
        return status.leader().isPresent() ? "follower" : "no leader";
    }

    private void serving(ApiClient client) {
        try {
            List<RegionStatus> regions = cluster.readLocally(client, all ? "/v1/regions" : "/v1/regions?quiet=" + ROWS)
                    .items(RegionStatus.class);
            cluster.out().println();
            Views.serving(regions, all ? Integer.MAX_VALUE : ROWS, cluster.out());
        } catch (ApiProblemException e) {
            cluster.progress("what the regions serve cannot be read: " + e.text());
        }
    }
}
