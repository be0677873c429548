package io.althing.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PairsTest {
    @Test
    void a_searched_name_comes_first_also_if_its_comma_is_escaped() {
        var metrics = new TreeMap<>(Map.of("auc", "1", "f1, macro", "2"));

        assertThat(Pairs.of(metrics, "f1\\, macro>0.5").shown()).containsExactly("f1, macro=2", "auc=1");
    }
}
