package io.althing.agent.port;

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
import io.althing.telemetry.feedback.FeedbackJoin;
import io.althing.telemetry.feedback.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Where the agent's analyses get their numbers. One reader, the agent's own thread. */
public interface Observations {
    /** What is counted, and so by what the arms may be compared. */
    enum Counting {
        /** Units, or requests routed each by itself: the router's weight tells what to expect. */
        UNITS,
        /** Requests of units that come back, by a counter; who splits the traffic counts the units, too. */
        REQUESTS_OF_KNOWN_UNITS,
        /** What somebody else routed, who does not say by which weight: the check of the sample ratio has nothing to go by. */
        REQUESTS
    }

    /** Those of one model, where models have different sources. */
    default Observations of(ModelName model) {
        return this;
    }

    default Counting counting() {
        return Counting.UNITS;
    }

    /** The metrics whose values a metrics server has for each version, so that no user need stay with one. */
    default Set<String> queried() {
        return Set.of();
    }

    /** Names the model's metrics that a step waits for. One that cannot be measured is {@link #missing}. */
    default void gate(ModelName model, Set<String> metrics) {}

    /** Whether a metrics server counts the requests, errors and latencies. */
    default boolean scraped() {
        return false;
    }

    /**
     * Whether the numbers of the next check are at hand; requests may be under way, or another server is asked in the background, so ask again.
     */
    default boolean isAvailable(ModelName model, RolloutId rollout) {
        return true;
    }

    /**
     * Both arms of a rollout since the last call for it, and not again.
     *
     * @throws java.io.UncheckedIOException if the numbers are not to be had; they are then in the next check
     */
    ArmWindows ofRollout(ModelName model, RolloutId rollout);

    /** Like {@link #ofRollout}, for a check that cannot wait, since the weight is about to change: what is not available is in the next one. */
    default ArmWindows atOnce(ModelName model, RolloutId rollout) {
        return ofRollout(model, rollout);
    }

    /**
     * Why what {@link #ofRollout} gave last was not all there is; empty if it was. Where a part cannot be had, the rest is judged for harm,
     * and nothing goes forward by it.
     */
    default Optional<String> missing(RolloutId rollout) {
        return Optional.empty();
    }

    /** How alike both versions answered the same requests, for people; empty where no request was mirrored. */
    default Optional<String> mirrored(ModelName model, RolloutId rollout) {
        return Optional.empty();
    }

    /** A label of the model that was not its prediction, for people; one that could not be compared if there was any. */
    default Optional<String> unequal(ModelName model) {
        return Optional.empty();
    }

    /** Stable outside any rollout since the last call for the model, and not again. */
    ArmWindow outsideRollouts(ModelName model);

    /**
     * The region went back: from now on {@link #outsideRollouts} counts as the rollout counted its stable version.
     *
     * @param left the version that is no longer served; what is reported of it later does not count
     */
    default void watch(ModelName model, RolloutId rollout, Optional<VersionId> left) {}

    /** Ends the watches after all rollouts but these. */
    default void watchOnly(Set<RolloutId> rollouts) {}

    /** The latency above which the rollout's requests cannot be told apart; empty if there is none. */
    default Optional<Duration> lastBucket(RolloutId rollout) {
        return Optional.empty();
    }

    /** From now on a request of the model is judged at this age by the label it has then. */
    void labelWindow(ModelName model, Duration window);

    /** From now on no business metrics but these are needed of the model. */
    default void judge(ModelName model, Set<String> metrics) {}

    /** From now on the answers to the model's mirrored requests are compared by this rule. */
    default void agreeWithin(ModelName model, Agreement rule) {}

    /** A model is served like this from now on, whoever splits its traffic. */
    default void serves(ActualWeights actual) {}

    /** Who came in a rollout since the last call for it; empty where no more is known than {@link #ofRollout} tells. */
    default Optional<Visits> visits(ModelName model, RolloutId rollout) {
        return Optional.empty();
    }

    /** A step of the rollout begins: each unit counts once more. */
    void newStep(ModelName model, RolloutId rollout);

    /** Who was counted in a rollout, for {@link #resume} after a restart; empty where nobody is remembered. */
    default Optional<Snapshot> counted(ModelName model, RolloutId rollout) {
        return Optional.empty();
    }

    /**
     * Goes on counting in the step that was running, as {@link #counted} told.
     *
     * @throws IllegalArgumentException if that cannot be read
     */
    default void resume(ModelName model, RolloutId rollout, Blob counted) {}

    /** The rollout's canary had requests before a restart; whether they can still be counted shows only with the next. */
    default void hadRequests(RolloutId rollout) {}

    /** How many of the rollout's units are looked at. */
    default Telemetry.Shares shares(ModelName model, RolloutId rollout) {
        return Telemetry.Shares.ALL;
    }

    /** What the versions were shown in a rollout since the last call for it, a unit once a step; empty where nobody sees it. */
    default List<Sighting> sightings(ModelName model, RolloutId rollout) {
        return List.of();
    }

    /** How many requests a second the model got of late; 0 where nobody sees them. */
    default double requestsPerSecond(ModelName model) {
        return 0;
    }

    /** Whether most of the requests that {@link #requestsPerSecond} counts have failed. */
    default boolean mostlyFails(ModelName model) {
        return false;
    }

    /** The rollout's numbers are not needed any more. */
    void forget(ModelName model, RolloutId rollout);

    /**
     * The gateway's own counts.
     *
     * @param labelCapacity the most requests of a model remembered for their labels
     */
    static Observations of(Telemetry telemetry, int labelCapacity) {
        return of(telemetry, labelCapacity, Counting.UNITS);
    }

    /** The gateway's own counts, of traffic that it or somebody else splits. */
    static Observations of(Telemetry telemetry, int labelCapacity, Counting counting) {
        return new Observations() {
            @Override
            public Counting counting() {
                return counting;
            }

            @Override
            public boolean isAvailable(ModelName model, RolloutId rollout) {
                return telemetry.due(model, rollout);
            }

            @Override
            public ArmWindows ofRollout(ModelName model, RolloutId rollout) {
                return telemetry.drainDue(model, rollout);
            }

            @Override
            public ArmWindows atOnce(ModelName model, RolloutId rollout) {
                return telemetry.drain(model, rollout);
            }

            @Override
            public ArmWindow outsideRollouts(ModelName model) {
                return telemetry.drainOutsideRollouts(model);
            }

            @Override
            public void watch(ModelName model, RolloutId rollout, Optional<VersionId> left) {
                telemetry.watch(model, rollout, left);
            }

            @Override
            public void watchOnly(Set<RolloutId> rollouts) {
                telemetry.watchOnly(rollouts);
            }

            @Override
            public void labelWindow(ModelName model, Duration window) {
                telemetry.labels(model, new FeedbackJoin.Settings(window, labelCapacity));
            }

            @Override
            public void judge(ModelName model, Set<String> metrics) {
                telemetry.judge(model, metrics);
            }

            @Override
            public void agreeWithin(ModelName model, Agreement rule) {
                telemetry.agreeWithin(model, rule);
            }

            @Override
            public void serves(ActualWeights actual) {
                telemetry.serves(actual);
            }

            @Override
            public Optional<Visits> visits(ModelName model, RolloutId rollout) {
                return Optional.of(telemetry.visits(model, rollout));
            }

            @Override
            public void newStep(ModelName model, RolloutId rollout) {
                telemetry.newStep(model, rollout);
            }

            @Override
            public Optional<Snapshot> counted(ModelName model, RolloutId rollout) {
                return Optional.of(telemetry.counted(model, rollout));
            }

            @Override
            public void resume(ModelName model, RolloutId rollout, Blob counted) {
                telemetry.resume(model, rollout, counted.bytes());
            }

            @Override
            public Telemetry.Shares shares(ModelName model, RolloutId rollout) {
                return telemetry.shares(model, rollout);
            }

            @Override
            public Optional<String> mirrored(ModelName model, RolloutId rollout) {
                Telemetry.Mirrored seen = telemetry.mirrored(model, rollout);
                return seen.compared() == 0
                        ? Optional.empty()
                        : Optional.of(String.format(Locale.ROOT, "%d of %d mirrored answers differ (%.2f %%)",
                                seen.different(), seen.compared(), 100.0 * seen.different() / seen.compared()));
            }

            @Override
            public Optional<String> unequal(ModelName model) {
                return telemetry.unequal(model);
            }

            @Override
            public List<Sighting> sightings(ModelName model, RolloutId rollout) {
                return telemetry.sightings(model, rollout);
            }

            @Override
            public double requestsPerSecond(ModelName model) {
                return telemetry.requestsPerSecond(model);
            }

            @Override
            public boolean mostlyFails(ModelName model) {
                return telemetry.mostlyFails(model);
            }

            @Override
            public void forget(ModelName model, RolloutId rollout) {
                telemetry.forget(model, rollout);
            }
        };
    }
}
