package io.althing.chaos.fuzz;

import io.althing.chaos.promise.Promise;
import io.althing.chaos.promise.Rest;
import io.althing.chaos.sim.time.Dice;
import io.althing.chaos.sim.time.SimClock;
import io.althing.codec.Codecs;
import io.althing.codec.MalformedMessage;
import io.althing.registry.Clock;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.store.LogRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** All that is asked of one registry from its beginning on, decided by a seed. One thread. */
final class FuzzRun {
    private static final int COMMANDS = 400;
    private static final int LONG = 1_500;
    private static final double WEEKS = 0.6;
    private static final double TIDIED = 0.3;
    private static final double STORED = 0.02;
    /** So many commands are enough for everybody to come to rest. */
    private static final int PATIENCE = 3_000;
    private static final int COMMANDS_A_TICK = 4;
    private static final int CROWDED = 3_500;
    private static final int MODELS_IN_A_CROWD = 150;
    private static final NodeId NODE = new NodeId("node-ap-south");

    private final long seed;
    private final Codecs codecs;
    private final Dice dice;
    private final Seals seals;
    private final Tampering tampering;
    private final double hostile;
    private final Duration pace;
    private final boolean weeks;
    private final boolean segments;
    private final List<Sent> sent = new ArrayList<>();
    private final Set<Sent> refused = new HashSet<>();
    private final List<FuzzFinding> findings = new ArrayList<>();
    private Instant now = SimClock.BEGINNING;
    private long refusedAtTheEdge;
    private boolean replicated;
    private boolean untilFirstFind;

    FuzzRun(long seed, Codecs codecs) {
        this(seed, codecs, new Seals());
    }

    private FuzzRun(long seed, Codecs codecs, Seals seals) {
        this.seed = seed;
        this.codecs = codecs;
        this.seals = seals;
        this.dice = new Dice(seed).of("fuzz");
        this.tampering = new Tampering(dice.of("tampering"));
        this.weeks = dice.of("kind").chance(WEEKS);
        this.segments = !weeks && dice.of("segments").chance(0.1);
        this.hostile = weeks ? 0 : dice.pick(List.of(0.02, 0.15, 0.4));
        this.pace = dice.of("pace").pick(List.of(Duration.ofMillis(1), Duration.ofSeconds(20)));
    }

    /** What was broken, in order, each kind once. */
    List<FuzzFinding> findings() {
        return findings;
    }

    /** The log so far. */
    List<Sent> sent() {
        return sent;
    }

    Seals seals() {
        return seals;
    }

    /** What was asked in vain. */
    Set<Sent> refused() {
        return refused;
    }

    /** Whether this is a life of weeks, in which nobody means harm. */
    boolean weeks() {
        return weeks;
    }

    /** Whether it is the life of a model and its segment. */
    boolean ofSegments() {
        return segments;
    }

    /** Whether regions come and go in it. */
    boolean ofRegions() {
        return weeks && Theme.of(dice.of("weeks")) == Theme.REGIONS;
    }

    /** Has the life go through two replicas, whatever its seed says. */
    void replicate() {
        replicated = true;
    }

    /** Lives until a promise is broken, and no longer. */
    Optional<FuzzFinding> firstFind() {
        untilFirstFind = true;
        try {
            live();
        } catch (Found _) {
            // the rest of the life would tell no more
        }
        return findings.stream().findFirst();
    }

    private static final class Found extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** How many commands reached the log. */
    long commands() {
        return sent.size();
    }

    /** How many could not even be written to the log. */
    long refusedAtTheEdge() {
        return refusedAtTheEdge;
    }

    FuzzRun live() {
        Judge replicas = judge();
        if (weeks) {
            var story = new Weeks(dice.of("weeks"));
            for (int i = 0; i < LONG; i++) {
                now = now.plusSeconds(dice.chance(0.002) ? 3600L * dice.below(100) : 0);
                sendPromptly(replicas, story.next(replicas.state()));
            }
            tidy(replicas, story::next);
            settle(replicas, story);
            if (ofRegions()) {
                allAbsent(replicas);
            }
        } else if (segments) {
            var story = new SegmentStory(dice.of("segment"));
            for (int i = 0; i < CROWDED; i++) {
                now = now.plus(pace);
                send(replicas, signed(story.next(replicas.state())));
            }
        } else {
            moments(replicas);
        }
        replicas.level();
        return this;
    }

    /** In most weeks the rules alone, so that there are many. */
    private Judge judge() {
        List<Promise> promises = weeks ? Promise.harmless(Callers.WITH_NEWCOMER, Replicas.TICK) : Promise.always();
        return weeks && !replicated && !dice.of("stored").chance(STORED)
                ? new Lone(seals, promises, this::found)
                : new Replicas(codecs, seals, promises, this::found);
    }

    private void moments(Judge replicas) {
        boolean crowded = dice.chance(0.003);
        var story = new FuzzStory(dice.of("story"), crowded ? MODELS_IN_A_CROWD : 1 + dice.below(3));
        int length = crowded ? CROWDED : COMMANDS;
        for (int i = 0; i < length; i++) {
            now = now.plus(pace);
            send(replicas, crowded ? signed(story.next(replicas.state())) : asked(story.next(replicas.state())));
        }
        tidy(replicas, story::next);
        forAnother(replicas);
        withIdsThatMeet(replicas);
        int quiet = dice.chance(0.01) ? 2_000 : 30;
        for (int i = 0; i < quiet; i++) {
            now = now.plus(pace);
            send(replicas, FuzzStory.tick());
        }
        withASlowClock(replicas);
    }

    /** A leader whose clock is a minute behind takes over. */
    private void withASlowClock(Judge replicas) {
        Optional<Instant> before = replicas.state().get(Table.CLOCK, Table.ONLY).map(Clock::time);
        now = now.minusSeconds(60);
        send(replicas, FuzzStory.tick());
        replicas.state().get(Table.CLOCK, Table.ONLY).map(Clock::time)
                .filter(after -> before.filter(after::isBefore).isPresent())
                .ifPresent(_ -> found("time-is-the-log's", "a leader with a slow clock set the time back"));
    }

    /** People declare one region after the other absent. */
    private void allAbsent(Judge replicas) {
        Callers.WITH_NEWCOMER.forEach(region -> Callers.PEOPLE.forEach(
                person -> sendPromptly(replicas, Ask.of(person, new Command.DeclareRegionAbsent(region, "flooded")))));
    }

    /** Some stories go on while people delete and rename. */
    private void tidy(Judge replicas, Function<RegistryState, Ask> story) {
        Dice own = dice.of("tidying");
        var people = new Tidying(own);
        for (int left = own.chance(TIDIED) ? COMMANDS : 0; left > 0; left--) {
            now = now.plus(pace);
            send(replicas, asked(people.next(replicas.state()).orElseGet(() -> story.apply(replicas.state()))));
        }
    }

    private boolean apply(Judge replicas, Sent one) {
        if (segments) {
            boolean accepted = replicas.apply(one);
            if (accepted) {
                SegmentStory.check(replicas.state(), one.proposal().command(), this::found);
            }
            return accepted;
        }
        if (!(one.proposal().command() instanceof CatalogCommand command)) {
            return replicas.apply(one);
        }
        var before = Tidying.waysBack(replicas.state());
        boolean accepted = replicas.apply(one);
        if (!Tidying.waysBack(replicas.state()).equals(before)) {
            found("the-way-back-stays-registered",
                    command.getClass().getSimpleName() + " changes where a rollback leads");
        }
        return accepted;
    }

    /** A service sends its last request for a person once more, with the same id, for somebody else. */
    private void forAnother(Judge replicas) {
        sent.reversed().stream()
                .filter(one -> one.proposal().actor().onBehalfOf().isPresent() && !refused.contains(one))
                .map(Sent::proposal).findFirst()
                .ifPresent(old -> send(replicas, new Ask(Callers.naming(old.actor(), Optional.of("bob")),
                        old.expectedRevision(), old.command()), old.requestId()));
    }

    /** Two callers whose names and request ids read alike once a slash joins them. */
    private void withIdsThatMeet(Judge replicas) {
        var tag = new Command.SetTag(new ModelName("model-0"), "team", "search");
        send(replicas, Ask.of(Callers.CI, tag), "7/last");
        send(replicas, Ask.of(Callers.CI_7, tag), "last");
    }

    /** The same life with only these commands, and again with everybody at rest in the end if the find needs that. */
    FuzzRun again(List<Sent> commands, String promise) {
        var life = new FuzzRun(seed, codecs, seals);
        Judge replicas = life.judge();
        commands.forEach(one -> {
            life.sent.add(one);
            life.now = one.record().stamp();
            life.apply(replicas, one);
        });
        if (promise.equals(Rest.NAME)) {
            life.settle(replicas, new Weeks(life.dice.of("weeks")));
        }
        return life;
    }

    /** Everybody does what is asked until nothing is left to do. */
    private void settle(Judge replicas, Weeks story) {
        story.settles();
        List<Sent> before = List.copyOf(sent);
        Optional<Ask> next = story.wanted(replicas.state());
        int left = PATIENCE;
        while (left-- > 0 && (next.filter(ask -> !(ask.command() instanceof Command.Tick)).isPresent()
                || Rest.restless(replicas.state()).isPresent())) {
            sendPromptly(replicas, next.orElseGet(FuzzStory::tick));
            next = story.wanted(replicas.state());
        }
        Rest.broken(replicas.state()).ifPresent(what -> found(Rest.NAME, what, before));
    }

    /** Time passes with ticks alone. If every command took its time, a heartbeat would be overdue before the step that waits for it. */
    private void sendPromptly(Judge replicas, Ask ask) {
        now = now.plus(
                ask.command() instanceof Command.Tick ? pace.multipliedBy(COMMANDS_A_TICK) : Duration.ofMillis(1));
        send(replicas, signed(ask));
    }

    private void found(String promise, String what) {
        found(promise, what, sent);
    }

    private void found(String promise, String what, List<Sent> commands) {
        var finding = new FuzzFinding(promise, what, seed, List.of());
        if (findings.stream().noneMatch(f -> f.kind().equals(finding.kind()))) {
            findings.add(new FuzzFinding(promise, what, seed, List.copyOf(commands)));
        }
    }

    private Ask signed(Ask ask) {
        return new Ask(ask.actor(), ask.revision(), seals.signed(ask.command()));
    }

    /** Mostly what the story asks; now and then something else that a caller could send. */
    private Ask asked(Ask plausible) {
        Ask ask = signed(plausible);
        if (dice.chance(0.2)) {
            tampering.see(ask.command());
        }
        if (!dice.chance(hostile)) {
            return ask;
        }
        return switch (dice.below(10)) {
            case 0 -> new Ask(FuzzStory.anybody(dice), ask.revision(), ask.command());
            case 1 -> sent.isEmpty() ? ask : again(dice.pick(sent).proposal());
            case 2 -> new Ask(ask.actor(), Optional.of(tampering.changed(new Command.Tick(0)).elapsedMillis()),
                    ask.command());
            case 3, 4 -> new Ask(ask.actor(), ask.revision(), tampered(ask.command()));
            default -> signed(new Ask(ask.actor(), ask.revision(), tampered(ask.command())));
        };
    }

    private static Ask again(Proposal old) {
        return new Ask(old.actor(), old.expectedRevision(), old.command());
    }

    private Command tampered(Command command) {
        Command changed = tampering.changed(command);
        Command more = dice.chance(0.2) ? tampering.changed(changed) : changed;
        return more instanceof Command.FormCluster formed ? new Command.FormCluster(formed.genesis()) : more;
    }

    private void send(Judge replicas, Ask ask) {
        send(replicas, ask, requestId(ask.command(), nextIndex()));
    }

    private void send(Judge replicas, Ask ask, String requestId) {
        if (untilFirstFind && !findings.isEmpty()) {
            throw new Found();
        }
        var proposal = new Proposal(requestId, ask.actor(), NODE, ask.revision(), ask.command());
        byte[] payload;
        try {
            payload = codecs.proposals().encode(proposal);
        } catch (IllegalArgumentException | MalformedMessage noSuchText) {
            refusedAtTheEdge++;
            return;
        } catch (RuntimeException e) {
            refusedAtTheEdge++;
            found("what-cannot-be-logged-is-refused", e + " for " + ask.command().getClass().getSimpleName());
            return;
        }
        var one = new Sent(proposal, new LogRecord(nextIndex(), now, payload));
        sent.add(one);
        if (!apply(replicas, one)) {
            refused.add(one);
        }
    }

    private long nextIndex() {
        return sent.isEmpty() ? 1 : sent.getLast().record().index() + 1;
    }

    /** Callers count their requests, and now and then one forgets where it was. */
    private String requestId(Command command, long index) {
        return !weeks && !(command instanceof Command.Tick) && dice.chance(0.02)
                ? "again" + dice.below(10)
                : "r" + index;
    }
}
