package io.althing.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.answer.Need;
import io.althing.console.cluster.AgentNews;
import io.althing.console.cluster.ClusterPage;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.StoryLine;
import io.althing.console.policy.PoliciesPage;
import io.althing.console.rollout.Journey;
import io.althing.console.rollout.PastRollouts;
import io.althing.console.rollout.Promotion;
import io.althing.console.rollout.RolloutPage;
import io.althing.history.RollbackReport;
import io.althing.registry.Alarm;
import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.Freeze;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.core.ModelValues;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.gate.InconclusiveDecisions;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.rules.standing.Dependencies;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The first page: what needs a person, what was rolled back, what each region serves, and what is under way. */
public record Overview(PageLayout layout, List<Need> needs, List<Frozen> freezes, List<Lane> lanes,
        List<Journey> rollouts, boolean models, List<StoryLine> latest, List<RolloutPage> cards,
        List<RollbackReport> rollbacks) {
    /** So many needs are shown unfolded. */
    public static final int NEEDS = 6;
    private static final int CARDS = 4;
    private static final int MODELS = 5;

    public Overview {
        cards = List.copyOf(cards);
        rollbacks = List.copyOf(rollbacks);
        needs = List.copyOf(needs);
        freezes = List.copyOf(freezes);
        lanes = List.copyOf(lanes);
        rollouts = List.copyOf(rollouts);
        latest = List.copyOf(latest);
    }

    /** @param waivers the waived regions of the rollouts that it holds, in words; they may wait for a frozen one */
    public record Frozen(Freeze freeze, String waivers) {
        static Frozen of(RegistryState state, Freeze freeze, List<Journey> journeys) {
            return new Frozen(freeze, journeys.stream().map(Journey::rollout)
                    .filter(rollout -> rollout.scope().stream()
                            .anyMatch(region -> freeze.holds(state, rollout.model(), region)))
                    .flatMap(rollout -> InconclusiveDecisions.waived(state, rollout).stream()
                            .map(region -> " All users in " + region + " may then get " + rollout.model() + " "
                                    + rollout.version() + " without evidence."))
                    .collect(Collectors.joining()));
        }
    }

    /**
     * What a region serves.
     *
     * @param leads whether its node leads
     * @param agents its named agents and their roles
     * @param health whether it is absent or on hold, and what its agent says is wrong; empty if all is well
     */
    public record Lane(String region, boolean leads, String health, String agents, List<Serving> serving) {
        public Lane {
            serving = List.copyOf(serving);
        }

        private List<Serving> servingBy(List<AgentNews> news) {
            List<Map<String, String>> told = news.stream().map(AgentNews::withoutCanary)
                    .filter(models -> !models.isEmpty()).toList();
            return told.isEmpty() ? serving : serving.stream().map(target -> target.with(told)).toList();
        }

        /** All of a few models. Of many, the first of those that are in trouble or have a canary. */
        public List<Serving> shown() {
            return serving.size() <= MODELS
                    ? serving
                    : serving.stream().filter(each -> !each.quiet())
                            .sorted(Comparator.comparing((Serving each) -> each.lingering().isEmpty())
                                    .thenComparing(each -> each.trouble().isEmpty()))
                            .limit(MODELS).toList();
        }

        /** How many models are not {@link #shown}, in words; empty if all are. */
        public String rest() {
            int rest = serving.size() - shown().size();
            long quiet = serving.stream().filter(Serving::quiet).count();
            return rest == 0
                    ? ""
                    : rest + (rest < serving.size() ? " more" : "") + (rest == 1 ? " model, " : " models, ")
                            + (quiet == rest ? "all" : quiet) + " without a canary or a fault";
        }
    }

    /**
     * What a region serves of a model.
     *
     * @param canary the version on trial and its share; empty if there is none
     * @param share of users who get its answers, in basis points; a bandit's ceiling
     * @param trouble what is wrong there; empty if all is well
     * @param lingering the versions that were taken back and that its users may still get; empty if there are none
     * @param nextStep what to do about those
     */
    public record Serving(String model, String stable, String canary, int share, String trouble, String lingering,
            String nextStep) {
        boolean quiet() {
            return canary.isEmpty() && trouble.isEmpty();
        }

        /** @param agents what each serves {@linkplain AgentNews#withoutCanary() without a canary} */
        private Serving with(List<Map<String, String>> agents) {
            Stream<String> news = agents.stream().flatMap(agent -> Stream.ofNullable(agent.get(model)))
                    .filter(words -> !canary.isEmpty()
                            || !(trouble.isEmpty() || words.endsWith(" " + stable + " now")));
            return new Serving(model, stable, canary, share, Stream.concat(Stream.of(trouble), news)
                    .filter(words -> !words.isEmpty()).collect(Collectors.joining("; ")), lingering, nextStep);
        }
    }

    /** What the state says; the frame and what happened last come from elsewhere. */
    public static Overview of(RegistryState state, Optional<NodeId> leader, PageLayout layout, PastRollouts past) {
        return of(state, leader, layout, past, ModelSummary.kept(past));
    }

    /** @param summaries kept from one page to the next */
    static Overview of(RegistryState state, Optional<NodeId> leader, PageLayout layout, PastRollouts past,
            ModelValues<ModelSummary> summaries) {
        // the words of a need depend on where they are shown
        List<ModelSummary> models = summaries.in(state).stream()
                .flatMap(kept -> kept.quiet() ? Stream.of(kept) : ModelSummary.of(state, kept.model(), past).stream())
                .toList();
        List<ModelSummary.Place> places = models.stream().flatMap(model -> model.places().stream()).toList();
        List<Lane> lanes = state.all(Table.REGIONS, "").stream().map(region -> lane(state, region, leader, places))
                .toList();
        // what users feel comes before what waits for a decision
        List<Need> needs = new ArrayList<>();
        places.stream().filter(ModelSummary.Place::hasUsers)
                .map(ModelSummary.Place::region).distinct().sorted().filter(region -> Presence.present(state, region))
                .forEach(region -> layout.silence(region).ifPresent(needs::add));
        layout.agents().failures(_ -> true).forEach(needs::add);
        places.forEach(place -> place.need().filter(_ -> Presence.present(state, place.region()))
                .ifPresent(needs::add));
        Alarm.open(state).stream().map(Need::of).forEach(needs::add);
        List<Journey> journeys = new ArrayList<>();
        Clock now = StepGates.clock(state, Instant.now());
        for (Rollout rollout : models.stream().flatMap(model -> model.rollouts().stream()).toList()) {
            need(rollout).ifPresent(needs::add);
            if (!rollout.state().ended()) {
                atPause(state, rollout, now).ifPresent(needs::add);
                rollout.scope().stream().flatMap(region -> StepGates.next(state, rollout.id(), region, now).stream())
                        .filter(wait -> wait.rule().equals(Dependencies.RULE))
                        .forEach(wait -> needs.add(new Need(wait.detail(), "/console/rollouts/" + rollout.id())));
            }
            unrecovered(state, rollout).ifPresent(needs::add);
            if (!rollout.ended(state)) {
                cutShort(state, past, rollout).forEach(needs::add);
                journeys.add(Journey.of(state, rollout, now, layout.agents()));
            }
        }
        models.forEach(model -> needs.addAll(model.unmet()));
        state.all(Table.REGIONS, "").forEach(region -> Regions.advice(state, region)
                .ifPresent(advice -> needs.add(new Need(advice, "/console/cluster"))));
        state.all(Table.AGENTS, "")
                .forEach(agents -> agents.advice().forEach(advice -> needs.add(new Need(advice, "/console/cluster"))));
        PoliciesPage.troubles(state).forEach(words -> needs.add(new Need(words, "/console/policies")));
        return new Overview(layout, needs.stream().distinct().toList(),
                Freeze.active(state, now.time()).stream().map(freeze -> Frozen.of(state, freeze, journeys)).toList(),
                lanes,
                journeys, !state.range(Table.MODELS, "", Optional.empty(), 1).isEmpty(), List.of(), List.of(),
                List.of());
    }

    /** A copy with the cards of the first rollouts, beginning with those that need a person. */
    public Overview withCards(RegistryState state) {
        Set<String> needed = needs.stream().map(Need::link).collect(Collectors.toSet());
        return new Overview(layout, needs, freezes, lanes, rollouts, models, latest,
                rollouts.stream().map(journey -> journey.rollout().id())
                        .sorted(Comparator.comparing(id -> !needed.contains("/console/rollouts/" + id))).limit(CARDS)
                        .flatMap(id -> RolloutPage.of(state, id, layout).stream()).toList(),
                rollbacks);
    }

    public Overview withRollbacks(List<RollbackReport> newest) {
        return new Overview(layout, needs, freezes, lanes, rollouts, models, latest, cards, newest);
    }

    public Overview with(List<JsonNode> agents, List<StoryLine> happened) {
        return new Overview(layout,
                Stream.of(needs.stream(), rollouts.stream().flatMap(journey -> withoutUsers(agents, journey)),
                        AgentNews.faultyFiles(agents).stream().map(words -> new Need(words, "/console/policies")))
                        .flatMap(each -> each)
                        .toList(),
                freezes, lanes.stream().map(lane -> new Lane(lane.region(), lane.leads(),
                        Stream.of(lane.health(), health(agents, lane.region())).filter(words -> !words.isEmpty())
                                .collect(Collectors.joining("; ")),
                        lane.agents(),
                        lane.servingBy(news(agents, lane.region()))))
                        .toList(),
                rollouts, models, happened, cards, rollbacks);
    }

    /** A copy in which a region's health begins with its nodes that are in trouble and its silent agents. */
    public Overview with(ClusterPage cluster) {
        return new Overview(layout, needs, freezes, lanes.stream().map(lane -> {
            Stream<String> troubled = cluster.nodes().stream()
                    .filter(node -> node.style().equals("bad") && node.member().region().value().equals(lane.region()))
                    .map(node -> "node " + node.member().node() + ": " + node.state());
            Stream<String> silent = cluster.regions().stream().filter(place -> place.region().equals(lane.region()))
                    .flatMap(ClusterPage.Place::missing)
                    .map(agent -> "agent " + agent.name() + " was not heard of late");
            return new Lane(lane.region(), lane.leads(),
                    Stream.of(troubled, silent, Stream.of(lane.health())).flatMap(each -> each)
                            .filter(words -> !words.isEmpty())
                            .collect(Collectors.joining("; ")),
                    lane.agents(), lane.serving());
        }).toList(), rollouts, models, latest, cards, rollbacks);
    }

    private static List<AgentNews> news(List<JsonNode> agents, String region) {
        return agents.stream().filter(page -> page.path("region").asText().equals(region)).map(AgentNews::new).toList();
    }

    private static Stream<Need> withoutUsers(List<JsonNode> agents, Journey journey) {
        Rollout rollout = journey.rollout();
        return journey.parts().stream().filter(part -> {
            List<AgentNews> own = news(agents, part.region().value());
            return rollout.state() == Rollout.State.RUNNING && part.patience().isPresent()
                    && !own.isEmpty()
                    && own.stream().allMatch(agent -> agent.lacksUsers(rollout.id(), part.patience().getAsLong()));
        }).map(part -> new Need(rollout.model() + " " + rollout.version() + " waits for users in " + part.region()
                + ": one of the versions has had none in this step. If too few come for its share, take the region out, or abort and use other steps",
                "/console/rollouts/" + rollout.id()));
    }

    private static String health(List<JsonNode> agents, String region) {
        List<JsonNode> own = agents.stream().filter(page -> page.path("region").asText().equals(region)).toList();
        if (own.isEmpty()) {
            return "its agent was not heard of late";
        }
        return own.stream().filter(page -> !AgentNews.health(page).isEmpty())
                .map(page -> (page.has("name") ? page.path("name").asText() + ": " : "") + AgentNews.health(page))
                .collect(Collectors.joining("; "));
    }

    private static String roles(RegionAgents agents) {
        return agents.members().stream().map(member -> member.report().name() + " (" + agents.role(member) + ")")
                .collect(Collectors.joining(", "));
    }

    private static Lane lane(RegistryState state, RegionRecord region, Optional<NodeId> leader,
            List<ModelSummary.Place> places) {
        return new Lane(region.region().value(), leader.stream().anyMatch(node -> state.get(Table.MEMBERS, node.value())
                .filter(member -> member.region().equals(region.region())).isPresent()),
                region.absent() ? "absent" : region.paused() ? "on hold" : "",
                state.get(Table.AGENTS, region.region().value()).map(Overview::roles).orElse(""),
                places.stream().filter(place -> place.region().equals(region.region()))
                        .flatMap(place -> place.serving().stream()).toList());
    }

    /** Whether the overview has something to say of the rollout. */
    static boolean tellsOf(RegistryState state, Rollout rollout) {
        return !rollout.ended(state) || need(rollout).isPresent() || unrecovered(state, rollout).isPresent();
    }

    private static Optional<Need> need(Rollout rollout) {
        String what = rollout.model() + " " + rollout.version();
        String link = "/console/rollouts/" + rollout.id();
        if (rollout.urgencyAwaited().isPresent()) {
            return Optional.of(new Need("the full promotion of " + what + " waits for approval", link));
        }
        return switch (rollout.state()) {
            case AWAITING_APPROVAL -> Optional.of(new Need(what + " waits for approval", link));
            case PAUSED -> Optional.of(new Need(what + " is paused: " + rollout.why(), link));
            case ESCALATED -> Optional.of(new Need(what + ": " + rollout.why(), link));
            case RUNNING, MONITORING, SUCCEEDED, SUCCEEDED_PARTLY, ROLLING_BACK, ROLLED_BACK, RECOVERED, ABORTED ->
                Optional.empty();
        };
    }

    /** The rollout that escalated because this one began while its rollback was watched. */
    private static Stream<Need> cutShort(RegistryState state, PastRollouts past, Rollout next) {
        return past
                .of(state, next.model(),
                        former -> former.cause().main() instanceof Cause.RecoveryCutShort cut
                                && cut.next().equals(next.id()))
                .filter(former -> former.state() == Rollout.State.ESCALATED)
                .flatMap(former -> need(former).stream());
    }

    private static Optional<Need> atPause(RegistryState state, Rollout rollout, Clock now) {
        Promotion promotion = Promotion.of(state, rollout, now);
        String unproven = promotion.due().stream().filter(promotion.unproven()::contains).map(Region::value)
                .collect(Collectors.joining(", "));
        String waived = promotion.due().stream().filter(promotion.waived()::contains).map(Region::value)
                .collect(Collectors.joining(", "));
        String unconfirmed = promotion.due().stream()
                .filter(region -> state.get(Table.TARGETS, Table.key(rollout.model(), region))
                        .filter(target -> !target.confirmed()).isPresent())
                .map(Region::value).collect(Collectors.joining(", "));
        String regions = promotion.due().stream().filter(region -> StepGates
                .next(state, rollout.id(), region, now)
                .filter(wait -> Set.of(Wait.PERSON, Wait.WINDOW, Wait.FROZEN).contains(wait.rule()))
                .isPresent()).map(Region::value).collect(Collectors.joining(", "));
        return regions.isEmpty()
                ? Optional.empty()
                : Optional.of(new Need(rollout.model() + " " + rollout.version() + " waits in " + regions
                        + " until a person ends the pause"
                        + (unconfirmed.isEmpty() ? "" : "; the step is not confirmed yet in " + unconfirmed)
                        + (unproven.isEmpty() ? "" : "; the analysis still lacks evidence in " + unproven)
                        + (waived.isEmpty() ? "" : "; " + waived + " may go on without evidence"),
                        "/console/rollouts/" + rollout.id()));
    }

    /** A rollout that went back in some regions only, or was aborted, never escalates; one that escalates for a silent region names only that. */
    private static Optional<Need> unrecovered(RegistryState state, Rollout rollout) {
        List<RegionRollout> parts = state.all(Table.REGION_ROLLOUTS, rollout.id() + "/");
        String regions = parts.stream().filter(part -> part.recovery() == RegionRollout.Recovery.NOT_RECOVERED)
                .map(part -> part.region().value())
                .collect(Collectors.joining(", "));
        return regions.isEmpty() || (rollout.state() == Rollout.State.ESCALATED
                && rollout.cause().main() instanceof Cause.NotRecovered)
                        ? Optional.empty()
                        : Optional.of(new Need(rollout.model() + " " + rollout.version() + ": users did not recover in "
                                + regions + " after its rollback; a person must check",
                                "/console/rollouts/" + rollout.id()));
    }
}
