package io.althing.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Endpoint;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OutagesTest {
    private static final Endpoint PEER = new Endpoint("eu-west-1.eu-west@10.0.1.5", 7000);
    private final IOException refused = new IOException("Connection refused");

    private long seconds;
    private final Outages outages = new Outages(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void an_outage_is_told_once_when_it_lasts_and_once_when_it_is_over() {
        assertThat(outages.failed(PEER, refused)).isEmpty();
        seconds = 3;
        assertThat(outages.failed(PEER, refused)).hasValue(
                "eu-west-1.eu-west@10.0.1.5:7000 cannot be reached (Connection refused); it is tried again and again");
        seconds = 60;
        assertThat(outages.failed(PEER, refused)).isEmpty();
        assertThat(outages.reached(PEER))
                .hasValue("eu-west-1.eu-west@10.0.1.5:7000 can be reached again, after 60 s");
        assertThat(outages.reached(PEER)).isEmpty();
    }

    @Test
    void a_short_one_is_not_worth_a_line() {
        outages.failed(PEER, refused);
        seconds = 1;
        assertThat(outages.reached(PEER)).isEmpty();
    }
}
