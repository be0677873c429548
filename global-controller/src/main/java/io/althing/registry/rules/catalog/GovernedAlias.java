package io.althing.registry.rules.catalog;

import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RolloutRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.values.Actor;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** The alias that a model's tag {@value #TAG} names. No person moves it: it follows the version that the regions serve as stable. */
public final class GovernedAlias {
    public static final String TAG = "althing.governed-alias";

    private GovernedAlias() {}

    public static Optional<AliasName> of(RegistryState state, ModelName model) {
        return state.get(Table.TAGS, Table.key(model, TAG)).map(Tag::value).filter(AliasName::is)
                .map(AliasName::new);
    }

    /** Why a person cannot move or delete the alias. */
    static Optional<Outcome> refusal(RegistryState state, ModelName model, AliasName alias) {
        return of(state, model).filter(alias::equals).map(governed -> DecisionContext.notNow("governed-alias",
                RolloutRefusal.ALIAS_IS_GOVERNED, alias, TAG, model));
    }

    /** Why the caller cannot give the tag this value, or delete it. */
    static Optional<Outcome> unfitTag(DecisionContext context, ModelName model, Optional<String> value) {
        if (value.filter(text -> !AliasName.is(text) || text.matches("(?i)latest|v[0-9]+")).isPresent()) {
            return Optional.of(DecisionContext.invalid(TAG, value.get(),
                    RolloutRefusal.GOVERNED_ALIAS_NAME));
        }
        return of(context.state(), model)
                .filter(alias -> !context.actor().has(Actor.Role.ADMIN) && !value.equals(Optional.of(alias.value())))
                .map(alias -> DecisionContext.refuse(new Rejection.NotPermitted(context.actor().id(),
                        context.proposal().command().getClass().getSimpleName(),
                        Cause.Refused.of(RolloutRefusal.GOVERNED_TAG_NEEDS_ADMIN, TAG, alias, model))));
    }

    /** The outcome with the moves of aliases that follow from it. */
    public static Outcome after(DecisionContext context, Outcome outcome) {
        if (!(outcome instanceof Outcome.Accepted accepted)) {
            return outcome;
        }
        var models = new TreeSet<ModelName>();
        for (Event event : accepted.events()) {
            if (event instanceof Event.TargetChanged e && of(context.state(), e.model()).isPresent()) {
                models.add(e.model());
            } else if (event instanceof Event.VersionQuarantined e && of(context.state(), e.model()).isPresent()) {
                models.add(e.model());
            } else if (event instanceof Event.TagSet e && e.key().equals(TAG)) {
                models.add(e.model());
            }
        }
        if (models.isEmpty()) {
            return outcome;
        }
        var story = new PendingEvents(context);
        story.addAll(accepted.events());
        models.forEach(model -> of(story.state(), model).flatMap(alias -> move(story.state(), model, alias))
                .ifPresent(story::add));
        return story.accepted();
    }

    /** It stays while a region that takes part in rollouts has its version as the stable one. Then it takes that of most such regions. */
    private static Optional<Event> move(RegistryState state, ModelName model, AliasName alias) {
        List<VersionId> stable = Targets.all(state, model).stream()
                .filter(target -> Presence.present(state, target.region())
                        && Presence.takesPart(state, target.region()))
                .flatMap(target -> target.stable().stream())
                .filter(version -> state.get(Table.VERSIONS, Table.key(model, version))
                        .filter(row -> row.quarantineCause().isEmpty()).isPresent())
                .toList();
        if (state.get(Table.ALIASES, Table.key(model, alias)).filter(row -> stable.contains(row.version()))
                .isPresent()) {
            return Optional.empty();
        }
        return stable.stream()
                .max(Comparator.<VersionId>comparingInt(version -> Collections.frequency(stable, version))
                        .thenComparing(Comparator.reverseOrder()))
                .map(version -> new Event.AliasMoved(model, alias, version));
    }
}
