package io.althing.policy;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;

/**
 * What a file of the kind {@code Rollout} asks for.
 *
 * @param name of the file's {@code metadata}
 * @param regions sorted; empty for every region
 * @param despiteQuarantine whether the version may be a quarantined one; this alone makes it no other request
 */
public record RequestedRollout(String name, ModelName model, VersionId version, List<Region> regions, String reason,
        boolean despiteQuarantine) {
    /** Sorts the regions. */
    public RequestedRollout {
        regions = regions.stream().sorted().distinct().toList();
    }

    static RequestedRollout read(Fields file) {
        Fields spec = file.at("spec");
        return new RequestedRollout(file.text("metadata.name"), new ModelName(spec.text("model")),
                new VersionId(spec.text("version")), spec.regions("regions"), spec.text("reason"),
                spec.flag("despiteQuarantine"));
    }

    public RequestedRollout because(String other) {
        return new RequestedRollout(name, model, version, regions, other, despiteQuarantine);
    }

    /** What it asks for, whatever the file is called and however its reason is broken into lines. */
    public RequestedRollout gist() {
        return new RequestedRollout("", model, version, regions, reason.replaceAll("(?U)\\s+", " ").strip(), false);
    }

    /** What the file asks for, on a line each: the same however it was written, and another as soon as it asks for something else. */
    public String text() {
        return String.join("\n", name, model.value(), version.value(), regions.toString(), reason)
                + (despiteQuarantine ? "\ndespite its quarantine" : "");
    }
}
