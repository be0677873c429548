package io.althing.registry.refusal;

/** Refusals about roles, tokens and the cluster's members. */
public enum AccessRefusal implements Refusal {
    TOKEN_IN_USE("this token is in use already; make another one");

    private final String wording;

    AccessRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
