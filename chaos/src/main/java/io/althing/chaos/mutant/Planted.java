package io.althing.chaos.mutant;

import io.althing.agent.journal.JournalAct;
import io.althing.audit.CompactRange;
import io.althing.audit.TreeNode;
import io.althing.registry.Cause;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.StateDelta;
import io.althing.registry.command.Command;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.rollback.Lifecycle;
import io.althing.registry.rules.rollback.Withdrawal;
import io.althing.registry.rules.rollback.Withdrawals;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.serving.route.RouteTarget;
import io.althing.store.LogRecord;
import io.althing.store.Receipt;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What mutated methods call in place of what they should. Loaded beside them; never called otherwise. */
public final class Planted {
    private static final AtomicInteger PLACES = new AtomicInteger();

    private Planted() {}

    /** Some other place each time. */
    public static int anywhere(int hash, int places) {
        return Math.floorMod(PLACES.addAndGet(7919), places);
    }

    /** The machine's own clock in place of the leader's stamp. */
    public static Instant ownClock(LogRecord record) {
        return Instant.now();
    }

    /** A later moment is not noticed. */
    public static boolean never(Instant one, Instant other) {
        return false;
    }

    /** No bound. */
    public static long unbounded(long wanted, long most) {
        return wanted;
    }

    /** The tree does not grow. */
    public static List<TreeNode> noNodes(CompactRange.Growth growth) {
        return List.of();
    }

    /** The changes come as a map by identity has them: in another order on each replica. */
    public static List<StateDelta.Change<?>> inNoOrder(StateDelta delta) {
        Set<StateDelta.Change<?>> unordered = Collections.newSetFromMap(new IdentityHashMap<>());
        unordered.addAll(delta.changes());
        return List.copyOf(unordered);
    }

    /** Nothing of the batch so far is seen. */
    public static @Nullable Object unseen(Map<?, ?> pending, Object key) {
        return null;
    }

    /** What was told is not that act. */
    public static long noSequence(JournalAct.Told told) {
        return -1;
    }

    /** The version never failed an analysis. */
    public static Optional<?> innocent(RegistryState state, ModelVersion version, boolean despite, String reason) {
        return Optional.empty();
    }

    /** Every order is news. */
    public static long news(RouteTarget order) {
        return Long.MAX_VALUE;
    }

    /** Names are put together as they are. */
    public static String joined(Object... segments) {
        return Arrays.stream(segments).map(Object::toString).collect(Collectors.joining("/"));
    }

    /** Every policy has the same digest. */
    public static Sha256 alike(RegionPolicy policy) {
        return new Sha256("0".repeat(64));
    }

    /** Nothing ever changed. */
    public static long never(Applied at) {
        return 0;
    }

    /** Only the caller itself, whomever it acts for. */
    public static List<String> itself(Actor actor) {
        return List.of(actor.id());
    }

    /** Whatever was said. */
    public static Command.ApprovalMeaning yes(Command.ApproveRollout said) {
        return Command.ApprovalMeaning.APPROVE;
    }

    /** Nothing is there. */
    public static boolean absent(Optional<?> maybe) {
        return false;
    }

    /** It holds of anything. */
    public static boolean always(Object any) {
        return true;
    }

    /** There is none. */
    public static Optional<?> nothing(Object any) {
        return Optional.empty();
    }

    /** There is none of these two. */
    public static Optional<?> nothing(Object one, Object other) {
        return Optional.empty();
    }

    /** There is one. */
    public static Optional<?> something(Object one, Object other) {
        return Optional.of(other);
    }

    /** Regions that the version has yet to reach are overlooked. */
    public static void whereServed(PendingEvents story, Withdrawal all) {
        List<Region> serving = Targets.served(story.state(), all.model()).stream()
                .filter(target -> target.names(all.version()) || target.lingering().contains(all.version()))
                .map(ServingTarget::region).toList();
        Withdrawals.withdraw(story,
                new Withdrawal(all.model(), all.version(), all.regions().and(serving::contains), all.cause(),
                        all.to()));
    }

    /** No two texts are alike. */
    public static boolean differ(String one, String other) {
        return false;
    }

    /** A pause is overlooked. */
    public static Rollout.State notPaused(Rollout rollout) {
        return rollout.state() == Rollout.State.PAUSED ? Rollout.State.AWAITING_APPROVAL : rollout.state();
    }

    /** A pause that has begun gets no further reason. */
    public static void pauseOnce(PendingEvents story, RolloutId id, Cause cause) {
        if (story.rollout(id).state() != Rollout.State.PAUSED) {
            Lifecycle.pause(story, id, cause);
        }
    }

    /** No timed pause is left while a person has yet to decide. */
    public static long personFirst(RegionPolicy policy, RegionRollout part, long agreedMillis) {
        return Policies.waitsForPerson(policy, part.step()) && part.lifted() < part.step()
                ? 0
                : StepGates.pauseLeft(policy, part, agreedMillis);
    }

    /** The step began half a minute later. */
    public static long later(RegionRollout part) {
        return part.stepSince() + 30_000;
    }

    /** No version leaves in steps. */
    public static boolean notLeaving(RegistryState state, Object model, RegionRollout part) {
        return false;
    }

    /** A local time is converted as if it came exactly once. */
    public static long byOneOffset(Window window, long local) {
        return local - offset(window, local - offset(window, local));
    }

    private static int offset(Window window, long second) {
        return window.offsets().stream().filter(offset -> offset.from() <= second).mapToInt(Window.Offset::seconds)
                .reduce(0, (_, last) -> last);
    }

    /** The first step that users notice, if there is at most one before it. */
    public static int pastOneMirror(RegionPolicy policy) {
        return policy.steps().getFirst() instanceof RegionPolicy.Step.Mirror
                ? Policies.nextWeightStep(policy, 0).orElse(0)
                : 0;
    }

    /** The file is written, but not synced. */
    public static void unsynced(Path file, byte[] content) throws IOException {
        Files.write(file, content);
    }

    /** An option is turned off. */
    public static void off(Object options, String setter) {
        try {
            options.getClass().getMethod(setter, boolean.class).invoke(options, false);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a mutant names a setter that is gone: " + setter, e);
        }
    }

    /** A node's own applied index, without asking anybody. */
    public static void readAtOnce(Object node, byte[] context, Object closure) {
        try {
            Object index = node.getClass().getMethod("getLastAppliedLogIndex").invoke(node);
            closure.getClass().getMethod("setResult", long.class, byte[].class).invoke(closure, index, context);
            Class<?> status = Class.forName("com.alipay.sofa.jraft.Status");
            closure.getClass().getMethod("run", status).invoke(closure, status.getMethod("OK").invoke(null));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a mutant names something of a read that is gone", e);
        }
    }

    /** Where a leader's next entry will be; negative if the node does not lead. */
    public static long nextIndex(Object node) {
        try {
            boolean leads = (boolean) node.getClass().getMethod("isLeader").invoke(node);
            return leads ? (long) node.getClass().getMethod("getLastLogIndex").invoke(node) + 1 : -1;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a mutant names something of a leader that is gone", e);
        }
    }

    /** What is answered for an entry that is committed and applied. */
    public static CompletableFuture<?> acknowledged(long index) {
        try {
            Constructor<?> applied = Class.forName("io.althing.raft.machine.ProposalClosure$Outcome$Applied")
                    .getDeclaredConstructors()[0];
            applied.setAccessible(true);
            return CompletableFuture.completedFuture(applied.newInstance(index, 0L,
                    new Receipt(index, Optional.empty(), Optional.empty(), false)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a mutant names something of an acknowledgement that is gone", e);
        }
    }

    /** No person said that it is absent. */
    public static Optional<RegionRecord.Declaration> undeclared(RegionRecord region) {
        return Optional.empty();
    }

    /** No region is awaited. */
    public static List<Region> noRegions(RegistryState state, List<Rollout> latest) {
        return List.of();
    }
}
