package io.althing.registry.refusal;

/** Refusals about rollouts, approvals and freezes. */
public enum RolloutRefusal implements Refusal {
    NO_POLICY_YET("no rollout begins before the regions have agreed on their first policies{0}{1}");

    private final String wording;

    RolloutRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
