package io.althing.outside;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.policy.PolicyFile;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Reads the files in {@code outside/policies} as an agent does. */
class PoliciesTest {
    private static PolicyFile.Result read(String file) throws URISyntaxException {
        return PolicyFile.read(Path.of(Objects
                .requireNonNull(PoliciesTest.class.getResource("/outside/policies/" + file), file).toURI()));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/outside/policies/index.csv", numLinesToSkip = 1)
    void a_policy_means_the_same_however_it_was_saved_or_says_why_it_cannot_be_read(String file, String outcome)
            throws URISyntaxException {
        var original = (PolicyFile.Result.ForRegion) read("original.yaml");
        switch (read(file)) {
            case PolicyFile.Result.ForRegion read -> {
                assertThat(outcome).isEqualTo("same");
                assertThat(read.policy()).isEqualTo(original.policy());
            }
            case PolicyFile.Result.ForAll read -> assertThat(read).isNull();
            case PolicyFile.Result.ForRollout read -> assertThat(read).isNull();
            case PolicyFile.Result.Faulty faulty -> assertThat(faulty.text()).contains(outcome);
        }
    }
}
