package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.registry.Region;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code althing region drain}. */
@Command(name = "drain", description = "Take a region out of service: holds it, waits until its users have left, and stops its models. Repeat the command to go on after a failure.")
final class RegionDrainCommand extends GuidedCommand {
    @Parameters(paramLabel = "REGION")
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private Region region;

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "why; kept in the audit log")
    private String reason = "";

    @Option(names = "--at-most", paramLabel = "RATE", description = "requests a second that may be left, such as those of probes; they fail afterwards (default: 0)")
    private double atMost;

    @Override
    int guide() throws InterruptedException {
        if (Double.isNaN(atMost) || atMost < 0) {
            throw UserError.usage("--at-most must be 0 or more requests a second");
        }
        var members = new Members(cluster, "operator");
        String path = "/v1/regions/" + region;
        if (!members.get(path).path("paused").asBoolean()) {
            members.change(ApiRequest.post(path + "/hold", JsonNodes.object().put("reason", reason)));
            cluster.progress(region + " is on hold");
        }
        await(() -> served(members.get(path)).isEmpty() ? Optional.empty() : users(members));
        for (String model : served(members.get(path))) {
            ObjectNode body = JsonNodes.object().put("reason", reason);
            body.putArray("regions").add(region.value());
            members.change(ApiRequest.post("/v1/models/" + model + "/stop", body));
            cluster.progress(model + " is stopped in " + region);
        }
        until(region + " to confirm that it serves nothing", () -> members.get(path).path("serving").valueStream()
                .noneMatch(target -> target.path("actual").has("stable")));
        return cluster.print(members.get(path),
                (json, out) -> out.println(region + " is drained. To retire it: althing region remove " + region
                        + " --reason TEXT; to use it again: althing region release " + region));
    }

    /** The models that a region is meant to serve. */
    static List<String> served(JsonNode region) {
        return region.path("serving").valueStream().filter(target -> target.has("stable"))
                .map(target -> Views.text(target, "model")).toList();
    }

    private Optional<String> users(Members members) {
        List<JsonNode> agents = members.in(region).stream().flatMap(member -> members.agents(member).stream())
                .distinct().toList();
        if (agents.isEmpty()) {
            return Optional.of("an agent of " + region
                    + " to report its traffic. If its machines are gone, it needs no draining: althing region absent "
                    + region + " --reason TEXT");
        }
        double rate = Members.requestsPerSecond(agents);
        return rate <= atMost
                ? Optional.empty()
                : Optional.of(String.format(Locale.ROOT,
                        "you to send the users of %s elsewhere; it had %.2f requests/s in the last minute", region,
                        rate));
    }
}
