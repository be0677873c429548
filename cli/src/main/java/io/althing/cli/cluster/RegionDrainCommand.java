package io.althing.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.AgentPage;
import io.althing.answer.RegionStatus;
import io.althing.cli.view.Members;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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
        if (!members.region(region).held()) {
            members.change(ApiRequest.post(path + "/hold", JsonNodes.object().put("reason", reason)));
            cluster.progress(region + " is on hold");
        }
        var _ = members.answeringOfSeveral(members.region(region));
        awaitLull(members);
        for (ModelName model : held(members).served()) {
            var _ = held(members);
            ObjectNode body = JsonNodes.object().put("reason", reason);
            body.putArray("regions").add(region.value());
            members.change(ApiRequest.post("/v1/models/" + model + "/stop", body));
            cluster.progress(model + " is stopped in " + region);
        }
        until(region + " to confirm that it serves nothing. If its machines are gone: althing region remove " + region
                + " --reason TEXT",
                () -> held(members).serving().stream().allMatch(target -> target.reportedStable().isEmpty()));
        return cluster.print(members.get(path),
                (json, out) -> out.println(region + " is drained. To retire it: althing region remove " + region
                        + " --reason TEXT; to use it again: althing region release " + region
                        + ", then a rollout of each model"));
    }

    /** The region, unless somebody has put it back into service: its users may then return at any moment. */
    private RegionStatus held(Members members) {
        RegionStatus now = members.region(region);
        if (!now.idle()) {
            throw new UserError(ExitCode.REFUSED,
                    region + " was released meanwhile, so the drain ends here. The same command holds it again");
        }
        return now;
    }

    /** A lull is watched to its end, however short the timeout: the next command would have to begin anew. */
    private void awaitLull(Members members) throws InterruptedException {
        var lull = new IdleRegionCheck(atMost);
        var idle = new AtomicBoolean();
        long began = System.nanoTime();
        for (boolean first = true;; first = false) {
            await(began, () -> {
                RegionStatus now = held(members);
                idle.set(now.served().isEmpty());
                return idle.get() ? Optional.empty() : lull.look(now, agents(members));
            });
            if (idle.get() || lull.lasts()) {
                return;
            }
            if (first) {
                cluster.progress("watching for half a minute whether users of " + region + " still come");
            }
            Thread.sleep(PAUSE);
        }
    }

    private List<AgentPage> agents(Members members) {
        List<Genesis.Member> nodes = members.in(region);
        return nodes.size() == 1
                ? members.agents(nodes.getFirst())
                : nodes.stream().flatMap(node -> members.agentsOrWarning(node).stream()).distinct().toList();
    }
}
