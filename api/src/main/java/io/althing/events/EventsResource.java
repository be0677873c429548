package io.althing.events;

import io.althing.http.ApiContext;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.values.Actor;
import io.althing.store.RegistryStore;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * {@code GET /v1/events}: every event since {@code Last-Event-ID} or {@code ?from=<audit index>}, or from now on, without a gap. One
 * listener on the store wakes all clients; each reads the audit log at its own pace.
 */
public final class EventsResource implements Resource {
    private final ApiContext api;
    private final CloudEvents events;
    private final Set<EventClient> clients = ConcurrentHashMap.newKeySet();
    private final RegistryStore.Registration registration;

    /** Begins to listen to the store. */
    public EventsResource(ApiContext api) {
        this.api = api;
        this.events = new CloudEvents(CloudEvents.cluster(api.store()));
        this.registration = api.store().onApplied(notice -> clients
                .forEach(client -> client.wake(notice.auditSize(), notice.changed())));
    }

    @Override
    public void bind(Routes routes) {
        routes.stream(HttpMethod.GET, "/v1/events", context -> routes.actor(context)
                .filter(actor -> routes.admitsStream(context, actor)).ifPresent(actor -> {
                    try {
                        open(routes, context, actor);
                    } catch (ProblemException e) {
                        routes.fail(context, e);
                    }
                }));
    }

    private void open(Routes routes, RoutingContext context, Actor actor) {
        long size = api.store().audit().size();
        Optional<Position> asked = header(context, "Last-Event-ID")
                .map(id -> Problems.parse("Last-Event-ID", id, Position::parse))
                .map(Position::next)
                .or(() -> Optional.ofNullable(context.request().getParam("from"))
                        .map(from -> Problems.parse("from", from, EventsResource::index)));
        Position start = asked.orElseGet(() -> new Position(size, 0));
        boolean tags = Optional.ofNullable(context.request().getParam("tags"))
                .map(text -> Problems.parse("tags", text, EventsResource::yesOrNo)).orElse(true);
        // nginx otherwise holds events back until its buffer is full
        context.response().putHeader("X-Accel-Buffering", "no");
        context.response().putHeader("Content-Type", "text/event-stream").putHeader("Cache-Control", "no-store")
                .putHeader("Althing-Region", api.region().value()).setChunked(true);
        if (context.request().method().equals(HttpMethod.HEAD)) {
            context.response().end();
            return;
        }
        var client = new EventClient(context, api, events, start, tags, () -> routes.mayRead(context),
                routes.workers(), actor.kind() == Actor.Kind.AGENT);
        clients.add(client);
        client.run(asked.isEmpty() && size > 0 ? Optional.of(Position.endOf(size - 1)) : Optional.empty(),
                () -> clients.remove(client));
    }

    private static boolean yesOrNo(String text) {
        if (!text.equals("true") && !text.equals("false")) {
            throw new IllegalArgumentException("true or false");
        }
        return text.equals("true");
    }

    private static Position index(String text) {
        return Position.parse(text + ".0");
    }

    private static Optional<String> header(RoutingContext context, String name) {
        return Optional.ofNullable(context.request().getHeader(name));
    }

    @Override
    public void close() {
        registration.close();
    }
}
