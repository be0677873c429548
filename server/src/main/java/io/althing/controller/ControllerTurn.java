package io.althing.controller;

import io.althing.planner.Plan;
import io.althing.planner.RolloutPlanner;
import io.althing.planner.RunningRollouts;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.store.Consistency;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StoreFailure;
import io.althing.store.StoreStatus;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a controller does whenever it is woken: plan, and carry the plan out, one command after the other's answer; in a long plan, the later ones together. Every command goes
 * into the log only in the term in which the plan was made, so a leader that was replaced cannot act on what it last knew.
 *
 * <p>Nothing blocks; a turn goes on wherever the store completes its futures. The caller takes one turn at a time and cancels the one
 * it will not wait for any more: a cancelled turn proposes nothing further.
 */
public final class ControllerTurn {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerTurn.class);

    /** Hundreds of rollouts must not wait for a commit each. */
    private static final int ONE_BY_ONE = 8;

    private final RegistryStore store;
    private final RolloutPlanner planner;
    private final ControllerSettings settings;
    private final Ticker ticker;
    private final RunningRollouts running = new RunningRollouts();
    /** What was said to wait, by subject and rule. */
    private volatile Set<String> waiting = Set.of();
    private final AtomicLong moves = new AtomicLong();
    /** How many moves there had been when nothing was due and no deadline ran: until the next a new plan would be the same. */
    private volatile long restingAt = -1;
    private volatile long stampedTerm = -1;

    /** A controller that has not done anything yet. */
    public ControllerTurn(RegistryStore store, RolloutPlanner planner, ControllerSettings settings) {
        this.store = store;
        this.planner = planner;
        this.settings = settings;
        this.ticker = new Ticker(settings.monotonicNanos(), settings.tickInterval());
    }

    /** Something was applied; whether a plan may depend on it. Any thread. */
    public boolean applied(RegistryStore.AppliedNotice notice) {
        boolean moving = !RolloutPlanner.UNMOVED_BY.containsAll(notice.changed());
        if (moving) {
            moves.incrementAndGet();
        }
        return moving;
    }

    /** Takes a turn; on a follower it is over at once. Fails with what kept a command from being answered. */
    public CompletableFuture<Void> take() {
        StoreStatus status = store.status();
        if (!status.leads() || status.fenced()) {
            waiting = Set.of();
            restingAt = -1;
            ticker.stop();
            return CompletableFuture.completedFuture(null);
        }
        long before = moves.get();
        if (before == restingAt) {
            return CompletableFuture.completedFuture(null);
        }
        var turn = new CompletableFuture<Void>();
        CompletableFuture<Void> _ = store
                .read(new Consistency.Local(),
                        state -> planner.plan(state, running.in(state), settings.clock().instant()))
                .thenCompose(read -> {
                    boolean rests = read.value().due().isEmpty() && !read.value().clock() && !read.value().watch();
                    restingAt = rests ? before : -1;
                    return carryOut(turn, read.value(), status, read.index());
                }).whenComplete((done, failure) -> {
                    if (failure == null) {
                        turn.complete(null);
                    } else {
                        turn.completeExceptionally(failure);
                    }
                });
        return turn;
    }

    /** @param at the index the plan was made at: what was refused then is asked anew, not answered as before, once things have moved on */
    private CompletableFuture<Void> carryOut(CompletableFuture<Void> turn, Plan plan, StoreStatus status, long at) {
        var refused = new ConcurrentLinkedQueue<Plan.Reason>();
        Function<Plan.Due, CompletableFuture<Void>> ask = due -> propose(turn,
                new Plan.Due(due.requestId() + "/" + at, due.command()), status).exceptionally(failure -> {
                    refused.add(notAdmitted(due, failure));
                    return null;
                });
        CompletableFuture<Void> done = stamp(turn, plan, status);
        for (Plan.Due due : plan.due().stream().limit(ONE_BY_ONE).toList()) {
            done = done.thenCompose(before -> ask.apply(due));
        }
        done = done.thenCompose(before -> CompletableFuture
                .allOf(plan.due().stream().skip(ONE_BY_ONE).map(ask).toArray(CompletableFuture[]::new)));
        return done.thenCompose(before -> {
            tell(Stream.concat(plan.reasons().stream(), refused.stream()).toList());
            return tick(turn, plan.clock() || refused.size() < plan.due().size(), status);
        });
    }

    /** The log's time stands still without a leader. Before a step it must catch up, or a region that fell silent meanwhile would get one. */
    private CompletableFuture<Void> stamp(CompletableFuture<Void> turn, Plan plan, StoreStatus status) {
        return stampedTerm == status.term()
                || plan.due().stream().noneMatch(due -> due.command() instanceof Command.AdvanceRegion)
                        ? CompletableFuture.completedFuture(null)
                        : propose(turn, new Plan.Due("tick/" + status.term() + "/first", new Command.Tick(0)), status)
                                .thenRun(() -> stampedTerm = status.term());
    }

    /** A node that takes no step forward still lets deadlines pass and gives silent regions up. Any other failure ends the turn. */
    private static Plan.Reason notAdmitted(Plan.Due due, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof StoreFailure no && (no.reason() == StoreFailure.Reason.DISK_FULL
                || no.reason() == StoreFailure.Reason.REPLICAS_DIFFER)) {
            return new Plan.Reason(due.requestId(), no.reason().name(), String.valueOf(no.getMessage()));
        }
        throw new CompletionException(cause);
    }

    /** Says once what each thing waits for. */
    private void tell(List<Plan.Reason> reasons) {
        Set<String> before = waiting;
        reasons.stream().filter(reason -> !before.contains(key(reason)))
                .forEach(reason -> LOG.info("{} waits: {}", reason.subject(), reason.detail()));
        waiting = reasons.stream().map(ControllerTurn::key).collect(Collectors.toUnmodifiableSet());
    }

    private static String key(Plan.Reason reason) {
        return reason.subject() + " " + reason.rule();
    }

    private CompletableFuture<Void> tick(CompletableFuture<Void> turn, boolean timeCounts, StoreStatus status) {
        OptionalLong elapsed = ticker.due(timeCounts);
        return elapsed.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : propose(turn, new Plan.Due("tick/" + status.term() + "/" + ticker.count(),
                        new Command.Tick(elapsed.getAsLong())), status);
    }

    private CompletableFuture<Void> propose(CompletableFuture<Void> turn, Plan.Due due, StoreStatus status) {
        if (turn.isDone()) {
            return CompletableFuture.failedFuture(new CancellationException("the turn was given up"));
        }
        var proposal = new Proposal(due.requestId(), planner.actor(), status.node(), Optional.empty(), due.command());
        return store.proposeInTerm(proposal, status.term()).thenAccept(receipt -> tell(due, receipt));
    }

    private static void tell(Plan.Due due, Receipt receipt) {
        receipt.rejection().ifPresentOrElse(why -> LOG.atInfo().addKeyValue("request", due.requestId())
                .log("{} refused: {}", due.requestId(), why.detail()),
                () -> LOG.debug("{} accepted at {}", due.requestId(), receipt.index()));
    }
}
