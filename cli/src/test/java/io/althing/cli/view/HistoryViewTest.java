package io.althing.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.cli.WholeAnswers;
import io.althing.history.Period;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryViewTest {
    @Test
    void the_highest_share_of_an_ended_period_does_not_pass_for_its_only_one() {
        var said = new StringWriter();

        Views.history(List.of(WholeAnswers.of(Period.class,
                """
                        {"version": "v2", "weightBasisPoints": 2500, "highestWeightBasisPoints": 2500, "to": "2026-01-01T12:00:00Z"}"""),
                WholeAnswers.of(Period.class, """
                        {"version": "v3", "weightBasisPoints": 500, "highestWeightBasisPoints": 1000}""")), "",
                new PrintWriter(said));

        assertThat(said.toString()).containsPattern("v2 +up to 25 %").containsPattern("v3 +5 %");
    }
}
