package io.althing.cli.rollout;

import io.althing.client.ApiClient;
import io.althing.client.EventStream;
import io.althing.client.UserError;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Opens a watch's streams. Reads may work while no region gives a stream, as behind a proxy that holds it back. */
final class WatchStreams {
    private final Consumer<String> progress;
    /** Whether the last try found no stream. Each try may cost seconds, so only one region is asked then. */
    private boolean polls;

    WatchStreams(Consumer<String> progress) {
        this.progress = progress;
    }

    /** @param reading reads the rollout, and gives the region that answered */
    EventStream open(ApiClient client, Optional<String> lastSeen, Supplier<String> reading) {
        Optional<UserError> everywhere = Optional.empty();
        if (!polls) {
            try {
                return client.events(lastSeen);
            } catch (UserError none) {
                everywhere = Optional.of(none);
            }
        }
        // a refused stream does not say why; a refused read does. After a good one the failure may have passed
        String region = reading.get();
        try {
            EventStream events = client.only(region).events(lastSeen);
            polls = false;
            return events;
        } catch (UserError still) {
            everywhere
                    .ifPresent(why -> progress.accept(why.text() + "\nreading the rollout from time to time instead"));
            polls = true;
            return EventStream.none(region);
        }
    }
}
