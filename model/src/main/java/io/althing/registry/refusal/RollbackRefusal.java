package io.althing.registry.refusal;

/** Refusals about rollbacks, their votes, and alarms. */
public enum RollbackRefusal implements Refusal {
    NO_VOTE_WHILE_ABSENT("region {0} is marked absent and has no vote");

    private final String wording;

    RollbackRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
