package io.althing.telemetry;

import io.althing.registry.policy.MetricNames;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit.Cause;
import io.althing.telemetry.count.ArmCounters;
import io.althing.telemetry.feedback.FeedbackJoin;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;

/** Counts the requests of one arm. */
final class Counting implements TrafficObserver.ArmObserver {
    final ArmKey key;
    final Cohorts cohorts = new Cohorts();
    final Visitors visitors = new Visitors();
    private final Telemetry telemetry;
    private final ArrivalOrder order;
    private final Retries retries = new Retries();

    Counting(Telemetry telemetry, ArmKey key) {
        this.telemetry = telemetry;
        this.key = key;
        this.order = new ArrivalOrder(telemetry::now);
    }

    @Override
    public TrafficObserver.ArmObserver begins(String unit) {
        return order.begins(unit, new UnderWay(cohorts.open()));
    }

    /** A request that came, and counts with the cohort of that moment. */
    private final class UnderWay implements TrafficObserver.ArmObserver {
        private final Cohorts.Cohort cohort;
        private final AtomicBoolean ended = new AtomicBoolean();

        UnderWay(Cohorts.Cohort cohort) {
            this.cohort = cohort;
            cohort.underWay().incrementAndGet();
        }

        @Override
        public void expected(TrafficObserver.Expected request) {
            Counting.this.expected(request);
        }

        @Override
        public void answered(RequestOutcome request) {
            try {
                Counting.this.answered(request, cohort.counters());
            } finally {
                dropped();
            }
        }

        @Override
        public void dropped() {
            if (!ended.getAndSet(true)) {
                cohort.underWay().decrementAndGet();
            }
        }
    }

    /** Counts the arrivals of the units whose requests are under way: if the weight changes now, the slower version would lack more of them. */
    void countUnderWay() {
        StepUnits units = telemetry.units(key.model(), key.rollout().orElseThrow());
        order.units().filter(units::arrivesEarly).forEach(unit -> cohorts.open().counters().arrived());
    }

    @Override
    public void expected(TrafficObserver.Expected request) {
        telemetry.early(key.model()).expect(request);
    }

    @Override
    public void answered(RequestOutcome request) {
        OptionalLong age = request.part().age();
        answered(request, key.rollout().filter(rollout -> age.isPresent() && telemetry.runs(key.model(), rollout))
                .map(rollout -> telemetry.units(key.model(), rollout).dated.of(key.arm().orElseThrow(),
                        telemetry.now() - age.getAsLong()))
                .orElseGet(() -> cohorts.open().counters()));
    }

    private void answered(RequestOutcome request, ArmCounters counters) {
        if (request.cause() == Cause.BUCKET) {
            placed(request, counters);
        }
        if (request.cause() != Cause.MIRRORED) {
            telemetry.early(key.model()).counted(request).forEach(telemetry::take);
        }
    }

    private void placed(RequestOutcome request, ArmCounters counters) {
        telemetry.watchOf(key.model()).ifPresent(watch -> watch.answered(key, request));
        boolean named = key.rollout().isPresent() && !request.unit().equals(request.requestId());
        boolean belated = belated(request);
        if (key.rollout().isPresent() && !(belated && named)) {
            boolean known = telemetry.units(key.model(), key.rollout().get()).arrivedEarly(request.unit());
            if (known && !belated) {
                counters.answeredAfterAll();
            }
        }
        if (named && request.part().share().isEmpty()) {
            telemetry.units(key.model(), key.rollout().get()).visits.crossings.came(request,
                    key.arm().orElseThrow(), telemetry.now());
        }
        if (!belated && key.rollout().isPresent() && !request.part().refused()) {
            visitors.came(request, replaced(request));
        }
        if (request.part().share().isPresent() && (request.part().left() || lostByStable(request))) {
            telemetry.join(key.model()).waitedInVain(telemetry.now() - request.nanos(), telemetry.now());
        }
        boolean thinned = !belated && !named && key.rollout().isPresent()
                && !telemetry.units(key.model(), key.rollout().get()).unnamed.keeps(request, key.arm().orElseThrow());
        if (thinned || !request.counts()) {
            if (!belated && (!named || telemetry.units(key.model(), key.rollout().get()).turnedAway(request.unit(),
                    key.arm().orElseThrow(), request.servedBy().isPresent()))) {
                counters.arrived();
                request.part().share().filter(share -> lostByStable(request))
                        .ifPresent(share -> telemetry.join(key.model()).stableLost(prediction(request), share));
            }
            if (named) {
                retries.uncounted(request, telemetry.now());
                telemetry.join(key.model()).turnedAway(prediction(request), telemetry.now());
            }
            return;
        }
        boolean labelOnly = named && telemetry.units(key.model(), key.rollout().get()).waitsUnevenly(request.unit());
        boolean counts = !belated && (!named || admitted(request, counters));
        count(request, counts ? meet(request) : StepUnits.Meeting.FURTHER, labelOnly, counters);
    }

    private boolean lostByStable(RequestOutcome request) {
        return key.arm().orElseThrow() == Arm.STABLE && !request.part().refused()
                && (request.part().left() || (!request.counts() && request.servedBy().isEmpty()));
    }

    /** Whether the request counts for this arm, while its caller acts on the other version's answer. */
    private boolean replaced(RequestOutcome request) {
        return request.counts() && request.servedBy().filter(version -> !version.equals(key.version())).isPresent()
                && !mirrored();
    }

    /** A retry that fails does not prolong the wait: a user who always fails and asks often would never count. */
    private boolean admitted(RequestOutcome request, ArmCounters counters) {
        if (retries.follows(request.unit(), telemetry.now())
                && telemetry.units(key.model(), key.rollout().orElseThrow()).waits(request.unit())) {
            return false;
        }
        boolean admitted = hasTurn(request, counters);
        if (!admitted) {
            retries.uncounted(request, telemetry.now());
        }
        return admitted;
    }

    private boolean hasTurn(RequestOutcome request, ArmCounters counters) {
        return switch (telemetry.units(key.model(), key.rollout().orElseThrow()).admit(request.unit(),
                key.arm().orElseThrow())) {
            case AT_ONCE -> true;
            case AFTER_ALL -> {
                counters.answeredAfterAll();
                yield true;
            }
            case DELAYED -> {
                counters.arrived();
                yield false;
            }
            case STILL_DELAYED -> false;
        };
    }

    private void count(RequestOutcome request, StepUnits.Meeting meeting, boolean labelOnly, ArmCounters counters) {
        boolean mirrored = mirrored();
        FeedbackJoin.Part live = labelOnly ? FeedbackJoin.Part.RESUMED : FeedbackJoin.Part.EVIDENCE;
        FeedbackJoin.Part part = switch (meeting) {
            case NEW -> mirrored ? FeedbackJoin.Part.MIRRORED : live;
            case LABEL_LOST -> mirrored ? FeedbackJoin.Part.MIRRORED : FeedbackJoin.Part.RESUMED;
            case RETURNED, RETURN_LOST -> FeedbackJoin.Part.RETURNED;
            case FURTHER, LEFT_OUT -> FeedbackJoin.Part.FURTHER;
        };
        if (meeting == StepUnits.Meeting.NEW) {
            if (key.rollout().map(rollout -> telemetry.units(key.model(), rollout).quick.timed(request)).orElse(false)
                    && !request.metrics().crowded()) {
                counters.took(request.worked());
            }
            counters.count(request.failed(), mirrored ? ofAnswer(request) : request.metrics().values(),
                    telemetry.judged(key.model()));
            sighted(request);
        } else if (meeting == StepUnits.Meeting.RETURNED) {
            counters.countReturned();
        }
        if (meeting == StepUnits.Meeting.NEW || meeting == StepUnits.Meeting.RETURNED) {
            key.rollout()
                    .ifPresent(rollout -> telemetry.units(key.model(), rollout).visits.met(key.arm().orElseThrow(),
                            replaced(request), part));
        }
        if (request.part().gone() && part.first()) {
            telemetry.join(key.model()).left(prediction(request), part, request, telemetry.now());
        } else if (meeting != StepUnits.Meeting.LEFT_OUT) {
            telemetry.join(key.model()).predicted(prediction(request), part, telemetry.now());
        }
    }

    /** The only values that a mirrored step has: users act on stable's answers. */
    private Map<String, Double> ofAnswer(RequestOutcome request) {
        Map<String, Double> values = new HashMap<>(request.metrics().values());
        values.keySet().removeIf(name -> !MetricNames.MEASURED.contains(name)
                && !(name.equals(MetricNames.AGREEMENT) && key.arm().orElseThrow() == Arm.CANARY));
        return values;
    }

    /** A copy whose original failed is like a failure of stable: its user has nothing to label. */
    private FeedbackJoin.Prediction prediction(RequestOutcome request) {
        boolean answered = request.counts() && !request.failed() && request.servedBy().isPresent();
        return new FeedbackJoin.Prediction(request.requestId(), request.unit(), key.rollout(),
                key.arm().orElseThrow(), answered ? request.prediction() : Optional.empty(),
                request.name(), request.metrics().values(), answered);
    }

    private boolean mirrored() {
        return key.rollout().isPresent() && telemetry.mirrors(key.model());
    }

    /** Whether it was placed by an earlier split; where it does not say by which, whether it may have been. */
    private boolean belated(RequestOutcome request) {
        return request.part().share().map(share -> !telemetry.units(key.model(), share.rollout()).under(share))
                .or(() -> key.rollout().map(rollout -> telemetry.units(key.model(), rollout)
                        .mayBeOfStepBefore(telemetry.now() - request.part().age().orElse(0))))
                .orElse(false);
    }

    private StepUnits.Meeting meet(RequestOutcome request) {
        return key.rollout().isPresent() && !request.unit().equals(request.requestId())
                ? telemetry.units(key.model(), key.rollout().get()).meet(request.unit())
                : StepUnits.Meeting.NEW;
    }

    private void sighted(RequestOutcome request) {
        if (key.rollout().isPresent() && request.metrics().sight().isPresent()) {
            boolean drawnAnew = !request.unit().equals(request.requestId())
                    && telemetry.units(key.model(), key.rollout().get()).drawnAnew(request.unit());
            telemetry.seen(key.model(), key.rollout().get())
                    .add(new Sighting(request.unit(), key.arm().orElseThrow(), request.metrics().sight().get(),
                            request.prediction(), drawnAnew));
        }
    }
}
