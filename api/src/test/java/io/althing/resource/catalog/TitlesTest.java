package io.althing.resource.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.registry.values.ModelName;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TitlesTest {
    private static final String DERIVED = ModelName.of("Churn EU").value();

    @Test
    void limits_keep_the_name_of_a_title_and_refuse_a_pattern_that_no_name_fits() {
        assertThat(Stream.of("Churn EU", " churn", "fraud-*", "*").map(Titles::inLimits))
                .containsExactly(DERIVED, "churn", "fraud-*", "*");
        assertThatThrownBy(() -> Titles.inLimits("Churn *")).hasMessageContaining("althing model list");
    }

    @Test
    void where_a_name_is_needed_the_refusal_of_a_title_gives_it() {
        assertThatThrownBy(() -> new ModelName("Churn EU")).hasMessageEndingWith(DERIVED);
    }
}
