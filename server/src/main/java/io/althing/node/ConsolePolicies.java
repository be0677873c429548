package io.althing.node;

import io.althing.codec.RecordJson.Reading;
import io.althing.console.policy.PolicyLanguage;
import io.althing.page.FieldChange;
import io.althing.policy.PolicyDoubts;
import io.althing.policy.PolicyFault;
import io.althing.policy.PolicyFile;
import io.althing.policy.WrittenPolicy;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets the console read policy files as agents and {@code althing policy validate} do. */
public final class ConsolePolicies implements PolicyLanguage {
    private static final Pattern METRIC = Pattern.compile("\\.metrics\\[\\d+]");

    @Override
    public Reading read(byte[] file) {
        return switch (PolicyFile.read("", file)) {
            case PolicyFile.Result.ForRegion region ->
                new Reading.ForRegion(region.policy(), PolicyDoubts.of(region.policy()));
            case PolicyFile.Result.ForAll global -> new Reading.ForAll(global.policy());
            case PolicyFile.Result.ForRollout rollout ->
                new Reading.Faulty(List.of(new Fault(0, "kind: this asks for a rollout, and is no policy")));
            case PolicyFile.Result.Faulty faulty ->
                new Reading.Faulty(faulty.faults().stream().map(ConsolePolicies::fault).toList());
        };
    }

    private static Fault fault(PolicyFault fault) {
        String subject = (fault.field().isEmpty() ? "the file" : fault.field())
                + (fault.value().isEmpty() ? "" : " is " + fault.value());
        return new Fault(fault.line(), subject + ": " + fault.problem());
    }

    @Override
    public List<FieldChange> changes(RegionPolicy before, RegionPolicy after) {
        return changes(WrittenPolicy.fields(before, after), WrittenPolicy.fields(after, before));
    }

    @Override
    public List<FieldChange> changes(GlobalPolicy before, GlobalPolicy after) {
        return changes(WrittenPolicy.fields(before), WrittenPolicy.fields(after));
    }

    @Override
    public String values(RegionPolicy policy) {
        return lines(WrittenPolicy.fields(policy, policy));
    }

    @Override
    public String values(GlobalPolicy policy) {
        return lines(WrittenPolicy.fields(policy));
    }

    private static String lines(Map<String, String> values) {
        return values.entrySet().stream().map(value -> value.getKey() + ": " + value.getValue())
                .collect(Collectors.joining("\n"));
    }

    private static List<FieldChange> changes(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().sorted(WrittenPolicy.ORDER)
                .map(field -> new FieldChange(named(field, before, after), before.getOrDefault(field, ""),
                        after.getOrDefault(field, "")))
                .filter(change -> !change.before().equals(change.after())).toList();
    }

    /** With a metric's name for its place in the list, unless another metric has taken that place. */
    private static String named(String field, Map<String, String> before, Map<String, String> after) {
        Matcher place = METRIC.matcher(field);
        if (!place.find()) {
            return field;
        }
        String key = field.substring(0, place.end()) + ".name";
        List<String> names = Stream.of(before, after).flatMap(values -> Stream.ofNullable(values.get(key))).distinct()
                .toList();
        return names.size() == 1
                ? place.replaceFirst(Matcher.quoteReplacement(".metrics[" + names.getFirst() + "]"))
                : field;
    }
}
