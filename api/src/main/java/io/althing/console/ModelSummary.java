package io.althing.console;

import io.althing.answer.Need;
import io.althing.console.Overview.Serving;
import io.althing.console.rollout.PastRollouts;
import io.althing.console.rollout.RolloutList;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.rules.core.ModelValues;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the overview says of one model, as far as that follows from the state alone.
 *
 * @param rollouts those that are under way or need a person
 * @param unmet what its served versions need and their regions lack
 */
record ModelSummary(ModelName model, List<Place> places, List<Rollout> rollouts, List<Need> unmet) {
    /** @param serving empty if the target is left from a former model of this name */
    record Place(Region region, boolean hasUsers, Optional<Serving> serving, Optional<Need> need) {
        private static Place of(TargetSummary summary) {
            ServingTarget target = summary.target();
            return new Place(target.region(), target.stable().isPresent() || !target.lingering().isEmpty(),
                    summary.ofFormerModel() ? Optional.empty() : Optional.of(summary.serving()), summary.need());
        }
    }

    static ModelValues<ModelSummary> kept(PastRollouts past) {
        return new ModelValues<>((state, model) -> of(state, model, past));
    }

    /** Empty if there is no such model. */
    static Optional<ModelSummary> of(RegistryState state, ModelName name, PastRollouts past) {
        return state.get(Table.MODELS, name.value()).map(model -> {
            List<ServingTarget> targets = state.all(Table.TARGETS, name + "/");
            return new ModelSummary(name,
                    targets.stream().map(target -> Place.of(new TargetSummary(state, target, past))).toList(),
                    Rollout.current(state, name)
                            .flatMap(latest -> Stream.concat(Stream.of(latest), past.before(state, latest).stream()))
                            .distinct()
                            .filter(rollout -> RolloutList.belongs(rollout, model) && Overview.tellsOf(state, rollout))
                            .toList(),
                    targets.stream().flatMap(target -> Dependencies.unmet(state, target).stream())
                            .map(words -> new Need(words, "/console/models/" + name)).toList());
        });
    }

    /** Whether there is nothing to say but its stable versions. */
    boolean quiet() {
        return rollouts.isEmpty() && unmet.isEmpty() && places.stream()
                .allMatch(place -> place.need().isEmpty() && place.serving().map(Serving::quiet).orElse(true));
    }
}
