package io.althing.registry.refusal;

/** Refusals about rollouts, approvals and freezes. */
public enum RolloutRefusal implements Refusal {
    // @formatter:off
    NO_POLICY_YET("no rollout begins before the regions have agreed on their first policies{0}{1}"),
    IN_STATE("rollout {0} is {1}"),
    APPROVER_ROLE("the regions' policies want the approval of people with the role {0}"),
    OWN_REQUEST("whoever requests a rollout cannot approve it, nor can anybody in their name; ask another approver"),
    APPROVED_BEFORE("{0} approved it already; another person must"),
    END_IT_FIRST("{0}. End this rollout first: althing rollout abort {1}"),
    NO_REASON_TO_REJECT("say why the rollout is rejected; it is kept in the audit log"),
    NEEDS_FEATURES("{0} {1} needs the feature set {2}, which is not served in {3}. Once the feature store serves it there:"
            + " althing features serve {2} --regions {4}"),
    NEEDS_COMPONENT("{0} {1} needs the component {2} {3}, which is not the stable version of most users in {4}{5}"),
    NEEDS_BASE("{0} {1} is a micro-version, and {2} could not return to its base {3}, which has failed, was stopped or was"
            + " never served there. Register it as a full version, or first: {4}"),
    START_COMMAND("althing rollout start {0} {1} --regions {2}"),
    BEGIN_ELSEWHERE(". To begin elsewhere, request this rollout with --regions {0}"),
    AWAIT_COMPONENT(". First wait for the end of its rollout: althing rollout watch {0} --until-monitored{1}"),
    COMPONENT_LEFT_OUT(". That one leaves out {0}, so then: {1}"),
    COMPONENT_QUARANTINED(". It is quarantined: use a version that does not need it, by a rollback or a rollout"),
    SERVE_COMPONENT(". To serve it there: {0}"),
    COMPONENT_TWICE("a region has one stable version of a model, so name other models than {0}, each once"),
    UNKNOWN_COMPONENT("no such version; register it first"),
    UNKNOWN_BASE("no such version of this model"),
    BASE_IS_MICRO("is a micro-version itself; name {0} as the base and {1} as the parent"),
    FOREIGN_COMPONENT("the component {0} could no longer be deleted, and the token of '{1}' is not for {2}; use a token for both models"),
    USED_AS_COMPONENT("it is a component of {0} {1}; first delete all that this lists: althing version list --component {2}"),
    USED_AS_BASE("it is the base of {0}; first delete all that this lists: althing version list {1} --base {2}"),
    MODEL_IS_COMPONENT("it is a component of {0} {1}; delete that version first"),
    FINDING_TWICE("{0} has reported this already; a finding counts once in a rollout"),
    FINDING_UNTIMELY("rollout {0} is {1} and {2} is {3}"),
    NO_REACTION("{0}'s policy has no reaction to {1}"),
    NOT_PASSED("{0} has not passed its present step"),
    MORE_TIME_GIVEN("{0} has reported this already, and a person has given its analysis more time"),
    PAUSED_OTHERWISE("rollout {0} is paused for another reason ({1}); report this again once it goes on, since a person decides on it"),
    NO_SUCH_FREEZE("there is no freeze '{0}', or it has ended; see `althing freeze --list`"),
    FREEZE_ID_TAKEN("a freeze has this id already"),
    FREEZE_END("choose a time after {0}, at most {1} days ahead"),
    NO_REASON_TO_FREEZE("say why; everybody whose rollout waits reads it"),
    TOO_MANY_FREEZES("there are {0} freezes; lift one, and name several models in one freeze"),
    FREEZE_OF_UNKNOWN_REGION("there is no region '{0}'; this cluster has {1}"),
    NO_NAME_BEGINS_SO("no name begins so; `althing model list` shows the names"),
    GIVE_MODELS_NAME("give a model's name, or the beginning of names and *"),
    FREEZE_OF_UNKNOWN_MODEL("there is no model '{0}'; {1}"),
    TOO_MANY_EXCEPTIONS("a freeze has at most {0} exceptions"),
    LIFTED_ALREADY(" is already lifted for {0}"),
    NOT_FROZEN_FOR(" is not for {0}, but for {1}"),
    OF_FREEZE("freeze {0}{1}"),
    ENDS_FROZEN_MONITORING("this rollout would end the monitoring of {0}, but {1}. If {0} should not become the stable version, first:"
            + " althing rollout abort {2} --reason TEXT"),
    ALIAS_IS_GOVERNED("the alias {0} follows what the regions serve, by the tag {1}. To move it: althing rollout start {2} VERSION,"
            + " or althing rollback {2} --reason TEXT"),
    GOVERNED_ALIAS_NAME("name one alias, such as champion; MLflow reserves latest and v1, v2, …"),
    GOVERNED_TAG_NEEDS_ADMIN("without the tag {0}, the alias {1} of {2} could be moved without a rollout; ask an admin to change it"),
    VERSION_QUARANTINED("version '{0}' is quarantined ({1}). To bring it to users all the same, give --despite-quarantine and a reason"),
    REACHES_ALL("; every region could serve {0} again"),
    VOTE_REACHES("; the vote could take {0} from {1}. Ask somebody whose roles hold there, or end the rollout: althing rollout abort {2}"),
    TAG_REACHES("; by the tag {0} {1} chooses the policy for a model"),
    A_WATCH("the watch over the users of {0} after rollout {1}"),
    A_ROLLOUT("rollout {0}, which is {1} in {2}"),
    ROLLOUT_REACHES("; a new rollout would end {0}. Wait until it has ended, or ask somebody whose roles hold there"),
    TOO_MANY_ROLLOUTS("{0} in flight and global.yaml allows {1}{2}; wait for one of `althing rollout list --active`, or raise"
            + " maxConcurrentRollouts{3}{4}"),
    ONE_ROLLOUT("{0} rollout is"),
    SOME_ROLLOUTS("{0} rollouts are"),
    FROZEN_ONES_COUNT(". Frozen ones count, except for {0} that have taken no step; to make room: althing rollout abort ID --reason"
            + " TEXT. If regions have promoted it and should keep it, instead: althing rollback MODEL VERSION --regions"
            + " ALL_OTHERS --reason TEXT, and resume it if it is paused"),
    PAUSED_ONES(". Paused rollouts wait for a person: {0}"),
    QUEUED_ONES(", so {0} must end first; those of {1} have not begun"),
    ALSO_TAKES(". That also takes {0} from {1}{2}"),
    KEEP_BY_RESUME("; to keep it there: althing rollout resume {0}"),
    END_ELSEWHERE("; to end it only in the other regions: {0}{1}"),
    THEN_RESUME(", then: althing rollout resume {0}"),
    NO_FIRST_POLICIES("the regions have not agreed on their first policies yet: {0}"),
    FIRST_POLICIES_IN_VOTE("the regions have not agreed on their first policies yet; they are voting"),
    STILL_MONITORED("{0}'s policy requires that {1} has monitored {2} first; wait until it has, since this rollout would end that:"
            + " althing rollout watch {3} --until-monitored"),
    REQUIRES_SERVED("{0}'s policy requires that {1} serves {2} first; {3}"),
    REQUIRES_MONITORED("{0}'s policy requires that {1} has monitored {2} first; {3}"),
    ADD_REGION("add {0} to the regions"),
    RELEASE_REGION("it is on hold: althing region release {0}"),
    NONE_CAN_BEGIN("no region of this rollout can begin{0}"),
    OF_REGION(" ({0}: {1})"),
    NOTHING_TO_COMPARE("no region of rollout {0} serves {1} any more, so nothing can be compared with {2}. Request it again: althing"
            + " rollout abort {0}"),
    FORMER_IN_VOTE("the regions vote on a rollback of {0}; wait for the result, or end its rollout: althing rollout abort {1}"),
    IN_FLIGHT("rollout {0} of model '{1}' has not ended; wait, or end it: althing rollout abort {0}{2}"),
    UNKNOWN_OR_ABSENT("no such region, or it is marked absent"),
    ONLY_AN_ADDRESS("the registry has only the address of its files, so no region can serve it; register a version with its files,"
            + " or as a reference"),
    NO_SIGNATURE("its inputs and outputs are not known; register a version with a signature"),
    TOO_MANY_VERSIONS_APART("{0}'s policy allows {1} other versions of {2} at once; regions outside this rollout serve {3}. Include more regions"),
    ROLLOUT_ID_TAKEN("a rollout has this id already"),
    FILES_LOST("no region holds the files of version '{0}' any more; upload them again: althing artifact put FILE"),
    TOO_FEW_HOLDERS("version '{0}' is verified in {1} only; it is ready once regions forming a majority hold its artifacts"),
    PROMOTE_INSTEAD("rollout {0} brings {1} already. To give it to all users at once: althing rollout promote {0} --full --reason TEXT"),
    ONCE_MONITORED(", or will be when its monitoring ends: althing rollout watch {0} --until-monitored"),
    ALREADY_STABLE("version '{0}' is the stable one in {1} already{2}"),
    BREAKS_CALLERS("differs from that of '{0}', which {1} serves: {2}. {3}"),
    RETURN_BY_ROLLBACK("To return to {0}: althing rollback {1} {2} --to {0} --reason TEXT"),
    FORK_THE_MODEL("To serve both while callers move over: althing model fork {0} {1} NEW_NAME"),
    OTHER_STEP("the next step of {0} is {1}"),
    NOT_AT_STEP("region {0} is {1} at step {2}, not in canary at step {3}"),
    STALE_CHECK("check {0} is not later than check {1}, which was reported before"),
    PASSED_BEFORE("region {0} has reported before that step {1} passed"),
    NO_STEPS_BEFORE_APPROVAL("rollout {0} has no steps to take before it is approved: althing rollout approve {0}"),
    HAS_ENDED("rollout {0} has ended: it is {1}"),
    NO_REASON_TO_PASS_WINDOW("say why the rollout goes on outside the windows that its regions' policies allow"),
    NOBODY_WAITS("no region of rollout {0} waits for a person{1}"),
    WAIT_FOR_EACH_OTHER("{0}'s policy requires {1}, which waits for it by the global policy's waves. Change one of the two, or begin"
            + " there: althing rollout start {2} {3} --regions {1}"),
    NO_REASON_FOR_URGENCY("say why all users must get the version at once; it is kept in the audit log"),
    FIX_OTHERS_FIRST("To fix the other regions first, add --regions {0}. "),
    LEAVE_AT_ONCE("{0}To leave a bad version at once: althing rollback {1} --reason TEXT"),
    URGENCY_FORBIDDEN("the policy of {0} allows no urgent rollout (spec.gates.allowUrgent). {1}"),
    URGENT_ALREADY(", and is urgent already: althing rollout approve {0}"),
    REQUEST_AS_URGENT(". So that one approval suffices, abort it and request it again: althing rollout start {0} {1} --urgent --reason TEXT"),
    AWAITS_APPROVAL("rollout {0} waits for approval{1}"),
    NO_STEPS_LEFT("rollout {0} is {1}, and has no steps left"),
    FULL_PROMOTION_REQUESTED("the full promotion of rollout {0} is requested already, and {1}"),
    WAY_OUT("To {0}"),
    NO_REASON_TO_REJECT_URGENCY("say why the full promotion is rejected; it is kept in the audit log");
    // @formatter:on

    private final String wording;

    RolloutRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
