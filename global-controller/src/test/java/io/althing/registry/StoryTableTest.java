package io.althing.registry;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Plays the tables in the resources' folder {@code stories}. {@link Script} reads the cells, and checks what they say. */
class StoryTableTest {
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(delimiter = '|', resources = {"/stories/unnamed.csv", "/stories/departures.csv",
            "/stories/order.csv", "/stories/aborts.csv", "/stories/targets.csv", "/stories/late-harm.csv"})
    void a_story(String holds, String happens, String follows) {
        Script.played(happens + ", " + follows);
    }
}
