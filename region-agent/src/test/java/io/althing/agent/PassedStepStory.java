package io.althing.agent;

import static io.althing.agent.World.AP;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.RolloutId;
import java.nio.file.Path;

/** A step that has passed and waits for a person. */
abstract class PassedStepStory extends UsersStory {
    static final String MANUAL = steps("{setWeight: 50}, {pause: {}}");

    PassedStepStory(Path directory) {
        super(directory);
    }

    void under(String onInconclusive) {
        policy(MANUAL, "interval: 1s, minSampleSize: 30, maxDuration: 30s, onInconclusive: " + onInconclusive,
                "{name: error_rate, kind: rate, bad: increase, critical: true}");
        users.regulars = 100;
    }

    RolloutId passes() {
        RolloutId id = rollsOutFor(6);
        assertThat(world.part(id, AP).stepPassed()).isTrue();
        return id;
    }
}
