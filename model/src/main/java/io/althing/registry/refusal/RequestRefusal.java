package io.althing.registry.refusal;

/** Refusals that any command may meet. */
public enum RequestRefusal implements Refusal {
    NO_SUCH("there is no {0} '{1}'"), NO_REASON("say why; it is kept in the audit log"), BAD_SIGNATURE(
            "the {0} is not signed with the key registered for region {1}; check the agent's key file"), STALE_REVISION(
                    "{0} '{1}' is at revision {2}, not {3}; read it again and repeat with If-Match: \"{2}\""), REVISION_REQUIRED(
                            "this act needs If-Match with the revision you saw; {0} '{1}' is at \"{2}\""), NOT_FORMED(
                                    "the cluster has not been formed yet; wait until every seed has started");

    private final String wording;

    RequestRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
