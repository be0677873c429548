package io.althing.cli.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.answer.RegionStatus;
import io.althing.cli.catalog.ClusterPolicies;
import io.althing.cli.catalog.ProposedPolicy;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.RecordedRequests;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.files.EditedText;
import io.althing.local.GlobalPolicyProposal;
import io.althing.policy.EffectivePolicy;
import io.althing.policy.PolicyDoubts;
import io.althing.policy.PolicyFile;
import io.althing.policy.RolloutPreview;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "policy", mixinStandardHelpOptions = true, addMethodSubcommands = false, description = "Check, propose and show policy files.")
public final class PolicyCommands {
    private static final int MOST_USERS = 1_000_000;
    private static final String NONE_ACTIVE = "no policies are active yet, and every region must accept the first ones."
            + " Until then a model's first version reaches all users without approval, and no other is rolled out";

    private final InstantSource clock = InstantSource.system();

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec spec;

    @Command(mixinStandardHelpOptions = true, description = "Check policy files without a cluster; every fault is named with its line. With a GlobalPolicy among them they are checked together, too.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            "0:no fault, although there may be warnings", "1:a file is faulty or missing"})
    int validate(@Parameters(paramLabel = "FILE", arity = "1..*", description = "policy files") List<Path> files,
            @Option(names = "--effective", description = "print every value and where it comes from") boolean effective) {
        PrintWriter out = spec.commandLine().getOut();
        boolean good = true;
        List<PolicyFile.Result> policies = new ArrayList<>();
        for (Path file : files) {
            PolicyFile.Result read = PolicyFile.read(file);
            good &= check(file, read, effective, out);
            if (read instanceof PolicyFile.Result.ForRegion region) {
                PolicyDoubts.of(region.policy())
                        .forEach(doubt -> spec.commandLine().getErr().println(file + ": warning: " + doubt));
            }
            if (!(read instanceof PolicyFile.Result.ForRollout)) {
                policies.add(read);
            }
        }
        if (good) {
            GivenPolicies given = GivenPolicies.of(policies);
            List<String> faults = given.faults();
            given.objections().forEach(objection -> out.println(objection.text()));
            faults.forEach(fault -> out.println("together: " + fault));
            good = faults.isEmpty();
        }
        out.flush();
        return good ? ExitCode.OK : ExitCode.REFUSED;
    }

    private static boolean check(Path file, PolicyFile.Result read, boolean effective, PrintWriter out) {
        return switch (read) {
            case PolicyFile.Result.ForRegion region -> good(file, region.effective(), effective, out);
            case PolicyFile.Result.ForAll global -> good(file, global.effective(), effective, out);
            case PolicyFile.Result.ForRollout rollout -> {
                out.println(file + ": good");
                yield true;
            }
            case PolicyFile.Result.Faulty faulty -> {
                out.println(faulty.text());
                yield false;
            }
        };
    }

    private static boolean good(Path file, EffectivePolicy policy, boolean effective, PrintWriter out) {
        out.println(file + ": good");
        if (effective) {
            out.println(policy.text());
        }
        return true;
    }

    @Command(description = "Propose the global policy file. A region's own file is proposed by its agent.")
    int propose(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "FILE", description = "the file of the kind GlobalPolicy") Path file) {
        GlobalPolicyProposal.propose(cluster.client("admin"), file);
        return cluster.print(JsonNodes.object().put("proposed", file.toString()),
                (json, out) -> out.println("proposed; `althing policy show` tells when the regions have agreed"));
    }

    @Command(description = "Show what a rollout would do by the active policies, or with the files in their place: who must approve, each region's steps, when it could be done, and how long the analysis takes. The estimate takes each request for a new user, 1 user in 100 to meet an error, and 1 answer in 10 to be wrong. A real analysis may be a few times faster or slower.")
    int preview(@Mixin ClusterOptions cluster, @Parameters(index = "0", paramLabel = "MODEL") ModelName model,
            @Parameters(index = "1", paramLabel = "VERSION") VersionId version,
            @Parameters(index = "2..*", paramLabel = "FILE", arity = "0..*", description = "policy files to use in place of the active ones") List<Path> files,
            @Option(names = "--regions", split = ",", paramLabel = "REGION,…", description = "only these regions (default: all)") List<Region> regions,
            @Option(names = "--rps", paramLabel = "N", description = "assume so many users a second in each region (default: the requests that its agent sees)") Optional<Double> rps) {
        if (rps.filter(rate -> !(rate > 0 && rate <= MOST_USERS)).isPresent()) {
            throw UserError.usage("--rps must be above 0 and at most " + MOST_USERS);
        }
        GivenPolicies given = GivenPolicies.read(orEmpty(files));
        ApiClient client = cluster.reader();
        ClusterPolicies now = ClusterPolicies.read(client, warner(cluster));
        PolicyDiff diff = PolicyDiff.of(now, given);
        Stream.concat(diff.faults().stream(), diff.ofOthers().stream()).forEach(warner(cluster));
        now.idleAmong(orEmpty(regions)).forEach(warner(cluster));
        if (now.active().policySet() == 0) {
            warner(cluster).accept(NONE_ACTIVE);
        }
        RolloutPreview.Situation situation = new PolicyPreview(client, cluster.asksOneRegion(), model, version,
                warner(cluster)).situation(given.over(now.active()), orEmpty(regions), now, rps, clock.instant());
        return PreviewView.of(situation).print(cluster);
    }

    private static Consumer<String> warner(ClusterOptions cluster) {
        return line -> cluster.progress("warning: " + line);
    }

    /** picocli gives null for a list without items. */
    private static <T> List<T> orEmpty(@Nullable List<T> items) {
        return items == null ? List.of() : items;
    }

    @Command(exitCodeOnExecutionException = ExitCode.USAGE, description = "Show what files would change in the active policies, which regions object, and what is wrong with all policies together.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
            "0:no differences", "1:differences", "2:a file is faulty, or the cluster refuses to show its policies"})
    int diff(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "FILE", arity = "1..*", description = "the changed policy files") List<Path> files) {
        GivenPolicies given = GivenPolicies.read(files);
        try {
            ApiClient client = cluster.reader();
            PolicyDiff diff = PolicyDiff.of(ClusterPolicies.read(client, warner(cluster)), given);
            RecordedRequests.missing(client, cluster.asksOneRegion(), given.regions()).forEach(warner(cluster));
            return diff.print(cluster);
        } catch (ApiProblemException e) {
            // here the code of a refusal means that there are differences
            throw e.exitCode() == ExitCode.REFUSED ? new ApiProblemException(e.problem(), ExitCode.USAGE) : e;
        } catch (UserError e) {
            throw e.exitCode() == ExitCode.REFUSED ? new UserError(ExitCode.USAGE, e.text(), e) : e;
        }
    }

    @Command(description = "Keep applying the files in a directory: propose the global policy whenever its file changes, and start the rollout of each file of the kind Rollout, once. Acts as an administrator.")
    int watch(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "DIRECTORY", description = "a directory with policy and rollout files, such as a Git checkout") Path directory)
            throws InterruptedException {
        var watch = new PolicyWatch(directory, cluster.following(cluster.client("admin")), clock, line -> {
            if (cluster.json()) {
                cluster.writeNext(JsonNodes.object().put("at", clock.instant().toString()).put("message", line));
            } else {
                cluster.out().println(line);
            }
            cluster.out().flush();
        });
        while (true) {
            watch.look();
            Thread.sleep(Duration.ofSeconds(1));
        }
    }

    @Command(description = "Show the policy files as proposed; or one region's, or `global`, as it was written.")
    int show(@Mixin ClusterOptions cluster,
            @Parameters(paramLabel = "REGION|global", arity = "0..1") Optional<Region> of,
            @Option(names = "--effective", description = "print every value and where it comes from") boolean effective) {
        ApiClient client = cluster.reader();
        if (effective && (of.isEmpty() || cluster.json())) {
            throw UserError.usage(
                    "--effective explains one file to a person: name a region or `global`, and leave out -o json");
        }
        if (of.isEmpty()) {
            return cluster.print(client.need(ApiRequest.get("/v1/policies")), (json, out) -> {
                List<ProposedPolicy> files = Answers.items(json).map(ProposedPolicy::read).toList();
                List<PolicySet> sets = Listing.of(client, "/v1/policy-sets", PolicySet.class);
                Set<Sha256> active = ProposedPolicy.activeDigests(sets);
                if (active.isEmpty()) {
                    out.println(NONE_ACTIVE);
                }
                policySets(client, sets, out);
                list(files, active, out);
                missing(files, cluster.endpoints().names(), out);
                AgentFaults.of(client).forEach(out::println);
            });
        }
        String region = of.get().value();
        JsonNode document = client.need(ApiRequest.get("/v1/policies/" + region)).json();
        ProposedPolicy proposed = ProposedPolicy.read(document);
        byte[] file = client.need(ApiRequest.get("/v1/blobs/" + proposed.file())).body();
        if (cluster.json()) {
            cluster.write(document);
        } else {
            String text = effective ? effective(region, file) : EditedText.lenient(file);
            cluster.out().print(text.endsWith("\n") ? text : text + "\n");
            if (!says(region, file, proposed.digest())) {
                cluster.out()
                        .println("# This text is not what was proposed with it, or another build reads it otherwise."
                                + " What counts: althing policy show " + region + " -o json");
            }
            inactive(client, proposed).ifPresent(cluster.out()::println);
            AgentFaults.of(client, of.get()).forEach(line -> cluster.out().println("# " + line));
        }
        cluster.out().flush();
        return ExitCode.OK;
    }

    /** A comment for a file that does not count. */
    private static Optional<String> inactive(ApiClient client, ProposedPolicy file) {
        if (ProposedPolicy.activeDigests(client).contains(file.digest())) {
            return Optional.empty();
        }
        return Optional.of("# This file is not active: " + file.leftOut().map(out -> "it was refused: " + out.why())
                .orElse("the regions have not agreed on it yet"));
    }

    /** Whether the file holds the policy of that digest; who proposes over the API sends both. */
    private static boolean says(String region, byte[] file, Sha256 digest) {
        return switch (PolicyFile.read(region, file)) {
            case PolicyFile.Result.ForRegion read -> read.policy().digest().equals(digest);
            case PolicyFile.Result.ForAll read -> read.policy().digest().equals(digest);
            case PolicyFile.Result.ForRollout read -> false;
            case PolicyFile.Result.Faulty faulty -> false;
        };
    }

    private static void row(TextTable table, ProposedPolicy file, RegionPolicy policy, String state) {
        List<String> models = new ArrayList<>(policy.selector().models());
        policy.selector().tags().forEach(tag -> models.add("tag " + tag));
        if (models.size() > 1) {
            // beside tags it is the default, by which no model comes to this policy
            models.remove("*");
        }
        table.row(policy.region(), String.join(", ", models), Views.orDash(policy.owner()),
                Views.word(policy.strategy()), policy.steps().size(), Views.orDash(file.commit().map(Views::commit)),
                file.file(), state);
    }

    private static void policySets(ApiClient client, List<PolicySet> sets, PrintWriter out) {
        for (PolicySet set : sets) {
            if (set.state() == PolicySet.State.ACTIVE) {
                out.println("policy set " + set.number() + " is active");
            } else if (set.state() == PolicySet.State.CANDIDATE) {
                candidate(client, set, out);
            }
        }
    }

    private static void candidate(ApiClient client, PolicySet set, PrintWriter out) {
        List<Region> voters = Listing.of(client, "/v1/regions?models=", RegionStatus.class).stream()
                .filter(region -> !region.absent()).map(RegionStatus::region).toList();
        List<PolicySet.PolicyVote> votes = set.votes().stream().filter(vote -> voters.contains(vote.region())).toList();
        out.println("policy set " + set.number() + " is proposed; accepted by "
                + votes.stream().filter(PolicySet.PolicyVote::accept).count() + " of " + voters.size()
                + " regions so far");
        votes.forEach(vote -> vote.objections().forEach(no -> out.println(vote.region() + " rejects " + no.region()
                + "'s " + no.field() + " " + no.value() + " (" + no.bound() + ")")));
        List<Region> silent = voters.stream()
                .filter(region -> votes.stream().noneMatch(vote -> vote.region().equals(region))).toList();
        if (!silent.isEmpty()) {
            out.println("no vote yet from " + Views.join(silent) + "; files that were proposed since wait until"
                    + " this vote ends, ten minutes at most. If a region is gone: althing region absent REGION --reason TEXT");
        }
    }

    private static String effective(String region, byte[] file) {
        return switch (PolicyFile.read(region, file)) {
            case PolicyFile.Result.ForRegion read -> read.effective().text();
            case PolicyFile.Result.ForAll read -> read.effective().text();
            case PolicyFile.Result.ForRollout read -> read.rollout().text();
            case PolicyFile.Result.Faulty faulty -> faulty.text();
        };
    }

    /** The first agreement needs a file of everybody. */
    private static void missing(List<ProposedPolicy> files, List<Region> regions, PrintWriter out) {
        List<String> there = files.stream().map(ProposedPolicy::of).toList();
        regions.stream().filter(region -> !there.contains(region.value()))
                .forEach(region -> out.println("no policy file of " + region + " yet: its agent proposes it"));
        if (!there.contains("global")) {
            out.println("no global policy yet: althing policy propose FILE");
        }
    }

    private static void list(List<ProposedPolicy> files, Set<Sha256> active, PrintWriter out) {
        TextTable table = new TextTable("OF", "MODELS", "OWNER", "STRATEGY", "STEPS", "COMMIT", "FILE", "STATE");
        for (ProposedPolicy file : files) {
            String state = active.contains(file.digest())
                    ? "active"
                    : file.leftOut().isPresent() ? "refused" : "proposed";
            file.ofRegion().ifPresentOrElse(
                    own -> Stream.concat(Stream.of(own), own.forModels().stream())
                            .forEach(policy -> row(table, file, policy, state)),
                    () -> table.row(file.of(), "-", Views.orDash(file.owner()), "-", "-",
                            Views.orDash(file.commit().map(Views::commit)), file.file(), state));
        }
        table.print(out, "no policy file has been proposed yet");
        files.forEach(file -> file.leftOut().ifPresent(refusal -> out.println(file.of() + ": this file is not agreed on"
                + (active.isEmpty() ? ": " : ", so the one before it stays active: ") + refusal.why())));
    }
}
