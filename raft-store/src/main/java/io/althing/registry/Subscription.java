package io.althing.registry;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A webhook that was made through MLflow's API. Its address and its secret are in no audit entry.
 *
 * @param events each an entity and an action, such as {@code model_version.created}
 * @param secret signs deliveries
 */
public record Subscription(@MaxSize(36) String id, @MaxSize(63) String name, @MaxSize(1000) String description,
        @MaxSize(2000) String url, List<String> events, @MaxSize(1000) Optional<String> secret, boolean active) {
    /** Each has a thread at every node. */
    public static final int MOST = 100;

    public Subscription {
        events = List.copyOf(events);
    }

    /** @param revision log index of the last change */
    public record Stored(Subscription subscription, Instant createdAt, Instant updatedAt, long revision) {}

    /** Its name in {@link Table#DELIVERIES}, in metrics and in logs. */
    public static String receiver(String id) {
        return "mlflow-" + id;
    }

    @Override
    public String toString() {
        return "webhook " + name;
    }
}
