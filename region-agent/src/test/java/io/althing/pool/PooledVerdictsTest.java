package io.althing.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three gateways behind a round-robin balancer judge as one does. */
class PooledVerdictsTest {
    private static final double HARM = 0.04;

    private static double usersNeeded(int rollouts, LongFunction<PooledRollout> rollout) {
        return LongStream.rangeClosed(1, rollouts).map(seed -> rollout.apply(seed).run().orElseThrow()).average()
                .orElseThrow();
    }

    @Test
    void a_gateway_that_dies_costs_no_verdict() {
        double one = usersNeeded(2, seed -> new PooledRollout(seed, 1, 2 * HARM));

        assertThat(usersNeeded(2,
                seed -> new PooledRollout(seed, 3, 2 * HARM).losesGatewayAfter(Duration.ofSeconds(3))))
                .isLessThan(1.2 * one);
    }

    @Test
    @Tag("soak")
    void harm_is_found_with_as_few_users_as_at_one_gateway() {
        double one = usersNeeded(30, seed -> new PooledRollout(seed, 1, HARM));
        double three = usersNeeded(30, seed -> new PooledRollout(seed, 3, HARM));
        double dying = usersNeeded(30,
                seed -> new PooledRollout(seed, 3, HARM).losesGatewayAfter(Duration.ofSeconds(5)));
        System.out.printf("users until the rollback: %.0f at one gateway, %.0f at three, %.0f if one of them dies%n",
                one, three, dying);

        assertThat(three).isLessThan(1.2 * one);
        assertThat(dying).isLessThan(1.2 * one);
    }

    @Test
    @Tag("soak")
    void harmless_rollouts_are_rolled_back_within_alpha_by_all_agents_together() {
        int rollouts = 300;
        double alpha = PooledRollout.SUBJECT.policy().analysis().alphaRollback().doubleValue();
        long rolledBack = LongStream.rangeClosed(1, rollouts)
                .filter(seed -> new PooledRollout(seed, 3, 0).run().isPresent()).count();
        System.out.printf("%d of %d harmless rollouts were rolled back; alpha is %s%n", rolledBack, rollouts, alpha);

        assertThat((double) rolledBack).isLessThanOrEqualTo(alpha * rollouts);
    }
}
