package io.althing.telemetry.meter;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A counter that most models never need. Prometheus sees no increase in a series that begins above 0, so an agent with few models has it from the start. With
 * more it appears when it first counts. Any thread.
 */
public final class Series {
    /** An agent with up to so many models has all their series at all times. */
    public static final int FEW_MODELS = 50;

    private final Supplier<Counter> register;
    private volatile @Nullable Counter counter;

    /** @param models how many the agent has now */
    public Series(int models, Supplier<Counter> register) {
        this.register = register;
        this.counter = models <= FEW_MODELS ? register.get() : null;
    }

    public void increment() {
        Counter known = counter;
        if (known == null) {
            known = register.get();
            counter = known;
        }
        known.increment();
    }

    public void remove(MeterRegistry meters) {
        Counter known = counter;
        if (known != null) {
            meters.remove(known);
        }
    }
}
