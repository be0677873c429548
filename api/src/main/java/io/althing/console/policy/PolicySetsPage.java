package io.althing.console.policy;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.console.layout.LogWalk;
import io.althing.console.layout.PageLayout;
import io.althing.history.Happened;
import io.althing.page.FieldChange;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.store.ColdStoreFault;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Agreed policy sets, each against an earlier or later one: which files differ, in what, and who proposed them.
 *
 * @param active the number of the active set
 * @param next the address of the next page of the history
 * @param fault why a set that was asked for is missing, or the audit log could not be read; empty if all is there
 */
public record PolicySetsPage(PageLayout layout, long active, List<Step> steps, Optional<String> next, String fault) {
    private static final int PAGE = 10;
    private static final int PROPOSALS = 10;

    public PolicySetsPage {
        steps = List.copyOf(steps);
    }

    /**
     * From one set to another.
     *
     * @param activated the entry by which the other became active
     */
    public record Step(long from, long to, Optional<Happened> activated, List<File> files) {
        public Step {
            files = List.copyOf(files);
        }
    }

    /**
     * A file that differs.
     *
     * @param region whose; empty for the global one
     * @param before the digest of its policy in the one set, and {@code after} in the other; empty where a set has no such file
     */
    public record File(Optional<Region> region, Optional<Sha256> before, Optional<Sha256> after,
            List<FieldChange> changes, Optional<Proposal> proposal) {
        public File {
            changes = List.copyOf(changes);
        }

        public String of() {
            return region.map(Region::value).orElse("all regions");
        }
    }

    /**
     * How a file came to the registry.
     *
     * @param earlier the proposals that it replaced before they were agreed, and whose changes it may have; newest first
     */
    public record Proposal(Happened entry, Optional<GitCommit> commit, String text, List<Happened> earlier) {
        public Proposal {
            earlier = List.copyOf(earlier);
        }
    }

    private record Sent(Happened entry, Sha256 digest, Sha256 file, Optional<GitCommit> commit) {}

    /** A page of the sets, newest first, each against the one before it. */
    public static PolicySetsPage history(RegistryState state, Optional<Long> newest, PolicyLanguage language,
            PageLayout layout) {
        long active = PoliciesPage.active(state);
        long first = Math.clamp(newest.orElse(active), 0, active);
        return new PolicySetsPage(layout, active,
                LongStream.iterate(first, set -> set > Math.max(0, first - PAGE), set -> set - 1)
                        .mapToObj(set -> step(state, set - 1, set, language)).toList(),
                Optional.of("/console/policies/history?from=" + (first - PAGE)).filter(more -> first > PAGE), "");
    }

    /** Two sets; 0 is the built-in one, which has no files. */
    public static PolicySetsPage between(RegistryState state, long from, long to, PolicyLanguage language,
            PageLayout layout) {
        long active = PoliciesPage.active(state);
        return Math.min(from, to) < 0 || Math.max(from, to) > active
                ? new PolicySetsPage(layout, active, List.of(), Optional.empty(),
                        "Name two sets from 0, the built-in one, to " + active + ", the active one.")
                : new PolicySetsPage(layout, active, List.of(step(state, from, to, language)), Optional.empty(), "");
    }

    private static Step step(RegistryState state, long from, long to, PolicyLanguage language) {
        Optional<PolicySet> before = state.get(Table.POLICY_SETS, Table.ordinal(from));
        Optional<PolicySet> after = state.get(Table.POLICY_SETS, Table.ordinal(to));
        Stream<Optional<Region>> owners = Stream.concat(Stream.of(Optional.empty()),
                Stream.concat(before.stream(), after.stream()).flatMap(set -> set.files().keySet().stream()).distinct()
                        .sorted().map(Optional::of));
        return new Step(from, to, Optional.empty(),
                owners.filter(owner -> !digest(before, owner).equals(digest(after, owner))).map(owner -> {
                    List<FieldChange> changes = (from > 0 && digest(before, owner).isEmpty())
                            || (to > 0 && digest(after, owner).isEmpty())
                                    ? List.of()
                                    : owner.map(region -> language.changes(Policies.region(state, from, region),
                                            Policies.region(state, to, region)))
                                            .orElseGet(() -> language.changes(Policies.global(state, from),
                                                    Policies.global(state, to)));
                    return new File(owner, digest(before, owner), digest(after, owner), changes, Optional.empty());
                }).toList());
    }

    private static Optional<Sha256> digest(Optional<PolicySet> set, Optional<Region> owner) {
        return set.map(known -> owner.isEmpty() ? known.global() : known.files().get(owner.get()));
    }

    /** A copy with who proposed each file and when, which only the audit log tells. Blocks. */
    public PolicySetsPage told(LogWalk log, RegistryStore store) {
        List<Step> told = new ArrayList<>();
        Optional<Long> start = Optional.empty();
        try {
            for (Step step : steps) {
                Optional<Happened> activated = step.to() == 0
                        ? Optional.empty()
                        : log.back(Event.PolicySetActivated.class, EntryFilter.ALL, start)
                                .filter(found -> found.event().policySet() == step.to()).findFirst()
                                .map(LogWalk.Found::happened);
                Optional<Long> upTo = activated.map(Happened::auditIndex);
                told.add(new Step(step.from(), step.to(), activated, step.files().stream()
                        .map(file -> new File(file.region(), file.before(), file.after(), file.changes(),
                                file.after().flatMap(
                                        digest -> proposal(file, digest, sent(file.region(), upTo, log), store))))
                        .toList()));
                start = upTo;
            }
            return new PolicySetsPage(layout, active, told, next, fault);
        } catch (ColdStoreFault away) {
            told.addAll(steps.subList(told.size(), steps.size()));
            return new PolicySetsPage(layout, active, told, next,
                    "Who changed older sets, and when, cannot be read: " + away.getMessage());
        }
    }

    private static Optional<Proposal> proposal(File file, Sha256 digest, Stream<Sent> newestFirst,
            RegistryStore store) {
        List<Sent> since = newestFirst.dropWhile(sent -> !sent.digest().equals(digest))
                .takeWhile(sent -> !file.before().equals(Optional.of(sent.digest()))).limit(PROPOSALS).toList();
        return since.stream().findFirst().map(last -> new Proposal(last.entry(), last.commit(),
                store.read(new Consistency.Local(), state -> PoliciesPage.text(state, last.file())).join().value(),
                since.stream().skip(1).map(Sent::entry).toList()));
    }

    private static Stream<Sent> sent(Optional<Region> region, Optional<Long> upTo, LogWalk log) {
        return region.isEmpty()
                ? log.back(Event.GlobalPolicyProposed.class, EntryFilter.ALL, upTo)
                        .map(found -> new Sent(found.happened(), found.event().digest(), found.event().file(),
                                found.event().commit()))
                : log.back(Event.RegionPolicyProposed.class,
                        EntryFilter.ALL.with(EntryField.REGION, region.get().value()), upTo)
                        .map(found -> new Sent(found.happened(), found.event().digest(), found.event().file(),
                                found.event().commit()));
    }
}
