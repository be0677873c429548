package io.althing.console;

import io.althing.console.cluster.NodeWatch;
import io.althing.console.layout.AgentReports;
import io.althing.console.layout.Nothing;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Renames;
import io.althing.console.layout.StoryLine;
import io.althing.http.Anonymous;
import io.althing.http.ApiContext;
import io.althing.http.Problem;
import io.althing.http.ProblemException;
import io.althing.http.Routes;
import io.althing.page.Page;
import io.althing.registry.HowTo;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.althing.security.Authenticator.Judgement;
import io.althing.store.ColdStoreFault;
import io.althing.store.Consistency;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Signs browsers in, and sends the console's pages to those who may read them. Any event loop. */
final class PageServer {
    private static final String HTML = "text/html; charset=utf-8";
    /** After so many seconds a page is made anew although the log is the same. */
    private static final int RENEWED = 5;
    private static final String BEARER = "Bearer ";
    /** Nothing is loaded from elsewhere, and nobody may frame the pages. */
    private static final Map<String, String> SAFE = Map.of("Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self';"
                    + " form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options", "nosniff", "Referrer-Policy", "same-origin", "Cache-Control", "no-store");

    /** Browsers take {@code //name} and {@code /\\name} for other sites, and pass over white space. */
    private static final Pattern OWN_PAGE = Pattern.compile("/([!-~&&[^/\\\\]][!-~]*)?");

    private final ApiContext api;
    private final AgentPages agents;
    private final NodeWatch nodes;
    private final Renames renames;
    private final SharedPages shared = new SharedPages();

    PageServer(ApiContext api, AgentPages agents, NodeWatch nodes, Renames renames) {
        this.nodes = nodes;
        this.renames = renames;
        this.api = api;
        this.agents = agents;
    }

    /** A page in the making: what the state says, and what is added where reading may block. */
    record Draft<T>(String template, String title, String section,
            BiFunction<RegistryState, PageLayout, Optional<T>> state,
            Function<T, ?> rest) {}

    /** Binds what needs no session. */
    void bind(Routes routes) {
        routes.stream(HttpMethod.GET, "/console", context -> redirect(context, "/"));
        routes.stream(HttpMethod.GET, "/console/signin", context -> send(context, 200, signIn(context)));
        routes.stream(HttpMethod.POST, "/console/signin", context -> begin(routes, context));
        routes.stream(HttpMethod.POST, "/console/signout", context -> {
            if (routes.admitsSite(context)) {
                routes.sessions().end(context.request());
                redirect(context, "/console/signin");
            }
        });
        routes.stream(HttpMethod.GET, "/console/assets/:file", Assets::send);
        page(routes, "/console/*", context -> new Draft<>("nothing", "Nothing", "", (state, layout) -> Optional.empty(),
                Function.identity()));
    }

    <T> void page(Routes routes, String path, Function<RoutingContext, Draft<T>> draft) {
        routes.stream(HttpMethod.GET, path, context -> {
            Judgement judged = routes.authenticate(context.request());
            if (judged instanceof Judgement.Undecided undecided
                    && context.request().getHeader("Althing-Part") != null) {
                // an open page stays, says that it may be old, and goes on by itself
                routes.send(context, undecided);
                return;
            }
            if (!(judged instanceof Judgement.Known known) || !mayRead(known.actor())) {
                logRefusal(routes, context, judged);
                redirect(context, "/console/signin?next=" + URLEncoder.encode(context.request().uri(),
                        StandardCharsets.UTF_8));
                return;
            }
            if (!routes.admits(context, known.actor())) {
                return;
            }
            try {
                show(routes, context, known.actor(), draft.apply(context))
                        .onFailure(failure -> routes.fail(context, failure));
            } catch (ProblemException e) {
                boolean inPath = context.pathParams().containsKey(e.problem().more().get("field"));
                send(context, inPath ? 404 : 400, Page.of("console/nothing.jte",
                        new Nothing(layout("Nothing", "", known.actor()), e.problem().detail(), Optional.empty())));
            }
        });
    }

    private PageLayout layout(String title, String section, Actor actor) {
        return PageLayout.of(title, section, api.region(), actor, api.store().status());
    }

    private boolean mayRead(Actor actor) {
        return actor.kind() != Actor.Kind.ANONYMOUS || api.settings().anonymous() == Anonymous.EVERYTHING;
    }

    /**
     * Browsers that keep a page as it is now ask for its content alone, again and again. It is the same for all who have the same rights, is made
     * once, and has a tag that changes with the log, and every few seconds for what no entry tells: how agents are, and how long something still waits.
     */
    private <T> Future<Void> show(Routes routes, RoutingContext context, Actor actor, Draft<T> draft) {
        boolean whole = context.request().getHeader("Althing-Part") == null;
        PageLayout layout = layout(draft.title(), draft.section(), actor).with(whole);
        context.response().putHeader("Althing-Reader", URLEncoder.encode(actor.id(), StandardCharsets.UTF_8))
                .putHeader("Althing-Reader-Roles", layout.roles());
        Context loop = context.vertx().getOrCreateContext();
        // nobody approves their own request, or twice; a refusal for want of rights names its reader
        boolean personal = actor.limits().isPresent() || draft.template().equals("edit")
                || (Set.of("rollout", "overview").contains(draft.template()) && layout.has(Actor.Role.APPROVER));
        String key = context.request().uri() + " " + actor.roles() + actor.limits() + (personal ? actor.people() : "")
                + layout.silent().map(Duration::toSeconds) + " " + api.store().audit().size() + " "
                + api.clock().instant().getEpochSecond() / RENEWED;
        String tag = '"' + Sha256.of(key.getBytes(StandardCharsets.UTF_8)).value().substring(0, 32) + '"';
        if (!whole && tag.equals(context.request().getHeader("If-None-Match"))) {
            return context.response().setStatusCode(304).putHeader("ETag", tag).end();
        }
        Callable<Future<Optional<String>>> making = () -> whole
                ? Future.succeededFuture(made(draft, layout))
                : shared.get(key + " " + agents.at(), () -> made(draft, layout));
        Future<Optional<String>> page = routes.workers()
                .page(context, actor, draft.template(), api.settings().deadline(), making).compose(made -> made);
        Map<String, String> names = Map.copyOf(context.pathParams());
        return page.compose(text -> text.map(Future::succeededFuture)
                .orElseGet(() -> routes.workers().page(context, actor, "nothing", api.settings().deadline(),
                        () -> Page.of("console/nothing.jte", new Nothing(layout, "", fate(names)))))
                .map(html -> {
                    loop.runOnContext(now -> {
                        context.response().putHeader("ETag", tag);
                        send(context, text.isPresent() ? 200 : 404, html);
                    });
                    return null;
                }));
    }

    private Optional<StoryLine.Link> fate(Map<String, String> names) {
        try {
            return Optional.ofNullable(names.get("model"))
                    .flatMap(model -> renames.fate(model, names.getOrDefault("version", ""),
                            api.store()
                                    .read(new Consistency.Local(), state -> state.get(Table.MODELS, model).isPresent())
                                    .join().value()));
        } catch (ColdStoreFault away) {
            return Optional.empty();
        }
    }

    /** A local read runs on the thread that asks, and the event loop also carries rollbacks and their confirmations. */
    private <T> Optional<String> made(Draft<T> draft, PageLayout layout) {
        AgentReports reports = agents.reports();
        try {
            return HowTo.withButtons(() -> api.store()
                    .read(new Consistency.Local(),
                            state -> HowTo.withButtons(() -> draft.state().apply(state,
                                    layout.with(reports, nodes.consoles(state.all(Table.MEMBERS, ""))))))
                    .join().value().map(draft.rest())
                    .map(page -> Page.of("console/" + draft.template() + ".jte", page)));
        } catch (ColdStoreFault away) {
            return Optional.of(Page.of("console/unread.jte",
                    new Nothing(layout, String.valueOf(away.getMessage()), Optional.empty())));
        }
    }

    private String signIn(RoutingContext context) {
        String next = context.request().getParam("next", "/");
        return Page.of("console/signin.jte",
                new SignInPage(api.region(), OWN_PAGE.matcher(next).matches() ? next : "/"));
    }

    /** A browser that shows a good token, as a program would, gets a session for it. */
    private static void begin(Routes routes, RoutingContext context) {
        String header = Optional.ofNullable(context.request().getHeader("Authorization")).orElse("");
        Judgement judged = routes.authenticate(context.request());
        if (header.startsWith(BEARER) && judged instanceof Judgement.Known known
                && known.actor().kind() != Actor.Kind.ANONYMOUS) {
            routes.sessions().begin(context.request(), known.actor().id(), header.substring(BEARER.length()));
            context.response().setStatusCode(204).end();
        } else if (judged instanceof Judgement.Undecided undecided) {
            context.response().setStatusCode(503).putHeader("Content-Type", "text/plain; charset=utf-8")
                    .end(undecided.detail());
        } else {
            logRefusal(routes, context, judged);
            context.response().setStatusCode(401).putHeader("Content-Type", "text/plain; charset=utf-8")
                    .end(judged instanceof Judgement.Refused refused ? refused.detail() : "give a token");
        }
    }

    private static void logRefusal(Routes routes, RoutingContext context, Judgement judged) {
        if (judged instanceof Judgement.Refused refused) {
            routes.denied(context, Problem.of("bad-token", 401, refused.detail()));
            if (context.request().getHeader("Authorization") == null) {
                // or an open form would be logged as somebody who tries the token each second
                routes.sessions().end(context.request());
            }
        }
    }

    private void send(RoutingContext context, int status, String page) {
        HttpServerResponse response = context.response().setStatusCode(status).putHeader("Content-Type", HTML);
        SAFE.forEach(response::putHeader);
        response.end(Buffer.buffer(page));
    }

    private static void redirect(RoutingContext context, String to) {
        context.response().setStatusCode(303).putHeader("Location", to).end();
    }
}
