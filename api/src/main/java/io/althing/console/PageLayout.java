package io.althing.console;

import io.althing.page.Words;
import io.althing.registry.Actor;
import io.althing.registry.Freeze;
import io.althing.registry.ModelName;
import io.althing.registry.Region;
import io.althing.registry.Rollout;
import io.althing.store.StoreStatus;
import java.time.Duration;
import java.util.Optional;

/**
 * What every page shows around its own matter.
 *
 * @param title of the page
 * @param section which entry of the menu it belongs to
 * @param region whose node made it
 * @param silent how long this region has not heard the others; empty if it does
 * @param whole false for the content alone
 * @param model the model that the page is about, if any
 */
public record PageLayout(String title, String section, Region region, Actor actor, Optional<Duration> silent,
        boolean whole, Optional<ModelName> model) {
    private static final Duration USUAL = Duration.ofSeconds(5);

    static PageLayout of(String title, String section, Region region, Actor actor, StoreStatus status) {
        return new PageLayout(title, section, region, actor, Optional.of(status.leaderSilence())
                .filter(silence -> status.leader().isEmpty() || silence.compareTo(USUAL) > 0), true, Optional.empty());
    }

    /** A copy around a whole page, or around nothing. */
    PageLayout with(boolean aWholePage) {
        return new PageLayout(title, section, region, actor, silent, aWholePage, model);
    }

    /** A copy for a page about the model. */
    PageLayout about(ModelName name) {
        return new PageLayout(title, section, region, actor, silent, whole, Optional.of(name));
    }

    /** Whether the reader may change what all regions serve of the page's model. */
    public boolean operates() {
        return has(Actor.Role.OPERATOR) && actor.limits().stream()
                .allMatch(limits -> limits.regions().isEmpty() && model.filter(limits::include).isPresent());
    }

    /** Whether the reader may create models, or add versions to the page's model. */
    public boolean registers() {
        return has(Actor.Role.OPERATOR)
                && actor.limits().stream().allMatch(limits -> model.map(limits::include).orElse(true));
    }

    /** Whether the reader may lift the freeze. */
    public boolean lifts(Freeze freeze) {
        return has(Actor.Role.OPERATOR)
                && actor.limits().stream()
                        .allMatch(limits -> limits.contain(new Actor.Limits(freeze.models(), freeze.regions())));
    }

    /** Whether the reader's roles hold for the rollout's model and regions, and for a segment's main model. */
    boolean reaches(Rollout rollout, Optional<ModelName> main) {
        return actor.limits().stream().allMatch(limits -> limits.include(rollout.model())
                && limits.include(rollout.scope()) && main.map(limits::include).orElse(true));
    }

    boolean has(Actor.Role role) {
        return actor.has(role) || actor.has(Actor.Role.ADMIN);
    }

    /** What the reader may do, for the corner of the page. */
    public String roles() {
        return actor.roles().isEmpty() ? "viewer" : String.join(", ", actor.roles().stream().map(Words::of).toList());
    }
}
