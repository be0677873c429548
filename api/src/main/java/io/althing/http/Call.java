package io.althing.http;

import io.althing.audit.json.Json;
import io.althing.registry.HowTo;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.command.Bounds;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandRules;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import io.althing.store.Consistency;
import io.althing.store.Read;
import io.althing.store.Receipt;
import io.althing.store.RequestLedger;
import io.althing.store.StoreFailure;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** One request on its way through a resource: what was sent, by whom, and the registry on that caller's behalf. One event loop. */
public final class Call {
    private final RoutingContext context;
    private final ApiContext api;
    private final Meters meters;
    private final Workers workers;
    private final Actor actor;
    private final byte[] body;
    private final Conditions conditions;
    private final IssuedToken token;
    private boolean confirmed;

    /** What every call of a server shares. */
    record Serving(ApiContext api, Meters meters, CallerLimits limits, Sessions sessions, Workers workers) {}

    Call(RoutingContext context, Serving serving, Actor actor, byte[] body) {
        this.context = context;
        this.api = serving.api();
        this.meters = serving.meters();
        this.workers = serving.workers();
        this.actor = actor;
        this.body = body;
        this.conditions = new Conditions(context.request(), api, Gate.conditional(context));
        this.token = IssuedToken.of(context);
        this.confirmed = token.digest().isEmpty();
    }

    /** Who asks. */
    public Actor actor() {
        return actor;
    }

    /** Whether the request was made with the token that has this digest. */
    public boolean madeWith(Sha256 digest) {
        return token.is(digest);
    }

    /** A segment of the path. */
    public String path(String name) {
        return context.pathParam(name);
    }

    /** A segment of the path as what it stands for. */
    public <T> T path(String name, Function<String, T> parser) {
        return Problems.parse(name, path(name), parser);
    }

    /** A query parameter. */
    public Optional<String> query(String name) {
        return Optional.ofNullable(context.queryParams().get(name));
    }

    /** A query parameter as what it stands for. */
    public <T> Optional<T> query(String name, Function<String, T> parser) {
        return query(name).map(text -> Problems.parse(name, text, parser));
    }

    /** All query parameters; a name may be repeated. */
    public List<Map.Entry<String, String>> queries() {
        return context.queryParams().entries();
    }

    /** The address by which the caller reached this node, or the proxy in front of it, without a slash at the end. */
    public String origin() {
        return forwarded("X-Forwarded-Proto").orElse(context.request().scheme()) + "://"
                + forwarded("X-Forwarded-Host").or(() -> header("Host")).orElse("localhost")
                + forwarded("X-Forwarded-Prefix")
                        .map(path -> ("/" + path + "/").replaceAll("/+", "/").replaceFirst("/$", "")).orElse("");
    }

    private Optional<String> forwarded(String name) {
        return header(name).map(hops -> hops.split(",", 2)[0].strip());
    }

    /** Whether the request before it on its connection got a final answer. A retry usually comes on a new connection, or after an error. */
    public boolean followsAnswer() {
        return Connections.followsAnswer(context);
    }

    /** Whether the caller's connection is closed. */
    public boolean abandoned() {
        return context.response().closed();
    }

    /** A header of the request. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(context.request().getHeader(name));
    }

    /** The path of the request as the router read it. */
    public String uriPath() {
        return context.normalizedPath();
    }

    /** The body as it was sent. */
    public byte[] bytes() {
        return body.clone();
    }

    /** The body's object; empty if there is no body. */
    public Json.JObject json() {
        return Bodies.object(body);
    }

    /**
     * The command in the body.
     *
     * @param fromPath components that stand in the path, by name; the body must not repeat them
     * @param defaults what components have that the caller left out
     */
    public <T extends Command> T command(Class<T> type, Map<String, String> fromPath, Map<String, Json> defaults) {
        return api.wire().read(type, json(), fromPath, defaults);
    }

    /** The body as a record of the same components. */
    public <T extends Record> T body(Class<T> type) {
        return api.wire().read(type, json(), Map.of(), Map.of());
    }

    /** How records travel. */
    public Wire wire() {
        return api.wire();
    }

    /** The request's identity: the caller's {@code Idempotency-Key}, or one made here for this request alone. */
    public String requestId() {
        return conditions.requestId();
    }

    /** How long the answer may take from now on. */
    public Duration left() {
        return conditions.left();
    }

    /** Fails with 401 or 403 unless the caller is an administrator of the whole cluster. */
    public void requireAdmin() {
        if (!actor.has(Actor.Role.ADMIN)) {
            throw Problems.notPermitted(actor, "an admin").asException();
        }
        actor.limits().ifPresent(limits -> {
            throw Problems.limited(actor, limits).asException();
        });
    }

    /** Runs a query at the consistency asked for. */
    public <T> Future<Read<T>> read(Function<RegistryState, T> query) {
        return read(conditions.consistency(), query);
    }

    private <T> Future<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
        var revoked = new AtomicBoolean();
        return here(api.store().read(consistency, state -> {
            revoked.set(token.revokedIn(state));
            return query.apply(state);
        })).transform(read -> revoked.get()
                ? Future.failedFuture(token.refusal())
                : read.succeeded() ? Future.succeededFuture(read.result()) : Future.failedFuture(read.cause()));
    }

    /**
     * Comes before a change outside the registry: fails with 401 if the caller's token was revoked before now, even if this node has not applied
     * that yet. For an issued token it takes a quorum, once in a request. A proposal needs none of this: it names the token to the registry.
     */
    public Future<Void> confirmCaller() {
        return confirmed
                ? Future.succeededFuture()
                : read(new Consistency.Linearizable(left()), state -> true).compose(read -> {
                    confirmed = true;
                    return Future.succeededFuture();
                });
    }

    /**
     * For acts outside the registry that are recorded in it: fails as {@link #propose(Command)} would after the act.
     *
     * @return whether this very request was answered before, so that there is nothing left to do but to ask for its answer
     */
    public Future<Boolean> foresee(Command command) {
        return foresee(command, conditions.expectedRevision());
    }

    private Future<Boolean> foresee(Command command, Optional<Long> revision) {
        Proposal proposal = proposal(requestId(), revision, command);
        return read(state -> foreseen(state, proposal)).compose(read -> {
            if (read.value().orElse(null) instanceof Outcome.Rejected rejected) {
                return conditions.otherwise(new Receipt(0, Optional.empty(), Optional.of(rejected.rejection()), false))
                        .map(present -> foresee(command, Optional.of(present)))
                        .orElseThrow(() -> Problems.of(rejected.rejection(), actor).asException());
            }
            return Future.succeededFuture(read.value().isEmpty());
        });
    }

    /** Asks for a change under this request's identity; fails with a problem if the registry refuses. */
    public Future<Receipt> propose(Command command) {
        return propose(command, requestId());
    }

    /** Asks for a change under another identity. */
    public Future<Receipt> propose(Command command, String id) {
        return propose(command, id, conditions::expectedRevision);
    }

    /** Asks for a change on a revision that this node has read for the caller. */
    public Future<Receipt> propose(Command command, String id, Supplier<Optional<Long>> revision) {
        if (actor.kind() == Actor.Kind.ANONYMOUS) {
            throw Problems.anonymous().asException();
        }
        Attempts.of(context, command);
        return propose(proposal(id, revision.get(), command), id);
    }

    private Proposal proposal(String id, Optional<Long> revision, Command command) {
        return new Proposal(id, actor, api.node(), revision, command, token.digest());
    }

    /** Keeps out of the log what the caller's rights forbid. This node's own state tells which proposals are worth asking a quorum about. */
    private Future<Void> admit(Proposal proposal) {
        if (proposal.command() instanceof Command.ApproveRollout) {
            return requirePermitted(proposal);
        }
        return actor.limits().isEmpty()
                ? Future.succeededFuture()
                : read(new Consistency.Local(), state -> Registry.forbidden(state, actor, proposal.command())).compose(
                        here -> here.value().isEmpty() ? Future.succeededFuture() : requirePermitted(proposal));
    }

    /**
     * Fails with 403 if the caller's roles or limits forbid the proposal. Unless the token is an issued one, a refusal by the registry would be
     * remembered under the request's id, and repeated to the same caller with a wider token.
     */
    private Future<Void> requirePermitted(Proposal proposal) {
        return read(new Consistency.Linearizable(left()), state -> foreseen(state, proposal)).compose(read -> {
            confirmed = true;
            return read.value().orElse(null) instanceof Outcome.Rejected rejected
                    && rejected.rejection() instanceof Rejection.NotPermitted refusal
                            ? Future.failedFuture(refused(refusal).asException())
                            : Future.succeededFuture();
        });
    }

    /** What the registry would decide now; empty if it has answered this request before. */
    private Optional<Outcome> foreseen(RegistryState state, Proposal proposal) {
        return RequestLedger.remembers(state, proposal)
                ? Optional.empty()
                : Optional.of(Registry.dryRun(state, proposal, api.clock().instant()));
    }

    /**
     * Proposes on one revision and, if the present one is another that the caller allows, on that. Its id follows from the first, so that a
     * repeated request takes the same way to the same result. Each is admitted by itself, since the registry compares revisions before some rights.
     */
    private Future<Receipt> propose(Proposal proposal, String key) {
        return admit(proposal).compose(_ -> commit(proposal, key)).compose(receipt -> conditions.otherwise(receipt)
                .map(present -> propose(proposal(Ulids.derived(proposal.requestId() + "\n" + present),
                        Optional.of(present), proposal.command()), key))
                .orElseGet(() -> Future.succeededFuture(accepted(receipt))));
    }

    private Future<Receipt> commit(Proposal proposal, String key) {
        Bounds.refusal(proposal).or(() -> CommandRules.forbidden(actor, proposal.command())).ifPresent(refusal -> {
            throw Problems.of(refusal, actor).asException();
        });
        CompletionStage<Receipt> asked = meters.commit(() -> api.store().propose(proposal, left()));
        return here(asked).recover(failure -> Future.failedFuture(known(failure, key)));
    }

    private static Throwable known(Throwable failure, String id) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof StoreFailure store ? Problems.of(store, id).asException() : cause;
    }

    private Receipt accepted(Receipt receipt) {
        receipt.rejection().ifPresent(why -> {
            throw conditions.unmet(receipt).orElseGet(() -> refused(why)).asException();
        });
        return receipt;
    }

    /** The console's dialogs name buttons in place of commands. */
    private Problem refused(Rejection why) {
        return header("X-Requested-With").filter("console"::equals).isPresent()
                ? HowTo.withButtons(() -> Problems.of(why, actor))
                : Problems.of(why, actor);
    }

    /** Reads what a change led to, as soon as this node has applied it. */
    public <T> Future<Read<T>> readBack(Receipt receipt, Function<RegistryState, T> query) {
        Future<Read<T>> asked = here(api.store().read(new Consistency.AtLeast(receipt.index(), left()), query));
        return asked.recover(failure -> Future.failedFuture(Failures.cause(failure) instanceof StoreFailure
                ? Problem.of("outcome-unknown", 504,
                        "the change took effect, but this node could not read it back in time: ask again with the same Idempotency-Key")
                        .with("idempotencyKey", requestId()).asException()
                : failure));
    }

    /** A read's answer with what it says of its freshness. */
    public Answer answer(Read<?> read, Json body) {
        return fresh(read, Answer.ok(body));
    }

    /** Marks an answer with the freshness of the read it is based on. */
    public Answer fresh(Read<?> read, Answer answer) {
        Answer marked = answer.with("Althing-Index", Long.toString(read.index()));
        return conditions.local()
                ? marked.with("Althing-Staleness-Ms", Long.toString(read.age().toMillis()))
                : marked;
    }

    /** Marks an answer with the change it tells of. */
    public static Answer written(Receipt receipt, Answer answer) {
        Answer marked = answer.with("Althing-Index", Long.toString(receipt.index()));
        return receipt.auditIndex().map(at -> marked.with("Althing-Audit-Index", Long.toString(at))).orElse(marked);
    }

    /** Brings a result of other threads back to this request's event loop. */
    public <T> Future<T> here(CompletionStage<T> stage) {
        Context loop = context.vertx().getOrCreateContext();
        return Future.fromCompletionStage(stage, loop);
    }

    /** Runs something that blocks where blocking is allowed. */
    public <T> Future<T> aside(Callable<T> work) {
        return context.vertx().executeBlocking(work, false);
    }

    /** Like {@link #aside}, for work that a rollback's answer waits for. */
    public <T> Future<T> urgently(Callable<T> work) {
        return workers.urgently(work);
    }

    /** Makes an answer from much of the audit log when it is this request's turn; fails with 429 if that is not within its deadline. */
    public <T> Future<T> search(Callable<T> work) {
        return workers.searches().run(context, CallerLimits.who(context, actor), left(), work);
    }

    /** Makes an answer from a tile, bundle or receipt. These are quick and their clients give up at 429, so they wait for no {@link #search}. */
    public Future<Answer> fromTiles(Callable<Answer> work) {
        return workers.tiles().run(context, CallerLimits.who(context, actor), left(), work);
    }

    /** Answers with many rows, at the consistency asked for. They are read only when it is this request's turn, as in {@link #search}. */
    public <T> Future<Answer> list(Function<RegistryState, T> query, Function<T, Json> show) {
        return read(state -> true).compose(fresh -> workers.lists().run(context, CallerLimits.who(context, actor),
                left(), () -> {
                    Read<T> rows = api.store().read(new Consistency.Local(), query).join();
                    return answer(rows, show.apply(rows.value()));
                }));
    }

    /** Names the operation for the audit log, where one route serves several. */
    public void is(String operation) {
        Attempts.at(context, operation);
    }
}
