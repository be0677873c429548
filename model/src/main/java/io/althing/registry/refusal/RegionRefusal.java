package io.althing.registry.refusal;

/** Refusals about regions, their agents and their reports. */
public enum RegionRefusal implements Refusal {
    NO_REGION_KEY("a region without a key could say nothing any more; give one, or two while one follows the other");

    private final String wording;

    RegionRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
