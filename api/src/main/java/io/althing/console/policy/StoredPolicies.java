package io.althing.console.policy;

import io.althing.codec.RecordJson.Reading;
import io.althing.page.FieldChange;
import io.althing.page.PolicyChanges;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.RegionPolicy;
import java.util.List;

/** Policies by the fields of the registry's records, for a server without the reader of policy files. */
public final class StoredPolicies implements PolicyLanguage {
    @Override
    public Reading read(byte[] file) {
        return new Reading.Faulty(
                List.of(new Fault(0, "this server cannot read policy files; use `althing policy validate`")));
    }

    @Override
    public List<FieldChange> changes(RegionPolicy before, RegionPolicy after) {
        return PolicyChanges.between(RegionPolicy.class, before, after);
    }

    @Override
    public List<FieldChange> changes(GlobalPolicy before, GlobalPolicy after) {
        return PolicyChanges.between(GlobalPolicy.class, before, after);
    }

    @Override
    public String values(RegionPolicy policy) {
        return PolicyChanges.fields(RegionPolicy.class, policy);
    }

    @Override
    public String values(GlobalPolicy policy) {
        return PolicyChanges.fields(GlobalPolicy.class, policy);
    }
}
