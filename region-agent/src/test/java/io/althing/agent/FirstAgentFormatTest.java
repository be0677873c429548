package io.althing.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.journal.Journal;
import io.althing.agent.journal.JournalAct;
import io.althing.codec.RecordJson;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.FenceStore;
import io.althing.serving.route.FileFenceStore;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every build opens the first format that was promised: {@code first-format} is what an agent of commit 29b2b815 left, with invented data. */
class FirstAgentFormatTest {
    private final Path data;

    FirstAgentFormatTest(@TempDir Path data) {
        this.data = data;
    }

    private Path unpacked(String name) throws Exception {
        try (InputStream file = FirstAgentFormatTest.class.getResourceAsStream("/first-format/" + name)) {
            Files.copy(file, data.resolve(name));
        }
        return data.resolve(name);
    }

    @Test
    void its_journal_goes_on() throws Exception {
        Path file = unpacked("journal");
        byte[] before = Files.readAllBytes(file);
        try (Journal journal = Journal.open(file,
                new Journal.Parts(new Region("us-east"), "new", new RecordJson(), Clock.systemUTC()))) {
            assertThat(journal.id()).isNotEqualTo("new");
            assertThat(journal.entries()).extracting(entry -> entry.act().getClass().getSimpleName())
                    .containsExactly("WentBack", "Told");
            assertThat(((JournalAct.WentBack) journal.entries().getFirst().act()).failedAnalysis()).isPresent();
        }
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void its_fences_hold() throws Exception {
        var fences = FileFenceStore.open(unpacked("fences"));
        assertThat(fences.all()).hasSize(9);
        assertThat(fences.find(new ModelName("digits"))).contains(new FenceStore.Fence(new ModelName("digits"), 889,
                Optional.of(new VersionId("v2"))));
    }
}
