package io.althing.console.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.console.cluster.AgentNews;
import io.althing.console.layout.PageLayout;
import io.althing.files.EditedText;
import io.althing.page.FieldChange;
import io.althing.registry.LeftOut;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the regions agreed on, what is proposed, and who objects. */
public record PoliciesPage(PageLayout layout, long active, Optional<PolicySet> candidate, List<File> files,
        List<String> faults) {
    private static final String ALL = "all regions";

    public PoliciesPage {
        files = List.copyOf(files);
        faults = List.copyOf(faults);
    }

    /**
     * One policy file as it was proposed last.
     *
     * @param state "active", "proposed", or why it is left out
     * @param changes what it changes in the active one
     * @param votedOn what the open candidate changes instead; empty unless that has another file
     * @param fields the policy that came with the text; a node cannot check that the text says the same
     */
    public record File(String of, String state, List<FieldChange> changes, Optional<List<FieldChange>> votedOn,
            String text, String fields) {
        public File {
            changes = List.copyOf(changes);
        }

        /** The address of its editor. */
        public String editor() {
            return "/console/policies/edit" + (of.equals(ALL) ? "" : "?region=" + of);
        }
    }

    public static PoliciesPage of(RegistryState state, PolicyLanguage language, PageLayout layout) {
        PolicyState now = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
        Optional<PolicySet> active = state.get(Table.POLICY_SETS, Table.ordinal(now.active()));
        Optional<PolicySet> candidate = candidate(state);
        Optional<PolicySet> open = candidate.filter(set -> set.state() == PolicySet.State.CANDIDATE);
        var files = new ArrayList<File>();
        state.all(Table.GLOBAL_POLICIES, "").forEach(file -> {
            Function<GlobalPolicy, List<FieldChange>> changes = policy -> active.isEmpty()
                    ? List.of()
                    : language.changes(Policies.global(state, now.active()), policy);
            files.add(new File(ALL, word(active.map(set -> set.global().equals(file.digest())), file.leftOut()),
                    changes.apply(file.policy()),
                    open.filter(set -> file.leftOut().isEmpty() && !set.global().equals(file.digest()))
                            .map(set -> changes.apply(Policies.global(state, set.number()))),
                    text(state, file.file()), language.values(file.policy())));
        });
        state.all(Table.REGION_POLICIES, "").forEach(file -> {
            Region region = file.policy().region();
            Function<RegionPolicy, List<FieldChange>> changes = policy -> active.isEmpty()
                    ? List.of()
                    : language.changes(Policies.region(state, now.active(), region), policy);
            files.add(new File(region.value(),
                    word(active.map(set -> file.digest().equals(set.files().get(region))), file.leftOut()),
                    changes.apply(file.policy()),
                    open.filter(set -> file.leftOut().isEmpty() && !file.digest().equals(set.files().get(region)))
                            .map(set -> changes.apply(Policies.region(state, set.number(), region))),
                    text(state, file.file()), language.values(file.policy())));
        });
        return new PoliciesPage(layout, now.active(), candidate, files, List.of());
    }

    public PoliciesPage with(List<JsonNode> agents) {
        return new PoliciesPage(layout, active, candidate, files, AgentNews.faultyFiles(agents));
    }

    /** The regions that have not voted on the candidate. */
    public List<Region> silent() {
        return candidate.stream()
                .flatMap(set -> set.files().keySet().stream()
                        .filter(region -> set.votes().stream().noneMatch(vote -> vote.region().equals(region))))
                .toList();
    }

    /** Whether a global policy was ever proposed. */
    public boolean hasGlobal() {
        return files.stream().anyMatch(file -> file.of().equals(ALL));
    }

    /** What keeps proposed files from becoming active. */
    public static List<String> troubles(RegistryState state) {
        return Stream.concat(
                candidate(state).filter(set -> set.state() == PolicySet.State.REJECTED)
                        .map(set -> set.votes().stream().allMatch(PolicySet.PolicyVote::accept)
                                ? "too few regions voted on policy set " + set.number()
                                : "the regions do not agree on their policies")
                        .stream(),
                proposals(state).flatMap(file -> file.leftOut().map(
                        out -> "the policy file of " + file.of() + " does not count: " + out.why()).stream()))
                .toList();
    }

    /** The set after the active one; a rejected one only until its files are taken back. */
    private static Optional<PolicySet> candidate(RegistryState state) {
        return state.get(Table.POLICY_SETS, Table.ordinal(active(state) + 1))
                .filter(set -> set.state() != PolicySet.State.REJECTED
                        || proposals(state).anyMatch(file -> file.isIn(set)));
    }

    private record Proposal(String of, Sha256 digest, Optional<LeftOut> leftOut) {
        boolean isIn(PolicySet set) {
            return set.global().equals(digest) || set.files().containsValue(digest);
        }
    }

    /** The files that differ from the active ones. */
    private static Stream<Proposal> proposals(RegistryState state) {
        Optional<PolicySet> active = state.get(Table.POLICY_SETS, Table.ordinal(active(state)));
        return Stream.concat(
                state.all(Table.GLOBAL_POLICIES, "").stream()
                        .filter(file -> active.filter(set -> set.global().equals(file.digest())).isEmpty())
                        .map(file -> new Proposal(ALL, file.digest(), file.leftOut())),
                state.all(Table.REGION_POLICIES, "").stream()
                        .filter(file -> active
                                .filter(set -> file.digest().equals(set.files().get(file.policy().region()))).isEmpty())
                        .map(file -> new Proposal(file.policy().region().value(), file.digest(), file.leftOut())));
    }

    static long active(RegistryState state) {
        return state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial).active();
    }

    private static String word(Optional<Boolean> active, Optional<LeftOut> leftOut) {
        return leftOut.map(why -> "left out: " + why.why()).orElse(active.orElse(false) ? "active" : "proposed");
    }

    static String text(RegistryState state, Sha256 digest) {
        return state.get(Table.BLOBS, digest.value()).map(Blob::bytes).map(EditedText::lenient).orElse("");
    }
}
