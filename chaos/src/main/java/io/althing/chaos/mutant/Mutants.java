package io.althing.chaos.mutant;

import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.nameStartsWith;
import static net.bytebuddy.matcher.ElementMatchers.named;

import io.althing.agent.journal.JournalAct;
import io.althing.audit.CompactRange;
import io.althing.chaos.stores.StoresDrill;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.StateDelta;
import io.althing.serving.route.RouteTarget;
import io.althing.store.LogRecord;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.matcher.ElementMatcher;

/** Every bug that the simulation, a loss of power or a drill of a single part must show. To add one, add a line. */
final class Mutants {
    private static final String REGISTRY = "io.althing.registry.";
    private static final String RULES = "io.althing.registry.rules.";
    private static final String PLAN = "io.althing.agent.plan.";
    private static final String JOURNAL = "io.althing.agent.journal.";
    private static final String STORE = "io.althing.store.";
    private static final String RAFT = "io.althing.raft.";
    private static final String CHANNEL = "java.nio.channels.FileChannel";

    private Mutants() {}

    static List<Mutant> all() {
        return Stream.of(simulated(), Holes.all(), lived(), RuleBugs.all(), RegionBugs.all(), EmergencyBugs.all(),
                ProbationBugs.all(), WatchBugs.all())
                .flatMap(List::stream)
                .toList();
    }

    /** What only users notice. */
    private static List<Mutant> lived() {
        return List.of(
                new Mutant("moves-users-about", "a user is on another side with each request",
                        "io.althing.serving.route.Bucketing",
                        calls("bucket", method(Integer.class, "remainderUnsigned", int.class, int.class),
                                planted("anywhere", int.class, int.class)),
                        new Where.Users()),
                new Mutant("throws-feedback-away", "what users buy is answered \"joined\" and counts for nobody",
                        "io.althing.telemetry.feedback.JoinedRequest", woven("take", Advices.Skipped.class),
                        new Where.Users()),
                new Mutant("blames-outages-on-the-canary", "nobody sees that stable fails as well",
                        "io.althing.serving.gateway.Breaker", woven("note", Advices.NotDone.class), new Where.Users()),
                new Mutant("forgets-who-was-turned-away", "users who are turned away did not arrive",
                        "io.althing.telemetry.StepUnits", woven("turnedAway", Advices.No.class), new Where.Users()),
                new Mutant("counts-anew-at-each-step", "users who come back are taken for new evidence",
                        "io.althing.telemetry.StepUnits", woven("proves", Advices.Yes.class), new Where.Users()),
                new Mutant("borrows-stables-answers",
                        "what stable answers for an overloaded canary counts for the canary",
                        "io.althing.serving.gateway.RequestReport", woven("tell", Advices.WhoeverAnswered.class),
                        new Where.Users()),
                new Mutant("overlooks-wrong-answers", "nobody compares the versions' answers",
                        "io.althing.canary.drift.AnswerShift", woven("bet", Advices.NotDone.class), new Where.Users()),
                new Mutant("forgets-awaited-labels", "a restart loses the requests whose labels are awaited",
                        "io.althing.telemetry.feedback.AwaitedRequests", woven("save", Advices.NotDone.class),
                        new Where.Users()),
                new Mutant("mirrors-testers", "testers get the old version while requests are copied",
                        "io.althing.serving.route.TrafficSplit", woven("choose", Advices.Mirrored.class),
                        new Where.Users()));
    }

    private static List<Mutant> simulated() {
        return List.of(
                mutant("forgets-requests", "no request id is remembered", STORE + "RequestLedger",
                        woven("remember", Advices.NoneOfThem.class)),
                mutant("acknowledges-unwritten", "a batch is acknowledged, but not written", STORE + "Applier",
                        without("batch", "io.althing.store.kv.KeyValue", "write")),
                mutant("keeps-no-place", "the applied index is not in the batch", STORE + "Applier",
                        without("batch", "io.althing.store.state.BatchState", "put")),
                mutant("applies-with-its-own-clock", "apply reads the machine's clock", STORE + "Applier$Application",
                        calls("run", method(LogRecord.class, "stamp"),
                                planted("ownClock", LogRecord.class))),
                new Mutant("lets-time-run-back", "a leader with a slow clock sets time back", STORE
                        + "Applier$Application",
                        calls("run", method(Instant.class, "isAfter", Instant.class),
                                planted("never", Instant.class, Instant.class)),
                        new Where.Commands()),
                mutant("applies-in-no-order", "what a command changes is kept in an unordered map", STORE
                        + "Evaluator$Hearing",
                        calls("inBytes", method(StateDelta.class, "changes"),
                                planted("inNoOrder", StateDelta.class))),
                mutant("forgets-tree-nodes", "the audit tree's nodes are not stored", STORE + "LeafTile",
                        calls("grow", method(CompactRange.Growth.class, "nodes"),
                                planted("noNodes", CompactRange.Growth.class))),
                mutant("does-not-see-its-batch", "a command does not see the earlier ones of its batch",
                        STORE + "state.BatchState",
                        calls("row", method(Map.class, "get", Object.class),
                                planted("unseen", Map.class, Object.class))),
                mutant("tallies-twice", "each region's vote is counted twice", RULES + "policy.VoteCounting",
                        woven("regions", Advices.Twice.class)),
                mutant("ignores-deadlines", "a rollback vote stays open after its deadline",
                        RULES + "rollback.RollbackVoteDecisions",
                        woven("atDeadline", Advices.NoneOfThem.class)),
                new Mutant("decides-and-does-not-do", "a decided rollback leaves the regions as they are",
                        RULES + "rollback.RollbackVoteDecisions",
                        without("rollBack", RULES + "rollback.Withdrawals", "withdraw"), new Where.Commands()),
                mutant("accepts-stale-revisions", "If-Match is not looked at", RULES + "core.DecisionContext",
                        woven("stale", Advices.Empty.class)),
                mutant("checks-no-signature", "anybody may vote for a region", RULES + "core.DecisionContext",
                        woven("signedBy", Advices.Yes.class)),
                mutant("checks-no-region", "one region's agent may speak for another's",
                        REGISTRY + "command.CommandRules",
                        woven("regional", Advices.Empty.class)),
                new Mutant("goes-on-during-a-rollback-vote", "an open rollback vote stops nobody",
                        RULES + "gate.StepGates",
                        instead("halted", RULES + "gate.StepGates", "vote",
                                planted("nothing", Object.class, Object.class)),
                        new Where.Commands()),
                mutant("overtakes-waves", "a region does not wait for the wave before it", RULES + "gate.StartGates",
                        woven("waves", Advices.Empty.class)),
                mutant("skips-pauses", "timed pauses are not waited for", RULES + "policy.Policies",
                        woven("pauseAfter", Advices.NoTime.class)),
                mutant("needs-no-evidence", "a step is taken that was not passed", RULES + "gate.StepGates",
                        calls("evidence", method(RegionRollout.class, "stepPassed"), planted("always", Object.class))),
                mutant("promotes-without-evidence", "100 % needs no evidence that harm is small",
                        RULES + "gate.StepGates",
                        calls("lacksProof", method(RegionRollout.class, "promotable"),
                                planted("always", Object.class))),
                mutant("approves-its-own", "who asked for a rollout may approve it", RULES + "rollout.Approvals",
                        without("unfitApprover", RULES + "rollout.Approvals", "sameHand")),
                mutant("needs-one-approval", "one approval does where two are needed", RULES + "gate.ApprovalCount",
                        woven("needed", Advices.AtMostOne.class)),
                mutant("rolls-out-the-quarantined", "a quarantined version needs no reason", RULES
                        + "rollout.RolloutRequests",
                        instead("refusal", RULES + "standing.Quarantine", "refusal",
                                planted("innocent", RegistryState.class, ModelVersion.class, boolean.class,
                                        String.class))),
                mutant("succeeds-early", "a rollout succeeds before its regions confirm that they serve the version",
                        RULES + "core.Targets", woven("unconfirmed", Advices.NoneOfThem.class)),
                mutant("agrees-by-majority", "two of three make the first policies active", RULES
                        + "policy.PolicyDecisions", woven("needed", Advices.AtMostTwo.class)),
                mutant("does-not-cap-ticks", "an hour without quorum passes at once",
                        RULES + "cluster.ClusterDecisions",
                        calls("tick", method(Math.class, "min", long.class, long.class),
                                planted("unbounded", long.class, long.class))),
                mutant("skips-the-journal", "a local rollback is done and not written down", JOURNAL + "Journal",
                        woven("append", Advices.Skipped.class)),
                mutant("replays-its-journal", "what was told is told again and again", JOURNAL + "Outbox",
                        calls("of", method(JournalAct.Told.class, "of"),
                                planted("noSequence", JournalAct.Told.class))),
                mutant("forgets-its-own-rollback", "a heal undoes what a region did alone", PLAN + "LocalState",
                        // either of the two keeps the canary away
                        builder -> woven("wentBack", Advices.No.class)
                                .apply(woven("actWaits", Advices.No.class).apply(builder))),
                mutant("stays-when-cut-off", "a canary runs on alone for ever", PLAN + "SafetyPlan",
                        woven("partition", Advices.Empty.class)),
                mutant("ignores-its-own-verdict", "a canary that failed its analysis is left running",
                        PLAN + "SafetyPlan",
                        woven("analysis", Advices.Empty.class)),
                mutant("widens-on-old-news", "a region moves forward without a fresh view", PLAN
                        + "LocalState$Contact", woven("allowsForward", Advices.Yes.class)),
                lasting("log", "does-not-sync-its-log", "a node answers before its log is on disk", RAFT
                        + "JraftOptions", woven("raft", Advices.LogUnsynced.class)),
                new Mutant("does-not-sync-its-votes", "a node tells its vote before it is on disk",
                        RAFT + "log.VoteFile",
                        instead("write", "io.althing.files.DurableFiles", "replace",
                                planted("unsynced", Path.class, byte[].class)),
                        new Where.Stores(StoresDrill.TWO_CANDIDATES)),
                new Mutant("reads-without-a-quorum", "a linearizable read is answered from what is applied here",
                        RAFT + "request.Reader", instead("attempt", "com.alipay.sofa.jraft.Node", "readIndex",
                                planted("readAtOnce", Object.class, byte[].class, Object.class)),
                        new Where.Stores(StoresDrill.DEPOSED_LEADER)),
                new Mutant("acknowledges-before-commit", "a write is acknowledged once the leader has appended it",
                        RAFT + "request.Appender", woven("append", Advices.AcknowledgedOnAppend.class),
                        new Where.Stores(StoresDrill.DEPOSED_LEADER)),
                lasting("journal", "acts-before-it-is-journalled", "a region acts before its journal is on disk",
                        JOURNAL
                                + "JournalFile$OnDisk",
                        without("append", CHANNEL, "force")),
                lasting("cosigner", "cosigns-before-fsync", "a cosigner signs before its memory is on disk",
                        "io.althing.audit.witness.FileCosignStore", without("advance", CHANNEL, "force")),
                lasting("fence", "routes-before-fsync", "a gateway raises a weight before its fence is on disk",
                        "io.althing.files.DurableFiles", without("write", CHANNEL, "force")),
                lasting("state", "does-not-sync-its-state",
                        "a loss of power takes more of the state than a second's work",
                        "io.althing.rocks.RocksKeyValue", without("sync", "org.rocksdb.RocksDB", "syncWal")),
                new Mutant("routes-by-old-orders", "a router's weights are not fenced: an old order counts as news",
                        "io.althing.serving.route.RouteRules",
                        calls("rule", method(RouteTarget.class, "index"), planted("news", RouteTarget.class)),
                        new Where.Orders()));
    }

    private static Mutant mutant(String name, String bug, String type, UnaryOperator<DynamicType.Builder<?>> plant) {
        return new Mutant(name, bug, type, plant, new Where.Lives());
    }

    /** One that only a loss of power shows. */
    private static Mutant lasting(String work, String name, String bug, String type,
            UnaryOperator<DynamicType.Builder<?>> plant) {
        return new Mutant(name, bug, type, plant, new Where.Power(work));
    }

    static UnaryOperator<DynamicType.Builder<?>> woven(String method, Class<?> advice) {
        return builder -> builder.visit(Advice.to(advice).on(named(method)));
    }

    /** Within one method, calls to another go to a planted one. */
    static UnaryOperator<DynamicType.Builder<?>> calls(String within, Method instead, Method planted) {
        return instead(within, instead.getDeclaringClass().getName(), instead.getName(), planted);
    }

    /** The same for a method of a class that is only known here by its name. */
    static UnaryOperator<DynamicType.Builder<?>> instead(String within, String type, String method,
            Method planted) {
        return builder -> builder.visit(MemberSubstitution.relaxed()
                .method(named(method).and(isDeclaredBy(named(type)))).replaceWith(planted).on(named(within)));
    }

    /** Within one method and its lambdas, calls to another go to a planted one. */
    static UnaryOperator<DynamicType.Builder<?>> within(String method, String type, String called,
            Method planted) {
        ElementMatcher.Junction<MethodDescription> place = named(method)
                .or(nameStartsWith("lambda$" + method + "$"));
        return builder -> builder.visit(MemberSubstitution.relaxed()
                .method(named(called).and(isDeclaredBy(named(type)))).replaceWith(planted).on(place));
    }

    /** Within one method, calls to another are left out. */
    static UnaryOperator<DynamicType.Builder<?>> without(String within, String type, String method) {
        return builder -> builder.visit(MemberSubstitution.relaxed()
                .method(named(method).and(isDeclaredBy(named(type)))).stub()
                .on(named(within)));
    }

    static Method method(Class<?> type, String name, Class<?>... arguments) {
        try {
            return type.getMethod(name, arguments);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("a mutant names a method that is gone: " + e.getMessage(), e);
        }
    }

    static Method planted(String name, Class<?>... arguments) {
        return method(Planted.class, name, arguments);
    }
}
