package io.althing.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class FieldChangeTest {
    private static Json json(String text) {
        return CanonicalJson.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void only_what_differs_is_told_with_what_came_and_went() {
        assertThat(FieldChange.between(json("{\"a\":1,\"b\":{\"c\":\"x\"},\"d\":[1,2]}"),
                json("{\"a\":1,\"b\":{\"c\":\"y\"},\"d\":[1],\"e\":true}"))).containsExactly(
                        new FieldChange("b.c", "x", "y"), new FieldChange("d.1", "2", ""),
                        new FieldChange("e", "", "true"));
    }
}
