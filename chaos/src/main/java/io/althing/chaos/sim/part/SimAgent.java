package io.althing.chaos.sim.part;

import io.althing.agent.AgentSettings;
import io.althing.agent.RegionAgent;
import io.althing.agent.journal.Journal;
import io.althing.agent.journal.JournalAct;
import io.althing.agent.journal.JournalDamagedException;
import io.althing.agent.journal.JournalEntry;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.AgentStatus;
import io.althing.agent.port.Signer;
import io.althing.chaos.sim.promise.Promises;
import io.althing.chaos.sim.time.Agenda;
import io.althing.chaos.sim.time.Dice;
import io.althing.chaos.sim.time.SimClock;
import io.althing.codec.RecordJson;
import io.althing.policy.PolicyFile;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.serving.route.ActualWeights;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A region's real agent and its gateway's routes, on a simulated disk, clock, line and traffic; it can die and come back. */
public final class SimAgent {
    private static final long START_NANOS = 50_000_000L;

    private final Region region;
    private final Dependencies around;
    private final Habits habits;
    private final SimNode node;
    private final Dice dice;
    private final SimDisk disk;
    private final SimLink.Line line = new SimLink.Line();
    private final SimClock clock;
    private Metrics metrics = Metrics.HONEST;
    private boolean routerAway;
    private long routerBackAt;
    private SimRun life;
    private Optional<Running> running = Optional.empty();
    private int lives;
    private int seenEntries;

    /** What every agent of a simulation shares. */
    public record Dependencies(Agenda agenda, Promises promises, RecordJson json, Signer signer, Dice dice) {}

    /** What is its own. */
    public record Habits(Duration refresh, Duration pulse, SimGateway.Start gateway, PolicyFile.Result policy) {}

    /** One life's parts. */
    private record Running(RegionAgent agent, Journal journal, SimGateway gateway, ObservedLink ear,
            long since) {}

    /** An agent that is down; see {@link #restart}. */
    public SimAgent(Region region, Dependencies around, Habits habits, SimNode node) {
        this.region = region;
        this.around = around;
        this.habits = habits;
        this.node = node;
        this.dice = around.dice().of("agent-" + region);
        this.disk = new SimDisk(habits.policy());
        this.clock = new SimClock(around.agenda(), dice.between(0, 1L << 40));
        this.life = new SimRun(around.agenda(), () -> {});
        life.end();
    }

    /** The region it speaks for. */
    public Region region() {
        return region;
    }

    /** Whether its process runs. */
    public boolean up() {
        return !life.over();
    }

    /** Its process starts again, unless it runs. */
    public void restart() {
        if (up()) {
            return;
        }
        lives++;
        life = new SimRun(around.agenda(), this::gone);
        life.after(START_NANOS, "agent starts", this::begin);
    }

    private void begin() {
        SimRun mine = life;
        SimGateway gateway = habits.gateway().at(new SimGateway.Place(region, mine, disk.fences(mine), around.agenda(),
                dice.of("traffic" + lives), around.promises().serving()));
        gateway.metrics(metrics);
        gateway.unavailable(routerAway);
        var ear = new ObservedLink(region, new SimLink(region, node, mine, dice.of("link" + lives), line), around,
                mine);
        try {
            Journal journal = Journal.on(disk.journalFile(mine), disk.writer(mine),
                    new Journal.Parts(region, "journal-" + region + "-" + lives, around.json(), clock));
            seenEntries = 0;
            var agent = new RegionAgent(
                    new AgentSettings(region, disk.files(mine, region + ".yaml"), habits.refresh(), habits.pulse()),
                    new AgentParts(ear, gateway.router(), gateway.host(), gateway.observations(), journal,
                            around.signer(), around.json(), () -> new AgentTime(clock.nanos(), clock.instant()),
                            task -> mine.after(dice.between(1_000_000, 400_000_000), "load", task)));
            running = Optional.of(new Running(agent, journal, gateway, ear, around.agenda().now()));
            var wake = new Wake(mine);
            agent.listen(wake::soon);
            pulse(mine);
        } catch (IOException | JournalDamagedException e) {
            around.promises().broken("a-journal-opens-again", region + ": " + e.getMessage());
        }
    }

    /** Wakes the agent once for whatever came in meanwhile. */
    private final class Wake {
        private final SimRun of;
        private boolean due;

        Wake(SimRun of) {
            this.of = of;
        }

        void soon() {
            if (!due) {
                due = true;
                of.after(0, "agent wakes", () -> {
                    due = false;
                    pass(of);
                });
            }
        }
    }

    private void pulse(SimRun of) {
        pass(of);
        of.after(habits.pulse().toNanos(), "pulse", () -> pulse(of));
    }

    private void pass(SimRun of) {
        Running now = running.orElseThrow();
        try {
            now.agent().tick();
        } catch (RuntimeException e) {
            around.promises().broken("nothing-stumbles", "the agent of " + region + ": " + e + " at "
                    + List.of(e.getStackTrace()).stream().limit(4).toList());
            of.end();
            return;
        }
        if (!up()) {
            return; // it died on the way, which it takes for one more error
        }
        acts(now);
        around.promises().serving().passed(region);
        if (!routerAway) {
            now.agent().status().ifPresent(s -> s.analyses().stream()
                    .filter(a -> a.state().result() == AnalysisState.AnalysisResult.ROLLBACK)
                    .forEach(a -> around.promises().serving().failed(region, a.state().rollout(), actual())));
        }
        if (!routerAway) {
            long since = Math.max(routerBackAt, Math.max(now.since(), now.ear().freshAt()));
            around.promises().serving().alone(region, actual(), around.agenda().now() - since);
        }
    }

    private void acts(Running now) {
        List<JournalEntry> entries = now.journal().nextSequence() - 1 == seenEntries
                ? List.of()
                : now.journal().entries();
        for (JournalEntry entry : entries.subList(Math.min(seenEntries, entries.size()), entries.size())) {
            if (entry.act() instanceof JournalAct.WentBack back) {
                around.promises().serving().wentBack(region, back.rollout());
            }
            seenEntries++;
        }
    }

    private void gone() {
        running.ifPresent(now -> {
            List<JournalEntry> entries = now.journal().entries();
            for (JournalEntry lost : entries.subList(entries.size() - now.journal().unwritten(), entries.size())) {
                if (lost.act() instanceof JournalAct.WentBack back) {
                    around.promises().serving().forgot(region, back.rollout());
                }
            }
            around.promises().serving().gone(region);
            now.gateway().ended();
        });
        running = Optional.empty();
    }

    /** Its process is killed. */
    public void crash() {
        if (up()) {
            life.end();
            gone();
        }
    }

    /** Its process will end at the named point, when it comes there for the n-th time. */
    public void crashAt(String point, int nth) {
        life.arm(point, nth);
    }

    /** It will not end at any point any more. */
    public void disarm() {
        life.disarm();
    }

    /** From now on each write of its disk takes this long. */
    public void stickDisk(Duration each) {
        disk.stick(each.toNanos());
    }

    /** Whether its disk refuses to write. */
    public void breakDisk(boolean now) {
        disk.breaks(now);
    }

    /** Whether its router does not answer. */
    public void loseRouter(boolean now) {
        if (routerAway && !now) {
            routerBackAt = around.agenda().now();
        }
        routerAway = now;
        running.ifPresent(r -> r.gateway().unavailable(now));
    }

    /** How its telemetry behaves. */
    public void metrics(Metrics now) {
        metrics = now;
        running.ifPresent(r -> r.gateway().metrics(now));
    }

    /** From now on answers on its line to the node are lost with this probability, and events never come. */
    public void line(double lost, boolean eventsLost) {
        line.lose(lost);
        line.loseEvents(eventsLost);
    }

    /** Its wall clock is wrong by so much. */
    public void skew(long millis) {
        clock.skew(millis);
    }

    /** Its monotonic clock gains so many nanoseconds a millisecond; negative ones are lost. */
    public void drift(int nanosAMilli) {
        clock.drift(nanosAMilli);
    }

    /** Puts another policy file where it looks. */
    public void policy(PolicyFile.Result file) {
        disk.policy(file);
    }

    /** What its gateway serves. */
    public ActualWeights actual() {
        return running.map(r -> r.gateway().router().actual(SimPeople.MODEL)).orElseGet(() -> nothing(SimPeople.MODEL));
    }

    private static ActualWeights nothing(ModelName model) {
        return new ActualWeights(model, -1, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** How it stands, as of its last pass; empty while it is down. */
    public Optional<AgentStatus> status() {
        return running.flatMap(r -> r.agent().status());
    }

    /** The journal as it would be read after a restart. */
    public byte[] journal() {
        return disk.journal();
    }
}
