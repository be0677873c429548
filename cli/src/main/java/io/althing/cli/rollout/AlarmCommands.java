package io.althing.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Views;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.registry.Alarm;
import io.althing.registry.values.ModelName;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "alarm", mixinStandardHelpOptions = true, description = "See which stable versions have got worse than their own past, or accept that as normal.")
public final class AlarmCommands {
    static final String PATH = "/v1/alarms";

    @Command(description = "List the open alarms.")
    int list(@Mixin ClusterOptions cluster) {
        return cluster.printItems(cluster.reader().need(ApiRequest.get(PATH)).json(), Alarm.class, (alarms, out) -> {
            print(alarms, out);
            if (alarms.isEmpty()) {
                out.println("no alarms");
            }
        });
    }

    @Command(description = "Accept a model's present state as normal. Its alarms end, and the regions learn those metrics anew.")
    int accept(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Option(names = "--regions", paramLabel = "REGION,…", description = "only these regions (default: all)") Optional<String> regions,
            @Option(names = "--metric", paramLabel = "METRIC", description = "errors, latency, accuracy or drift (default: all)") Optional<String> metric,
            @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "why; kept in the audit log") String reason) {
        ObjectNode body = JsonNodes.object().put("reason", reason);
        metric.ifPresent(name -> body.put("metric", name));
        regions.stream().flatMap(names -> Stream.of(names.split(",", -1))).map(String::strip)
                .forEach(body.putArray("regions")::add);
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/alarms/accept", body)
                .withKey(UUID.randomUUID().toString());
        return cluster.printItems(cluster.client("operator").need(call).json(), Alarm.class, (alarms, out) -> {
            out.println(alarms.isEmpty()
                    ? "accepted; " + model + " has no alarm now"
                    : "accepted; these alarms remain:");
            print(alarms, out);
        });
    }

    static void print(List<Alarm> alarms, PrintWriter out) {
        alarms.forEach(alarm -> out.println("alarm: " + alarm.model() + " " + alarm.version() + " has degraded in "
                + alarm.region() + " since " + alarm.since() + ": " + Views.oneLine(alarm.basis())));
    }
}
