package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Event;
import io.althing.registry.values.RolloutId;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The states through which the newest rollout of v2 goes. {@link Script} reads the cells. */
class LifecycleTableTest {
    @AfterEach
    void forget() {
        Town.WITNESS.remove();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # acts                                                                                                            | its last states
            request v2, reject                                                                                                | awaiting approval, aborted
            request v2, wait 61s                                                                                              | awaiting approval, aborted
            request v2, rollback v2                                                                                           | awaiting approval, rolling back, rolled back
            live v2                                                                                                           | awaiting approval, running, succeeded
            rollout v2, abort                                                                                                 | running, aborted
            rollout v2, pause, resume                                                                                         | running, paused, running
            rollout v2, pause, abort                                                                                          | paused, aborted
            rollout v2, advance ap, pause, stop                                                                               | paused, rolling back
            rollout v2, promote ap us, hold eu                                                                                | running, succeeded partly
            stop, confirm, rollout v2 ap, advance ap, wait 6m                                                                 | running, escalated
            rollout v2, advance ap, rollback v2, confirm, recovered ap                                                        | running, rolling back, rolled back, recovered
            rollout v2, advance ap, rollback v2, confirm, unwell ap                                                           | rolled back, escalated
            rollout v2, advance ap, rollback v2, wait 6m                                                                      | rolling back, escalated
            rollout v2, advance ap, rollback v2, abort, wait 6m                                                               | rolling back, aborted, escalated
            policy monitoring eu, live v2, monitored eu, confirm                                                              | running, monitoring, succeeded
            policy no-approvals, policy monitoring eu, live v2, request v3                                                    | monitoring, succeeded
            policy no-approvals, policy monitoring eu, live v2, rollback v2 ap, request v3                                    | monitoring, succeeded partly
            policy monitoring eu, live v2, fail eu, wait 31s                                                                  | monitoring, paused
            policy monitoring eu, live v2, rollback v2                                                                        | monitoring, rolling back
            policy monitoring eu, live v2, abort                                                                              | monitoring, aborted
            policy no-holdback eu, rollout v2 eu, promote eu, monitored eu, wait 6m                                           | monitoring, escalated
            live v2, rollback v2, wait 6m                                                                                     | succeeded, escalated
            rollout v2, promote ap us, hold eu, rollback v2, wait 6m                                                          | succeeded partly, escalated
            rollout v2 ap, promote ap, rollout v2 us, advance us, rollback v2 us, confirm, recovered us, rollback v2, wait 6m | recovered, escalated
            live v2, rollback v2 ap, wait 6m, rollback v2 eu, wait 20m                                                        | succeeded, escalated, escalated
            """)
    void a_rollout(String acts, String states) {
        var history = new ArrayList<Event>();
        Town.WITNESS.set((_, events) -> history.addAll(events));
        Town town = Script.played(acts);
        RolloutId id = Script.rollout(town, "v2").id();

        assertThat(history.stream().flatMap(event -> switch (event) {
            case Event.RolloutRequested e when e.rollout().equals(id) -> Stream.of(e.state());
            case Event.RolloutMoved e when e.rollout().equals(id) -> Stream.of(e.state());
            default -> Stream.empty();
        }).map(Object::toString)).endsWith(states.split(", ", -1));
    }
}
