package io.althing.agent;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.port.AgentClock;
import io.althing.agent.port.Observations;
import io.althing.canary.StepStart;
import io.althing.registry.policy.Agreement;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.telemetry.Sighting;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.feedback.Snapshot;
import io.althing.telemetry.prometheus.PrometheusSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests, errors and latencies from a Prometheus server; labels, business metrics and arrivals from the agent's own telemetry. Prometheus
 * is asked in the background, so that a server that hangs does not keep the agent from going back; a check waits for its answer. If there is
 * none, the check has labels and business metrics alone, for harm that they show must not wait for another server; the first check with an
 * answer has all requests since.
 */
public final class PrometheusObservations implements Observations {
    private static final Logger LOG = LoggerFactory.getLogger(PrometheusObservations.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration FORGOTTEN = Duration.ofSeconds(30);
    private static final String STALLED = "Prometheus has no sample of the canary's requests from the last "
            + PrometheusSource.LATEST.toSeconds() + " s; check its scrapes and remote write";
    private static final String SPLIT = "Prometheus has some series of a scrape and lacks others; with remote write, set"
            + " field prometheus.delaySeconds above the time that they take to arrive";

    private final Parts parts;
    private final Map<RolloutId, Question<ArmWindows>> checks = new HashMap<>();
    private final Map<ModelName, Question<ArmWindow>> outside = new HashMap<>();
    private final Map<ModelName, AgentTime> rolledBackAt = new HashMap<>();
    private final Set<RolloutId> begun = new HashSet<>();
    private final Set<RolloutId> partial = new HashSet<>();
    private final Map<RolloutId, Scrapes> scrapes = new HashMap<>();
    /** Models whose canary has all users. The first check after a restart repeats earlier visits of their stable version, which no scrape will show. */
    private final Set<ModelName> canaryAlone = new HashSet<>();
    private final Map<ModelName, Set<String>> gating = new HashMap<>();
    private final Map<RolloutId, ModelName> models = new HashMap<>();
    private boolean troubled;

    /**
     * What it works with.
     *
     * @param own what the agent itself sees
     * @param counting by whom units are counted
     * @param background asks; may block
     */
    public record Parts(Observations own, PrometheusSource source, Counting counting, AgentClock clock,
            Executor background) {}

    /** A question on its way, or answered and not yet used. */
    private record Question<T>(CompletableFuture<T> answer, AgentTime askedAt) {
        boolean answered() {
            return answer.isDone() && !answer.isCompletedExceptionally();
        }
    }

    /** Asks nothing yet. */
    public PrometheusObservations(Parts parts) {
        this.parts = parts;
    }

    private <T> Question<T> ask(Supplier<T> what) {
        return new Question<>(CompletableFuture.supplyAsync(what, parts.background()), parts.clock().now());
    }

    @Override
    public Counting counting() {
        return parts.counting();
    }

    @Override
    public boolean scraped() {
        return true;
    }

    @Override
    public void serves(ActualWeights actual) {
        parts.own().serves(actual);
        actual.stable().ifPresent(version -> parts.source().stable(actual.model(), version));
        actual.canary().ifPresent(share -> parts.source().candidate(actual.model(), share.version(), actual.stable()));
        canaryAlone.remove(actual.model());
        actual.canary().filter(share -> share.live() == StepStart.FULL)
                .ifPresent(share -> canaryAlone.add(actual.model()));
    }

    @Override
    public void newStep(ModelName model, RolloutId rollout) {
        parts.own().newStep(model, rollout);
        models.put(rollout, model);
        scrapes(rollout).newStep(parts.clock().now());
        if (!begun.contains(rollout)) {
            checks.computeIfAbsent(rollout, id -> ask(() -> parts.source().drain(model, rollout)));
        }
    }

    private Scrapes scrapes(RolloutId rollout) {
        return scrapes.computeIfAbsent(rollout,
                id -> new Scrapes(parts.source().delay(), parts.counting() == Counting.REQUESTS));
    }

    @Override
    public void hadRequests(RolloutId rollout) {
        scrapes(rollout).resumed();
    }

    @Override
    public Optional<Snapshot> counted(ModelName model, RolloutId rollout) {
        return parts.own().counted(model, rollout);
    }

    @Override
    public void resume(ModelName model, RolloutId rollout, Blob counted) {
        parts.own().resume(model, rollout, counted);
    }

    @Override
    public Telemetry.Shares shares(ModelName model, RolloutId rollout) {
        return parts.own().shares(model, rollout);
    }

    @Override
    public boolean isAvailable(ModelName model, RolloutId rollout) {
        Question<ArmWindows> open = checks.get(rollout);
        if (open != null && !open.answer().isDone()) {
            return false;
        }
        boolean answered = open != null && open.answered();
        if (open != null) {
            note(open);
        }
        if (open != null && (answered ? begun.contains(rollout) : rested(open))) {
            return true;
        }
        if (answered) {
            begun.add(rollout);
        }
        if (open == null || answered) {
            checks.put(rollout, ask(() -> parts.source().drain(model, rollout)));
        }
        return false;
    }

    private boolean rested(Question<?> question) {
        return parts.clock().now().since(question.askedAt().nanos()).compareTo(PAUSE) >= 0;
    }

    @Override
    public ArmWindows ofRollout(ModelName model, RolloutId rollout) {
        Question<ArmWindows> asked = checks.remove(rollout);
        if (asked == null || !asked.answer().isDone()) {
            throw new UncheckedIOException(new IOException("Prometheus has not answered yet"));
        }
        ArmWindows counted = asked.answered()
                ? scrapes(rollout).counted(asked.answer().join(), parts.source().seesCanary(rollout), asked.askedAt())
                : ArmWindows.EMPTY;
        if (asked.answered()) {
            partial.remove(rollout);
        } else {
            partial.add(rollout);
        }
        return withOwn(model, rollout, counted);
    }

    @Override
    public ArmWindows atOnce(ModelName model, RolloutId rollout) {
        Question<ArmWindows> asked = checks.get(rollout);
        if (asked == null || !asked.answered()) {
            return withOwn(model, rollout, ArmWindows.EMPTY);
        }
        begun.add(rollout);
        return ofRollout(model, rollout);
    }

    private ArmWindows withOwn(ModelName model, RolloutId rollout, ArmWindows counted) {
        ArmWindows own = parts.own().ofRollout(model, rollout);
        return new ArmWindows(own.stable().measured(counted.stable()), own.canary().measured(counted.canary()));
    }

    @Override
    public Optional<String> missing(RolloutId rollout) {
        return partial.contains(rollout) || !begun.contains(rollout)
                ? Optional.of("requests, errors and latencies cannot be read from Prometheus")
                : unmeasured(rollout).or(scrapes(rollout)::missing)
                        .or(() -> Optional.of(STALLED).filter(why -> parts.source().stalled(rollout)))
                        .or(() -> Optional.of(SPLIT).filter(why -> parts.source().split(rollout)));
    }

    @Override
    public Optional<Visits> visits(ModelName model, RolloutId rollout) {
        Optional<Visits> own = parts.own().visits(model, rollout);
        own.ifPresent(visits -> scrapes(rollout).came(visits, canaryAlone.contains(model), parts.clock().now()));
        return own;
    }

    @Override
    public Optional<String> mirrored(ModelName model, RolloutId rollout) {
        return parts.own().mirrored(model, rollout);
    }

    @Override
    public Optional<String> unequal(ModelName model) {
        return parts.own().unequal(model);
    }

    @Override
    public ArmWindow outsideRollouts(ModelName model) {
        ArmWindow own = parts.own().outsideRollouts(model);
        Question<ArmWindow> open = outside.get(model);
        if (beforeRollback(model) || (open != null && (!open.answer().isDone() || !rested(open)))) {
            return own.measured(ArmWindow.EMPTY);
        }
        boolean stale = open == null
                || parts.clock().now().since(open.askedAt().nanos()).compareTo(FORGOTTEN) > 0;
        if (stale) {
            parts.source().forget(model);
        }
        if (open != null) {
            note(open);
        }
        ArmWindow counted = !stale && open != null && open.answered() ? open.answer().join() : ArmWindow.EMPTY;
        outside.put(model, ask(() -> parts.source().drainStable(model)));
        return own.measured(counted);
    }

    /** Whether the server would be asked about a time before the model's latest rollback. */
    private boolean beforeRollback(ModelName model) {
        AgentTime at = rolledBackAt.get(model);
        return at != null && parts.clock().now().since(at.nanos()).compareTo(parts.source().delay()) < 0;
    }

    @Override
    public void watch(ModelName model, RolloutId rollout, Optional<VersionId> left) {
        parts.own().watch(model, rollout, left);
        parts.source().takenBack(model, left);
        rolledBackAt.put(model, parts.clock().now());
        outside.remove(model);
    }

    @Override
    public void watchOnly(Set<RolloutId> rollouts) {
        parts.own().watchOnly(rollouts);
    }

    @Override
    public Optional<Duration> lastBucket(RolloutId rollout) {
        return parts.source().lastBucket(rollout);
    }

    /** Tells once when Prometheus stops answering, and once when it answers again. */
    private void note(Question<?> done) {
        if (done.answered()) {
            if (troubled) {
                LOG.info("Prometheus answers again; the next check includes what was missed");
            }
            troubled = false;
        } else if (!troubled) {
            troubled = true;
            LOG.warn(
                    "{}; until it answers, checks have no requests, errors and latencies, and no canary gets "
                            + "more traffic. Check field prometheus of the agent's configuration",
                    reason(done.answer()));
        }
    }

    private static String reason(CompletableFuture<?> failed) {
        try {
            failed.join();
            return "no reason";
        } catch (CompletionException e) {
            return e.getCause() == null ? String.valueOf(e.getMessage()) : String.valueOf(e.getCause().getMessage());
        }
    }

    @Override
    public void labelWindow(ModelName model, Duration window) {
        parts.own().labelWindow(model, window);
    }

    @Override
    public void judge(ModelName model, Set<String> metrics) {
        parts.own().judge(model, metrics);
        parts.source().judge(model, metrics);
    }

    @Override
    public void gate(ModelName model, Set<String> metrics) {
        gating.put(model, metrics);
    }

    @Override
    public Set<String> queried() {
        return parts.source().queried();
    }

    private Optional<String> unmeasured(RolloutId rollout) {
        Set<String> needed = Optional.ofNullable(models.get(rollout)).map(gating::get).orElse(Set.of());
        return parts.source().unmeasured(rollout).entrySet().stream().filter(fault -> needed.contains(fault.getKey()))
                .map(fault -> fault.getKey() + " cannot be measured: " + fault.getValue())
                .reduce((one, next) -> one + "; " + next);
    }

    @Override
    public void agreeWithin(ModelName model, Agreement rule) {
        parts.own().agreeWithin(model, rule);
    }

    @Override
    public List<Sighting> sightings(ModelName model, RolloutId rollout) {
        return parts.own().sightings(model, rollout);
    }

    @Override
    public double requestsPerSecond(ModelName model) {
        return parts.own().requestsPerSecond(model);
    }

    @Override
    public boolean mostlyFails(ModelName model) {
        return parts.own().mostlyFails(model);
    }

    @Override
    public void forget(ModelName model, RolloutId rollout) {
        parts.own().forget(model, rollout);
        begun.remove(rollout);
        partial.remove(rollout);
        scrapes.remove(rollout);
        models.remove(rollout);
        Question<ArmWindows> open = checks.remove(rollout);
        parts.source().forget(rollout);
        if (open != null) {
            var _ = open.answer().whenComplete((windows, failure) -> parts.source().forget(rollout));
        }
    }
}
