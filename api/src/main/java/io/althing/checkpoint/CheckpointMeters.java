package io.althing.checkpoint;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;

/** The figures of a node's checkpoints that Prometheus scrapes. */
public final class CheckpointMeters {
    private final MeterRegistry meters;
    private final CheckpointService checkpoints;

    private CheckpointMeters(MeterRegistry meters, CheckpointService checkpoints) {
        this.meters = meters;
        this.checkpoints = checkpoints;
    }

    public static void watch(MeterRegistry meters, CheckpointService checkpoints) {
        var all = new CheckpointMeters(meters, checkpoints);
        all.gauge("althing.checkpoint.size", "Audit entries that this node's newest cosigned checkpoint covers.",
                CheckpointFigures::size);
        all.gauge("althing.checkpoint.cosignatures", "Cosignatures of regions on this node's newest checkpoint.",
                CheckpointFigures::cosignatures);
        all.gauge("althing.checkpoint.lag", "Audit entries that no cosigned checkpoint covers yet.",
                CheckpointFigures::lag);
        all.gauge("althing.checkpoint.quorum", "1 if the last requested checkpoint got enough cosignatures.",
                figures -> figures.quorumReached() ? 1 : 0);
        all.gauge("althing.cosigned.size", "The log size that this node cosigned last, if it is a cosigner.",
                CheckpointFigures::cosignedSize);
    }

    private void gauge(String name, String description, ToDoubleFunction<CheckpointFigures> value) {
        Gauge.builder(name, checkpoints, d -> value.applyAsDouble(d.figures())).description(description)
                .register(meters);
    }
}
