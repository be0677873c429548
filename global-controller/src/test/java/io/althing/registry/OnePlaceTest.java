package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ARCHITECTURE.md says where the state of a rollout and the target of a region are decided. */
class OnePlaceTest {
    @ParameterizedTest
    @CsvSource({"RolloutMoved, Lifecycle.java", "TargetChanged, Settlement.java"})
    void one_class_makes_the_event(String event, String owner) throws IOException {
        var makers = new ArrayList<String>();
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains("new Event." + event + "(")) {
                    makers.add(file.getFileName().toString());
                }
            }
        }
        // the other one only shortens the causes of events that exist
        assertThat(makers).containsExactlyInAnyOrder(owner, "ShorterEntries.java");
    }
}
