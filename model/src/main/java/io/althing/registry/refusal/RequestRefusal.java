package io.althing.registry.refusal;

/** Refusals that any command may meet. */
public enum RequestRefusal implements Refusal {
    // @formatter:off
    NO_SUCH("there is no {0} '{1}'"),
    NO_REASON("say why; it is kept in the audit log"),
    BAD_SIGNATURE("the {0} is not signed with the key registered for region {1}; check the agent's key file"),
    STALE_REVISION("{0} '{1}' is at revision {2}, not {3}; read it again and repeat with If-Match: \"{2}\""),
    REVISION_REQUIRED("this act needs If-Match with the revision you saw; {0} '{1}' is at \"{2}\""),
    NOT_FORMED("the cluster has not been formed yet; wait until every seed has started"),
    TOO_MANY_CHARACTERS("at most {0} characters"),
    TOO_MANY_VALUES("the whole request has at most {0} values"),
    WHOLE_NUMBER_TOO_LARGE("must be a whole number of at most {0}"),
    TIME_OUT_OF_RANGE("must be a time between the years 1970 and 9999"),
    TOO_MANY_BYTES("at most {0} bytes"),
    TOO_MANY_ITEMS("at most {0} items"),
    HALF_A_CHARACTER("holds half a character (an unpaired surrogate)"),
    NUMBER_TOO_LONG("must be a number of few digits, such as 0.05"),
    NUMBER_TOO_LARGE("must be a number of at most {0}"),
    UNREADABLE("the registry cannot read this request; nothing was changed"),
    REQUEST_ID_REUSED("request id '{0}' was used for another request; choose a new one"),
    IMPOSSIBLE("the registry cannot carry out this request; nothing was changed. Please report it: the log of each node says why"),
    ENTRY_TOO_LONG("its audit entry would have {0} bytes; at most {1} fit, so shorten texts or lists");
    // @formatter:on

    private final String wording;

    RequestRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
