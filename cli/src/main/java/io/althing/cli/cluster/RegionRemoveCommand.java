package io.althing.cli.cluster;

import io.althing.answer.RegionStatus;
import io.althing.cli.view.Members;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.GitIgnore;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.TrustChange;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "remove", description = "Retire a drained or absent region: its nodes, its wave and its cosigner. Repeat the command to go on after a failure.")
final class RegionRemoveCommand extends GuidedCommand {
    @Parameters(paramLabel = "REGION")
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private Region region;

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "why; kept in the audit log")
    private String reason = "";

    @Option(names = "--accept-loss", description = "also if no other region holds the files of a version, or recorded requests")
    private boolean acceptLoss;

    @Override
    int guide() throws IOException, ConfigException, InterruptedException {
        ClusterHome home = cluster.directory().required();
        var members = new Members(cluster, "admin");
        members.avoid(region);
        // whether the global policy can do without the region depends on which others stay
        try (var _ = takeTurn()) {
            takeOut(home, members);
        }
        spreadTrust(members);
        return cluster.print(JsonNodes.object().put("region", region.value()).put("trustPolicy", home.trust().newest()),
                (json, out) -> out.println(
                        region + " is removed; stop its processes and erase its machines, which hold the log's key"));
    }

    private void takeOut(ClusterHome home, Members members) throws IOException, ConfigException, InterruptedException {
        Path key = home.key(region.value());
        Path retired = home.key(region + ".removed");
        var waves = new Waves(cluster, members);
        waves.requireDispensable(region);
        Optional<RegionStatus> known = members.findRegion(region);
        if (known.isPresent()) {
            leave(members, known.get());
        } else if ((!Files.exists(key) && !Files.exists(retired)) || ClusterHome.isTaken(region)) {
            throw UserError.notFound(
                    "there is no region " + region + "; `althing region list` shows them");
        }
        // before anything that waits or may be refused: `region add` would take the keys of the retired machines for the new region's
        if (Files.exists(key)) {
            GitIgnore.file(retired);
            Files.move(key, retired, StandardCopyOption.REPLACE_EXISTING);
        }
        if (home.trust().cosigner(region).isPresent()) {
            new TrustChange(home.path()).write(new TrustChange.Step.Remove(region));
        }
        home.unlist(region);
        waves.change(region, text -> Waves.without(text, region));
    }

    private void requireOutOfService(RegionStatus known) {
        if (!known.absent()
                && !(known.held() && known.served().isEmpty())) {
            throw new UserError(ExitCode.REFUSED, region + " is in service. First: althing region drain " + region
                    + " --reason TEXT; if its machines are gone: althing region absent " + region + " --reason TEXT");
        }
    }

    /** The registry refuses these, too, but the region's nodes are out by the time it is asked. */
    private void requireRemovable(Members members, RegionStatus known) {
        requireOutOfService(known);
        if (!known.absent()
                && members.regions().stream().allMatch(other -> other.absent() || other.region().equals(region))) {
            throw new UserError(ExitCode.REFUSED, region
                    + " is the only region that is not absent, so it cannot be removed; `althing region list` says how the others return");
        }
    }

    private void leave(Members members, RegionStatus known) throws InterruptedException {
        requireRemovable(members, known);
        beforeEachStep(() -> members.findRegion(region).ifPresent(now -> requireRemovable(members, now)));
        List<Genesis.Member> voters = members.all().stream()
                .filter(member -> !member.region().equals(region) && members.votes(member))
                .toList();
        if (voters.size() < 2
                && members.in(region).stream().anyMatch(members::votes)) {
            throw new UserError(ExitCode.REFUSED, "without " + region
                    + " fewer than two voters would remain. Add one first: althing cluster add NODE.REGION@HOST:PORT");
        }
        long running = voters.stream().filter(members::follows).count();
        if (2 * running <= voters.size()) {
            throw new UserError(ExitCode.REFUSED, "without " + region + " the cluster would have no quorum: " + running
                    + " of " + voters.size()
                    + " other voters answer and hear the leader. Start, reconnect or replace the rest first");
        }
        // those that run go last: the quorum may need them until then
        var byRunning = members.in(region).stream().collect(Collectors.partitioningBy(members::follows));
        for (Genesis.Member member : Stream.of(false, true).map(byRunning::get).flatMap(List::stream).toList()) {
            remove(members, member, acceptLoss);
        }
        members.change(ApiRequest.post("/v1/regions/" + region + "/remove", JsonNodes.object().put("reason", reason)));
    }
}
