package io.althing.registry.rules.policy;

import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.Table;
import io.althing.registry.catalog.Tag;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Which of a region's policies is for a model: the one that names it, else one of its tags, else the one whose pattern fits most of its name. */
public final class ModelPolicies {
    private static final int NAMED = 2_000;
    private static final int TAGGED = 1_000;

    private ModelPolicies() {}

    public static RegionPolicy of(RegistryState state, long policySet, Region region, ModelName model) {
        return of(state, Policies.region(state, policySet, region), model);
    }

    /** The one of the region's policies that is for the model. */
    public static RegionPolicy of(RegistryState state, RegionPolicy all, ModelName model) {
        return at(all, choice(state, all, model));
    }

    /** The one of the region's policies that is for a model with these tags. */
    public static RegionPolicy of(RegionPolicy all, ModelName model, Map<String, String> tags) {
        return at(all, choice(all, model, key -> Optional.ofNullable(tags.get(key))));
    }

    /** The policy by which the rollout goes in the region. */
    public static RegionPolicy of(RegistryState state, Rollout rollout, RegionRollout part) {
        return at(Policies.region(state, rollout.policySet(), part.region()), part.policy());
    }

    /**
     * The regions, absent or not, that would want fewer approvals for the model's rollouts, or those of a lesser role, if the tag had this value.
     *
     * @param value empty without the tag
     */
    public static List<Region> laxer(RegistryState state, ModelName model, String key, Optional<String> value) {
        long active = state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial).active();
        List<Region> laxer = new ArrayList<>();
        state.get(Table.POLICY_SETS, Table.ordinal(active)).ifPresent(set -> set.files().forEach((region, file) -> state
                .get(Table.PINNED_POLICIES, file.value())
                .filter(all -> !all.forModels().isEmpty() && state.get(Table.REGIONS, region.value()).isPresent())
                .filter(all -> laxer(
                        gates(all, model, other -> other.equals(key) ? value : tag(state, model, other)),
                        gates(all, model, other -> tag(state, model, other))))
                .ifPresent(_ -> laxer.add(region))));
        return laxer;
    }

    private static RegionPolicy.Gates gates(RegionPolicy all, ModelName model,
            Function<String, Optional<String>> tags) {
        return at(all, choice(all, model, tags)).gates();
    }

    /** Whether the gates want fewer approvals than the others, or those of a lesser role. */
    public static boolean laxer(RegionPolicy.Gates gates, RegionPolicy.Gates others) {
        return gates.approvals() < others.approvals() || admins(gates) < admins(others);
    }

    private static int admins(RegionPolicy.Gates gates) {
        return gates.approverRole() == Actor.Role.ADMIN ? gates.approvals() : 0;
    }

    private static Optional<String> tag(RegistryState state, ModelName model, String key) {
        return state.get(Table.TAGS, Table.key(model, key)).map(Tag::value);
    }

    private static RegionPolicy at(RegionPolicy all, int choice) {
        return choice == 0 || choice > all.forModels().size() ? all : all.forModels().get(choice - 1);
    }

    /** Its number: 0 for the one for all models, others from 1 in the order of the file. A segment's model has the policy of its main model. */
    public static int choice(RegistryState state, RegionPolicy all, ModelName model) {
        ModelName main = Segment.mainModel(state, model);
        return choice(all, main, key -> tag(state, main, key));
    }

    private static int choice(RegionPolicy all, ModelName model, Function<String, Optional<String>> tags) {
        int choice = 0;
        int best = fit(all.selector(), model, tags);
        for (int i = 0; i < all.forModels().size(); i++) {
            int fit = fit(all.forModels().get(i).selector(), model, tags);
            if (fit > best) {
                best = fit;
                choice = i + 1;
            }
        }
        return choice;
    }

    /** Whether the name is what the pattern says, where each {@code *} stands for any text; in time that grows with their lengths only. */
    private static boolean fits(String pattern, String name) {
        List<String> parts = List.of(pattern.split("\\*", -1));
        String end = parts.getLast();
        int at = parts.getFirst().length();
        if (parts.size() == 1 || !name.startsWith(parts.getFirst())) {
            return false;
        }
        for (String part : parts.subList(1, parts.size() - 1)) {
            int found = name.indexOf(part, at);
            if (found < 0) {
                return false;
            }
            at = found + part.length();
        }
        return name.endsWith(end) && at <= name.length() - end.length();
    }

    private static int fit(RegionPolicy.Selector selector, ModelName model,
            Function<String, Optional<String>> tags) {
        int best = -1;
        for (String name : selector.models()) {
            if (name.equals(model.value())) {
                best = NAMED;
            } else if (fits(name, model.value())) {
                best = Math.max(best, name.length() - 1);
            }
        }
        for (String tag : selector.tags()) {
            String[] parts = tag.split("=", 2);
            boolean has = tags.apply(parts[0])
                    .filter(value -> parts.length == 1 || value.equals(parts[1])).isPresent();
            best = has ? Math.max(best, TAGGED) : best;
        }
        return best;
    }

    /** The region's present step in the rollout, if a bandit chooses the share in it. */
    public static Optional<RegionPolicy.Step> bandit(RegistryState state, RolloutId rollout, Region region) {
        return Place.of(state, rollout, region)
                .filter(place -> place.part().phase() == RegionRollout.Phase.CANARY)
                .map(place -> place.policy().steps().get(place.part().step()))
                .filter(RegionPolicy.Step.Explore.class::isInstance);
    }
}
