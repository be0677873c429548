package io.althing.http;

import io.althing.codec.AuditEntryCodec;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandScope;
import io.althing.registry.values.Actor;
import io.althing.store.ActivityLog;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** Which refusals the audit log gets. It is never pruned and may be public, so it gets no address, and no text of the request but valid names. */
final class Attempts {
    private static final String CALLER = "althing.caller";
    private static final String ROUTE = "althing.route";
    private static final String COMMAND = "althing.command";

    private Attempts() {}

    static void by(RoutingContext context, Actor caller) {
        context.put(CALLER, caller);
    }

    static void at(RoutingContext context, String route) {
        context.put(ROUTE, route);
    }

    static void of(RoutingContext context, Command command) {
        context.put(COMMAND, command);
    }

    static void refused(ActivityLog log, RoutingContext context, Problem problem) {
        Optional<Actor> caller = Optional.ofNullable(context.<Actor>get(CALLER))
                .filter(actor -> actor.kind() != Actor.Kind.ANONYMOUS);
        if (!recorded(context, caller, problem)) {
            return;
        }
        String why = ": " + problem.status() + " " + problem.more().getOrDefault("rule", problem.kind());
        Object command = context.get(COMMAND);
        caller.ifPresentOrElse(known -> log.refused(Optional.of(known.id()),
                command instanceof CommandScope.OnModel on ? Optional.of(on.model()) : Optional.empty(),

                (command == null
                        ? context.request().method() + " " + context.get(ROUTE)
                        : AuditEntryCodec.eventType(command.getClass()))
                        + (command instanceof CommandScope.OnRollout on ? " " + on.rollout() : "") + why),
                () -> log.refused(Optional.empty(), Optional.empty(),
                        (Routes.isRead(context) ? "a read" : "a change") + why));
    }

    /** Browsers read without a token before they sign in, and agents are told "not now" in the course of every rollout. */
    private static boolean recorded(RoutingContext context, Optional<Actor> caller, Problem problem) {
        boolean change = !Routes.isRead(context);
        return switch (problem.status()) {
            case 401 -> change || problem.kind().equals("bad-token");
            case 403 -> true;
            default -> change && problem.status() < 500
                    && caller.filter(actor -> actor.kind() == Actor.Kind.PERSON || actor.kind() == Actor.Kind.SERVICE)
                            .isPresent();
        };
    }
}
