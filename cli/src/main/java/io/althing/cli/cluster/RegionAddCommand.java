package io.althing.cli.cluster;

import io.althing.answer.RegionStatus;
import io.althing.cli.view.Members;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.local.MachineFiles;
import io.althing.local.NewMachine;
import io.althing.node.config.KeyFiles;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.TrustChange;
import io.althing.policy.PolicyFile;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "add", description = "Add a region: makes its keys and its machine's directory, and guides you until it takes part in rollouts. Repeat the command to go on after a failure.")
final class RegionAddCommand extends JoiningCommand {
    @Parameters(paramLabel = "REGION")
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private Region region;

    @Option(names = "--reason", paramLabel = "TEXT", description = "why; kept in the audit log")
    private String reason = "";

    @Option(names = "--node", required = true, paramLabel = "NODE@HOST:PORT", description = "its first node, and the address at which the others reach it")
    private String node = "";

    @Option(names = "--policy", paramLabel = "FILE", description = "the region's policy (default: the profile 'standard')")
    private Optional<Path> policy = Optional.empty();

    @Option(names = "--wave", paramLabel = "N", description = "the wave of the global policy that it joins, from 1 (default: a new last one)")
    private Optional<Integer> wave = Optional.empty();

    @Override
    int guide() throws IOException, ConfigException, InterruptedException {
        if (ClusterHome.isTaken(region)) {
            throw UserError.usage("a region cannot be called '" + region
                    + "', which names something else in every cluster; choose another name");
        }
        Genesis.Member member = member(node, region);
        ClusterHome home = cluster.directory().required();
        var members = new Members(cluster, "admin");
        var waves = new Waves(cluster, members);
        Consumer<List<Genesis.Member>> admit = all -> {
            if (!all.contains(member)) {
                requireNoCosigner(all, region);
            }
        };
        // or another command would put the region that was just opened into a wave of its own choice
        try (var _ = takeTurn()) {
            wave.ifPresent(waves::require);
            open(home, members, member);
            admit.accept(members.all());
            place(waves);
        }
        join(members, member, admit);
        home.list(member);
        spreadTrust(members);
        awaitAgent(members, member);

        await(() -> disagreement(members).or(() -> release(members)
                ? Optional.empty()
                : Optional
                        .of("the regions to agree on the policy of " + region + "; `althing policy show` tells more")));
        awaitColdEntries(members, member);
        return done(members, region, region + " is added; its users go to "
                + home.gateway(member).getAuthority() + " once it serves their models");
    }

    private void open(ClusterHome home, Members members, Genesis.Member member) throws IOException, ConfigException {
        if (!isWritten(members, member, Optional.empty())) {
            prepare(home, members, member);
        } else if (members.findRegion(region).isEmpty()) {
            throw UserError.usage(member.node() + " was a node of " + region
                    + " before the region was removed; give --node a name that the cluster has never had");
        } else if (policy.isPresent()) {
            tooLate("--policy", member);
        }
    }

    private void place(Waves waves) throws IOException {
        wave.ifPresent(wanted -> waves.of(region).filter(is -> !is.equals(wanted))
                .ifPresent(is -> cluster.progress("--wave changes nothing: " + region + " stays in wave " + is
                        + ". To move it, change the global policy and propose it: althing policy propose FILE")));
        waves.change(region, text -> Waves.with(text, region, wave.orElse(Integer.MAX_VALUE)));
    }

    private void prepare(ClusterHome home, Members members, Genesis.Member member) throws IOException, ConfigException {
        byte[] text = policyText();
        List<Genesis.Member> running = running(members);
        Path template = template(members, region);
        // a mistyped --from must fail before the registry and the trust policy have the region
        var _ = home.owner(template);
        Path key = home.key(region.value());
        Optional<RegionStatus> known = members.findRegion(region);
        if (known.isEmpty()) {
            members.change(ApiRequest.post("/v1/regions",
                    JsonNodes.object().put("region", region.value()).put("reason", reason)
                            .put("publicKey", Files.exists(key) ? KeyFiles.publicKey(key) : KeyFiles.create(key))));
        } else if (!known.get().nodes().isEmpty() || members.policyOf(region).isPresent()
                || known.get().row().publicKeys().indexOf(KeyFiles.publicKey(key)) != 0) {
            throw new UserError(ExitCode.REFUSED, region
                    + " is a region already; `althing cluster add` and `althing cluster replace` give it a machine");
        }
        if (home.trust().cosigner(region).isEmpty()) {
            new TrustChange(home.path()).write(new TrustChange.Step.Add(region, Optional.empty()));
        }
        write(new NewMachine(home, member, template, running).asFirstOfRegion(text), member);
    }

    private byte[] policyText() {
        if (policy.isEmpty()) {
            return MachineFiles.policy(region).getBytes(StandardCharsets.UTF_8);
        }
        PolicyFile.Result read = PolicyFile.read(policy.get());
        if (read instanceof PolicyFile.Result.ForRegion own && own.policy().region().equals(region)) {
            return own.file().bytes();
        }
        throw UserError.usage(read instanceof PolicyFile.Result.Faulty faulty
                ? faulty.text()
                : policy.get() + " is not a RegionPolicy of " + region + "; set its metadata.region");
    }

    private Optional<String> disagreement(Members members) {
        Optional<RegionPolicyFile> proposed = members.policyOf(region);
        return proposed.isEmpty()
                ? Optional.of(region + "'s agent to propose its policy")
                : proposed.get().leftOut().map(out -> "you to correct policy.yaml on the new machine: " + out.why());
    }

    /** Asks only when it can succeed, since each refusal is an audit entry. A region that has served was released before: its hold is another one. */
    private boolean release(Members members) {
        RegionStatus now = members.region(region);
        long active = members.get("/v1/regions/" + region + "/view").as(RegionView.class).policySet();
        if (now.absent() || (active > 0
                && !members.get("/v1/policy-sets/" + active).as(PolicySet.class).files().containsKey(region))) {
            return false;
        }
        return !now.held() || !now.serving().isEmpty() || members
                .change(ApiRequest.post("/v1/regions/" + region + "/release", JsonNodes.object().put("reason", reason)))
                .ok();
    }
}
