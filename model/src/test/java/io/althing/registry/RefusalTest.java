package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.StateCodec;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RequestRefusal;
import io.althing.registry.values.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusalTest {
    private static final StateCodec ROWS = new StateCodec();

    private static RequestMemory remembered(Cause why) {
        return new RequestMemory(Sha256.of("body"), 7, Optional.empty(),
                Optional.of(new Rejection.NotNow("in-use", why)));
    }

    private static String stored(RequestMemory memory) {
        return new String(ROWS.encode(Table.REQUESTS, memory), StandardCharsets.UTF_8);
    }

    @Test
    void every_kind_is_stored_without_its_wording_and_told_with_all_its_facts() {
        assertThat(Refusal.all().values()).isNotEmpty().allSatisfy(kind -> {
            int places = Refusal.PLACE.matcher(kind.wording()).results()
                    .mapToInt(place -> Integer.parseInt(place.group(1)) + 1).max().orElse(0);
            List<String> facts = IntStream.range(0, places).mapToObj(i -> "<" + i + ">").toList();
            RequestMemory memory = remembered(Cause.Refused.of(kind, facts.toArray()));

            assertThat(stored(memory)).contains(kind.name()).doesNotContain("detail");
            Rejection again = ROWS.decode(Table.REQUESTS, ROWS.encode(Table.REQUESTS, memory)).rejection()
                    .orElseThrow();
            assertThat(again.is(kind)).isTrue();
            assertThat(again.detail()).isNotBlank().doesNotContainPattern(Refusal.PLACE)
                    .matches(told -> facts.stream().allMatch(told::contains));
        });
    }

    @Test
    void a_fact_stays_text() {
        assertThat(Sentences.of(Cause.Refused.of(RequestRefusal.NO_SUCH, "{1}", "$0\\")))
                .isEqualTo("there is no {1} '$0\\'");
    }

    @Test
    void a_fact_may_be_a_cause_or_a_list_of_names() {
        Cause served = Cause.Refused.of(CatalogRefusal.VERSION_SERVED, List.of("eu-west", "us-east"));

        assertThat(Sentences.of(Cause.Refused.of(CatalogRefusal.FEATURES_IN_USE, served)))
                .isEqualTo("it is served in eu-west, us-east; give a reason to withdraw it all the same");
    }

    @Test
    void a_refusal_that_the_release_remembered_is_told_as_it_was() {
        String row = """
                {"body":"%s","index":7,"rejection":{"detail":"it is served","rule":"in-use","type":"not-now"},"slot":0}"""
                .formatted(Sha256.of("body").value());

        assertThat(ROWS.decode(Table.REQUESTS, row.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(remembered(new Cause.Text("it is served")));
    }

    @Test
    void a_kind_that_the_build_lacks_is_told_by_its_name() {
        assertThat(Sentences.of(new Cause.Refused("GONE", List.of(new Cause.Text("v1"))))).isEqualTo("GONE [v1]");
    }
}
