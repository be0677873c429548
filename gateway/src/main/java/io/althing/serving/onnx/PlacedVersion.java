package io.althing.serving.onnx;

import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.onnx.ModelSession.Blame;
import io.althing.serving.onnx.ModelSession.End;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.RestartedModel;
import io.althing.serving.runtime.Role;
import io.althing.serving.runtime.WantedVersion;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A version, in whichever process runs it now. It moves by being loaded in the next process before it leaves the last. While no process has it,
 * questions wait until one has. Once it has crashed by itself, it is a {@link RestartedModel} in processes of its own.
 */
final class PlacedVersion implements NonBlockingModel {
    private static final Logger LOG = LoggerFactory.getLogger(PlacedVersion.class);
    /** So long before the end of its time a question stops waiting, so that its caller learns why. */
    private static final Duration REFUSING = Duration.ofMillis(250);
    /** So long it keeps a process of its own that it no longer needs: between two steps of a rollout it may seem to have no part. */
    private static final Duration LINGERING = Duration.ofSeconds(10);
    private static final Duration BETWEEN_FAILED_MOVES = Duration.ofMinutes(1);

    private final ModelProcesses processes;
    private final WantedVersion wanted;
    private final long bytes;
    private final ModelSchema schema;
    private volatile Optional<InferRequest> answered;
    private volatile Optional<ModelSession> session = Optional.empty();
    private volatile Optional<RestartedModel<NonBlockingModel>> crashed = Optional.empty();
    private CompletableFuture<Void> moving = CompletableFuture.completedFuture(null);
    private volatile Role role;
    private volatile long roleSince;
    private volatile long used;
    private volatile long movable;
    /** Whether it made room for others, and stays away until it is needed. */
    private volatile boolean unloaded;
    private volatile boolean closed;

    /** A life that is over, with which restarts begin. */
    private record Ended(ModelSchema schema, End end) implements NonBlockingModel {
        @Override
        public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
            throw end.failure();
        }

        @Override
        public Optional<ModelLine> line(EventLoop loop) {
            return Optional.empty();
        }

        @Override
        public void close() {
            // nothing is left
        }
    }

    /** @param bytes how much memory it is expected to take */
    PlacedVersion(ModelProcesses processes, WantedVersion wanted, long bytes, Role role) throws ModelLoadException {
        this.processes = processes;
        this.wanted = wanted;
        this.bytes = bytes;
        this.role = role;
        ModelSession first = processes.open(wanted, bytes, role, Optional.empty());
        this.schema = first.schema();
        this.answered = first.answered();
        this.roleSince = processes.now();
        this.used = roleSince;
        this.movable = roleSince;
        take(first);
    }

    @Override
    public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
        return infer(request, patience, _ -> {});
    }

    @Override
    public List<Tensor> infer(InferRequest request, Duration patience, LongConsumer waited) throws InferenceException {
        long began = System.nanoTime();
        for (long lost = 0;; lost = System.nanoTime() - began) {
            waited.accept(lost);
            Optional<NonBlockingModel> now = running();
            try {
                if (now.isPresent()) {
                    return now.get().infer(request, patience.minusNanos(lost));
                }
            } catch (InferenceException e) {
                session.ifPresent(this::notice);
                if (e.fault() != Fault.AWAY) {
                    throw e;
                }
            }
            // if the caller's time ends now, it has ended in the wait
            waited.accept(patience.toNanos());
            await(patience.minus(REFUSING).toNanos() - (System.nanoTime() - began));
        }
    }

    private void await(long nanos) throws InferenceException {
        try {
            if (nanos <= 0) {
                throw new TimeoutException();
            }
            bring().get(nanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new InferenceException(Fault.BUSY, "the model is being loaded, or its process is busy; try again", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InferenceException(Fault.MODEL, "interrupted while waiting for the model", e);
        }
    }

    @Override
    public Optional<ModelLine> line(EventLoop loop) {
        return running().flatMap(model -> model.line(loop));
    }

    private Optional<NonBlockingModel> running() {
        if (closed) {
            throw new IllegalStateException("the model is closed");
        }
        used = processes.now();
        return crashed.map(RestartedModel::model).or(() -> session);
    }

    /** Has it loaded, unless it is. */
    private synchronized CompletableFuture<Void> bring() {
        if (!loading()) {
            return CompletableFuture.completedFuture(null);
        }
        if (unloaded) {
            unloaded = false;
            processes.returns(this);
        }
        return move();
    }

    private synchronized CompletableFuture<Void> move() {
        if (moving.isDone()) {
            moving = CompletableFuture.runAsync(this::moveNow,
                    task -> Thread.ofVirtual().name("model-move").start(task));
        }
        return moving;
    }

    private void moveNow() {
        try {
            ModelSession next = processes.open(wanted, bytes, role, session.map(ModelSession::process));
            try {
                if (session.isPresent()) {
                    next.warm(wanted.declared(), processes.patience());
                }
            } catch (InferenceException e) {
                next.close();
                throw ModelLoadException.unanswered(wanted.model(), wanted.version(), e);
            }
            take(next);
        } catch (ModelLoadException e) {
            notMoved(e.why());
        } catch (RuntimeException | Error e) {
            notMoved(e.toString());
        }
    }

    private void take(ModelSession next) {
        next.forget();
        Optional<ModelSession> spare = Optional.of(next);
        synchronized (this) {
            if (!closed && crashed.isEmpty()) {
                used = session.isPresent() ? used : processes.now();
                spare = session;
                session = Optional.of(next);
            }
        }
        spare.ifPresent(ModelSession::close);
        var _ = next.end().thenRun(() -> notice(next));
    }

    private synchronized void notMoved(String why) {
        if (session.isPresent()) {
            LOG.warn("{} stays in its process for now; another does not load it: {}", this, why);
            movable = processes.now() + BETWEEN_FAILED_MOVES.toNanos();
        } else {
            crash(new End(why, Blame.CULPRIT));
        }
    }

    /** Acts on the end of its process, once. */
    private synchronized void notice(ModelSession own) {
        own.ended().filter(_ -> session.equals(Optional.of(own))).ifPresent(end -> {
            switch (end.blame()) {
                case CULPRIT -> crash(end);
                case SUSPECT -> processes.suspect(wanted, end.why());
                case INNOCENT -> LOG.debug("{} is loaded again", this);
            }
            session = Optional.empty();
            processes.tidySoon();
        });
    }

    private void crash(End end) {
        if (!closed && crashed.isEmpty()) {
            processes.convict(wanted);
            crashed = Optional.of(new RestartedModel<>(new RestartedModel.Life<>(new Ended(schema, end),
                    CompletableFuture.completedFuture(end.why()), _ -> {}), this::restart, toString(),
                    processes.clock()));
        }
    }

    private RestartedModel.Life<NonBlockingModel> restart() throws ModelLoadException {
        ModelSession next = processes.open(wanted, bytes, role, Optional.empty());
        next.forget();
        return new RestartedModel.Life<>(next, next.process().end(), next.process()::kill);
    }

    /** Moves it if it is not where it belongs, and waits for that. */
    void settle() {
        Optional<ModelSession> now = session;
        if (now.isEmpty() ? !unloaded && loading() : processes.now() - movable >= 0 && misplaced(now.get())) {
            (now.isEmpty() ? bring() : move()).join();
        }
    }

    private boolean misplaced(ModelSession own) {
        ModelProcess process = own.process();
        if (process.stuck()) {
            if (own.hung()) {
                processes.suspect(wanted, "a request to it does not end");
            }
            return true;
        }
        Role now = role;
        if (now.compareTo(Role.PROBATION) >= 0 && process.keptFor(now)) {
            return false;
        }
        if (processes.getsOwn(wanted, now)) {
            return !process.keep(now);
        }
        if (process.kept()) {
            if (processes.now() - roleSince < LINGERING.toNanos()) {
                return false;
            }
            process.share();
        }
        return process.versions() == 1 && processes.hasPlace(bytes, process);
    }

    /** Frees its memory until it is asked again, unless it has a question or is needed where it is; waits a while for that. */
    void unload() {
        Optional<ModelSession> idle;
        synchronized (this) {
            idle = session.filter(own -> !own.busy() && role != Role.COMPARED && moving.isDone());
            if (idle.isEmpty()) {
                return;
            }
            unloaded = true;
            session = Optional.empty();
        }
        LOG.debug("{} is unloaded until it is asked", this);
        idle.get().close();
        idle.get().freed().copy().completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
    }

    /** Has it loaded again soon if it was unloaded. */
    void recall() {
        unloaded = false;
        processes.tidySoon();
    }

    @Override
    public void serves(Role next) {
        Role before = role;
        if (next != before) {
            roleSince = processes.now();
            role = next;
            if (next.compareTo(before) > 0) {
                used = roleSince;
                var _ = bring();
            }
            if (next == Role.COMPARED) {
                processes.tidySoon();
            }
        }
    }

    /** Empty while it is not loaded, and once it has crashed. */
    Optional<ModelSession> session() {
        return session;
    }

    Role role() {
        return role;
    }

    WantedVersion wanted() {
        return wanted;
    }

    long bytes() {
        return bytes;
    }

    /** When it was last asked, by the clock of its processes. */
    long used() {
        return used;
    }

    @Override
    public ModelSchema schema() {
        return schema;
    }

    @Override
    public Optional<InferRequest> answered() {
        return answered;
    }

    /** Forgets the question, which may be a large picture. */
    @Override
    public void warm(ModelSchema declared, Duration patience) throws InferenceException {
        NonBlockingModel.super.warm(declared, patience);
        answered = Optional.empty();
    }

    @Override
    public boolean loading() {
        return session.isEmpty() && crashed.isEmpty() && !closed;
    }

    @Override
    public boolean restarting() {
        return crashed.filter(RestartedModel::restarting).isPresent();
    }

    @Override
    public Optional<String> down() {
        return crashed.flatMap(RestartedModel::down);
    }

    @Override
    public void close() {
        Optional<ModelSession> last;
        synchronized (this) {
            closed = true;
            last = session;
            session = Optional.empty();
        }
        processes.forget(this);
        last.ifPresent(ModelSession::close);
        crashed.ifPresent(RestartedModel::close);
    }

    @Override
    public String toString() {
        return wanted.model() + " " + wanted.version();
    }
}
