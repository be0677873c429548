package io.althing.serving.gateway;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class BusinessValuesTest {
    @Test
    void a_name_that_begins_with_a_digit_or_is_too_long_is_refused_with_the_whole_rule() {
        for (String name : List.of("7d_return", "a".repeat(65))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> BusinessValues.of(JsonNodeFactory.instance.objectNode().put(name, 1)))
                    .withMessageContainingAll(name, "a lower-case letter, then up to 63");
        }
    }
}
