package io.althing.agent;

import io.althing.agent.analysis.RolloutAnalyses;
import io.althing.agent.analysis.RolloutHistory;
import io.althing.agent.journal.Journal;
import io.althing.agent.journal.JournalEntry;
import io.althing.agent.journal.Outbox;
import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentPlan;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.LocalState;
import io.althing.agent.plan.Recovery;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.AgentStatus;
import io.althing.agent.port.Inbox;
import io.althing.agent.port.RetryingTasks;
import io.althing.registry.RegionRollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A region's agent. One thread does everything: it takes in answers, takes the checks that are due, plans, and does what the plan
 * says, again and again until nothing is left to do. It plans only for the models that have its {@link Attention}. Nothing it waits for is waited for on that thread except the journal's disk (for
 * at most {@link Journal#PATIENCE}) and the router.
 */
public final class RegionAgent implements AutoCloseable {
    /** How often the status is published. */
    private static final Duration SHOW = Duration.ofSeconds(1);
    /** Passes follow each other much faster during a rollback; what only keeps count is done this often at most. */
    private static final Duration NOTE = Duration.ofMillis(100);
    private static final Duration SHOW_AT_REST = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(RegionAgent.class);
    private static final int MOST_ROUNDS = 16;
    /** While more models have attention, a pass takes so long that answers are better gathered than taken in one by one. */
    private static final int CROWD = 32;
    /** They gather so many times as long as the last pass took, which leaves the processors to requests and loading. */
    private static final int GATHERING = 3;
    private static final Duration MOST_GATHERED = Duration.ofMillis(400);
    /** With more than a crowd of models, what the status says of each may be so old for each one that there is, up to {@link #MOST_AGED} models. */
    private static final Duration CENSUS_PER_MODEL = Duration.ofMillis(10);
    private static final int MOST_AGED = 2000;

    private final AgentSettings settings;
    private final AgentParts parts;
    private final Inbox inbox;
    private final RegistrySession session;
    private final OwnPolicy policy;
    private final Lease lease;
    private final RolloutAnalyses analyses;
    private final ActionExecutor executor;
    private final Map<RolloutId, Recovery> recovering = new HashMap<>();
    private final RetryingTasks retries = new RetryingTasks();
    private final RegionSegments segments = new RegionSegments();
    private final Attention attention = new Attention();
    private final ExpectedModels expected = new ExpectedModels();
    private final AtomicBoolean woken = new AtomicBoolean();
    /** No model has attention and the last pass found nothing to do: until something is heard, another would find nothing either. */
    private boolean settled;
    private Optional<Census> census = Optional.empty();
    private long shownAt;
    private long notedAt;
    private long watchedAt;
    private volatile Optional<AgentStatus> status = Optional.empty();
    private volatile Optional<RegionView> latestView = Optional.empty();
    /** Monotonic time before which news waits for the next pass. */
    private volatile long gatherUntil = System.nanoTime();
    private volatile Runnable waker = () -> {};
    private volatile Optional<ScheduledExecutorService> thread = Optional.empty();

    /** An agent that does nothing until it is started or ticked. */
    public RegionAgent(AgentSettings settings, AgentParts parts) {
        this.settings = settings;
        this.parts = parts;
        this.inbox = new Inbox(() -> waker.run());
        this.session = new RegistrySession(parts.link(), inbox, settings.refresh(), parts.clock().now());
        this.policy = new OwnPolicy(settings.files(), settings.region(), parts.background());
        this.analyses = new RolloutAnalyses(settings.region(), parts.observations(), parts.json(), settings.files(),
                new RolloutAnalyses.Learned(new RolloutHistory(parts.json(), settings.files(), parts.background()),
                        parts.host(),
                        parts.background()));
        this.watchedAt = parts.clock().now().nanos();
        settings.name().ifPresent(name -> parts.journal().fill(1, "the registry knows the agent by this journal"));
        this.lease = new Lease(settings.name(), parts.journal().id(), settings.others());
        this.executor = new ActionExecutor(settings.region(), parts,
                new ActionExecutor.Dependencies(inbox, session, analyses, recovering, retries, lease, policy,
                        attention));
    }

    /**
     * Listens to the registry's events. To be called once, by whoever calls {@link #tick} in place of the agent's own thread.
     *
     * @param wake called, on any thread, when an answer or an event came in and a pass should follow soon
     */
    public void listen(Runnable wake) {
        waker = wake;
        parts.link().onEvent(() -> inbox.post(session::want));
    }

    /** Starts the agent's thread and listens to the registry's events. To be called once. */
    public void start() {
        ScheduledExecutorService own = Executors
                .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("agent-" + settings.region()).factory());
        thread = Optional.of(own);
        listen(this::wake);
        var _ = own.scheduleWithFixedDelay(this::wake, 0, settings.pulse().toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            pulseAfterGathering();
        }
    }

    private void pulseAfterGathering() {
        thread.filter(own -> !own.isShutdown()).ifPresent(own -> {
            var _ = own.schedule(this::pulse, gatherUntil - System.nanoTime(), TimeUnit.NANOSECONDS);
        });
    }

    private void pulse() {
        long start = System.nanoTime();
        if (start - gatherUntil < 0) {
            // the news came during the last pass
            pulseAfterGathering();
            return;
        }
        woken.set(false);
        try {
            tick();
            long end = System.nanoTime();
            gatherUntil = end
                    + (attention.size() > CROWD ? Math.min(GATHERING * (end - start), MOST_GATHERED.toNanos()) : 0);
        } catch (RuntimeException | Error e) {
            LOG.error("the agent loop of region {} failed; it goes on in a moment. Please report this",
                    settings.region(),
                    e);
        }
    }

    /** One pass over everything that is due; what fails in it keeps nothing else from happening. For the agent's own thread, or a test's. */
    public void tick() {
        AgentTime now = parts.clock().now();
        retries.always("reading the policy file", now, () -> settled &= !policy.refresh(now));
        latestView = session.view();
        retries.always("writing the journal", now, parts.journal()::flush);
        settled &= !hear(now);
        retries.attempt("asking the registry", now, () -> session.askIfDue(now, settled));
        settled &= !hear(now);
        session.view().ifPresent(view -> retries.always("judging versions on probation", now,
                () -> settled &= !executor.judgeProbations(view, now)));
        executor.placed().longestUnread(now).ifPresent(attention::wake);
        settled &= attention.size() == 0 && !executor.probations().suspicious();
        if (settled) {
            show(now, SHOW_AT_REST);
            return;
        }
        focus().map(Attention.Focus::view)
                .ifPresent(view -> analyses.passes(now, view, session.contact().linearizable(), lease.leads(view),
                        this::actual));
        analyses.checkIfDue(this::actual, retries, now);
        watchRecovery(now);
        Set<AgentAction> done = new HashSet<>();
        for (int round = 0; round < (attention.size() > CROWD ? 2 : MOST_ROUNDS); round++) {
            boolean acted = round(now, done);
            retries.always("noting what is served", now, () -> noteServing(now));
            boolean heard = hear(now);
            retries.attempt("asking the registry", now, () -> session.askIfDue(now, false));
            if (!acted && !heard && !hear(now)) {
                break;
            }
        }
        settled = done.isEmpty() && !lease.named() && retries.all().isEmpty() && executor.outbox().waiting().isEmpty()
                && focus().isPresent() && attention.size() == 0;
        note(now);
        show(now, analyses.all().isEmpty() && executor.installations().loading().isEmpty() ? SHOW_AT_REST : SHOW);
    }

    private Optional<Attention.Focus> focus() {
        return session.view().map(attention::on);
    }

    /** Keeps the status current enough for a reader: passes may follow each other much faster, and after the last comes no other. */
    private void note(AgentTime now) {
        if (settled || status.isEmpty() || now.since(notedAt).compareTo(NOTE) >= 0) {
            notedAt = now.nanos();
            status = Optional.of(statusNow(now));
        }
    }

    /** Before the next round confirms it, so that the status never shows a version that the registry knows to be gone. */
    private void noteServing(AgentTime now) {
        if (status.filter(shown -> !shown.serving().equals(executor.placed().serving())).isPresent()) {
            status = Optional.of(statusNow(now));
        }
    }

    /** Tells the region's node how this agent stands, for the console, unless it did so that short a time ago. */
    private void show(AgentTime now, Duration apart) {
        if (now.since(shownAt).compareTo(apart) >= 0) {
            shownAt = now.nanos();
            AgentStatus stands = statusNow(now);
            parts.link().show(() -> StatusPage.forNode(stands));
        }
    }

    private boolean hear(AgentTime now) {
        return inbox.takeAll(letter -> retries.always("taking in an answer", now, letter));
    }

    /** A journal may have lost its end, and the registry takes no second rollback under a sequence that it has. */
    private void skipReported(RegionView view) {
        view.reports().journals().stream()
                .filter(mark -> mark.journal().equals(parts.journal().id()))
                .forEach(mark -> parts.journal().fill(mark.sequence(), "lost here; the audit log has the rollbacks"));
    }

    private boolean round(AgentTime now, Set<AgentAction> done) {
        executor.placed().longestUnread(now).ifPresent(attention::wake);
        Optional<Attention.Focus> focus = focus();
        if (focus.isEmpty()) {
            return false;
        }
        RegionView view = focus.get().view();
        Set<ModelName> models = focus.get().models();
        lease.watch(view, session.contact(), now);
        skipReported(view);
        analyses.shareWith(lease.agents());
        learnTraffic(focus.get(), now);
        retries.attempt("reading stored analyses", now, () -> analyses.recall(view));
        boolean registered = dropUnregistered(focus.get(), now);
        LocalState local = localState(models);
        AgentPlan plan = AgentPlan.plan(view, local, now, models);
        attention.atRest(registered ? plan.resting() : Set.of());
        retries.planned(plan.faults(), now);
        retries.toTell(Stream.concat(plan.actions().stream().map(AgentAction::subject),
                executor.asked().lanes().stream().map(AgentAction.TELLING::concat)).collect(Collectors.toSet()));
        boolean acted = false;
        boolean rolledBack = false;
        for (AgentAction action : failingMovesLast(plan)) {
            boolean back = action instanceof AgentAction.LocalRollback;
            rolledBack |= back;
            // the rest was planned before the rollback and may move the same canary forward: it is planned anew
            if ((back || !rolledBack) && !outdated(action, local) && done.add(action)) {
                act(action, view, now);
                acted = true;
            }
        }
        return acted;
    }

    /** Before each plan, which would confirm a version by its name; says whether there was nothing to drop. The first turn takes the users away, the second unloads. */
    private boolean dropUnregistered(Attention.Focus focus, AgentTime now) {
        for (int turn = 0; turn < 2 && session.contact().linearizable(); turn++) {
            List<AgentAction> due = Unregistered.actions(focus.view(), executor.placed().all(),
                    executor.installations().hosted(focus.models()), parts.host());
            if (due.isEmpty()) {
                return turn == 0;
            }
            due.forEach(action -> act(action, focus.view(), now));
            expected.again();
        }
        return false;
    }

    /** Whether a move was planned beside a stable version that has left since, and might bring it back. */
    private boolean outdated(AgentAction action, LocalState planned) {
        return action instanceof AgentAction.ApplyTarget move && !planned.actual(move.target().model()).stable()
                .equals(LocalState.actual(executor.placed().all(), move.target().model()).stable());
    }

    /** A router that hangs for one model must not keep the traffic of the others from moving. */
    private List<AgentAction> failingMovesLast(AgentPlan plan) {
        return plan.actions().stream().sorted(Comparator.comparing(
                action -> action instanceof AgentAction.ApplyTarget && retries.has(action.subject()))).toList();
    }

    /** Traffic is moved at every pass until it has moved, for a rollback must not wait; what else failed is tried after a pause. */
    private void act(AgentAction action, RegionView view, AgentTime now) {
        if (action instanceof AgentAction.LocalRollback || action instanceof AgentAction.ApplyTarget) {
            retries.always(action.subject(), now, () -> executor.act(action, view, now));
        } else if (action instanceof AgentAction.Tell) {
            retries.begin(action.subject(), now, () -> executor.act(action, view, now));
        } else {
            retries.attempt(action.subject(), now, () -> executor.act(action, view, now));
        }
    }

    private void learnTraffic(Attention.Focus focus, AgentTime now) {
        RegionView view = focus.view();
        segments.route(view, executor.outbox(), parts.router());
        expected.tell(focus, parts.router(), session.contact().linearizable());
        for (ServingTarget target : view.targets()) {
            parts.router().allow(target.model(), RegionSegments.additions(view, target));
            if (!executor.placed().all().containsKey(target.model())) {
                retries.attempt(RouterReadings.learning(target.model()), now,
                        () -> executor.place(parts.router().actual(target.model()), now));
            }
        }
        recovering.keySet().removeIf(rollout -> view.rollouts().stream().map(RegionView.Part::part)
                .noneMatch(p -> p.rollout().equals(rollout) && p.recovery() == RegionRollout.Recovery.WATCHING));
        parts.observations().watchOnly(recovering.keySet());
    }

    /** Nobody else steers the router of an agent without a name. */
    private ActualWeights actual(ModelName model) {
        ActualWeights placed = LocalState.actual(executor.placed().all(), model);
        return lease.named() ? executor.readings().counted(placed) : placed;
    }

    private LocalState localState(Set<ModelName> models) {
        Installations versions = executor.installations();
        return new LocalState(settings.region(), policy.good(), session.contact(), executor.placed().of(models),
                versions.hosted(models),
                versions.unservable(), versions.failing(), versions.unproven(),
                analyses.states(), executor.outbox(), recovering, executor.blobs(), executor.asked(),
                executor.rehearsals(),
                executor.testers(), lease.rollCall());
    }

    private void watchRecovery(AgentTime now) {
        if (now.since(watchedAt).compareTo(NOTE) < 0) {
            return;
        }
        watchedAt = now.nanos();
        focus().ifPresent(seen -> seen.view().rollouts().stream().filter(
                part -> recovering.containsKey(part.rollout().id()))
                .forEach(part -> retries.attempt("watching users of model " + part.rollout().model(), now,
                        () -> recovering.computeIfPresent(part.rollout().id(), (id, recovery) -> recovery
                                .plus(parts.observations().outsideRollouts(part.rollout().model()))))));
    }

    /** The parts of the status for which every model is looked at. */
    private record Census(long at, Map<ModelName, Double> traffic, List<AgentStatus.Probationer> probations,
            List<AgentStatus.Split> splits, List<String> troubles, List<ModelName> failing) {}

    private Census census(AgentTime now) {
        Set<ModelName> models = executor.placed().all().keySet();
        census = census
                .filter(last -> models.size() > CROWD
                        && now.since(last.at())
                                .compareTo(CENSUS_PER_MODEL.multipliedBy(Math.min(models.size(), MOST_AGED))) < 0)
                .or(() -> Optional.of(new Census(now.nanos(),
                        models.stream().collect(
                                Collectors.toUnmodifiableMap(model -> model, parts.observations()::requestsPerSecond)),
                        List.copyOf(executor.probations().shown()), List.copyOf(executor.splits()),
                        parts.host().troubles().toList(),
                        models.stream().filter(parts.observations()::mostlyFails).sorted().toList())));
        return census.orElseThrow();
    }

    private AgentStatus statusNow(AgentTime now) {
        Census all = census(now);
        Optional<Attention.Focus> focus = focus();
        LocalState local = localState(focus.map(Attention.Focus::models).orElse(Set.of()));
        boolean up = local.contact().linearizable();
        var link = new AgentStatus.Link(up, now.since(local.contact().freshAt()).toMillis(),
                up ? Optional.empty() : session.trouble());
        List<AgentStatus.Analysis> shown = analyses.all().values().stream()
                .map(analysis -> new AgentStatus.Analysis(
                        focus.map(Attention.Focus::view).map(analysis.state()::shown).orElseGet(analysis::state),
                        local.wentBack(analysis.subject().rollout()),
                        analysis.path(), analysis.metrics(), analysis.differences(),
                        analyses.warnings(analysis).shown(),
                        parts.observations().shares(analysis.subject().model(), analysis.subject().rollout())))
                .sorted(Comparator.comparing(a -> a.state().rollout())).toList();
        return new AgentStatus(settings.region(), now.wall(), link, session.view().map(RegionView::index).orElse(0L),
                journalState(local, now), executor.placed().serving(),
                all.traffic(),
                shown, policy.faults(),
                Stream.of(retries.all().stream(), executor.installations().unserved(), executor.readings().troubles(),
                        astray(local), segments.troubles(), lease.troubles(policy.good()), all.troubles().stream())
                        .flatMap(sentences -> sentences).toList(),
                lease.shown(now), parts.signer().publicKey(), all.probations(),
                executor.installations().loading(), all.splits(), all.failing());
    }

    private Stream<String> astray(LocalState local) {
        return focus().map(seen -> seen.view().targets().stream()
                .collect(Collectors.toMap(ServingTarget::model, target -> target))).stream()
                .flatMap(targets -> local.placed().entrySet().stream()
                        .flatMap(placed -> RouterReadings
                                .astray(Optional.ofNullable(targets.get(placed.getKey())), placed.getValue().actual())
                                .stream()))
                .sorted();
    }

    private AgentStatus.JournalState journalState(LocalState local, AgentTime now) {
        List<JournalEntry> entries = parts.journal().entries();
        List<Outbox.Letter> waiting = session.view().map(RegionView::reports)
                .map(reports -> local.outbox().outstanding(reports.journals())).orElse(local.outbox().waiting());
        long oldest = waiting.stream().findFirst()
                .map(letter -> Duration.between(entries.get((int) letter.sequence() - 1).at(), now.wall()).toMillis())
                .orElse(0L);
        return new AgentStatus.JournalState(parts.journal().id(), entries.size(), waiting.size(), oldest,
                parts.journal().unwritten());
    }

    /** How the agent stands, as of the last pass that had something to look at; empty before the first. Any thread. */
    public Optional<AgentStatus> status() {
        return status;
    }

    /** The registry's view as of the last pass. Any thread. */
    public Optional<RegionView> view() {
        return latestView;
    }

    /** Stores what came since the last checks, for the next start. Call it once the agent is closed and no more requests or labels come. */
    public void store() {
        if (thread.stream().allMatch(ScheduledExecutorService::isTerminated)) {
            analyses.store(this::actual, parts.clock().now());
        }
    }

    /** Stops the agent's thread; serving goes on. */
    @Override
    public void close() {
        thread.ifPresent(own -> {
            own.shutdown();
            try {
                if (!own.awaitTermination(5, TimeUnit.SECONDS)) {
                    LOG.warn("the agent of {} is still busy; not waiting any longer", settings.region());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
