package io.althing.console.layout;

import io.althing.answer.Need;
import io.althing.page.Words;
import io.althing.registry.Alarm;
import io.althing.registry.Freeze;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Segment;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.store.StoreStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What every page shows around its own matter.
 *
 * @param title of the page
 * @param section which entry of the menu it belongs to
 * @param region whose node made it
 * @param silent how long this region has not heard the others; empty if it does
 * @param whole false for the content alone
 * @param models the model that the page is about, if any, and the main model of a segment
 * @param needs what needs a person where that model is served
 * @param consoles those of the other regions
 */
public record PageLayout(String title, String section, Region region, Actor actor, Optional<Duration> silent,
        boolean whole, List<ModelName> models, List<Need> needs, AgentReports agents, List<StoryLine.Link> consoles) {
    private static final Duration USUAL = Duration.ofSeconds(5);

    public PageLayout {
        models = List.copyOf(models);
        needs = List.copyOf(needs);
        consoles = List.copyOf(consoles);
    }

    public PageLayout(String title, String section, Region region, Actor actor, Optional<Duration> silent,
            boolean whole,
            List<ModelName> models) {
        this(title, section, region, actor, silent, whole, models, List.of(), AgentReports.UNKNOWN, List.of());
    }

    public static PageLayout of(String title, String section, Region region, Actor actor, StoreStatus status) {
        return new PageLayout(title, section, region, actor, Optional.of(status.age())
                .filter(silence -> status.leader().isEmpty() || silence.compareTo(USUAL) > 0), true, List.of());
    }

    /** A copy around a whole page, or around nothing. */
    public PageLayout with(boolean aWholePage) {
        return new PageLayout(title, section, region, actor, silent, aWholePage, models, needs, agents, consoles);
    }

    /** A copy with what this node knows of the other regions. */
    public PageLayout with(AgentReports reports, List<StoryLine.Link> others) {
        return new PageLayout(title, section, region, actor, silent, whole, models, needs, reports, others);
    }

    /** That no agent of the region reports. A node that is cut off hears no other region, and must not send their users away. */
    public Optional<Need> silence(Region of) {
        return agents.silence(of).filter(_ -> silent.isEmpty() || of.equals(region));
    }

    /** What needs a person where the model is served. */
    public List<Need> needs(RegistryState state, ModelName model) {
        return agents.needs(state, model, this::silence);
    }

    /** A copy for a page about the model. */
    public PageLayout about(RegistryState state, ModelName name) {
        return new PageLayout(title, section, region, actor, silent, whole,
                List.of(name, Segment.mainModel(state, name)),
                needs(state, name), agents, consoles);
    }

    /** Whether the reader may change what all regions serve of the page's model. */
    public boolean operates() {
        return registers()
                && actor.limits().stream().allMatch(limits -> limits.regions().isEmpty() && !models.isEmpty());
    }

    /** Whether the reader may create models, or add versions to the page's model. */
    public boolean registers() {
        return has(Actor.Role.OPERATOR)
                && actor.limits().stream().allMatch(limits -> models.stream().allMatch(limits::include));
    }

    /** Whether the reader may accept the alarm. */
    public boolean accepts(Alarm alarm) {
        return has(Actor.Role.OPERATOR) && actor.limits().stream()
                .allMatch(limits -> limits.include(alarm.model()) && limits.include(List.of(alarm.region())));
    }

    /** Whether the reader may lift the freeze. */
    public boolean lifts(Freeze freeze) {
        return has(Actor.Role.OPERATOR)
                && actor.limits().stream()
                        .allMatch(limits -> limits.contain(new Actor.Limits(freeze.models(), freeze.regions())));
    }

    /** Whether the reader's roles hold for the page's models in the rollout's regions. */
    public boolean reaches(Rollout rollout) {
        return actor.limits().stream()
                .allMatch(limits -> models.stream().allMatch(limits::include) && limits.include(rollout.scope()));
    }

    public boolean has(Actor.Role role) {
        return actor.has(role) || actor.has(Actor.Role.ADMIN);
    }

    /** What the reader may do, for the corner of the page. */
    public String roles() {
        return actor.roles().isEmpty() ? "viewer" : String.join(", ", actor.roles().stream().map(Words::of).toList());
    }

    /** The models for which a role must hold. */
    public String modelNames() {
        return models.stream().distinct().map(ModelName::value).collect(Collectors.joining(" and its main model "));
    }
}
