package io.althing.events;

import io.althing.http.ApiContext;
import io.althing.registry.access.Subscription;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Keeps the addresses and secrets of {@link Subscription}s encrypted in the registry. */
public record SealedWebhooks(ApiContext api) {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** As the registry is to store it. */
    public Subscription sealed(Subscription webhook) {
        return webhook.isReadable()
                ? webhook.withheld(webhook.active(), Optional
                        .of(api.secrets().get().seal(webhook.url() + "\n" + webhook.secret().orElse(""), webhook.id())))
                : webhook;
    }

    /** In clear; or as it is, if this node has no key for it. */
    public Subscription opened(Subscription webhook) {
        return webhook.sealed().flatMap(sealed -> api.secrets().get().open(sealed, webhook.id()))
                .map(text -> text.split("\n", 2))
                .map(parts -> new Subscription(webhook.id(), webhook.name(), webhook.description(), parts[0],
                        webhook.events(), webhook.secret().map(_ -> parts[1]), webhook.active()))
                .orElse(webhook);
    }

    /** On the leader, seals those that are in clear or under a former key. Blocks. */
    void renew(List<Subscription.Stored> all) {
        if (!api.store().status().leads()) {
            return;
        }
        var node = new Actor("node-" + api.node(), Actor.Kind.NODE, Optional.of(api.region()),
                List.of(Actor.Role.ADMIN), "node", Optional.empty());
        for (Subscription.Stored stored : all) {
            Subscription open = opened(stored.subscription());
            if (open.isReadable() && stored.subscription().sealed()
                    .filter(sealed -> api.secrets().get().isCurrent(sealed, open.id())).isEmpty()) {
                var put = new CatalogCommand.PutWebhook(sealed(open), URI.create(open.url()).getHost(),
                        api.store().audit().size());
                api.store().propose(
                        new Proposal("seal/" + api.ids().get(), node, api.node(), Optional.of(stored.revision()), put),
                        PATIENCE).join();
            }
        }
    }
}
