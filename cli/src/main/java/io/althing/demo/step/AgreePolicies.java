package io.althing.demo.step;

import io.althing.client.ApiRequest;
import io.althing.local.GlobalPolicyProposal;
import io.althing.local.LocalCluster;
import io.althing.registry.command.Event;
import io.althing.registry.policy.PolicySet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;

/**
 * Each region's agent proposes its own file. ap-south's first one goes straight to all traffic; eu-west says no and why; ap-south
 * amends; then the set is active. The first version goes live under it.
 */
public final class AgreePolicies implements DemoStep {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long FIRST = 1;

    private final Path policies;

    /** @param policies where the regions' files are taken from */
    public AgreePolicies(Path policies) {
        this.policies = policies;
    }

    @Override
    public String name() {
        return "Agree on policies: one file a region, one rejected and amended; the first version goes live";
    }

    @Override
    public Figures run(DemoContext context) throws Exception {
        LocalCluster cluster = context.cluster();
        GlobalPolicyProposal.propose(context.as("admin"), policies.resolve("global.yaml"));
        Files.copy(policies.resolve("ap-south-rejected.yaml"), cluster.files().policy(DemoContext.AP),
                StandardCopyOption.REPLACE_EXISTING);
        cluster.startAgents();
        cluster.awaitGateways(PATIENCE);
        var rejected = context.timeline().await(Event.CandidateRejected.class, _ -> true, PATIENCE);
        PolicySet.Objection objection = objection(context);
        String words = "eu-west rejects " + objection.region() + "'s file: "
                + objection.field() + " is " + objection.value() + ", eu-west's bound is "
                + objection.bound();
        context.console().say(words);
        Figures.require(objection.region().equals(DemoContext.AP), "eu-west rejects the file of ap-south");
        replace(policies.resolve("ap-south.yaml"), cluster.files().policy(DemoContext.AP));
        var committed = context.timeline().await(Event.PolicySetActivated.class, _ -> true, PATIENCE);
        int files = context.at(DemoContext.US).need(ApiRequest.get("/v1/policy-sets/" + FIRST)).as(PolicySet.class)
                .files()
                .size();
        Figures.require(files == cluster.regions().size(), "policy set 1 holds one file of each region");
        Duration agreed = Duration.between(rejected.at(), committed.at());
        long live = Rollouts.golive(context, "v1");
        context.traffic().start();
        return new Figures().put("objection", words).put("milliseconds from rejection to agreement", agreed.toMillis())
                .put("policySet", committed.event().policySet())
                .put("milliseconds until v1 is live everywhere", live);
    }

    private static PolicySet.Objection objection(DemoContext context) throws InterruptedException {
        return context.cluster().await().value("eu-west's objection", PATIENCE,
                () -> context.timeline().find(Event.CandidateVoted.class, e -> e.vote().region().equals(DemoContext.EU))
                        .stream().flatMap(seen -> seen.event().vote().objections().stream()).findFirst());
    }

    private static void replace(Path from, Path to) throws IOException {
        Path fresh = to.resolveSibling("policy.yaml.new");
        Files.copy(from, fresh, StandardCopyOption.REPLACE_EXISTING);
        Files.move(fresh, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
