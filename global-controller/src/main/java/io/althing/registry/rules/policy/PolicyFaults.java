package io.althing.registry.rules.policy;

import io.althing.registry.policy.FieldFault;
import io.althing.registry.policy.Finding;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.policy.Schedule;
import io.althing.registry.policy.Window;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.values.BasisPoints;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What is wrong with one policy of a region whose numbers are each in their range. */
public final class PolicyFaults {
    private static final String STEPS = "spec.strategy.steps";

    private static final Pattern MEASURED = Pattern.compile("accuracy|error_rate|latency_p[0-9]{1,2}");
    private static final Pattern HEADER = Pattern.compile("[A-Za-z0-9-]{1,64}");
    private static final Set<String> TAKEN = Set.of("authorization", "cookie", "host", "content-type",
            "content-length");

    private final RegionPolicy policy;
    private final List<FieldFault> faults = new ArrayList<>();

    private PolicyFaults(RegionPolicy policy) {
        this.policy = policy;
    }

    static List<FieldFault> of(RegionPolicy policy) {
        var all = new PolicyFaults(policy);
        all.selector();
        all.steps();
        all.strategy();
        all.gates();
        all.windows();
        all.validation();
        all.testers();
        all.signals();
        all.minor();
        all.time();
        return all.faults;
    }

    private void fault(String field, Object value, Refusal kind, Object... facts) {
        faults.add(new FieldFault(field, value, kind, facts));
    }

    /** Whether the text names one model, or with {@code *} at its end all whose names begin so. */
    public static boolean named(String models) {
        int star = models.indexOf('*');
        return star < 0 || star == models.length() - 1;
    }

    private void selector() {
        for (int i = 0; i < policy.selector().models().size(); i++) {
            String name = policy.selector().models().get(i);
            if (!named(name)) {
                fault("spec.selector.models[" + i + "]", name, PolicyRefusal.MODEL_PATTERN);
            }
        }
    }

    private void steps() {
        int before = 0;
        boolean live = false;
        for (int i = 0; i < policy.steps().size(); i++) {
            Step step = policy.steps().get(i);
            String at = STEPS + "[" + i + "]";
            if (step instanceof Step.Mirror mirror) {
                if (live) {
                    fault(at + ".mirror", BasisPoints.percent(mirror.basisPoints()),
                            PolicyRefusal.LATE_MIRROR);
                } else if (mirror.basisPoints() < 1 || mirror.basisPoints() >= BasisPoints.FULL) {
                    fault(at + ".mirror", BasisPoints.percent(mirror.basisPoints()),
                            PolicyRefusal.MIRROR_SHARE);
                }
            } else if (step.basisPoints() > 0 || step instanceof Step.SetWeight) {
                if (step.basisPoints() <= before || step.basisPoints() > BasisPoints.FULL) {
                    fault(at + ".setWeight", BasisPoints.percent(step.basisPoints()),
                            PolicyRefusal.WEIGHTS_MUST_RISE);
                }
                before = step.basisPoints();
                live = true;
            }
            if (step instanceof Step.Explore explore) {
                explore(at, explore);
            }
        }
        if (policy.steps().isEmpty() || policy.steps().get(0) instanceof Step.Pause) {
            fault(STEPS, policy.steps().size() + " steps", PolicyRefusal.FIRST_STEP);
        }
        if (before != BasisPoints.FULL || !(policy.steps().get(policy.steps().size() - 1) instanceof Step.SetWeight)) {
            fault(STEPS, "ends at " + BasisPoints.percent(before), PolicyRefusal.LAST_STEP);
        }
    }

    private void explore(String at, Step.Explore explore) {
        if (explore.least() < 1 || explore.least() > explore.basisPoints()
                || explore.basisPoints() >= BasisPoints.FULL) {
            fault(at + ".explore", BasisPoints.percent(explore.least()) + " to "
                    + BasisPoints.percent(explore.basisPoints()),
                    PolicyRefusal.FLOOR_AND_CEILING);
        }
        if (policy.analysis().metrics().stream().noneMatch(
                m -> m.name().equals(explore.metric()) && m.kind() == MetricRule.Kind.RATE)) {
            fault(at + ".explore.metric", explore.metric(),
                    PolicyRefusal.EXPLORED_METRIC);
        }
    }

    private void strategy() {
        Step first = policy.steps().isEmpty() ? new Step.Pause(Optional.empty()) : policy.steps().get(0);
        Optional<Refusal> unfit = switch (policy.strategy()) {
            case ALL_AT_ONCE, BLUE_GREEN ->
                policy.steps().size() > 1 ? Optional.of(PolicyRefusal.ONE_STEP_ONLY) : Optional.empty();
            case SHADOW ->
                first instanceof Step.Mirror ? Optional.empty() : Optional.of(PolicyRefusal.BEGINS_WITH_MIRROR);
            case BANDIT ->
                first instanceof Step.Explore ? Optional.empty() : Optional.of(PolicyRefusal.BEGINS_WITH_EXPLORE);
            case CANARY, AB_TEST -> Optional.empty();
        };
        unfit.ifPresent(
                kind -> fault(STEPS, policy.steps().size() + " steps", kind, PolicyRules.strategy(policy.strategy())));
    }

    private void gates() {
        RegionPolicy.Gates gates = policy.gates();
        if (gates.requires().contains(policy.region())) {
            fault("spec.gates.requires", policy.region(), PolicyRefusal.REQUIRES_ITSELF);
        }
        if (gates.requires().size() < gates.requiresPromoted().size() + gates.requiresMonitored().size()) {
            fault("spec.gates.requires", gates.requires().size() + " regions", PolicyRefusal.REGION_TWICE);
        }
    }

    private void windows() {
        for (int i = 0; i < policy.gates().windows().size(); i++) {
            Window window = policy.gates().windows().get(i);
            String at = "spec.gates.windows[" + i + "]";
            if (Schedule.parse(window.schedule()).isEmpty()) {
                fault(at + ".schedule", window.schedule(),
                        PolicyRefusal.SCHEDULE_FORM);
            } else if (!Schedule.parse(window.schedule()).get().comes()) {
                fault(at + ".schedule", window.schedule(), PolicyRefusal.SCHEDULE_NEVER_COMES);
            }
        }
    }

    private void validation() {
        policy.validation().ifPresent(validation -> {
            var names = new HashSet<String>();
            for (RegionPolicy.Requirement need : validation.require()) {
                String at = "spec.validation.require." + need.metric();
                if (!MEASURED.matcher(need.metric()).matches()) {
                    fault(at, need.metric(), PolicyRefusal.VALIDATED_METRIC);
                }
                boolean share = !need.metric().startsWith("latency");
                if (need.bound().signum() < 0 || (share && need.bound().compareTo(BigDecimal.ONE) > 0)) {
                    fault(at, need.bound().toPlainString(),
                            share ? PolicyRefusal.SHARE_BOUND : PolicyRefusal.LATENCY_BOUND);
                }
                if (!names.add(need.metric())) {
                    fault(at, need.metric(), PolicyRefusal.GIVEN_TWICE);
                }
            }
            if (validation.require().isEmpty()) {
                fault("spec.validation.require", "", PolicyRefusal.NO_REQUIREMENT);
            }
        });
    }

    private void testers() {
        for (int i = 0; i < policy.testers().size(); i++) {
            RegionPolicy.Tester tester = policy.testers().get(i);
            boolean taken = TAKEN.contains(tester.header().toLowerCase(Locale.ROOT));
            if (!HEADER.matcher(tester.header()).matches() || taken) {
                fault("spec.overrides[" + i + "].header", tester.header(),
                        taken ? PolicyRefusal.HEADER_TAKEN : PolicyRefusal.HEADER_NAME);
            }
            if (tester.value().isBlank()) {
                fault("spec.overrides[" + i + "].value", "", PolicyRefusal.NO_HEADER_VALUE);
            }
        }
    }

    private void signals() {
        var seen = new HashSet<Finding>();
        for (RegionPolicy.SignalRule rule : policy.signals()) {
            if (!rule.signal().signal() || !seen.add(rule.signal())) {
                fault("spec.signals", rule.signal(), PolicyRefusal.SIGNAL_NAMES);
            }
        }
    }

    /** Says nothing where a number is out of its own range already. */
    private void time() {
        List<Long> each = policy.steps().stream().filter(Step.Pause.class::isInstance)
                .map(p -> ((Step.Pause) p).durationMillis().orElse(0L)).toList();
        long pauses = each.stream().mapToLong(Long::longValue).sum();
        RegionPolicy.Analysis analysis = policy.analysis();
        boolean ranged = each.stream().allMatch(p -> p <= PolicyRanges.LONGEST)
                && analysis.maxDurationMillis() >= PolicyRanges.MAX_DURATION.least();
        if (ranged && !analysis.metrics().isEmpty() && analysis.onInconclusive() != RegionPolicy.OnInconclusive.EXTEND
                && pauses > analysis.maxDurationMillis()) {
            fault("spec.analysis.maxDuration", PolicyRanges.duration(analysis.maxDurationMillis()),
                    PolicyRefusal.SHORTER_THAN_PAUSES, PolicyRanges.duration(pauses));
        }
    }

    private void minor() {
        int before = BasisPoints.FULL;
        for (int share : policy.rollback().minor()) {
            if (share >= before || share < 0) {
                fault("spec.rollback.minor.gradual", BasisPoints.percent(share),
                        PolicyRefusal.SHARES_MUST_FALL);
            }
            before = share;
        }
        if (!policy.rollback().minor().isEmpty() && before != 0) {
            fault("spec.rollback.minor.gradual", BasisPoints.percent(before), PolicyRefusal.SHARES_END_WITH_ZERO);
        }
    }
}
