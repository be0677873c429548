package io.althing.chaos.check;

import io.althing.chaos.history.History;
import io.althing.chaos.history.Line;
import io.althing.chaos.history.Operation;
import java.util.List;
import java.util.Optional;

/** Every checker, in the order in which their verdicts are read. */
public final class HistoryChecks {
    /** The name under which the audit oracle's findings are noted. */
    public static final String AUDIT = "audit-log";
    /** The name under which a fault notes what its victims must do, such as give up leadership. */
    public static final String FAULTS = "fault-promises";

    /** The name under which broken promises of repeated requests are noted. */
    public static final String REPEATED = "repeated-requests";
    /** The name under which it is noted why users got no answer. */
    public static final String USERS = "users-are-served";
    /** The check that needs the regions' journals. */
    public static final String JOURNALS = "local-acts";
    /** The check that needs a moment without writes. */
    public static final String REPLICAS = "equal-replicas";
    /** The check that needs the drill's own global policy. */
    public static final String POLICIES = "policies-agreed";
    /** The part of a check that takes each region for one vote, and silence for none. */
    public static final String VOTE_COUNTS = "vote-counts";
    /** A check that needs all agents of a region to share one fate. */
    public static final String TAKEN_BACK = "taken-back";
    /** The other such check. */
    public static final String ALONE = "no-quorum-no-step";

    private static final List<Checker> CHECKERS = List.of(new ExactlyOnce(), Linearizability.bounded(),
            new IndexOrder(), new PrefixReads("read-at-index", Operation.Kind.READ),
            new PrefixReads("local-reads", Operation.Kind.LOCAL_READ), new Leadership(), new Minority(),
            new EventStreams(), new EqualReplicas(), new NotedChecks(AUDIT, history -> false),
            new NotedChecks(FAULTS, history -> !history.faults().isEmpty()),
            new NotedChecks(REPEATED, history -> !history.operations().isEmpty()),
            new RecoveryCheck(), new TakenBack(), new LateWidening(), new AloneRegions(),
            new CanariesAlone(), new LocalActs(), new ReportedRollbacks(), new AbsentRegions(), new RollbackVotes(),
            new PolicySets(), new UsersServed());

    private HistoryChecks() {}

    /** One verdict for each promise. */
    public static List<CheckResult> judge(History history) {
        return CHECKERS.stream().map(checker -> checker.check(history))
                .map(result -> unseen(history, result.check()).orElse(result)).toList();
    }

    static Optional<CheckResult> unseen(History history, String check) {
        return history.all(Line.Unseen.class).stream().filter(unseen -> unseen.check().equals(check)).findFirst()
                .map(unseen -> CheckResult.skipped(check, unseen.why()));
    }
}
