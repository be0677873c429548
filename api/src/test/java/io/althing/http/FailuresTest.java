package io.althing.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.vertx.core.Vertx;
import org.junit.jupiter.api.Test;

class FailuresTest {
    @Test
    void a_request_that_outlives_the_threads_of_a_stopping_node_is_no_bug() {
        Vertx vertx = Vertx.vertx();
        var workers = new Workers(vertx);
        vertx.close().await();

        Throwable failure = catchThrowable(() -> workers.urgently(() -> 1).await());

        assertThat(Failures.problem(failure).status()).as("%s", failure).isEqualTo(503);
    }
}
