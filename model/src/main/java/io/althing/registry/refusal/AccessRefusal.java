package io.althing.registry.refusal;

/** Refusals about roles, tokens and the cluster's members. */
public enum AccessRefusal implements Refusal {
    // @formatter:off
    TOKEN_IN_USE("this token is in use already; make another one"),
    LEVEL_BY_HANDOVER_ONLY("the feature level changes only when the nodes hand their state over to a new release"),
    FORMED_ALREADY("the cluster is formed already; its genesis cannot change"),
    TIME_BACKWARDS("time does not run backwards"),
    REGION_WITHOUT_KEY("a region without a key could say nothing any more; give one, or two while one follows the other"),
    TOKEN_REVOKED("this token was revoked for good; make another one"),
    TOKEN_UNKNOWN("no one here holds this token; check that it is one of this cluster's and was not revoked"),
    NO_HOLDER("say whose token it is, by a pseudonymous id"),
    HOLDER_KIND("only persons and services get tokens here; agents and nodes have theirs in files of their machine"),
    ROLE_NOT_GIVEN("a token gives the roles {0}, or none to read"),
    EXPIRED_ALREADY("that is in the past"),
    EXPIRES_TOO_LATE("choose a time before the year 10000, or none"),
    BEYOND_LIMITS("the roles of '{0}' hold for {1} only{2}"),
    ALL_MODELS("all models"),
    MODELS_EVERYWHERE("{0}"),
    MODELS_IN_REGIONS("{0} in {1}"),
    SEGMENT_NEEDS_ROLES("; this segment needs roles for {0} in every region"),
    SEGMENT_NEEDS_BOTH("; {0} answers users of {1}, so it needs roles for both"),
    FREEZE_WITHIN_LIMITS("; they can begin and lift only a freeze whose --models and --regions are within that"),
    ROLLOUT_INCLUDES("; rollout {0} includes {1}{2}"),
    FOR_EVERY_REGION("; this is for every region. To do it in yours, add {0}"),
    TAKE_BACK_IN_OWN(". To take the version back in your regions: althing rollback {0} {1} {2} --reason TEXT"),
    AN_ADMIN("an admin"),
    AN_OPERATOR("an operator"),
    AN_APPROVER("an approver"),
    THE_CONTROLLER("the controller"),
    A_NODE("a node"),
    THE_REGION("the region itself"),
    ONLY_THAT_REGION("region {0} itself"),
    ROLE_LACKING("only {0} may do this; '{1}' is not; use a token with that role");
    // @formatter:on

    private final String wording;

    AccessRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
