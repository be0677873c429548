package io.althing.chaos.promise;

import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.Event;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicySet;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.RegionPolicy.Step;
import io.althing.registry.policy.Window;
import io.althing.registry.policy.Windows;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A policy is for the models that it names, fits together with itself, is objected to where others forbid it, and its windows are open when it says. */
final class PolicyFits implements Promise {
    private static final List<Instant> CHANGES = List.of(Instant.parse("2026-03-29T00:00:00Z"),
            Instant.parse("2026-10-24T23:30:00Z"));

    @Override
    public String name() {
        return "a-policy-means-what-it-says";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RolloutRequested.class, e -> e.scope().forEach(region -> moment.state()
                .get(Table.REGION_ROLLOUTS, Table.key(e.rollout(), region))
                .map(part -> RolloutPolicies.of(moment.state(),
                        moment.state().get(Table.ROLLOUTS, e.rollout().value()).orElseThrow(), part).selector())
                .filter(selector -> !covers(moment.state(), selector, e.model()))
                .ifPresent(selector -> wrong.accept("a rollout of " + e.model() + " goes in " + region
                        + " by a policy for others: " + selector.models() + selector.tags()))));
        moment.each(Event.RegionPolicyProposed.class, e -> Stream
                .concat(Stream.of(e.policy()), e.policy().forModels().stream()).forEach(policy -> {
                    time(policy, wrong);
                    policy.selector().models().stream()
                            .filter(name -> name.substring(0, Math.max(0, name.length() - 1)).contains("*"))
                            .forEach(name -> wrong.accept("a selector was accepted that is neither a name nor a"
                                    + " beginning and *: " + name));
                    policy.gates().windows().forEach(window -> open(window, moment.index(), wrong));
                }));
        moment.each(Event.CandidateAssembled.class, e -> moment.state()
                .get(Table.POLICY_SETS, Table.ordinal(e.policySet()))
                .ifPresent(set -> e.changed().forEach(region -> objected(moment.state(), set, region, wrong))));
    }

    private static boolean covers(RegistryState state, RegionPolicy.Selector selector, ModelName model) {
        return selector.models().stream().anyMatch(name -> name.endsWith("*")
                ? model.value().startsWith(name.substring(0, name.length() - 1))
                : model.value().equals(name))
                || selector.tags().stream().map(tag -> tag.split("=", 2))
                        .anyMatch(tag -> state.get(Table.TAGS, Table.key(model, tag[0])).map(Tag::value)
                                .filter(value -> tag.length == 1 || value.equals(tag[1])).isPresent());
    }

    /** The analysis must last longer than the steps' pauses. */
    private static void time(RegionPolicy policy, Consumer<String> wrong) {
        Duration pauses = policy.steps().stream().filter(Step.Pause.class::isInstance).map(Step.Pause.class::cast)
                .map(p -> Duration.ofMillis(p.durationMillis().orElse(0L))).reduce(Duration.ZERO, Duration::plus);
        boolean judged = policy.analysis().metrics().stream().anyMatch(m -> m.mode() != MetricRule.Mode.DRY_RUN);
        if (judged && policy.analysis().onInconclusive() != RegionPolicy.OnInconclusive.EXTEND
                && pauses.toMillis() > policy.analysis().maxDurationMillis()) {
            wrong.accept("a policy was accepted whose analysis ends before its pauses");
        }
    }

    /** Looks at one moment near each change of clocks, another each time. */
    private static void open(Window window, long index, Consumer<String> wrong) {
        for (Instant change : CHANGES) {
            Instant at = change.plus(Duration.ofMinutes(index * 7 % 240));
            boolean denied = Windows.closed(List.of(window), at).isPresent();
            boolean open = WallClock.open(window, at);
            if (denied != (open == (window.kind() == Window.Kind.DENY))) {
                wrong.accept("the window " + window.schedule() + " of " + window.durationMillis() / 60_000 + " min in "
                        + window.timeZone() + " counts as " + (open ? "over" : "open") + " at " + at);
            }
        }
    }

    private static void objected(RegistryState state, PolicySet set, Region changed, Consumer<String> wrong) {
        RegionPolicy theirs = pinned(state, set, changed);
        for (Region region : set.files().keySet()) {
            RegionPolicy own = pinned(state, set, region);
            if (!region.equals(changed) && forbids(own.accepts(), theirs)
                    && PolicyRules.objections(own, theirs).isEmpty()) {
                wrong.accept(
                        region + " does not object to " + theirs.steps() + " of " + changed + ", though it accepts "
                                + own.accepts());
            }
        }
    }

    private static RegionPolicy pinned(RegistryState state, PolicySet set, Region region) {
        return state.get(Table.PINNED_POLICIES, Objects.requireNonNull(set.files().get(region)).value()).orElseThrow();
    }

    /** By what users get first, after all copies of requests. */
    private static boolean forbids(RegionPolicy.Accepts bounds, RegionPolicy theirs) {
        List<Step> steps = theirs.steps();
        int first = 0;
        while (steps.get(first) instanceof Step.Mirror || steps.get(first) instanceof Step.Pause) {
            first++;
        }
        long pause = 0;
        for (int i = first + 1; i < steps.size() && steps.get(i) instanceof Step.Pause p; i++) {
            Optional<Long> lasts = p.durationMillis();
            pause = lasts.isEmpty() ? Long.MAX_VALUE / 2 : pause + lasts.get();
        }
        long kept = pause;
        int weight = steps.get(first).basisPoints();
        return bounds.maxFirstWeightBasisPoints().filter(most -> weight > most).isPresent()
                || bounds.minFirstPauseMillis().filter(least -> kept < least).isPresent();
    }
}
