package io.althing.node;

import io.althing.codec.RecordJson.Reading;
import io.althing.console.PolicyLanguage;
import io.althing.page.FieldChange;
import io.althing.policy.PolicyDoubts;
import io.althing.policy.PolicyFault;
import io.althing.policy.PolicyFile;
import io.althing.policy.WrittenPolicy;
import io.althing.registry.GlobalPolicy;
import io.althing.registry.RegionPolicy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lets the console read policy files as agents and {@code althing policy validate} do. */
public final class ConsolePolicies implements PolicyLanguage {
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

    private static List<FieldChange> changes(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream()).distinct().sorted()
                .map(field -> new FieldChange(field, before.getOrDefault(field, ""), after.getOrDefault(field, "")))
                .filter(change -> !change.before().equals(change.after())).toList();
    }
}
