package io.althing.pool;

import io.althing.registry.values.ModelName;
import io.althing.serving.evidence.LongSet;
import io.althing.telemetry.count.UnitSample;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds what an agent counts of a model, however many gateways serve it. Each asks for as many halvings of the users as its own traffic suggests, and
 * all follow the one that asks for most. An agent leaves its own gateway's users out too: else frequent users, who reach every gateway, would weigh more.
 * One thread calls {@link #agree}, any the rest.
 */
final class Sampling {
    /** Requests of a model in the region. */
    static final int MOST_PER_SECOND = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(Sampling.class);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final long HELD = Duration.ofMinutes(1).toNanos();

    private record Peak(int halvings, long at) {}

    private final Map<ModelName, LongAdder> requests = new ConcurrentHashMap<>();
    private final Map<ModelName, Peak> peaks = new ConcurrentHashMap<>();
    private volatile Map<ModelName, Integer> agreed = Map.of();
    private long measuredAt;

    Sampling(long now) {
        measuredAt = now;
    }

    /** The own gateway has had a request, in the sample or not. */
    void count(ModelName model) {
        requests.computeIfAbsent(model, _ -> new LongAdder()).increment();
    }

    boolean has(ModelName model, String unit) {
        Integer halvings = agreed.get(model);
        return halvings == null || new UnitSample(halvings).has(LongSet.hash(unit));
    }

    boolean hasAll(ModelName model) {
        return !agreed.containsKey(model);
    }

    /** The halvings that this agent asks for. */
    Map<ModelName, Integer> asked() {
        Map<ModelName, Integer> asked = new HashMap<>();
        peaks.forEach((model, peak) -> asked.put(model, peak.halvings()));
        return asked;
    }

    /** @param others what each of the other gateways asks for */
    void agree(List<Map<ModelName, Integer>> others, long now) {
        if (now - measuredAt >= SECOND) {
            measure(others.size() + 1, now);
        }
        Map<ModelName, Integer> most = asked();
        others.forEach(asked -> asked.forEach((model, halvings) -> most.merge(model, halvings, Math::max)));
        most.forEach((model, halvings) -> {
            if (!halvings.equals(agreed.get(model))) {
                LOG.info("the region's gateways get more than {} requests a second for model {}: 1 in {} users counts",
                        MOST_PER_SECOND, model, 1L << halvings);
            }
        });
        agreed = Map.copyOf(most);
    }

    private void measure(int gateways, long now) {
        double seconds = (now - measuredAt) / (double) SECOND;
        measuredAt = now;
        peaks.values().removeIf(peak -> now - peak.at() > HELD);
        requests.forEach((model, count) -> {
            double load = count.sumThenReset() / seconds * gateways / MOST_PER_SECOND;
            if (gateways > 1 && load > 1) {
                peaks.merge(model, new Peak(Math.getExponent(load) + 1, now),
                        (before, peak) -> peak.halvings() >= before.halvings() ? peak : before);
            }
        });
    }
}
