package io.althing.console;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.audit.entry.EntryRecord;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.RecordJson;
import io.althing.history.Happened;
import io.althing.history.History;
import io.althing.history.LogEntry;
import io.althing.history.RolloutRows;
import io.althing.http.Anonymous;
import io.althing.http.ApiContext;
import io.althing.http.Problem;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.page.Page;
import io.althing.registry.Actor;
import io.althing.registry.Event;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.RolloutId;
import io.althing.registry.Sha256;
import io.althing.registry.Table;
import io.althing.registry.VersionId;
import io.althing.search.AuditSearch;
import io.althing.search.StateSubjects;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The pages for people, from this region's own copy of the state. Whoever has no session is sent to sign in; buttons use the API with the
 * session's token.
 */
public final class ConsoleResource implements Resource {
    private static final String HTML = "text/html; charset=utf-8";
    private static final int RECENT = 12;
    private static final int STORY = 200;
    private static final int NEWEST = 50;
    private static final int MANY = 1000;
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
    private final AuditSearch search;
    private final History history;
    private final StateSubjects subjects;
    private final AgentPages agents;
    private final SharedPages shared = new SharedPages();
    private final PastRollouts past = new PastRollouts();
    private final AuditEntryCodec codec = new AuditEntryCodec(new RecordJson());

    /**
     * @param search finds what happened
     * @param agents what regions' agents say of themselves
     */
    public ConsoleResource(ApiContext api, AuditSearch search, AgentPages agents) {
        this.api = api;
        this.search = search;
        this.history = new History(api.store(), search, api.clock());
        this.subjects = new StateSubjects(api.store());
        this.agents = agents;
    }

    /** A page in the making: what the state says, and what is added where reading may block. */
    private record Draft<T>(String template, String title, String section,
            BiFunction<RegistryState, PageLayout, Optional<T>> state,
            Function<T, ?> rest) {}

    @Override
    public void bind(Routes routes) {
        page(routes, "/", context -> new Draft<>("overview", "Overview", "overview",
                (state, layout) -> Optional.of(Overview.of(state, api.store().status().leader(), layout, past)),
                page -> page.with(agents.everywhere(), latest())));
        page(routes, "/console/models", this::models);
        page(routes, "/console/rollouts", this::rollouts);
        page(routes, "/console/rollouts/:rollout", context -> {
            RolloutId id = Problems.parse("rollout", context.pathParam("rollout"), RolloutId::new);
            return new Draft<>("rollout", "Rollout", "rollouts", (state, layout) -> RolloutPage.of(state, id, layout),
                    this::told);
        });
        page(routes, "/console/rollouts/:rollout/postmortem", context -> {
            RolloutId id = Problems.parse("rollout", context.pathParam("rollout"), RolloutId::new);
            return new Draft<>("postmortem", "Postmortem", "rollouts",
                    (state, layout) -> RolloutRows.of(state, id).map(rows -> Map.entry(layout, rows)),
                    page -> new PostmortemPage(page.getKey(), history.postmortem(page.getValue())));
        });
        page(routes, "/console/models/:model", context -> {
            ModelName model = Problems.parse("model", context.pathParam("model"), ModelName::new);
            return new Draft<>("model", model.value(), "models",
                    (state, layout) -> ModelPage.of(state, model, layout),
                    this::withHistory);
        });
        page(routes, "/console/policies", context -> new Draft<>("policies", "Policies", "policies",
                (state, layout) -> Optional.of(PoliciesPage.of(state, layout)), UnaryOperator.identity()));
        page(routes, "/console/cluster", context -> new Draft<>("cluster", "Cluster", "cluster",
                (state, layout) -> Optional.of(ClusterPage.of(state, api.store().status(), layout)),
                page -> page.with(api.meters())));
        page(routes, "/console/audit", this::audit);
        page(routes, "/console/audit/:index", this::entry);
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
    }

    private RolloutPage told(RolloutPage page) {
        Rollout rollout = page.journey().rollout();
        List<LogEntry> story;
        try {
            story = history.story(rollout);
        } catch (ColdStoreFault away) {
            return page.with(Figures.of(agents.everywhere(), rollout.id()), List.of(), unread(away));
        }
        RolloutRows rows = api.store().read(new Consistency.Local(), state -> RolloutRows.of(state, rollout.id()))
                .join().value().orElseThrow();
        return page.with(Figures.of(agents.everywhere(), rollout.id()), Shares.of(rows, story, api.clock().instant()),
                story.reversed().stream().limit(STORY).map(Happened::of).toList());
    }

    private List<StoryLine> latest() {
        try {
            return lines(search.find(
                    new AuditSearch.Query(EntryFilter.ALL, AuditSearch.Order.NEWEST_FIRST, Optional.empty(), RECENT)));
        } catch (ColdStoreFault away) {
            return StoryLine.bare(unread(away));
        }
    }

    /** One row, as of the newest entry, in place of a story: the way to an abort does not depend on a cold store. */
    private List<Happened> unread(ColdStoreFault away) {
        return List.of(new Happened(api.store().audit().size() - 1, api.clock().instant(), Optional.empty(), "",
                List.of("The history up to this entry cannot be read: " + away.getMessage())));
    }

    private List<StoryLine> lines(AuditSearch.Page found) {
        return found.entries().stream().map(this::line).toList();
    }

    private StoryLine line(EntryRecord entry) {
        return StoryLine.of(Happened.of(new LogEntry(entry.index(), codec.read(entry.bytes()))), entry.fields(subjects),
                subjects);
    }

    /** The page has the emergency rollback, so it does not depend on a cold store. */
    private ModelPage withHistory(ModelPage page) {
        ModelName model = page.model().name();
        try {
            return versions(page, newest(model)).with(history.reports(model, MANY), api.clock().instant())
                    .with(history.success(Optional.of(model), api.clock().instant().minus(History.USUAL)));
        } catch (ColdStoreFault away) {
            return versions(page, List.of()).withoutLog(String.valueOf(away.getMessage()));
        }
    }

    /** The log finds them faster than the state, which has them by name. */
    private List<VersionId> newest(ModelName model) {
        return history
                .newest(EntryFilter.ALL.with(EntryField.MODEL, model.value()).with(EntryField.ACTION,
                        "register-version"), NEWEST + 1)
                .stream().flatMap(entry -> entry.events(Event.VersionRegistered.class))
                .map(Event.VersionRegistered::version).toList();
    }

    /** The page with these versions and those that are served. */
    private ModelPage versions(ModelPage page, List<VersionId> names) {
        ModelName model = page.model().name();
        return api.store().read(new Consistency.Local(), state -> page.with(
                Stream.concat(names.stream().limit(NEWEST), page.served()).distinct()
                        .flatMap(name -> state.get(Table.VERSIONS, Table.key(model, name)).stream())
                        .sorted(Comparator.comparing(ModelVersion::createdAt).reversed()).toList(),
                names.size() > NEWEST)).join().value();
    }

    private static Search wanted(RoutingContext context, String path, List<String> fields) {
        return Search.of(path, fields, name -> context.request().getParam(name, ""));
    }

    private Draft<ModelList> models(RoutingContext context) {
        Search wanted = wanted(context, "/console/models", ModelList.FIELDS);
        return new Draft<>("models", "Models", "models",
                (state, layout) -> Optional.of(ModelList.of(state, wanted, layout)), UnaryOperator.identity());
    }

    private Draft<RolloutList> rollouts(RoutingContext context) {
        Search wanted = wanted(context, "/console/rollouts", RolloutList.FIELDS);
        AuditSearch.Query query = RolloutList.query(wanted);
        return new Draft<>("rollouts", "Rollouts", "rollouts",
                (state, layout) -> Optional.of(RolloutList.of(state, wanted, layout)),
                page -> page.filled(query, search, api.store()));
    }

    private Draft<PageLayout> audit(RoutingContext context) {
        Search wanted = wanted(context, "/console/audit", AuditPage.FIELDS);
        AuditSearch.Query query = AuditPage.query(wanted);
        return new Draft<>("audit", "Audit log", "audit", (state, layout) -> Optional.of(layout), layout -> {
            AuditSearch.Page found = search.find(query);
            return new AuditPage(layout, wanted, lines(found), found.next().map(wanted::next));
        });
    }

    private Draft<PageLayout> entry(RoutingContext context) {
        long index = Problems.parse("index", context.pathParam("index"), Long::parseLong);
        return new Draft<>("entry", "Audit entry " + index, "audit",
                (state, layout) -> Optional.of(layout).filter(any -> index >= 0 && index < api.store().audit().size()),
                layout -> {
                    byte[] bytes = api.store().audit().entries(index, 1).getFirst();
                    return new EntryPage(layout, line(EntryRecord.of(index, bytes)),
                            new String(bytes, StandardCharsets.UTF_8));
                });
    }

    private <T> void page(Routes routes, String path, Function<RoutingContext, Draft<T>> draft) {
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
                send(context, 404, Page.of("console/nothing.jte", layout("Nothing", "", known.actor())));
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
        // nobody approves their own request, or twice
        boolean personal = draft.template().equals("rollout") && layout.has(Actor.Role.APPROVER);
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
        return page.map(text -> {
            loop.runOnContext(now -> {
                context.response().putHeader("ETag", tag);
                send(context, text.isPresent() ? 200 : 404,
                        text.orElseGet(() -> Page.of("console/nothing.jte", layout)));
            });
            return null;
        });
    }

    /** A local read runs on the thread that asks, and the event loop also carries rollbacks and their confirmations. */
    private <T> Optional<String> made(Draft<T> draft, PageLayout layout) {
        return api.store().read(new Consistency.Local(), state -> draft.state().apply(state, layout)).join().value()
                .map(draft.rest()).map(page -> Page.of("console/" + draft.template() + ".jte", page));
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
