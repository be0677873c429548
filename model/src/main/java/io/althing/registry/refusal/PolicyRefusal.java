package io.althing.registry.refusal;

/** Refusals about policies and their fields. */
public enum PolicyRefusal implements Refusal {
    GIVEN_TWICE("is given twice; keep one of them");

    private final String wording;

    PolicyRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
