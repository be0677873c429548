package io.althing.registry.rules.policy;

import io.althing.registry.Sentences;
import io.althing.registry.policy.FieldFault;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricFaults;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.refusal.PolicyRefusal;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.Region;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What makes a policy file, or a set of them, impossible whatever anybody accepts. All faults are named at once. */
public final class PolicyRules {
    private PolicyRules() {}

    /** How strong evidence is that a harmless version shows with this probability at most, for people: 0.01 is "1 in 100". */
    public static String odds(BigDecimal alpha) {
        return Sentences.odds(alpha);
    }

    /** What is wrong with a region's file taken alone, its policies for certain models included; empty if nothing. */
    public static List<FieldFault> faults(RegionPolicy file) {
        List<FieldFault> faults = new ArrayList<>(ownFaults(file));
        notForAll(file).ifPresent(faults::add);
        for (int i = 0; i < file.forModels().size(); i++) {
            String at = "forModels[" + i + "].";
            RegionPolicy its = file.forModels().get(i);
            ownFaults(its).forEach(f -> faults.add(new FieldFault(at + f.field(), f.value(), f.reason())));
            if (!its.region().equals(file.region()) || !its.forModels().isEmpty()
                    || its.selector().equals(RegionPolicy.Selector.ALL)) {
                faults.add(new FieldFault(at + "spec.selector", its.selector().models().toString(),
                        PolicyRefusal.NO_SELECTOR));
            }
        }
        return faults;
    }

    /** Why the policy cannot be the first of its file, which holds wherever no other one does; empty if it can. */
    public static Optional<FieldFault> notForAll(RegionPolicy first) {
        RegionPolicy.Selector selector = first.selector();
        return selector.equals(RegionPolicy.Selector.ALL)
                ? Optional.empty()
                : Optional.of(new FieldFault("spec.selector",
                        Stream.concat(selector.models().stream(), selector.tags().stream()).toList().toString(),
                        PolicyRefusal.FIRST_POLICY_HAS_SELECTOR));
    }

    /** What is wrong with one policy, without those for certain models. */
    public static List<FieldFault> ownFaults(RegionPolicy policy) {
        List<FieldFault> faults = PolicyRanges.faults(policy);
        faults.addAll(PolicyFaults.of(policy));
        faults.addAll(MetricFaults.of(policy.analysis().metrics()));
        return faults;
    }

    /** What is wrong with the global file, given the regions there are. */
    public static List<FieldFault> faults(GlobalPolicy global, List<Region> regions) {
        return faults(List.of(), global, regions);
    }

    /**
     * What is wrong with the files taken together: promotions that wait for each other for ever.
     *
     * @param regions all there are
     */
    public static List<FieldFault> faults(List<RegionPolicy> files, GlobalPolicy global, List<Region> regions) {
        return Stream.concat(PolicyRanges.faults(global).stream(), PolicyFit.faults(files, global, regions).stream())
                .toList();
    }

    /** The index of the wave a region goes in; after the last if it is in none. */
    public static int wave(GlobalPolicy global, Region region) {
        for (int i = 0; i < global.waves().size(); i++) {
            if (global.waves().get(i).contains(region)) {
                return i;
            }
        }
        return global.waves().size();
    }

    /**
     * What one region's file, by its {@code accepts}, objects to in another's. The same rule runs in the agent that votes and
     * in whoever checks the vote afterwards.
     */
    public static List<PolicySet.Objection> objections(RegionPolicy own, RegionPolicy other) {
        return Stream.concat(Stream.of(other), other.forModels().stream())
                .flatMap(policy -> objectionsToOne(own, policy).stream()).toList();
    }

    private static List<PolicySet.Objection> objectionsToOne(RegionPolicy own, RegionPolicy other) {
        var objections = new ArrayList<PolicySet.Objection>();
        RegionPolicy.Accepts bounds = own.accepts();
        int first = firstWeight(other);
        RegionPolicy.Strategy really = first == BasisPoints.FULL && other.strategy() == RegionPolicy.Strategy.CANARY
                ? RegionPolicy.Strategy.ALL_AT_ONCE
                : other.strategy();
        String steps = "spec.strategy." + strategy(other.strategy());
        if (bounds.forbidStrategies().contains(really)) {
            objections.add(objection(other, "spec.strategy", strategy(really),
                    "accepts.others.forbidStrategies: "
                            + bounds.forbidStrategies().stream().map(PolicyRules::strategy).toList()));
        }
        bounds.maxFirstWeightBasisPoints().filter(max -> first > max).ifPresent(max -> objections.add(objection(other,
                steps, BasisPoints.percent(first) + " at first",
                "accepts.others.maxFirstWeight: " + BasisPoints.percent(max))));
        long pause = firstPause(other);
        bounds.minFirstPauseMillis().filter(min -> pause < min).ifPresent(min -> objections.add(objection(other,
                steps, "a first pause of " + PolicyRanges.duration(pause),
                "accepts.others.minFirstPause: " + PolicyRanges.duration(min))));
        BigDecimal alpha = other.analysis().alphaRollback();
        bounds.maxRollbackAlpha().filter(max -> alpha.compareTo(max) > 0)
                .ifPresent(max -> objections.add(objection(other, "spec.analysis.alpha.rollback", alpha.toPlainString(),
                        "accepts.others.maxRollbackAlpha: " + max.toPlainString())));
        if (bounds.requireApproval() && other.gates().approvals() == 0) {
            objections.add(objection(other, "spec.gates.approvals.count", "0", "accepts.others.requireApproval: true"));
        }
        return objections;
    }

    private static PolicySet.Objection objection(RegionPolicy other, String field, String value, String bound) {
        return new PolicySet.Objection(other.region(), field, value, bound);
    }

    static String strategy(RegionPolicy.Strategy strategy) {
        return switch (strategy) {
            case CANARY -> "canary";
            case ALL_AT_ONCE -> "allAtOnce";
            case BLUE_GREEN -> "blueGreen";
            case SHADOW -> "shadow";
            case AB_TEST -> "abTest";
            case BANDIT -> "bandit";
        };
    }

    /** The first step that gives callers answers of the new version; copies of requests give none. */
    private static int firstStep(RegionPolicy policy) {
        return IntStream.range(0, policy.steps().size()).filter(step -> Policies.weightAt(policy, step) > 0
                && !(policy.steps().get(step) instanceof RegionPolicy.Step.Mirror)).findFirst().orElse(0);
    }

    private static int firstWeight(RegionPolicy policy) {
        return policy.steps().get(firstStep(policy)).basisPoints();
    }

    /** How long the region surely stays at its first weight: all pauses there together; one that a person must end counts as for ever. */
    private static long firstPause(RegionPolicy policy) {
        int first = firstStep(policy);
        return Policies.waitsForPerson(policy, first) ? Long.MAX_VALUE : Policies.pauseAfter(policy, first);
    }
}
