package io.althing.http;

import io.althing.registry.values.Actor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.concurrent.Callable;

/** The threads of a server besides its event loops and their common pool. Each sort of work has its own, so that none waits for another. Any thread. */
public final class Workers {
    private static final int URGENT_AT_ONCE = 8;
    private static final int STREAMS_AT_ONCE = 20;

    private final WorkerExecutor urgent;
    private final WorkerExecutor streams;
    private final Line searches;
    private final Line lists;
    private final Line tiles;
    private final Line pages;

    Workers(Vertx vertx) {
        this.urgent = vertx.createSharedWorkerExecutor("api-urgent", URGENT_AT_ONCE);
        this.streams = vertx.createSharedWorkerExecutor("api-stream", STREAMS_AT_ONCE);
        this.searches = line(vertx, "api-search");
        this.lists = line(vertx, "api-list");
        this.tiles = line(vertx, "api-tile");
        this.pages = line(vertx, "api-page");
    }

    private static Line line(Vertx vertx, String name) {
        return new Line(vertx.createSharedWorkerExecutor(name, FairQueue.AT_ONCE), new FairQueue());
    }

    /** Runs short work that a rollback or a revocation waits for. Readers must not be able to cause it. */
    public <T> Future<T> urgently(Callable<T> work) {
        return urgent.executeBlocking(work, false);
    }

    /** Reads for an event stream that is not an agent's. */
    public <T> Future<T> forStream(Callable<T> work) {
        return streams.executeBlocking(work, false);
    }

    /**
     * Makes a page of the console when it is this request's turn; fails with 429 if that does not come in time.
     *
     * @param kind has turns of its own, so that a reader's slow pages leave room for the one with the emergency rollback
     */
    public <T> Future<T> page(RoutingContext context, Actor actor, String kind, Duration patience, Callable<T> work) {
        return pages.run(context, kind + " " + CallerLimits.who(context, actor), patience, work);
    }

    Line tiles() {
        return tiles;
    }

    Line searches() {
        return searches;
    }

    Line lists() {
        return lists;
    }

    /** Work for which requests take turns. */
    record Line(WorkerExecutor threads, FairQueue turns) {
        /** Fails with 429 if the turn does not come in time. Nothing is done for a caller who has hung up by then. Call it on the request's event loop. */
        <T> Future<T> run(RoutingContext context, String who, Duration patience, Callable<T> work) {
            if (context.response().closed()) {
                return Future.failedFuture(noTurn());
            }
            Vertx vertx = context.vertx();
            FairQueue.Turn turn = turns.take(who);
            long timer = vertx.setTimer(Math.max(1, patience.toMillis()), late -> turn.giveUp());
            context.addEndHandler(gone -> turn.giveUp());
            return Future.fromCompletionStage(turn.came(), vertx.getOrCreateContext()).compose(came -> {
                vertx.cancelTimer(timer);
                return came
                        ? threads.executeBlocking(work, false).andThen(over -> turn.end())
                        : Future.failedFuture(noTurn());
            });
        }

        private static ProblemException noTurn() {
            return Problem.of("overloaded", 429, "this node reads so much for earlier requests that this one did not"
                    + " begin in time; ask for less at once, or ask another node").asException();
        }
    }
}
