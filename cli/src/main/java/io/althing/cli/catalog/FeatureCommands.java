package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.registry.Dependency;
import io.althing.registry.ServedFeatures;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "features", mixinStandardHelpOptions = true, description = "Declare which feature sets each region's feature store serves. Rollouts need those of their version.")
public final class FeatureCommands {
    private static final String PATH = "/v1/feature-sets";

    @Command(description = "List the feature sets that regions serve.")
    int list(@Mixin ClusterOptions cluster) {
        return cluster.printItems(cluster.reader().need(ApiRequest.get(PATH)).json(), ServedFeatures.class,
                (served, out) -> table(served).print(out,
                        "no feature sets; `althing features serve NAME:VERSION` declares one"));
    }

    @Command(description = "Declare that a version of a feature set is served. Its other versions stay.")
    int serve(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "NAME:VERSION") Dependency features,
            @Option(names = "--regions", paramLabel = "REGION,…", description = "(default: all)") Optional<String> regions) {
        return change(cluster, features, "/serve", body(regions));
    }

    @Command(description = "Declare that a version of a feature set is not served. Run it before the feature store drops the version.")
    int withdraw(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "NAME:VERSION") Dependency features,
            @Option(names = "--regions", paramLabel = "REGION,…", description = "(default: all)") Optional<String> regions,
            @Option(names = "--reason", defaultValue = "", paramLabel = "TEXT", description = "why; with a reason it is withdrawn even if a served version or a rollback target needs it") String reason) {
        return change(cluster, features, "/withdraw", body(regions).put("reason", reason));
    }

    private static ObjectNode body(Optional<String> regions) {
        ObjectNode body = JsonNodes.object();
        regions.stream().flatMap(names -> Stream.of(names.split(",", -1))).map(String::strip)
                .forEach(body.putArray("regions")::add);
        return body;
    }

    private static int change(ClusterOptions cluster, Dependency features, String verb, ObjectNode body) {
        ApiRequest call = ApiRequest.post(PATH + "/" + features + verb, body).withKey(UUID.randomUUID().toString());
        return cluster.printItems(cluster.client("operator").need(call).json(), ServedFeatures.class,
                (served, out) -> table(served).print(out, "no region serves " + features));
    }

    private static TextTable table(List<ServedFeatures> served) {
        var table = new TextTable("FEATURE SET", "REGION", "SINCE", "BY");
        served.forEach(row -> table.row(row.features(), row.region(), row.since(), row.by()));
        return table;
    }
}
