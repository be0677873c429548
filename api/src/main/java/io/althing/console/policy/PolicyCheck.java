package io.althing.console.policy;

import io.althing.console.policy.PolicyLanguage.Fault;
import io.althing.console.policy.PolicyLanguage.Reading;
import io.althing.page.FieldChange;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.policy.FieldFault;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the editor shows of a text while it is typed.
 *
 * @param warnings likely mistakes, conflicts with the other active files, and regions that would object
 * @param changes in what it differs from the active policy
 * @param proposal the body of the request that proposes it; empty unless it is a global policy without faults
 * @param proposed the digest of the text that was proposed last, by which the editor notices somebody else's change
 * @param revision of the global file that was proposed last, for {@code If-Match}; 0 if there is none
 * @param typed the digest of the text that was checked
 */
public record PolicyCheck(List<Fault> faults, List<String> warnings, List<FieldChange> changes,
        Optional<Command.ProposeGlobalPolicy> proposal, Optional<Sha256> proposed, long revision, Sha256 typed) {
    public PolicyCheck {
        faults = List.copyOf(faults);
        warnings = List.copyOf(warnings);
        changes = List.copyOf(changes);
    }

    /** @param region whose file the text is meant to be; empty for the global one */
    public static PolicyCheck of(RegistryState state, Optional<Region> region, Blob text, Reading reading,
            PolicyLanguage language) {
        var active = new Active(state, language);
        Optional<Sha256> proposed = PolicyEditor.proposed(state, region);
        if (reading instanceof Reading.ForAll global && region.isEmpty()) {
            return active.global(global.policy(), text, proposed);
        }
        if (reading instanceof Reading.ForRegion own && region.equals(Optional.of(own.policy().region()))) {
            return active.region(own, text, proposed);
        }
        List<Fault> faults = reading instanceof Reading.Faulty faulty
                ? faulty.faults()
                : List.of(new Fault(0, region
                        .map(own -> "this is the file of " + own + "; write kind: RegionPolicy and metadata.region: "
                                + own)
                        .orElse("this is the file of all regions; write kind: GlobalPolicy")));
        return new PolicyCheck(faults, List.of(), List.of(), Optional.empty(), proposed, active.revision(),
                text.digest());
    }

    private record Active(RegistryState state, PolicyLanguage language) {
        PolicyCheck global(GlobalPolicy policy, Blob text, Optional<Sha256> proposed) {
            List<FieldFault> own = PolicyRules.faults(policy, regions());
            return new PolicyCheck(faults(own, text),
                    PolicyRules.faults(files(), policy, regions()).stream().filter(fault -> !own.contains(fault))
                            .map(Active::words).toList(),
                    language.changes(Policies.global(state, set()), policy),
                    Optional.of(new Command.ProposeGlobalPolicy(policy, text)).filter(good -> own.isEmpty()), proposed,
                    revision(), text.digest());
        }

        PolicyCheck region(Reading.ForRegion read, Blob text, Optional<Sha256> proposed) {
            RegionPolicy policy = read.policy();
            List<RegionPolicy> others = files().stream().filter(file -> !file.region().equals(policy.region()))
                    .toList();
            GlobalPolicy global = Policies.global(state, set());
            List<FieldFault> known = PolicyRules.faults(others, global, regions());
            List<FieldFault> conflicts = PolicyRules
                    .faults(Stream.concat(others.stream(), Stream.of(policy)).toList(), global, regions()).stream()
                    .filter(fault -> !known.contains(fault)).toList();
            Predicate<FieldFault> own = fault -> fault.field().startsWith(policy.region() + ":");
            List<FieldChange> changes = language.changes(Policies.region(state, set(), policy.region()), policy);
            Stream<String> objections = others.stream()
                    .filter(other -> !changes.isEmpty()
                            && state.get(Table.REGIONS, other.region().value()).filter(RegionRecord::absent).isEmpty())
                    .flatMap(other -> Stream.concat(objections(other, policy.with(List.of()), ""),
                            policy.forModels().stream().flatMap(its -> objections(other, its, " to the policy for "
                                    + chosen(its.selector())))));
            return new PolicyCheck(faults(conflicts.stream().filter(own).toList(), text),
                    Stream.of(conflicts.stream().filter(own.negate()).map(Active::words), objections,
                            newDatasets(policy), read.doubts().stream()).flatMap(each -> each)
                            .distinct().toList(),
                    changes, Optional.empty(), proposed, revision(), text.digest());
        }

        private static String chosen(RegionPolicy.Selector selector) {
            return String.join(", ", Stream.concat(
                    selector.models().stream().filter(name -> selector.tags().isEmpty() || !name.equals("*")),
                    selector.tags().stream().map(tag -> "models tagged " + tag)).toList());
        }

        private static Stream<String> objections(RegionPolicy other, RegionPolicy policy, String which) {
            return PolicyRules.objections(other, policy).stream().map(objection -> other.region() + " objects" + which
                    + ": " + objection.field() + " is " + objection.value() + "; " + objection.bound());
        }

        /** Only the region that took such a file holds it so far, and this node does not ask the others. */
        private Stream<String> newDatasets(RegionPolicy policy) {
            List<Sha256> known = files().stream().flatMap(Active::datasets).toList();
            return datasets(policy).filter(digest -> !known.contains(digest))
                    .map(digest -> "no active policy names the recorded requests sha256:" + digest
                            + ". Unless they are stored, " + policy.region()
                            + " would refuse every version; to store them: althing artifact put FILE");
        }

        private static Stream<Sha256> datasets(RegionPolicy file) {
            return Stream.concat(Stream.of(file), file.forModels().stream())
                    .flatMap(policy -> policy.validation().stream()).map(RegionPolicy.Validation::dataset);
        }

        long revision() {
            return state.get(Table.GLOBAL_POLICIES, Table.ONLY).map(GlobalPolicyFile::revision).orElse(0L);
        }

        private long set() {
            return PoliciesPage.active(state);
        }

        private List<Region> regions() {
            return state.all(Table.REGIONS, "").stream().map(RegionRecord::region).toList();
        }

        private List<RegionPolicy> files() {
            return regions().stream().map(region -> Policies.region(state, set(), region)).toList();
        }

        private static List<Fault> faults(List<FieldFault> faults, Blob text) {
            return faults.stream().map(fault -> new Fault(line(fault, text), words(fault))).toList();
        }

        /** The first line with the faulty value, from the field's name on, or else the line of that name; 0 if there is none. */
        private static int line(FieldFault fault, Blob text) {
            List<String> lines = new String(text.bytes(), StandardCharsets.UTF_8).lines()
                    .map(line -> line.replaceFirst("(^|\\s)#.*", "")).toList();
            String name = fault.field().substring(fault.field().lastIndexOf('.') + 1);
            Pattern value = Pattern.compile("(?<![\\w-])" + Pattern.quote(fault.value()) + "(?![\\w-])");
            List<Integer> ofField = IntStream.range(0, lines.size()).dropWhile(i -> !lines.get(i).contains(name))
                    .boxed().toList();
            return ofField.stream().filter(i -> value.matcher(lines.get(i)).find()).findFirst()
                    .or(() -> ofField.stream().findFirst()).orElse(-1) + 1;
        }

        private static String words(FieldFault fault) {
            return fault.field() + " (" + fault.value() + "): " + fault.problem();
        }
    }
}
