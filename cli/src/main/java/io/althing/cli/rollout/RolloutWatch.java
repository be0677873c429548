package io.althing.cli.rollout;

import io.althing.answer.AgentPage;
import io.althing.answer.RegionStatus;
import io.althing.answer.RolloutStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.RatePause;
import io.althing.cli.view.RolloutShares;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiProblemException;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.EventStream;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.registry.CanaryShare;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.RolloutOutcome;
import io.althing.registry.VersionRef;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Shows one rollout's events until it has ended. */
final class RolloutWatch {
    private static final Duration BETWEEN_READS = Duration.ofSeconds(10);
    private static final int EMPTY_STREAMS_AT_ONCE = 3;
    /** In units of the time between two reads: two minutes, enough for a restart. */
    private static final int OUTAGE = 12;
    /** In the same units: five minutes. The cluster gives up no region for a rollout that has ended. */
    private static final int CONFIRMATION = 30;
    private static final int TRIES_BETWEEN_READS = 10;
    private static final int REPEATS_OF_READ = 3;
    private static final String GAP = "no stream gave the last events, so they are missing";

    private final ClusterOptions cluster;
    private final RolloutId rollout;
    private final WatchOutput output;
    /** This rollout's votes; the event of a result names only the vote. */
    private final Set<RollbackVoteId> votes = new HashSet<>();
    private final LongWaits waits = new LongWaits(System::nanoTime);
    private final Duration betweenReads;
    private final WatchOutage outage;
    private final WatchStreams streams;
    private final RatePause rateLimit;
    private Optional<String> lastSeen = Optional.empty();
    /** How many were opened since the last event. */
    private int emptyStreams;
    private boolean shown;
    private boolean justRequested;
    private boolean named;
    /** The rollout's state, as the output has it so far. */
    private volatile Optional<State> shownState = Optional.empty();
    /** The {@link System#nanoTime} until which regions may confirm a rollout that has succeeded. */
    private volatile OptionalLong confirmBy = OptionalLong.empty();
    /** The region to ask first, once another one was found cut off. */
    private volatile String answering = "";
    /** Whether the stream was closed on purpose. */
    private volatile boolean renewed;

    /** What the events of any type are about. */
    private record Subject(Optional<RolloutId> rollout, Optional<CanaryShare> canary,
            Optional<RollbackVoteId> rollbackVote, Optional<Region> region, Optional<State> state) {}

    RolloutWatch(ClusterOptions cluster, RolloutId rollout) {
        this(cluster, rollout, BETWEEN_READS);
    }

    RolloutWatch(ClusterOptions cluster, RolloutId rollout, Duration betweenReads) {
        this.betweenReads = betweenReads;
        this.outage = new WatchOutage(cluster::progress, betweenReads.multipliedBy(OUTAGE), cluster.asksOneRegion());
        this.streams = new WatchStreams(cluster::progress);
        this.rateLimit = new RatePause(betweenReads.dividedBy(TRIES_BETWEEN_READS));
        this.output = new WatchOutput(cluster);
        this.cluster = cluster;
        this.rollout = rollout;
    }

    /** The cluster has answered a moment ago, so an outage is waited out from the start. */
    int runAfterRequest(ApiClient operator, Predicate<Region> excused) {
        justRequested = true;
        try {
            return run(operator, false, excused);
        } catch (UserError e) {
            throw WatchOutage.afterRequest(rollout.value(), e);
        }
    }

    int run(ApiClient reader, boolean untilMonitored) {
        return run(reader, untilMonitored, region -> false);
    }

    /**
     * Whether it succeeded, as an exit code.
     *
     * @param untilMonitored whether to stay while regions monitor the version
     * @param excused the regions that may have stopped serving the model
     */
    private int run(ApiClient reader, boolean untilMonitored, Predicate<Region> excused) {
        Supplier<ApiClient> all = cluster.following(reader);
        while (true) {
            renewed = false;
            pauseIfStreamsBringNothing();
            ApiClient client = all.get().first(answering).connectedFirst();
            try (EventStream events = streams.open(client, lastSeen, () -> withinLimit(() -> read(client)).region())) {
                ApiResponse now = withinLimit(() -> read(client));
                Decoded<RolloutStatus> told = now.decoded(RolloutStatus.class);
                RolloutStatus whole = told.value();
                RolloutShares served = withinLimit(() -> RolloutResult.served(client, whole));
                List<Region> behind = RolloutResult.behind(served, whole);
                State state = whole.state();
                boolean monitoring = state == State.MONITORING;
                Optional<Integer> ended = RolloutResult.ended(whole)
                        .filter(code -> behind.isEmpty() && !(monitoring && untilMonitored));
                List<Region> unconfirmed = ended.isEmpty() && behind.isEmpty()
                        ? RolloutResult.unconfirmed(whole)
                        : behind;
                whole.rollout().rollbackVote().ifPresent(votes::add);
                if (ended.isPresent() && lastSeen.isPresent()) {
                    catchUp(client, events, state);
                }
                outage.answered(now.region());
                if (shown && lastSeen.isEmpty() && !shows(state)) {
                    cluster.progress(GAP);
                }
                if (lastSeen.isEmpty() || ended.isPresent() || events.isNone()) {
                    output.whole(told, served);
                    shown = true;
                    shownState = Optional.of(state);
                    begun(client, whole).stream()
                            .filter(wait -> wait.equals(LongWaits.RECOVERY) || (cluster.json() && ended.isEmpty()))
                            .forEach(cluster::progress);
                } else {
                    // older events may follow
                    begun(client, whole).forEach(output::waiting);
                }
                if (ended.isPresent()) {
                    if (monitoring && !cluster.json()) {
                        cluster.progress("the monitoring goes on; to wait for its end: althing rollout watch " + rollout
                                + " --until-monitored");
                    }
                    return ended.get() == ExitCode.OK
                            ? RolloutResult.stillServed(served, whole, excused, cluster::progress)
                            : RolloutResult.failure(cluster, whole.rollout());
                }
                requireReader();
                unconfirmed.forEach(region -> requirePresent(client, region));
                outage.over();
                rateLimit.over();
                Optional<CompletableFuture<Void>> limit = timeToConfirm(behind).map(left -> closeAfter(events, left));
                Thread guard = Thread.ofVirtual()
                        .start(() -> closeIfCutOff(client.first(events.region()), events, whole, limit));
                try {
                    follow(events,
                            !unconfirmed.isEmpty() || (monitoring && whole.result().awaits(RolloutOutcome.Kind.VOTE)));
                } finally {
                    guard.interrupt();
                    limit.ifPresent(timer -> timer.cancel(false));
                    lastSeen = lastSeen.or(events::lastId);
                }
            } catch (IOException e) {
                if (!renewed && confirmBy.stream().allMatch(end -> end - System.nanoTime() > 0)) {
                    cluster.progress("the event stream broke (" + e.getMessage() + "); opening it again");
                }
            } catch (UserError e) {
                outlast(e);
            }
        }
    }

    /** How long these regions still have; empty if there are none. */
    private Optional<Duration> timeToConfirm(List<Region> behind) {
        if (behind.isEmpty()) {
            return Optional.empty();
        }
        Duration patience = betweenReads.multipliedBy(CONFIRMATION);
        String regions = Views.join(behind);
        long end = confirmBy.orElseGet(() -> {
            cluster.progress("waiting up to " + patience.toSeconds() + " s for the confirmation of " + regions);
            return System.nanoTime() + patience.toNanos();
        });
        confirmBy = OptionalLong.of(end);
        Duration left = Duration.ofNanos(end - System.nanoTime());
        if (!left.isPositive()) {
            throw new UserError(ExitCode.REFUSED, "this rollout succeeded, but its version is not confirmed by "
                    + regions + "; `althing region list` shows what may be served there");
        }
        return Optional.of(left);
    }

    private static CompletableFuture<Void> closeAfter(EventStream events, Duration time) {
        return CompletableFuture.runAsync(events::close,
                CompletableFuture.delayedExecutor(time.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread));
    }

    private void requireReader() {
        if (cluster.outputClosed()) {
            throw new UserError(ExitCode.OUTCOME_UNKNOWN,
                    "standard output is full or closed. The rollout goes on: althing rollout watch " + rollout);
        }
    }

    /** Pauses if the cluster has answered before and may be restarting or electing a leader; else throws the error. */
    private void outlast(UserError error) {
        if (!(shown || justRequested) || !outage.outlasts(error)) {
            throw error;
        }
        emptyStreams = 0;
        afterFailedRead(error);
        backOff(error);
    }

    /** The time to confirm begins anew after an outage, but regions can confirm while a rate limit refuses this watch. */
    private void afterFailedRead(UserError error) {
        if (!RatePause.isLimit(error)) {
            confirmBy = OptionalLong.empty();
        }
    }

    /** Repeats a read that a rate limit refuses. If all requests began anew, a tight limit would refuse the same one each time. */
    private <T> T withinLimit(Supplier<T> read) {
        for (int repeats = 0;; repeats++) {
            try {
                return read.get();
            } catch (ApiProblemException e) {
                if (e.pause().isEmpty() || repeats == REPEATS_OF_READ
                        || ((shown || justRequested) && !outage.outlasts(e))) {
                    throw e;
                }
                backOff(e);
            }
        }
    }

    private void backOff(UserError error) {
        if (justRequested && !shown && !named) {
            named = true;
            cluster.progress("the rollout is requested; to follow it later: althing rollout watch " + rollout);
        }
        rateLimit.met(error);
        if (!(shown || justRequested)) {
            cluster.progress(error.text() + "; trying again in " + rateLimit.due().toSeconds() + " s");
        }
        pause(rateLimit.due().isZero() ? betweenReads.dividedBy(TRIES_BETWEEN_READS) : rateLimit.due());
    }

    /** A proxy may end each stream at once. */
    private void pauseIfStreamsBringNothing() {
        if (emptyStreams++ >= EMPTY_STREAMS_AT_ONCE) {
            pause(betweenReads.dividedBy(2));
        }
    }

    private static void pause(Duration length) {
        try {
            Thread.sleep(length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError(ExitCode.UNREACHABLE, "interrupted", e);
        }
    }

    private ApiResponse read(ApiClient client) {
        return client.need(ApiRequest.get("/v1/rollouts/" + rollout));
    }

    /** An absent region may never confirm. */
    private void requirePresent(ApiClient client, Region region) {
        if (withinLimit(() -> client.need(ApiRequest.get("/v1/regions/" + region + "?models="))).as(RegionStatus.class)
                .absent()) {
            throw new UserError(ExitCode.REFUSED, region
                    + " is absent and has not confirmed its latest target; `althing region list` shows what it may serve");
        }
    }

    /**
     * A region without a quorum keeps its stream open, but has no events. It shows when another region answers a read in its place. Behind a load
     * balancer it does not show, so the stream is also opened anew once the rollout has moved on.
     */
    private void closeIfCutOff(ApiClient client, EventStream events, RolloutStatus atStart,
            Optional<CompletableFuture<Void>> toConfirm) {
        try {
            Optional<ApiResponse> now = Optional.empty();
            var limit = new RatePause(betweenReads.dividedBy(TRIES_BETWEEN_READS));
            while (now.stream().allMatch(
                    read -> read.region().equals(events.region())
                            && position(read.as(RolloutStatus.class)).equals(position(atStart))
                            && toConfirm.filter(timer -> timer.isCancelled() || events.isNone()).isEmpty())) {
                Thread.sleep(limit.due().compareTo(betweenReads) > 0 ? limit.due() : betweenReads);
                try {
                    now = Optional.of(readAgain(client));
                    limit.over();
                } catch (UserError none) {
                    if (Thread.currentThread().isInterrupted()) {
                        return;
                    }
                    limit.met(none);
                    afterFailedRead(none);
                    toConfirm.ifPresent(timer -> timer.cancel(false));
                    now = Optional.empty();
                    if (events.isNone() || !outage.outlastsBesideOpenStream(none)) {
                        renewed = true;
                        events.close();
                        return;
                    }
                }
            }
            if (!now.orElseThrow().region().equals(events.region())) {
                answering = now.orElseThrow().region();
                cluster.progress(events.region() + " does not answer with a quorum; watching at " + answering);
            }
            renewed = true;
            events.close();
        } catch (InterruptedException streamEnded) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<Object> position(RolloutStatus whole) {
        return List.of(whole.state(), RolloutResult.ended(whole), whole.rollout().why(),
                whole.parts().stream().map(part -> List.of(part.step(), part.phase())).toList());
    }

    private boolean shows(State state) {
        return shownState.equals(Optional.of(state));
    }

    private List<String> begun(ApiClient client, RolloutStatus whole) {
        return waits.begun(whole, shownState, region -> loads(client, region, whole.rollout()));
    }

    /** Not if the region's agents cannot be asked. */
    private static boolean loads(ApiClient client, Region region, Rollout rollout) {
        try {
            return client.only(region.value()).need(ApiRequest.get("/v1/agents?models=").briefly())
                    .items(AgentPage.class)
                    .stream()
                    .anyMatch(agent -> agent.loading().contains(new VersionRef(rollout.model(), rollout.version())));
        } catch (UserError _) {
            return false;
        }
    }

    private ApiResponse readAgain(ApiClient client) {
        ApiResponse now = read(client);
        outage.over();
        outage.answered(now.region());
        begun(client, now.as(RolloutStatus.class)).forEach(output::waiting);
        return now;
    }

    /** Prints the events that have led to the state. The outcome is known, so streams that keep failing are given up. */
    private void catchUp(ApiClient client, EventStream first, State state) {
        if (!first.isNone()) {
            followUntil(first, state);
        }
        for (int more = 1; more < EMPTY_STREAMS_AT_ONCE && !shows(state); more++) {
            try (EventStream next = client.connectedFirst().events(lastSeen)) {
                followUntil(next, state);
            } catch (UserError none) {
                break;
            }
        }
        if (!shows(state)) {
            cluster.progress(GAP);
        }
    }

    private void followUntil(EventStream events, State state) {
        var limit = closeAfter(events, betweenReads);
        try {
            boolean open = true;
            while (open && !shows(state)) {
                open = follow(events, false);
            }
        } catch (IOException e) {
            cluster.progress("the event stream broke (" + e.getMessage() + ")");
        } finally {
            limit.cancel(false);
        }
    }

    /**
     * Prints events until the rollout moves to another state.
     *
     * @param confirming whether any event of the rollout or of a region ends this, too: a confirmation names no rollout
     * @return false if the stream has ended
     */
    private boolean follow(EventStream events, boolean confirming) throws IOException {
        for (Optional<EventStream.Occurred> next = events.next(); next.isPresent(); next = events.next()) {
            EventStream.Occurred event = next.get();
            lastSeen = Optional.of(event.id());
            emptyStreams = 0;
            Subject subject = Answers.read(Subject.class, event.data());
            if (concerns(subject)) {
                subject.rollbackVote().ifPresent(votes::add);
                if (event.event().orElse(null) instanceof Event.VoteCast cast) {
                    votes.add(cast.vote().rollbackVote());
                }
                outage.over();
                output.event(event);
                if (event.type().equals("rollout-moved")) {
                    shownState = subject.state();
                }
                if (confirming || subject.state().isPresent() || cluster.outputClosed()) {
                    return true;
                }
            }
            if (confirming && subject.region().isPresent()) {
                return true;
            }
        }
        return false;
    }

    private boolean concerns(Subject event) {
        return event.rollout().or(() -> event.canary().map(CanaryShare::rollout)).equals(Optional.of(rollout))
                || event.rollbackVote().filter(votes::contains).isPresent();
    }
}
