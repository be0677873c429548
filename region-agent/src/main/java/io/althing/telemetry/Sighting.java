package io.althing.telemetry;

import io.althing.canary.Arm;
import io.althing.serving.Measures;
import java.util.Optional;

/** What a version was shown by one unit's first request in a step, and what it predicted. */
public record Sighting(String unit, Arm arm, Measures.Sight sight, Optional<String> prediction) {
    /** One without a prediction. */
    public Sighting(String unit, Arm arm, Measures.Sight sight) {
        this(unit, arm, sight, Optional.empty());
    }
}
