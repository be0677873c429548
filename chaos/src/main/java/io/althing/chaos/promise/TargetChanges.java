package io.althing.chaos.promise;

import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** What regions were to serve before the present moment, as the state had it. */
final class TargetChanges {
    private final Map<String, ServingTarget> known = new HashMap<>();

    /** Tells of each target that changed, with what it was before, and remembers it. */
    void changed(Moment moment, BiConsumer<Optional<ServingTarget>, ServingTarget> then) {
        if (moment.changed().contains(Table.TARGETS)) {
            for (ServingTarget now : moment.state().all(Table.TARGETS, "")) {
                Optional<ServingTarget> before = Optional
                        .ofNullable(known.put(Table.key(now.model(), now.region()), now));
                if (before.filter(b -> b.index() == now.index()).isEmpty()) {
                    then.accept(before, now);
                }
            }
        }
    }
}
