package io.althing.registry.refusal;

/** Refusals about policies and their fields. */
public enum PolicyRefusal implements Refusal {
    // @formatter:off
    GIVEN_TWICE("is given twice; keep one of them"),
    EMPTY_WAVE("name the regions of each wave"),
    IN_TWO_WAVES("is listed in two waves; name each region once"),
    IN_NO_WAVE("is listed in no wave, so no version would ever reach it"),
    TOO_MANY_UNTRUSTED("of {0} regions at most {1} may lie, or nobody would be left to decide"),
    NO_VOTES("a vote without any region's vote can never be decided"),
    QUORUM_UNREACHABLE("can never be met; all regions together have {0} votes"),
    REQUIRED_GOES_LATER("goes in a later wave than {0}, so neither could ever start"),
    REQUIRED_GOES_IN_LOCKSTEP("goes in the same wave as {0}, and in lockstep each would wait for the other; put it in an earlier wave"),
    REQUIRES_IN_A_CIRCLE("waits for itself in a circle; remove one of the requirements"),
    UNKNOWN_REGION("there is no such region"),
    OUT_OF_RANGE("must be from {0} to {1}"),
    TOO_MANY_DIGITS("must have at most {0} digits"),
    SECOND_METRIC("names a second metric; give each its own name"),
    DIFFERENT_LABEL_WINDOWS("their labelWindows must all be the same: a request is judged once, when all its labels had time to come"),
    ONLY_DRY_RUNS("are all dry runs, so nothing would decide; let one of them count"),
    METRIC_NAME("must be a lower-case letter, then up to 63 lower-case letters, digits or _"),
    COUNTED_METRIC("must be rate, for {0} is counted; give another metric another name"),
    MEASURED_METRIC("must be quantile or mean, for latency is measured; give another metric another name"),
    ONLY_FOR_QUANTILES("is for kind quantile; remove it"),
    NO_QUANTILE("quantile is missing; add it"),
    ONLY_FOR_MEANS("is for kind mean; remove it"),
    NO_CAP("is missing; larger values count as the cap, so that one of them cannot decide: add it, for example what one"
            + " request of two hundred exceeds"),
    SLO_OF_NO_RATE("slo is for rates; remove it or use kind rate"),
    NO_LABEL_WINDOW("is missing; say how old a request must be for its label to count, for example 10m"),
    NEEDLESS_LABEL_WINDOW("is for metrics that need labels or come later; remove it"),
    BOUNDARIES_OVERLAP("must tolerate more harm than rollbackBeyond; else one version could fail and pass at once"),
    ODDS_OF_NO_RATE("{0}.oddsRatio is for rates; use ratio"),
    ABSOLUTE_QUANTILE("{0}.absolute does not fit a quantile; use ratio"),
    RELATIVE_TOO_LARGE("{0}.relative must be below 1 when less is worse"),
    MODEL_PATTERN("must be a model's name, or the beginning of one and *, for example fraud-*"),
    ONE_STEP_ONLY("{0} has the one step setWeight: 100; use canary for other steps"),
    BEGINS_WITH_MIRROR("{0} begins with mirrored requests; use canary for other steps"),
    BEGINS_WITH_EXPLORE("{0} begins with a floor and a ceiling; use canary for other steps"),
    LATE_MIRROR("comes after callers got answers of the canary; put it first"),
    MIRROR_SHARE("must be above 0 and below 100; the others are what the copies are compared with"),
    WEIGHTS_MUST_RISE("weights must rise, from above 0 to 100"),
    FIRST_STEP("must begin with setWeight or mirror"),
    LAST_STEP("the last step must be setWeight: 100"),
    FLOOR_AND_CEILING("floor and ceiling must lie between 0 and 100, the floor first"),
    EXPLORED_METRIC("must be the name of a metric of this policy's analysis with kind rate"),
    REQUIRES_ITSELF("names the region itself; remove it"),
    REGION_TWICE("name each region once"),
    SCHEDULE_FORM("must have five fields as cron has them: minute, hour, day of the month, month, day of the week; \"0 18 * *"
            + " 5\" is every Friday at 18:00. A range ascends, so write fri-sun as 5-7"),
    SCHEDULE_NEVER_COMES("never comes; check day and month"),
    VALIDATED_METRIC("must be accuracy, error_rate or a latency such as latency_p95"),
    SHARE_BOUND("must be from 0 to 1"),
    LATENCY_BOUND("must be 0ms or more"),
    NO_REQUIREMENT("is missing; say what the version must show, for example accuracy: \">= 0.9\""),
    HEADER_TAKEN("has another meaning; use a header of your own"),
    HEADER_NAME("is no name of an HTTP header"),
    NO_HEADER_VALUE("is empty, so every caller would count; name a value"),
    SIGNAL_NAMES("must be drift, anomaly, earlyWarning or risk, each once"),
    SHORTER_THAN_PAUSES("is shorter than the steps' pauses, {0} in all, so the analysis would end before them; make it longer"),
    SHARES_MUST_FALL("shares must fall, from below 100 to 0"),
    SHARES_END_WITH_ZERO("must end with 0"),
    NO_SELECTOR("must name models or tags; only the first policy of a file is for all"),
    FIRST_POLICY_HAS_SELECTOR("the first policy of a file is for all models; remove its selector, or put a policy without one before it"),
    NO_GLOBAL_POLICY("no global policy; an administrator proposes global.yaml"),
    POLICY_LEFT_OUT("{0}'s policy is left out: {1}"),
    NO_POLICY_FILE("no policy file from {0}"),
    NO_FIRST_GLOBAL_POLICY("no rollout begins before the regions have agreed on their first policies: {0}. To propose it: althing policy"
            + " propose global.yaml"),
    NO_FIRST_AGREEMENT("no rollout begins before the regions have agreed on their first policies: {0}. Each region's agent proposes"
            + " its file and votes. To see why one does not: althing policy show"),
    REGIONS_ARE_VOTING("they are voting"),
    FILE_CUT_OFF("it needs fewer approvals than the file before because a part is missing, as in a copy that was cut off. Copy"
            + " it again. If the part is meant to be gone, end the file with a line of three dots (...)"),
    MORE_FAULTS("{0} (and {1} more faults)"),
    SIGNED_FOR_OTHER_REVISION("this file was signed to replace revision {0} of region {1}'s policy, which is at {2}; sign it again for that"),
    REGION_FILE_UNCHANGED("region {0} has proposed this very file already"),
    GLOBAL_FILE_UNCHANGED("this very file has been proposed already"),
    CANDIDATE_OPEN("candidate policy set {0} is being voted on"),
    NOT_THE_NEXT_POLICY_SET("the next policy set is {0}"),
    NO_POLICY_CHANGED("no policy was changed, or those that were are left out"),
    NO_SUCH_CANDIDATE("candidate {0} (try {1}) is not being voted on"),
    ABSENT_FROM_POLICY_VOTE("region {0} is marked absent and has no vote"),
    VOTED_ON_CANDIDATE("region {0} has voted on this candidate already"),
    OBJECTIONS_UNFIT("a yes has none, a no names at least one"),
    OBJECTION_TO_UNCHANGED("name another region whose policy the candidate changes: {0}");
    // @formatter:on

    private final String wording;

    PolicyRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
