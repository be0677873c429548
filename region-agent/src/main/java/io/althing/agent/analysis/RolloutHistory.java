package io.althing.agent.analysis;

import io.althing.agent.port.AgentFiles;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.EarlyWarning;
import io.althing.earlywarning.Trace;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this region's past rollouts teach about running ones. Finished rollouts are kept as traces; the
 * early warning learns from them in the background. It is shown and logged; it moves nothing. For the agent's own thread.
 */
public final class RolloutHistory {
    /** The evidence at which a trace has failed. */
    static final LogWealth FAILED = LogWealth.bound(10_000);

    private static final Logger LOG = LoggerFactory.getLogger(RolloutHistory.class);
    private static final int FEWEST = 100;
    /** A quarter of an hour at the standard interval of half a minute. */
    private static final int HORIZON_CHECKS = 30;
    /** One false alarm a day at that interval. */
    private static final double FALSE_ALARMS_PER_CHECK = 1 / 2_880.0;
    private static final EarlyWarning.Settings SETTINGS = new EarlyWarning.Settings(FAILED,
            HORIZON_CHECKS, FEWEST, FALSE_ALARMS_PER_CHECK, 1);

    private final RecordJson json;
    private final AgentFiles files;
    private final Executor background;
    /** Whether a learning has yet to begin; it will read all that is kept by then. */
    private final AtomicBoolean due = new AtomicBoolean();
    /** The learning writes them, since a rollback must not wait for the disk. */
    private final Queue<Finished> unwritten = new ConcurrentLinkedQueue<>();
    private volatile EarlyWarning warning = EarlyWarning.train(SETTINGS, List.of());

    private record Finished(RolloutId rollout, Trace trace) {}

    public RolloutHistory(RecordJson json, AgentFiles files, Executor background) {
        this.json = json;
        this.files = files;
        this.background = new Computing(background);
        learnSoon();
    }

    EarlyWarning.Warning assess(Trace soFar) {
        return warning.assess(soFar);
    }

    /** Keeps a finished rollout to learn from, unless nobody was served by it. */
    void finished(RolloutId rollout, Trace trace) {
        if (trace.servedAnybody()) {
            unwritten.add(new Finished(rollout, trace.brief()));
            learnSoon();
        }
    }

    private void keep(Finished finished) {
        try {
            files.keepTrace(finished.rollout(), json.write(Trace.class, finished.trace()));
        } catch (IOException e) {
            LOG.warn("the checks of rollout {} cannot be stored ({}); the early warning will not learn from them",
                    finished.rollout(), e.getMessage());
        }
    }

    private void learnSoon() {
        if (!due.getAndSet(true)) {
            background.execute(this::learn);
        }
    }

    private synchronized void learn() {
        due.set(false);
        Stream.generate(unwritten::poll).takeWhile(Objects::nonNull).forEach(this::keep);
        List<Trace> traces = new ArrayList<>();
        try {
            for (byte[] kept : files.traces()) {
                read(kept).ifPresent(traces::add);
            }
        } catch (IOException e) {
            LOG.warn("past rollouts cannot be read ({}); the early warning learns nothing from them", e.getMessage());
            return;
        }
        warning = EarlyWarning.train(SETTINGS, traces);
    }

    private Optional<Trace> read(byte[] kept) {
        try {
            return Optional.of(json.read(Trace.class, kept, RecordJson.Reading.TOLERANT));
        } catch (RecordJson.Problem | IllegalArgumentException e) {
            LOG.warn("the stored checks of a past rollout cannot be read ({}); they are skipped", e.getMessage());
            return Optional.empty();
        }
    }
}
