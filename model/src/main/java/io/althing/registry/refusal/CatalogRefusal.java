package io.althing.registry.refusal;

/** Refusals about models, versions, files, segments and webhooks. */
public enum CatalogRefusal implements Refusal {
    MODEL_EXISTS("model '{0}' exists already; choose another name");

    private final String wording;

    CatalogRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
