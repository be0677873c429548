package io.althing.registry.rules.catalog;

import io.althing.registry.Table;
import io.althing.registry.access.Delivery;
import io.althing.registry.access.Subscription;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.values.Actor;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Webhooks that the registry keeps. */
public final class Subscriptions {
    private Subscriptions() {}

    static Outcome put(DecisionContext context, CatalogCommand.PutWebhook command) {
        Subscription next = command.subscription();
        Optional<Subscription.Stored> present = context.state().get(Table.SUBSCRIPTIONS, next.id());
        if (present.isEmpty() && context.state().all(Table.SUBSCRIPTIONS, "").size() >= Subscription.MOST) {
            return DecisionContext.notNow("too-many-webhooks",
                    CatalogRefusal.TOO_MANY_WEBHOOKS, Subscription.MOST);
        }
        // a node changes nothing but the encryption
        Optional<Instant> updatedAt = present.map(Subscription.Stored::updatedAt)
                .filter(_ -> next.sealed().isPresent() && context.actor().kind() == Actor.Kind.NODE);
        List<Event> events = new ArrayList<>(List.of(new Event.WebhookStored(next, updatedAt),
                new Event.WebhookChanged(next.id(), next.name(), command.host(), next.events(), next.active())));
        if (present.filter(stored -> stored.subscription().active()).isEmpty()) {
            events.add(new Event.DeliveryNoted(Subscription.receiver(next.id()), command.from()));
        }
        return context.stale("webhook", next.id(), present.map(Subscription.Stored::revision).orElse(0L))
                .orElseGet(() -> DecisionContext.accept(events));
    }

    static Outcome delete(DecisionContext context, CatalogCommand.DeleteWebhook command) {
        return context.state().get(Table.SUBSCRIPTIONS, command.id())
                .map(stored -> DecisionContext
                        .accept(new Event.WebhookDeleted(command.id(), stored.subscription().name())))
                .orElseGet(() -> DecisionContext.noSuch("webhook", command.id()));
    }

    public static void stored(Draft draft, Event.WebhookStored event, Applied at) {
        Subscription next = event.subscription();
        Instant created = draft.get(Table.SUBSCRIPTIONS, next.id()).map(Subscription.Stored::createdAt)
                .orElse(at.time());
        draft.put(Table.SUBSCRIPTIONS, next.id(),
                new Subscription.Stored(next, created, event.updatedAt().orElse(at.time()), at.index()));
    }

    /** A late note must not undo a new activation, or the receiver would hear of the time in which it was disabled. */
    public static void noted(Draft draft, Event.DeliveryNoted event) {
        boolean late = draft.get(Table.DELIVERIES, event.webhook()).filter(noted -> noted.next() > event.next())
                .isPresent();
        if (!late) {
            draft.put(Table.DELIVERIES, event.webhook(), new Delivery(event.webhook(), event.next()));
        }
    }

    public static void deleted(Draft draft, String id) {
        draft.delete(Table.SUBSCRIPTIONS, id);
        draft.delete(Table.DELIVERIES, Subscription.receiver(id));
    }
}
