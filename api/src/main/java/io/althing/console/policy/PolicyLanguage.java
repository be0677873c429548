package io.althing.console.policy;

import io.althing.page.FieldChange;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Policies as their files write them. The reader of those files lies in a module that this one does not know, so it is found as a service. Any
 * thread.
 */
public interface PolicyLanguage {
    /** What a text turned out to be. */
    sealed interface Reading {
        /** @param doubts likely mistakes, a sentence each */
        record ForRegion(RegionPolicy policy, List<String> doubts) implements Reading {}

        record ForAll(GlobalPolicy policy) implements Reading {}

        record Faulty(List<Fault> faults) implements Reading {}
    }

    /** @param line from 1; 0 if the fault belongs to no line */
    record Fault(int line, String words) {}

    Reading read(byte[] file);

    /** The values that differ, by their paths. */
    List<FieldChange> changes(RegionPolicy before, RegionPolicy after);

    /** The values that differ, by their paths. */
    List<FieldChange> changes(GlobalPolicy before, GlobalPolicy after);

    /** All values, a line each. */
    String values(RegionPolicy policy);

    /** All values, a line each. */
    String values(GlobalPolicy policy);

    /** The installation's; where this module runs alone, one that knows only the registry's records. */
    static PolicyLanguage installed() {
        return ServiceLoader.load(PolicyLanguage.class, PolicyLanguage.class.getClassLoader()).findFirst()
                .orElseGet(StoredPolicies::new);
    }
}
