package io.althing.serving.gateway;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.hosting.Outcome;
import io.althing.serving.protocol.Call;
import io.althing.serving.protocol.Failure;
import io.althing.serving.protocol.Headers;
import io.althing.serving.protocol.Reply;
import io.althing.serving.protocol.ServerCall;
import io.althing.serving.protocol.TensorCall;
import io.althing.serving.rest.BodyLease;
import io.althing.serving.rest.Waiting;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.OnProbation;
import io.althing.serving.route.TrafficSplit;
import io.althing.serving.upstream.Loop;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.streams.WriteStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One inference request from its body to its answer. Everything happens on the request's event loop, except that versions are asked
 * in their own threads; so nothing here needs a lock.
 *
 * <p>A canary that is late may still answer, while stable is asked as well: the caller gets the first answer. Like stable, the canary has failed only if it is
 * silent until the deadline. A stable version on probation is asked like a canary, with the previous version in stable's place.
 * A request that is not {@linkplain Call#repeatable repeatable} is with one version at a time, and stays there once its stream has begun.
 */
final class InferCall implements Turn.Owner {
    private static final String WAITING = "too many requests are waiting; try again";

    private final GatewayServer.Shared shared;
    private final Passage passage;
    private final HttpServerRequest request;
    private final Call call;
    private final RequestFacts facts;
    /** The one that was asked, or that of the user's segment. */
    private String model;
    private Optional<RequestReport> report = Optional.empty();
    private Optional<Fallback> fallback = Optional.empty();
    private Optional<Turn> asked = Optional.empty();
    /** Why the canary refused the request, if it did. */
    private Optional<String> refusal = Optional.empty();
    /** Present if the request is for a stable version on probation. */
    private Optional<OnProbation> probation = Optional.empty();
    /** The canary, if its time is over and it may still answer; and what the caller gets if stable did not and it does not either. */
    private Optional<Turn> late = Optional.empty();
    private Optional<Runnable> otherwise = Optional.empty();
    /** The version whose answer the caller got while the canary was late. */
    private Optional<VersionId> replied = Optional.empty();

    /** Whether no other version can answer the request, as if it continues what only its version holds. */
    private boolean kept;
    /** Whether the caller has the first bytes of a stream. */
    private boolean streams;
    /** Whether the work was cancelled because the caller has left. */
    private boolean cancelled;

    InferCall(GatewayServer.Shared shared, Loop loop, HttpServerRequest request, Call call, BodyLease lease) {
        this.shared = shared;
        this.request = request;
        this.call = call;
        this.model = call.model();
        this.facts = RequestFacts.of(request, call, shared);
        this.passage = new Passage(shared, loop, call, facts, lease, shared.parts.chance().nanoClock().getAsLong());
    }

    void start() {
        request.response().putHeader(Headers.REGION, shared.settings.region().value());
        request.response().putHeader(Headers.REQUEST_ID, facts.requestId());
        if (call instanceof ServerCall) {
            request.response().closeHandler(_ -> closed());
        }
        if (facts.fault().isPresent()) {
            reply(new Failure(400, facts.fault().get()));
        } else if (call.version().isPresent()) {
            askNamed(call.version().get());
        } else {
            route();
        }
    }

    private void askNamed(String version) {
        Optional<HostedVersion> hosted = shared.hosting.find(model, version);
        if (hosted.isEmpty()) {
            reply(Failure.notServed(model, call.version()));
            return;
        }
        ArmKey key = new ArmKey(new ModelName(model), new VersionId(version), Optional.empty(), Optional.empty());
        report(new RequestReport.Placement(model, TrafficSplit.Cause.OVERRIDE, shared.parts.observer().arm(key),
                Optional.empty(), Optional.empty(), passage.patience(hosted.get())));
        ask(hosted.get(), false);
    }

    private RequestReport report(RequestReport.Placement placement) {
        var own = new RequestReport(passage, placement, request.response()::closed);
        report = Optional.of(own);
        request.response().putHeader(Headers.MODEL, model);
        if (placement.patience().deadline().toSeconds() > GatewayServer.IDLE_SECONDS / 2) {
            Waiting.hold(request);
        }
        return own;
    }

    private void route() {
        model = shared.gateway.segments().answering(call.model(), request, shared);
        ModelRoute now = shared.routes.get(model);
        if (now == null) {
            unserved(shared.gateway.loads(model));
            return;
        }
        TrafficSplit.Choice choice = now.choose(call, facts.unit(), shared.gateway.override(model, request));
        ModelRoute.Side side = now.side(choice.arm());
        kept = call.keptOn().filter(choice.version().value()::equals).isPresent()
                || (choice.arm() == Arm.CANARY && !now.mayAnswer(call, side.hosted()));
        boolean tester = choice.cause() == TrafficSplit.Cause.OVERRIDE;
        RequestReport own = report(new RequestReport.Placement(model, choice.cause(), side.observer(),
                tester ? Optional.empty() : now.canary().flatMap(ModelRoute.Side::breaker), now.split().canary(),
                passage.patience(side.hosted())));
        request.response().putHeader(Headers.ARM, ArmKey.word(choice.arm()));
        now.split().canary()
                .ifPresent(share -> request.response().putHeader(Headers.ROLLOUT, share.rollout().value()));
        Optional<OnProbation> watched = shared.gateway.probation(model, side.hosted().version());
        if (now.canary().isPresent() || watched.isPresent()) {
            call.judged();
        }
        if (choice.cause() == TrafficSplit.Cause.MIRRORED && now.canary().isPresent()) {
            var copy = new MirroredRequest(passage, now);
            own.mirrored(copy);
            copy.send();
        }
        Optional<OnProbation> tried = watched.filter(_ -> !tester && !kept);
        probation = tried.filter(stable -> choice.arm() == Arm.STABLE
                && previous(stable).filter(other -> now.mayAnswer(call, other)).isPresent());
        if (choice.arm() == Arm.STABLE) {
            probation.ifPresent(stable -> own.onProbation(probationCall(stable, side.hosted()), true));
            ask(side.hosted(), probation.isPresent());
        } else if (kept || own.allowed() || side.hosted().restarting()) {
            tried.ifPresent(monitored -> own.onProbation(probationCall(monitored, side.hosted()), false));
            ask(side.hosted(), true);
        } else {
            askStable(Fallback.EJECTED);
        }
    }

    private ProbationCall probationCall(OnProbation version, HostedVersion hosted) {
        return new ProbationCall(passage, version, hosted, previous(version));
    }

    private Optional<HostedVersion> previous(OnProbation stable) {
        return shared.hosting.find(model, stable.previous().value());
    }

    /** How long the first version is asked alone. With all users on it, asking both early would double the load of a slow model. */
    private Duration alone(Turn turn) {
        return probation.isPresent() ? turn.patience().deadline().dividedBy(2) : turn.patience().candidate();
    }

    /** If a segment's model was stopped while it had the request, the request begins again. */
    private void unserved(boolean loading) {
        if (!model.equals(call.model())) {
            request.response().headers().remove(Headers.ROLLOUT);
            new InferCall(shared, passage.loop(), request, call, passage.lease()).start();
        } else if (loading) {
            notLoaded();
        } else {
            reply(Failure.notServed(model, Optional.empty()));
        }
    }

    private void notLoaded() {
        shared.parts.observer().turnedAway(new ModelName(model));
        reply(Failure.loading(model));
    }

    private void ask(HostedVersion version, boolean candidate) {
        long waited = asked.map(Turn::waited).orElse(0L);
        var turn = new Turn(new Turn.Question(version, candidate, passage.elapsed(), waited), passage,
                passage.lease()::release, this);
        asked = Optional.of(turn);
        long left = call.repeatable() ? left(turn) : turn.patience().deadline().toNanos();
        passage.lease().hold();
        switch (turn.ask(Duration.ofNanos(left))) {
            case TAKEN -> {
                if (call.repeatable()) {
                    turn.after(candidate && !kept ? Math.min(left, alone(turn).toNanos()) : left, () -> timedOut(turn));
                } else {
                    turn.beginWithin(left, () -> full(candidate, WAITING));
                }
            }
            case STUCK -> stuck(candidate);
            case RESTARTING -> restarting(candidate);
            case FULL -> full(candidate, WAITING);
            case CLOSED -> movedAway();
        }
    }

    /** The response has ended, or its caller has left. */
    private void closed() {
        passage.lease().answered();
        if (request.response().ended() || cancelled || (call.repeatable() && !streams)) {
            return;
        }
        cancelled = true;
        asked.ifPresent(turn -> {
            if (turn.begun()) {
                turn.cancel();
            } else {
                turn.end();
                abandoned();
            }
        });
    }

    /** What the canary failed before still counts. */
    private void abandoned() {
        report.ifPresent(canaryFailed() ? RequestReport::failedWithoutRoom : RequestReport::abandoned);
    }

    @Override
    public void unread() {
        cancelled = true;
        request.response().reset();
    }

    @Override
    public Optional<WriteStream<Buffer>> streams(Turn turn, Map<String, List<String>> headers) {
        if (replied.isPresent()) {
            return Optional.empty();
        }
        if (late.filter(turn::equals).isPresent()) {
            asked.ifPresent(Turn::end);
            asked = late;
            fallback = Optional.empty();
        } else {
            late.ifPresent(Turn::end);
        }
        late = Optional.empty();
        streams = true;
        turn.answerId().ifPresent(facts::name);
        report.ifPresent(RequestReport::streams);
        if (request.response().closed()) {
            cancelled = true;
            turn.cancel();
            return Optional.empty();
        }
        nameVersion(turn);
        headers.forEach(request.response()::putHeader);
        return Optional.of(request.response().setChunked(true));
    }

    private void nameVersion(Turn turn) {
        fallback.ifPresent(why -> request.response().putHeader(Headers.FALLBACK, why.word()));
        request.response().putHeader(Headers.VERSION, turn.version().value());
    }

    /** No other version can step in any more. */
    private void brokeOff(Turn turn, Failure failure) {
        if (turn.question().candidate()) {
            report.ifPresent(own -> own.waited(turn.waited()));
            report.ifPresent(RequestReport::brokeOff);
            reply(failure);
        } else {
            refusal = Optional.empty();
            fail(failure.status(), failure.message());
        }
    }

    private void reply(int status, String message) {
        reply(new Failure(status, message, asked.flatMap(Turn::refusal)));
    }

    private void reply(Failure failure) {
        HttpServerResponse response = request.response();
        if (failure.status() == 503 && !streams && !response.ended()) {
            response.putHeader("retry-after", "1");
        }
        if (!response.closed() && !response.ended()) {
            call.fail(failure);
        }
    }

    private long left(Turn turn) {
        return Math.max(1, turn.patience().deadline().toNanos() - passage.elapsed());
    }

    /** The version was removed between the look at the route and the question: the route is another by now, unless the gateway stops. */
    private void movedAway() {
        if (shared.hosting.closed() || fallback.isEmpty()) {
            drop();
        }
        if (shared.hosting.closed()) {
            reply(503, "the gateway stops; ask another");
        } else if (call.version().isPresent()) {
            reply(Failure.notServed(model, call.version()));
        } else if (fallback.isPresent()) {
            askStable(fallback.get());
        } else {
            route();
        }
    }

    private void timedOut(Turn turn) {
        if (!turn.question().candidate()) {
            turn.end();
            stableTimedOut(turn);
        } else if (kept && !turn.queued()) {
            turn.end();
            brokeOff(turn, new Failure(Outcome.LATE, noAnswer(turn)));
        } else if (kept) {
            turn.end();
            full(true, WAITING);
        } else if (turn.begun() || turn.question().version().slowerThan(alone(turn))) {
            late = Optional.of(turn);
            turn.endAfter(left(turn), () -> candidateTimedOut(turn));
            askStable(Fallback.TIMEOUT);
        } else {
            turn.end();
            full(true, WAITING);
        }
    }

    private static String noAnswer(Turn turn) {
        return "no answer within " + turn.patience().deadline().toMillis()
                + " ms, which is the gateway's timeoutSeconds";
    }

    private void stableTimedOut(Turn turn) {
        String message = noAnswer(turn);
        if (turn.queued()) {
            failBlameless(504, message);
        } else {
            report.ifPresent(RequestReport::stableHung);
            fail(504, message);
        }
    }

    private void candidateTimedOut(Turn turn) {
        if (turn.queued()) {
            report.ifPresent(RequestReport::undecided);
            fallback = Optional.of(Fallback.OVERLOADED);
        }
        lateEnded(turn, Optional.empty());
    }

    /** One caller's request can hold stable up, and would hide the canary's failures. Where both hung, either may be the last to come back. */
    private void stuck(boolean candidate) {
        if (!candidate) {
            report.ifPresent(RequestReport::stableHung);
            failBlameless(503, "the model is busy with a request that does not end; try again");
        } else if (report.filter(RequestReport::stableHangs).isPresent()) {
            full(true, WAITING);
        } else {
            askStable(Fallback.TIMEOUT);
        }
    }

    private void restarting(boolean candidate) {
        if (candidate) {
            report.ifPresent(RequestReport::restarted);
            askStable(Fallback.RESTARTING);
        } else {
            stableAway(503, "the model's process has ended and starts again; try again");
        }
    }

    /** Too much traffic alone says nothing about a version: nobody is blamed, and what is turned away is nobody's outcome. */
    private void full(boolean candidate, String message) {
        boolean loading = asked.filter(turn -> turn.question().version().loading()).isPresent();
        if (candidate) {
            report.ifPresent(RequestReport::undecided);
            askStable(loading ? Fallback.RESTARTING : Fallback.OVERLOADED);
            return;
        }
        if (loading && late.isEmpty() && !canaryFailed()) {
            drop();
            notLoaded();
            return;
        }
        settle(() -> {
            shared.parts.observer().overloaded(new ModelName(model));
            withoutRoom(503, message);
        });
    }

    private boolean canaryFailed() {
        return refusal.isEmpty() && fallback.filter(why -> !why.excused()).isPresent();
    }

    /** What the canary failed before still counts, as its answers do. */
    private void withoutRoom(int status, String message) {
        report.ifPresent(canaryFailed() ? RequestReport::failedWithoutRoom : RequestReport::turnedAway);
        reply(status, message);
    }

    /**
     * In a rollout stable is no more to blame for being away than the canary. What the canary failed before still counts, unless it refused the
     * request: only stable could tell whose mistake that was.
     */
    private void stableAway(int status, String message) {
        if (fallback.isPresent() && refusal.isEmpty()) {
            fail(status, message);
        } else {
            failBlameless(status, message);
        }
    }

    /** Stable never got to the request, which in a rollout says nothing of the version. */
    private void failBlameless(int status, String message) {
        if (report.filter(RequestReport::compares).isEmpty()) {
            fail(status, message);
        } else {
            report.ifPresent(RequestReport::stableFailed);
            settle(() -> withoutRoom(status, message));
        }
    }

    @Override
    public void outcome(Turn turn, Outcome outcome) {
        if (!(outcome instanceof Outcome.Answer) && (cancelled || streams)) {
            if (cancelled && !(streams && outcome instanceof Outcome.Failed)) {
                abandoned();
            } else {
                brokeOff(turn, outcome instanceof Outcome.Failed(int status, String message)
                        ? new Failure(status, message)
                        : new Failure(502, outcome.problem()));
            }
            return;
        }
        if (turn.question().candidate()) {
            report.ifPresent(own -> own.candidateTook(turn.took() - turn.waited()));
        }
        if (late.filter(turn::equals).isPresent()) {
            if (outcome instanceof Outcome.Away) {
                report.ifPresent(RequestReport::restarted);
                fallback = Optional.of(Fallback.RESTARTING);
            } else if (outcome instanceof Outcome.Busy) {
                report.ifPresent(RequestReport::undecided);
                fallback = Optional.of(Fallback.OVERLOADED);
            }
            refusal = outcome instanceof Outcome.Rejected rejected ? Optional.of(rejected.message()) : Optional.empty();
            lateEnded(turn, outcome instanceof Outcome.Answer answer ? Optional.of(answer) : Optional.empty());
            return;
        }
        switch (outcome) {
            case Outcome.Answer answer -> answered(turn, answer);
            case Outcome.Malformed malformed -> {
                drop();
                call.unreadable(malformed.message());
            }
            case Outcome.Rejected rejected when turn.question().candidate() -> {
                refusal = Optional.of(rejected.message());
                askStable(Fallback.FAILED);
            }
            case Outcome.Rejected rejected -> refuse(rejected.message());
            case Outcome.Away away when turn.question().candidate() -> restarting(true);
            case Outcome.Away away -> stableAway(502, away.message());
            case Outcome.Busy busy -> full(turn.question().candidate(), busy.message());
            case Outcome.Failed failed when turn.question().candidate() && kept ->
                brokeOff(turn, new Failure(failed.status(), failed.message(), turn.refusal()));
            case Outcome.Failed failed when turn.question().candidate() -> askStable(
                    failed.status() == Outcome.LATE && !call.repeatable() ? Fallback.TIMEOUT : Fallback.FAILED);
            case Outcome.Failed failed -> fail(failed.status(), failed.message());
        }
    }

    private void refuse(String message) {
        settle(() -> {
            report.ifPresent(RequestReport::refused);
            reply(400, refusal.filter(_ -> probation.isPresent()).orElse(message));
        });
    }

    private void askStable(Fallback why) {
        if (kept) {
            report.ifPresent(refusal.isPresent() ? RequestReport::refused : RequestReport::turnedAway);
            reply(refusal.isPresent() ? 400 : 503,
                    refusal.orElse(
                            "the version that has the earlier part of this request has no time for it; try again"));
            return;
        }
        fallback = Optional.of(why);
        ModelRoute now = shared.routes.get(model);
        if (now == null) {
            drop();
            unserved(false);
        } else {
            ask(probation.flatMap(this::previous).orElse(now.stable().hosted()), false);
        }
    }

    private void drop() {
        late.ifPresent(Turn::end);
        report.ifPresent(RequestReport::dropped);
    }

    private void answered(Turn turn, Outcome.Answer answer) {
        VersionId version = turn.version();
        turn.answerId().ifPresent(facts::name);
        report.ifPresent(own -> own.waited(turn.waited()));
        if (turn.question().candidate() || fallback.isEmpty()) {
            report.ifPresent(own -> own.answered(turn.question().candidate(), version, answer));
        } else if (late.isEmpty()) {
            report.ifPresent(own -> own.answeredFor(fallback.get(), version));
        } else {
            replied = Optional.of(version);
            late.get().replaced();
            report.ifPresent(RequestReport::answeredMeanwhile);
        }
        if (cancelled || request.response().closed() || request.response().ended()) {
            return;
        }
        if (streams) {
            request.response().end(Buffer.buffer(answer.message().bytes()));
            return;
        }
        nameVersion(turn);
        if (call instanceof TensorCall tensors) {
            tensors.answer(answer.message());
        } else {
            Reply.message(request, answer.message(), shared.room);
        }
    }

    /** The late canary answered after all, or failed, or gets no more time. */
    private void lateEnded(Turn turn, Optional<Outcome.Answer> answer) {
        late = Optional.empty();
        if (replied.isPresent()) {
            report.ifPresent(own -> own.waited(turn.waited()));
            report.ifPresent(own -> answer.ifPresentOrElse(
                    given -> own.answeredLate(replied.get(), given),
                    () -> own.answeredFor(fallback.orElse(Fallback.TIMEOUT), replied.get())));
        } else if (answer.isPresent()) {
            asked.ifPresent(Turn::end);
            fallback = Optional.empty();
            answered(turn, answer.get());
        } else {
            otherwise.ifPresent(Runnable::run);
        }
    }

    private void fail(int status, String message) {
        if (probation.isPresent() && refusal.isPresent()) {
            refuse(message);
            return;
        }
        report.ifPresent(RequestReport::stableFailed);
        long stable = asked.map(turn -> turn.took() - turn.question().after()).orElseGet(passage::elapsed);
        long waited = asked.map(Turn::waitedHere).orElse(0L);
        settle(() -> {
            report.ifPresent(own -> own.waited(waited));
            report.ifPresent(own -> own.failed(fallback, stable));
            reply(status, message);
        });
    }

    /** Stable gave no answer: the caller is told so, unless the late canary answers after all. */
    private void settle(Runnable reply) {
        if (late.isPresent()) {
            otherwise = Optional.of(reply);
        } else {
            reply.run();
        }
    }
}
