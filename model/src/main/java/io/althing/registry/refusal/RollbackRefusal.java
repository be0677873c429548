package io.althing.registry.refusal;

/** Refusals about rollbacks, their votes, and alarms. */
public enum RollbackRefusal implements Refusal {
    // @formatter:off
    NO_VOTE_WHILE_ABSENT("region {0} is marked absent and has no vote"),
    CLAUSES("{0}{1}"),
    NOT_CONFIRMED(". Not confirmed yet by {0}"),
    UNABLE_REGION("{0} (cannot serve {1}: {2})"),
    LISTED("{0}, {1}"),
    STOP_THERE(". To serve nothing there: {0}"),
    AGENT_MAY_SERVE(". An agent may still serve {0} in {1}"),
    STOP_COMMAND("althing model stop {0}{1} --reason TEXT"),
    ROLLBACK_COMMAND("althing rollback {0} {1}{2}{3} --reason TEXT"),
    REGIONS_OPTION(" --regions {0}"),
    TO_OPTION(" --to {0}"),
    GONE_UNQUARANTINED("{0} {1} is already rolled back or stopped, but not quarantined{2}"),
    QUARANTINE_IT("{0}. To quarantine it: {1}{2}"),
    GONE_EVERYWHERE("{0} {1} is already rolled back everywhere, or was never served there{2}"),
    GONE_IN("{0} {1} is already rolled back in {3}, or was never served there{2}"),
    NO_OTHER_VERSION("no region has served another version of {0} that never failed"),
    NO_OTHER_VERSION_IN("{1} served no other version of {0} that never failed"),
    SERVE_NOTHING(". To serve nothing: {0}"),
    SERVED_WELL(". {0} has served well in {1}; to serve it: {2}"),
    LIFT_QUARANTINE(". If {0} is good after all, lift its quarantine and roll back again"),
    RESTORE_FILES(". Too few regions hold the files of {0}; to return to it, give it an alias, then: althing artifact put FILE"),
    NAME_ANOTHER(". If another version does harm, name it: {0}"),
    GOAL_IS_CONDEMNED("is the version to be taken back"),
    GOAL_QUARANTINED("{0} {1} failed ({2}). It comes back only by a new rollout with a reason and approvals: althing rollout start"
            + " {0} {1} --despite-quarantine --reason TEXT"),
    GOAL_NOT_READY("too few regions have the files of {0} {1}, so it cannot be served. Without --to each region returns to the"
            + " newest version that it served and that never failed"),
    GOAL_HAS_OTHER_CALLERS("{0} {1} has other inputs or outputs than {2}, whose callers could not use it. To serve it all the same, stop the model and roll it out"),
    GOAL_UNTRIED("a rollback goes to a version that has served well, and {1} has in no region. To give it to all users at once:"
            + " althing rollout start {0} {1} --urgent --reason TEXT"),
    ABORT_TOO_LATE("rollout {0} has ended: it is {1}{2}{3}{4}"),
    SERVED_NOWHERE(", and no region is to serve its version"),
    BESIDES("; {0}"),
    STILL_SERVED(". {0} is still served in {1}; leave it unless it does harm there{2}"),
    ALSO_SERVED(". {0} is also served in {1}; leave it unless it does harm there{2}"),
    TAKE_IT_BACK(". To take its version back: {0}"),
    ROLL_BACK_THERE(". To roll it back there: {0}"),
    NO_WAY_BACK(". There is no way back in {0}{1}"),
    NO_QUARANTINE("{0}. That quarantines nothing"),
    JUST_ROLLED_BACK("{0} {1} was rolled back {2} s ago"),
    NAME_IT_TOO(". If {0} does harm, too, name it: {1}"),
    EITHER("{0} or {1}"),
    NAME_ONE(". Name the one that does harm: {0}"),
    NAME_ONE_OF(". Name the one that does harm: {0}, or {1}"),
    CAME_BACK_LAST("users of {0} get {1}, and {2}, which came back last"),
    ONE_IS_QUARANTINED("users of {0} get {1}, and {2}, which is quarantined"),
    ONLY_A_TARGET("users of {0} in {1} get {2}; the latest rollout was of {3}, to which a rollback in {4} may return"),
    NOT_REACHED("users of {0} in {1} get {2}; {3} has not reached them"),
    NOT_SERVED("no region is meant to serve {0}{1}"),
    NOT_SERVED_IN("no region of {2} is meant to serve {0}{1}"),
    AGENT_IS_SILENT(". Agent {0} of {1} is silent and may still serve {2}"),
    NO_FIGURES("give the figures"),
    ALARM_OF_OTHER_VERSION("{0} does not have most users of {1} in {2}"),
    ALARM_CHANGED("the alarm has changed; read it again"),
    REPORTED_BEFORE("this was reported before"),
    NO_REASON_TO_ACCEPT("say why the present state is normal"),
    NO_SUCH_ALARM("{0} has no such alarm; `althing alarm list` shows the open ones"),
    REPLAYED("journal entry {0} of region {1} is in the log already"),
    POINTER_TO_QUARANTINED("{0} {1} is quarantined ({2}), so no alias or stage may lead to it. If it is good after all: althing version"
            + " lift-quarantine {0} {1} --reason TEXT"),
    VOTE_ID_TAKEN("there is already a vote '{0}' already; an id is used once"),
    NOT_SERVING("region {0} does not serve version '{1}'"),
    VOTE_IS_OPEN("rollback vote {0} is open already; vote in it"),
    BELOW_BOUND("does not reach the bound of the region's own policy, {0}"),
    METRIC_NAMED_TWICE("is named twice"),
    EVIDENCE_MALFORMED("needs {0} components and a share of 0 or more"),
    NOBODY_ANALYSES("rollout {0} is {1}, and no region analyses its version. To roll it back: {2}"),
    VOTE_IS_SETTLED("rollback vote {0} is settled: {1}"),
    NO_VOTE("region {0} has no vote in rollback vote {1}"),
    STALE_VOTE("region {0} voted at check {1}; only a later check replaces a vote");
    // @formatter:on

    private final String wording;

    RollbackRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
