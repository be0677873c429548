package io.althing.telemetry.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which series say whether the samples behind an expression still come. */
class StandstillTest {
    @ParameterizedTest
    @ValueSource(strings = {"requests_total{app=\"$model\",track=\"$arm\"}", "requests_total {track='$arm'}",
            "requests_total{code=~\"\\\\d{3}\",track=\"$arm\"}", "{__name__=\"requests.total\",track=`$arm`}",
            "requests_$arm_total", "http.server.requests{track=\"$arm\"}", "router.$model.$arm.requests",
            "http\\-requests{track=\"$arm\"}", "aufträge{track=\"$arm\"}"})
    void the_selector_of_an_arm_is_found_behind_comments_texts_and_other_selectors(String selector) {
        assertThat(Standstill.selector("# by $arm\nlabel_replace(up{job=\"a\"}, \"x\", \"$arm\", \"\", \"\") * sum by"
                + " (instance) (" + selector + " offset 1s)")).contains(selector);
    }
}
