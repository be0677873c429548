package io.althing.console.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Town;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionChoiceTest {
    @ParameterizedTest
    @CsvSource({"v9, v8, v9", "v8, v7, v8", "v7, v7, v9", "v1, v1, v9"})
    void the_older_version_comes_first(String shown, String first, String second) {
        VersionChoice choice = VersionChoice.around(Town.DIGITS, List.of("v9", "v8", "v7"), true, shown).orElseThrow();

        assertThat(List.of(choice.a(), choice.b())).containsExactly(first, second);
    }
}
