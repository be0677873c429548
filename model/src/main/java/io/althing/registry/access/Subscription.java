package io.althing.registry.access;

import io.althing.registry.values.MaxSize;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A webhook that was made through MLflow's API. Its address and its secret are in no audit entry.
 *
 * @param events each an entity and an action, such as {@code model_version.created}
 * @param url empty if it is sealed or withheld
 * @param secret signs deliveries; an empty text if it is sealed or withheld
 * @param sealed address and secret, encrypted
 */
public record Subscription(@MaxSize(36) String id, @MaxSize(63) String name, @MaxSize(1000) String description,
        @MaxSize(Subscription.LONGEST_URL) String url, List<String> events,
        @MaxSize(Subscription.LONGEST_SECRET) Optional<String> secret, boolean active,
        @MaxSize(16_100) Optional<String> sealed) {
    public static final int LONGEST_URL = 2000;
    public static final int LONGEST_SECRET = 1000;
    /** Each has a thread at every node. */
    public static final int MOST = 100;

    public Subscription {
        events = List.copyOf(events);
    }

    /** With address and secret in clear. */
    public Subscription(String id, String name, String description, String url, List<String> events,
            Optional<String> secret, boolean active) {
        this(id, name, description, url, events, secret, active, Optional.empty());
    }

    /** Whether address and secret are in clear. */
    public boolean isReadable() {
        return !url.isEmpty();
    }

    /** Without its address and secret in clear; it only tells whether there is a secret. */
    public Subscription withheld(boolean stillActive, Optional<String> encrypted) {
        return new Subscription(id, name, description, "", events, secret.map(_ -> ""), stillActive, encrypted);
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
