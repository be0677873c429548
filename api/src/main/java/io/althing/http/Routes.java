package io.althing.http;

import io.althing.registry.values.Actor;
import io.althing.security.Authenticator.Judgement;
import io.althing.security.Pseudonym;
import io.althing.web.BodyReader;
import io.althing.web.LogThrottle;
import io.althing.web.Unexpected;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.internal.net.RFC3986;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The routes of one event loop. Operations of the OpenAPI document are bound by their id; bodies are read by the same strict reader as the
 * log's records, which names the first field that will not do.
 */
public final class Routes {
    private static final String ON_BEHALF_OF = "Althing-On-Behalf-Of";
    /** Monitoring needs these most while a node is cut off, so the tokens that it knows read them however long that lasts. */
    private static final Set<String> OWN_STATE = Set.of("/metrics", "/v1/cluster");
    private static final CharSequence REGION = HttpHeaders.createOptimized("Althing-Region");
    private static final CharSequence CONTENT_TYPE = HttpHeaders.createOptimized("Content-Type");
    private static final CharSequence CACHE_CONTROL = HttpHeaders.createOptimized("Cache-Control");
    private static final Logger LOG = LoggerFactory.getLogger(Routes.class);

    private final Call.Serving serving;
    private final ApiContext api;
    private final Contract contract;
    private final Map<String, Bound> operations = new HashMap<>();
    private final List<Bound> routes = new ArrayList<>();
    private final LogThrottle denials = new LogThrottle(System::nanoTime);

    /** A path in Vert.x's form, and what answers there. */
    private record Bound(HttpMethod method, String path, List<String> segments, Handler<RoutingContext> handler)
            implements
                Handler<RoutingContext> {
        Bound(HttpMethod method, String path, Handler<RoutingContext> handler) {
            this(method, path, List.of(path.split("/", -1)), handler);
        }

        @Override
        public void handle(RoutingContext context) {
            Attempts.at(context, path);
            handler.handle(context);
        }
    }

    Routes(Contract contract, Call.Serving serving) {
        this.serving = serving;
        this.api = serving.api();
        this.contract = contract;
    }

    /** Binds an operation of the document. */
    public void operation(String id, OperationHandler operation) {
        Contract.Place place = contract.place(id);
        operations.put(id, new Bound(place.method(), place.path(),
                place.takesBody() ? withBody(CallerLimits.Kind.of(id), operation) : withoutBody(operation)));
    }

    private Handler<RoutingContext> withBody(CallerLimits.Kind kind, OperationHandler operation) {
        return context -> actor(context).ifPresent(actor -> {
            if (actor.kind() == Actor.Kind.ANONYMOUS) {
                send(context, Problems.anonymous());
            } else if (admitted(context, actor, kind)) {
                collect(context, api.settings().maxBodyBytes(), actor, kind, operation);
            }
        });
    }

    private Handler<RoutingContext> withoutBody(OperationHandler operation) {
        return context -> actor(context).filter(actor -> admits(context, actor))
                .ifPresent(actor -> answer(context, actor, operation));
    }

    /** Binds an operation outside the document. The path may end in {@code *}. */
    public void plain(HttpMethod method, String path, OperationHandler operation) {
        stream(method, path, withoutBody(operation));
    }

    /** Binds an operation outside the document that takes its body as it is, up to so many bytes, from anybody whose token is not wrong. */
    public void plain(HttpMethod method, String path, int maxBodyBytes, OperationHandler operation) {
        stream(method, path,
                context -> actor(context).filter(actor -> admits(context, actor))
                        .ifPresent(
                                actor -> collect(context, maxBodyBytes, actor, CallerLimits.Kind.REQUESTS, operation)));
    }

    /** Ends a request of a {@link #stream} with an operation, whose deadline begins now. */
    public void answer(RoutingContext context, Actor actor, OperationHandler operation) {
        run(context, operation, actor, Future.succeededFuture(new byte[0]));
    }

    /** The registry on behalf of the caller of a {@link #stream}, for reads. */
    public Call call(RoutingContext context, Actor actor) {
        return new Call(context, serving, actor, new byte[0]);
    }

    private void collect(RoutingContext context, int maxBodyBytes, Actor actor, CallerLimits.Kind kind,
            OperationHandler operation) {
        run(context, operation, actor, Bodies.collect(context.vertx(), context.request(), maxBodyBytes,
                serving.limits().room(context, actor, kind)));
    }

    /** Binds a handler that reads or writes streams by itself, in the document or not. */
    public void stream(HttpMethod method, String path, Handler<RoutingContext> handler) {
        routes.add(new Bound(method, path, handler));
    }

    /** Who sends the request; answers it with 401 and gives nothing if the token is not good. */
    public Optional<Actor> actor(RoutingContext context) {
        if (!admitsSite(context)) {
            return Optional.empty();
        }
        return switch (authenticate(context)) {
            case Judgement.Known known when !mayRead(context, known) -> {
                send(context, Problems.anonymous());
                yield Optional.empty();
            }
            case Judgement.Known known -> {
                IssuedToken.keep(context, known);
                Attempts.by(context, known.actor());
                yield onBehalf(context, known.actor());
            }
            case Judgement.Refused refused -> {
                send(context, Problem.of("bad-token", 401, refused.detail()));
                yield Optional.empty();
            }
            case Judgement.Undecided undecided -> {
                send(context, undecided);
                yield Optional.empty();
            }
        };
    }

    /** Whether no page of another site asks for a change; answers it with 403 if one does. */
    public boolean admitsSite(RoutingContext context) {
        boolean foreign = Sites.fromAnotherSite(context.request());
        if (foreign) {
            send(context, Problem.of("not-permitted", 403,
                    "a web page of another site asked for this; what changes something is asked for by programs, or here"));
        }
        return !foreign;
    }

    /** A browser sends its session unasked: one whose token is refused still reads what everybody may. */
    private Judgement authenticate(RoutingContext context) {
        Judgement judged = authenticate(context.request());
        if (judged instanceof Judgement.Known || !isRead(context)) {
            return judged;
        }
        if (judged instanceof Judgement.Undecided undecided && undecided.formerly().isPresent()
                && OWN_STATE.contains(context.normalizedPath())) {
            return undecided.formerly().get();
        }
        return (judged instanceof Judgement.Undecided || context.request().getHeader("Authorization") == null)
                && api.settings().anonymous().mayRead(context.normalizedPath())
                        ? new Judgement.Known(Actor.anonymous())
                        : judged;
    }

    /** Answers with 503, after which clients ask another node. */
    public void send(RoutingContext context, Judgement.Undecided undecided) {
        Problem problem = Problem.of("unavailable", 503, undecided.detail());
        denied(context, problem);
        send(context, undecided.keyAwaited() ? problem.with("rule", "key-awaited") : problem);
    }

    /** Whether whoever opened a stream may still read it: its token may have expired, or been revoked, since. */
    public boolean mayRead(RoutingContext context) {
        return authenticate(context) instanceof Judgement.Known known && mayRead(context, known);
    }

    private boolean mayRead(RoutingContext context, Judgement.Known known) {
        return known.actor().kind() != Actor.Kind.ANONYMOUS
                || api.settings().anonymous().mayRead(context.normalizedPath());
    }

    /** Whether the caller may open one more event stream; answers it with 429 if not. */
    public boolean admitsStream(RoutingContext context, Actor actor) {
        return admitted(context, actor, CallerLimits.Kind.STREAMS);
    }

    /** Whether the caller may have one more request going on; answers it with 429 if not. */
    public boolean admits(RoutingContext context, Actor actor) {
        return admitted(context, actor, CallerLimits.Kind.REQUESTS);
    }

    private boolean admitted(RoutingContext context, Actor actor, CallerLimits.Kind kind) {
        Optional<Problem> excess = serving.limits().enter(context, actor, kind);
        excess.ifPresent(problem -> send(context, problem));
        return excess.isEmpty();
    }

    /** What is known of whoever sends the request, by its token or by the session that it has at the pages for people. */
    public Judgement authenticate(HttpServerRequest request) {
        return api.authenticator().authenticate(authorization(request));
    }

    private Optional<String> authorization(HttpServerRequest request) {
        return Optional.ofNullable(request.getHeader("Authorization"))
                .or(() -> serving.sessions().authorization(request));
    }

    /** The sessions of browsers at this node. */
    public Sessions sessions() {
        return serving.sessions();
    }

    /** The server's threads for what blocks. */
    public Workers workers() {
        return serving.workers();
    }

    /** The caller with the person it says it acts for: recorded with what it does, never a reason to permit it. */
    private Optional<Actor> onBehalf(RoutingContext context, Actor actor) {
        String person = context.request().getHeader(ON_BEHALF_OF);
        if (person == null || actor.kind() == Actor.Kind.ANONYMOUS) {
            return Optional.of(actor);
        }
        if (actor.kind() != Actor.Kind.SERVICE) {
            send(context, Problem.of("not-permitted", 403, "only a service acts for somebody; '" + actor.id()
                    + "' is none: leave " + ON_BEHALF_OF + " out").with("field", ON_BEHALF_OF));
            return Optional.empty();
        }
        if (!Pseudonym.is(person)) {
            send(context, Problems.invalidField(ON_BEHALF_OF,
                    "name " + Pseudonym.RULE));
            return Optional.empty();
        }
        return Optional.of(actor.actingFor(person));
    }

    /** Answers what is not HTTP, or too long to be read as such, and ends the connection. */
    void unreadable(HttpServerRequest request) {
        Problem problem = Problems.unreadable(request.decoderResult().cause());
        request.response().setStatusCode(problem.status()).putHeader("Content-Type", Problem.MEDIA_TYPE)
                .putHeader("Althing-Region", api.region().value()).putHeader("Connection", "close")
                .end(Buffer.buffer(problem.toBytes())).onComplete(done -> request.connection().close());
    }

    /** Lets a caller that sent {@code Expect: 100-continue} send its body. Call it once, before reading the request. */
    public void sendContinue(RoutingContext context) {
        BodyReader.sendContinue(context.request());
    }

    /** Answers with whatever the failure means. */
    public void fail(RoutingContext context, Throwable failure) {
        Failures.log(context, failure);
        send(context, Failures.problem(context, failure));
    }

    /** Answers with a problem. */
    public void send(RoutingContext context, Problem problem) {
        if (problem.status() == 401 || problem.status() == 403) {
            denied(context, problem);
        } else {
            Attempts.refused(api.activity(), context, problem);
        }
        HttpServerResponse response = context.response();
        if (response.headWritten()) {
            response.reset();
            serving.limits().brokeOff(context);
            return;
        }
        response.setStatusCode(problem.status()).putHeader("Cache-Control", "no-store");
        if (context.request().getHeader("Expect") != null) {
            response.putHeader("Connection", "close");
        }
        problem.headers().forEach(response::putHeader);
        switch (problem.status()) {
            case 401 -> response.putHeader("WWW-Authenticate", Sessions.challenges(context.request()));
            case 429, 503 -> response.putHeader("Retry-After", "1");
            default -> {
            }
        }
        if (MlflowErrors.covers(String.valueOf(context.request().path()))) {
            response.setStatusCode(MlflowErrors.status(problem));
            end(context, "application/json", Buffer.buffer(MlflowErrors.body(problem)));
        } else {
            end(context, Problem.MEDIA_TYPE, Buffer.buffer(problem.toBytes()));
        }
    }

    /** Logs a denial; {@link #send(RoutingContext, Problem)} does so by itself. */
    public void denied(RoutingContext context, Problem problem) {
        Attempts.refused(api.activity(), context, problem);
        String who = context.request().remoteAddress().hostAddress()
                + (authenticate(context.request()) instanceof Judgement.Known known
                        ? " (" + known.actor().id() + ")"
                        : "");
        if (denials.says(who + " " + problem.kind())) {
            LOG.warn("denied {} from {}: {}; more of the same from there is not logged for a minute",
                    context.request().method() + " " + context.request().path(), who, problem.detail());
        }
    }

    Router build(Vertx vertx, Connections connections) {
        List<String> unbound = contract.operations().stream().filter(id -> !operations.containsKey(id)).sorted()
                .toList();
        if (!unbound.isEmpty()) {
            throw new IllegalStateException("the OpenAPI document has operations that nothing implements: " + unbound);
        }
        Router router = Router.router(vertx);
        var gate = new Gate(contract.paths(), this::dispatch);
        router.route().handler(context -> {
            connections.begin(context);
            Unexpected.answerWith(fault -> fail(context, fault));
            gate.pass(context);
        }).failureHandler(context -> send(context, Failures.problem(context)));
        routes.stream().sorted(Comparator.comparing(route -> rank(route.path()))).forEach(each -> {
            Route route = router.route(each.method(), each.path()).handler(each);
            if (each.method().equals(HttpMethod.GET)) {
                Gate.likeGet(each.path()).forEach(route::method);
            }
        });
        router.errorHandler(404, context -> send(context, Problems.noSuchPath(context.request().path())));
        return router;
    }

    /** The gate has found the operation, so the router need not try its patterns one by one. */
    private void dispatch(RoutingContext context, OperationSpec spec) {
        Bound operation = operations.get(spec.id());
        if (operation == null) {
            context.next();
            return;
        }
        String path = context.normalizedPath();
        int from = 0;
        for (String name : operation.segments()) {
            int slash = path.indexOf('/', from);
            int end = slash < 0 ? path.length() : slash;
            if (name.startsWith(":")) {
                context.pathParams().put(name.substring(1),
                        RFC3986.decodeURIComponent(path.substring(from, end), false));
            }
            from = end + 1;
        }
        context.request().routed(operation.path());
        operation.handle(context);
    }

    /** The router tries paths in this order: the API before the console's many pages, and a name before a parameter or the rest of the path. */
    private static String rank(String path) {
        return path.replaceFirst("^/(?=api/2.0/mlflow/)|^/v1/", " ").replace(':', '\uffff').replace('*', '\uffff');
    }

    private void run(RoutingContext context, OperationHandler operation, Actor actor, Future<byte[]> body) {
        body.compose(whole -> {
            Supplier<Future<Answer>> answer = () -> operation.answer(new Call(context, serving, actor, whole));
            return confirmation(context).map(heard -> heard.compose(_ -> answer.get())).orElseGet(answer);
        }).map(answer -> {
            send(context, answer);
            return answer;
        }).onFailure(failure -> fail(context, failure));
    }

    /**
     * What to wait for if the caller wants a change. It fails with 401 if whoever vouches for the token refuses it by then. For an issued one, the
     * registry tells.
     */
    private Optional<Future<Void>> confirmation(RoutingContext context) {
        if (isRead(context) || IssuedToken.of(context).digest().isPresent()) {
            return Optional.empty();
        }
        return authorization(context.request()).flatMap(api.authenticator()::confirmation)
                .map(heard -> Future.fromCompletionStage(heard, context.vertx().getOrCreateContext())
                        .compose(done -> authenticate(context) instanceof Judgement.Refused refused
                                ? Future.failedFuture(Problem.of("bad-token", 401, refused.detail()).asException())
                                : Future.succeededFuture()));
    }

    private void send(RoutingContext context, Answer answer) {
        HttpServerResponse response = context.response();
        if (response.closed()) {
            return;
        }
        serving.limits().unread(context, isRead(context) ? answer.body().length() : 0).ifPresent(excess -> {
            throw excess.asException();
        });
        answer.headers().forEach(response::putHeader);
        response.putHeader(CACHE_CONTROL,
                caching(context, answer.headers().getOrDefault("Cache-Control", "no-cache")))
                .setStatusCode(answer.status());
        String tag = answer.headers().get("ETag");
        if (tag == null || !isRead(context)) {
            end(context, answer.mediaType(), answer.body());
            return;
        }
        boolean kept = !Answer.NOT_KEPT.equals(answer.headers().get("Cache-Control"));
        Optional<Integer> known = ConditionalGet.status(context.request(), tag).filter(status -> kept || status != 304);
        known.ifPresentOrElse(status -> endEarly(context, status, tag),
                () -> end(context, answer.mediaType(), answer.body()));
    }

    /** Caches before this node keep only what everybody may read: {@code public} would permit more (RFC 9111 section 3.5). */
    private String caching(RoutingContext context, String wanted) {
        return api.settings().anonymous().mayRead(context.normalizedPath())
                ? wanted
                : "private, " + wanted.replace("public, ", "");
    }

    /** Answers a reader who has the thing already, or wants another one. */
    public void endEarly(RoutingContext context, int status, String tag) {
        if (status == 412) {
            send(context, Problem.of("stale-revision", 412,
                    "this has the tag " + tag + " now, not one that If-Match names"));
        } else {
            context.response().setStatusCode(status).putHeader("ETag", tag)
                    .putHeader("Althing-Region", api.region().value()).end();
        }
    }

    static boolean isRead(RoutingContext context) {
        HttpMethod method = context.request().method();
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
    }

    private void end(RoutingContext context, String mediaType, Buffer body) {
        HttpServerResponse response = context.response().putHeader(REGION, api.region().value());
        if (!mediaType.isEmpty()) {
            response.putHeader(CONTENT_TYPE, mediaType);
        }
        if (context.request().method().equals(HttpMethod.HEAD)) {
            response.putHeader("Content-Length", Integer.toString(body.length())).end();
        } else {
            serving.limits().sending(context, body.length(), response.end(body));
        }
    }
}
