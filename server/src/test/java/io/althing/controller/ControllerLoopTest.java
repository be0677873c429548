package io.althing.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.planner.PlannerSettings;
import io.althing.planner.RolloutPlanner;
import io.althing.registry.Clock;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.CommandRules;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RolloutId;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.MemoryStore;
import io.althing.store.Receipt;
import io.althing.store.StoreFailure;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ControllerLoopTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final RolloutId ROLLOUT = new RolloutId("01JAAAAAAAAAAAAAAAAAAAAAAA");

    @Test
    void the_leader_brings_the_first_version_into_service_without_being_asked() throws Exception {
        var registry = new Registry((key, statement, signature) -> signature.value().equals("signed " + key));
        try (var store = new MemoryStore(new NodeId("node-a"), registry, Codecs.create(), InstantSource.system());
                var loop = new ControllerLoop(store,
                        new RolloutPlanner(new NodeId("node-a"), PlannerSettings.defaults()),
                        ControllerSettings.defaults(InstantSource.system(), System::nanoTime))) {
            var done = new CompletableFuture<Boolean>();
            store.onApplied(notice -> {
                var _ = store.read(new Consistency.Local(), ControllerLoopTest::served)
                        .thenAccept(read -> completeIf(done, read.value()));
            });
            loop.start();
            tell(store);
            assertThat(done.get(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void a_region_refused_because_of_a_pause_that_just_came_goes_on_after_it() throws Exception {
        var registry = new Registry((key, statement, signature) -> signature.value().equals("signed " + key));
        try (var memory = new MemoryStore(new NodeId("node-a"), registry, Codecs.create(), InstantSource.system())) {
            tell(memory);
            var pausing = new PausingStore(memory);
            var turns = new ControllerTurn(pausing,
                    new RolloutPlanner(new NodeId("node-a"), PlannerSettings.defaults()),
                    ControllerSettings.defaults(InstantSource.system(), System::nanoTime));
            memory.onApplied(turns::applied);
            turns.take().get(20, TimeUnit.SECONDS);
            assertThat(memory.read(new Consistency.Local(), ControllerLoopTest::served).get().value()).isFalse();

            long revision = memory.read(new Consistency.Local(),
                    state -> state.get(Table.ROLLOUTS, ROLLOUT.value()).orElseThrow().revision()).get().value();
            ask(memory, "resume", Optional.of(revision), new Command.ResumeRollout(ROLLOUT, ""));
            turns.take().get(20, TimeUnit.SECONDS);
            assertThat(memory.read(new Consistency.Local(), ControllerLoopTest::served).get().value()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DISK_FULL", "REPLICAS_DIFFER"})
    void time_passes_for_deadlines_while_the_leader_takes_no_step_forward(StoreFailure.Reason reason) {
        var registry = new Registry((key, statement, signature) -> signature.value().equals("signed " + key));
        try (var memory = new MemoryStore(new NodeId("node-a"), registry, Codecs.create(), InstantSource.system())) {
            tell(memory);
            var refusing = new ForwardingStore(memory) {
                @Override
                public CompletableFuture<Receipt> proposeInTerm(Proposal proposal, long term) {
                    return CommandRules.goesForward(proposal.command())
                            ? CompletableFuture.failedFuture(new StoreFailure(reason, "not now"))
                            : super.proposeInTerm(proposal, term);
                }
            };
            var nanos = new AtomicLong();
            var turns = new ControllerTurn(refusing,
                    new RolloutPlanner(new NodeId("node-a"), PlannerSettings.defaults()),
                    ControllerSettings.defaults(InstantSource.system(), nanos::get));
            turns.take().join();
            nanos.set(Duration.ofMillis(300).toNanos());
            turns.take().join();
            assertThat(memory.read(new Consistency.Local(), state -> state.get(Table.CLOCK, Table.ONLY)).join().value())
                    .map(Clock::agreedMillis).contains(300L);
        }
    }

    @Test
    void a_new_leaders_first_step_is_judged_with_the_time_that_passed_without_a_leader() {
        var registry = new Registry((key, statement, signature) -> signature.value().equals("signed " + key));
        var seconds = new AtomicLong(Town.NOON.getEpochSecond());
        InstantSource now = () -> Instant.ofEpochSecond(seconds.get());
        try (var memory = new MemoryStore(new NodeId("node-a"), registry, Codecs.create(), now)) {
            tell(memory);
            seconds.addAndGet(600);
            var logTimes = new ArrayList<Instant>();
            var watching = new ForwardingStore(memory) {
                @Override
                public CompletableFuture<Receipt> proposeInTerm(Proposal proposal, long term) {
                    return memory.read(new Consistency.Local(), state -> state.get(Table.CLOCK, Table.ONLY))
                            .thenCompose(read -> {
                                if (proposal.command() instanceof Command.AdvanceRegion) {
                                    logTimes.add(read.value().orElseThrow().time());
                                }
                                return super.proposeInTerm(proposal, term);
                            });
                }
            };
            new ControllerTurn(watching, new RolloutPlanner(new NodeId("node-a"), PlannerSettings.defaults()),
                    ControllerSettings.defaults(now, () -> 0)).take().join();
            assertThat(logTimes).containsOnly(now.instant());
        }
    }

    /** Somebody pauses the rollout after the plan was made and before its first command is judged. */
    private static final class PausingStore extends ForwardingStore {
        private final MemoryStore memory;
        private boolean paused;

        PausingStore(MemoryStore memory) {
            super(memory);
            this.memory = memory;
        }

        @Override
        public CompletableFuture<Receipt> proposeInTerm(Proposal proposal, long term) {
            if (paused) {
                return super.proposeInTerm(proposal, term);
            }
            paused = true;
            var pause = new Proposal("pause", Town.OPERATOR, new NodeId("node-a"), Optional.empty(),
                    new Command.PauseRollout(ROLLOUT, ""));
            return memory.propose(pause, PATIENCE).thenCompose(done -> super.proposeInTerm(proposal, term));
        }
    }

    private static void ask(MemoryStore store, String id, Optional<Long> revision, Command command) {
        Actor actor = command instanceof Command.ConfirmArtifacts c ? Town.node(c.region()) : Town.OPERATOR;
        actor = command instanceof Command.FormCluster ? Town.node(Town.AP) : actor;
        assertThat(store.propose(new Proposal(id, actor, new NodeId("node-a"), revision, command), PATIENCE).join()
                .accepted()).isTrue();
    }

    private static void tell(MemoryStore store) {
        int id = 0;
        for (Command command : story()) {
            ask(store, "r" + id++, Optional.empty(), command);
        }
    }

    private static void completeIf(CompletableFuture<Boolean> done, boolean holds) {
        if (holds) {
            done.complete(true);
        }
    }

    private static boolean served(RegistryState state) {
        return Town.REGIONS.stream().allMatch(r -> state.get(Table.TARGETS, Table.key(Town.DIGITS, r))
                .flatMap(ServingTarget::stable).filter(Town.V1::equals).isPresent());
    }

    private static List<Command> story() {
        return List.of(new Command.FormCluster(Town.genesis()), new Command.CreateModel(Town.DIGITS, "", "olga"),
                Town.version(Town.V1), new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, Town.AP),
                new Command.ConfirmArtifacts(Town.DIGITS, Town.V1, Town.US),
                new Command.RequestRollout(ROLLOUT, Town.DIGITS, Town.V1, List.of(),
                        ""));
    }
}
