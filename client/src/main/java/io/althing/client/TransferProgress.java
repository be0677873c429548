package io.althing.client;

import java.time.Duration;
import java.util.Optional;

/** Tells whether a transfer that broke is worth another try. One thread. */
public final class TransferProgress {
    private static final Duration STANDSTILL = Duration.ofSeconds(30);

    private long most;
    private Optional<Long> end = Optional.empty();

    /** Says how many bytes have arrived. */
    public void reached(long bytes) {
        if (bytes > most) {
            most = bytes;
            end = Optional.empty();
        }
    }

    /** Pauses; false once the tries of 30 seconds have brought no further byte. */
    public boolean triesAgain() {
        end = end.or(() -> Optional.of(System.nanoTime() + STANDSTILL.toNanos()));
        return ApiClient.pause(end.orElseThrow());
    }
}
