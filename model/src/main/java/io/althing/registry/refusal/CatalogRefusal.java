package io.althing.registry.refusal;

/** Refusals about models, versions, files, segments and webhooks. */
public enum CatalogRefusal implements Refusal {
    // @formatter:off
    MODEL_EXISTS("model '{0}' exists already; choose another name"),
    TITLE_UNFIT("must have no control characters, and be the one that the model's name is made from"),
    MODEL_TAG_TOO_LONG("a model's tag has at most {0} characters"),
    TAG_SET_AND_DELETED("is to be set and deleted at once"),
    TAG_KEY_UNFIT("a key must not be empty or have control characters"),
    NO_ARTIFACT_OR_SOURCE("a version needs at least one artifact, or a source"),
    PROMPT_IMMUTABLE("a prompt's version never changes; register a new version"),
    TOO_MANY_VERSION_TAGS("a version has at most {0} tags, with {1} characters in all"),
    ARCHIVING_UNFIT("is only for the stages staging and production"),
    TOO_MANY_TO_ARCHIVE("more than {0} other versions have that stage; archive some of them first"),
    FEATURES_SERVE("{0} {1} needs {2}, and {3} serves it"),
    FEATURES_MAY_RETURN("{0} {1} needs {2}, and {3} may return to it in a rollback"),
    FEATURES_IN_USE("{0}; give a reason to withdraw it all the same"),
    NEGATIVE_SIZE("must be 0 or more bytes"),
    PATH_IS_FOLDER("is a folder; delete it first"),
    FOLDER_IS_FILE("{0} is a file; delete it first"),
    FILE_OF_ANOTHER("'{0}' uploaded {1}, and a token with limits changes only its holder's own files"),
    PATH_RESERVED("the files of versions never change; use a folder other than {0}"),
    PATH_UNFIT("write names joined by /, without . and .., backslashes and control characters"),
    VERSION_EXISTS("version '{0}' of model '{1}' is registered already and immutable; register a new one"),
    VERSION_EXISTED("version '{0}' of model '{1}' was deleted or renamed, and the model's history still names it; choose another name"),
    TAG_KEY_FORM("1 to 128 letters, digits, dots, dashes or underscores"),
    TAG_SPARES_APPROVALS("with this change of the tag {0}, rollouts of {1} would need less approval in {2}; ask an admin to make it"),
    NO_ARTIFACT("a version needs at least one artifact"),
    SCHEMA_INCOMPLETE("name at least one input and one output"),
    NO_SUCH_PARENT("no such version of this model"),
    NO_FILES("version '{0}' has no files in the registry"),
    VERIFIED_ALREADY("region {0} has verified it already"),
    STILL_KEPT("{0}'s policy has it keep {1} {2}, or it holds none of its files"),
    NOT_VERIFIED("{0} {1} is not verified in {2}"),
    NO_REASON_TO_LIFT("say why the version may serve again; it is kept in the audit log"),
    NOT_QUARANTINED("{0} {1} is not quarantined"),
    TOO_HEAVY_TO_ARCHIVE("the other versions of that stage have more than 4 MB of tags; archive some of them first"),
    STILL_TIDYING("the rows of {0} large models that were renamed or deleted are being tidied; try again in a minute"),
    MODEL_IS_FULL("a model has at most {0} {1}; delete some first"),
    TOO_MANY_WEBHOOKS("there are {0} webhooks already; delete one first"),
    BE_DELETED("deleted"),
    BE_RENAMED("renamed"),
    QUARANTINE_HOLDS_FOR_COPY("{0} {1} cannot be deleted: its quarantine also holds for {2} {3}, which has its files; delete that version first"),
    NOTHING_TO_TIDY("no rows of renamed or deleted models are left"),
    VERSION_IN_USE("{0} {1} cannot be {2}: {3}"),
    VERSION_SERVED("it is served in {0}"),
    ROLLBACK_MAY_RETURN("a rollback may return to it in {0}"),
    VERSION_OF_LATEST_ROLLOUT("it is the version of the model's latest rollout, {0}; try again after the next one"),
    ROLLOUT_UNFINISHED("rollout {0} has not ended: althing rollout show {0}"),
    NAME_HAD_ROLLOUTS("a model of this name had rollouts, and their history would be taken for this one's; choose another name"),
    MODEL_IN_USE("{0} cannot be {1}: {2}"),
    MODEL_SERVED("it is served in {0}; stop it first: althing model stop {1} --reason TEXT"),
    STOP_UNCONFIRMED("its stop is not confirmed in {0}"),
    MODEL_FROZEN("{0} cannot be {1} while a freeze names it; to lift that: althing unfreeze {2} --models {0}"),
    REMOVAL_NEEDS_ADMIN("{0} had a rollout, so it can be {1} only by an admin"),
    SEGMENT_EXISTS("{0} has the segment {1} already. To change it, {2}"),
    NESTED_SEGMENT("a segment's model cannot have segments; let the proxy state an attribute that combines both conditions"),
    TOO_MANY_SEGMENTS("a model has at most {0} segments; delete one of `althing segment list {1}`"),
    NO_MODEL_FOR_SEGMENT("there is no model '{0}' for the segment's versions; create it first"),
    SEGMENT_MODEL_SERVED("{0} would get users of {1} without a rollout: {2}"),
    SEGMENT_NEEDS_MODEL("the segment {0} needs it; {1}"),
    DELETE_SEGMENT_FIRST("delete the segment first: althing segment delete {0} {1}"),
    ORIGINAL_QUARANTINED("version '{0}' has the files of {1} {2}, which is quarantined ({3}); give a reason to roll it out"),
    MAIN_MODEL_NOT_SERVED("{0} does not serve {1}, so the segment has no users there; roll {1} out first, or name other regions with --regions"),
    SEGMENT_SCHEMA_DIFFERS("differs from that of {0} {1}, whose callers it would answer in {2}: {3}. Register a version with the same inputs and outputs"),
    TENSOR_NOT_IN_MAIN_MODEL("'{0}' is new (add it to the main model first)"),
    SEGMENT_WORD("use a lower-case letter or digit, then up to 31 of those, dashes or underscores"),
    SEGMENT_NAME_TOO_LONG("MODEL.SEGMENT may have {0} characters; choose a shorter name"),
    NO_SEGMENT_VALUE("give at least one value"),
    SEGMENT_VALUE("use 1 to 64 characters without spaces, commas or ="),
    INPUT_NEW_AND_REQUIRED("input '{0}' is new and required (register it as optional)"),
    MORE_BREAKS("and {0} more"),
    OUTPUT_COMES_BEFORE("output '{0}' is new and comes before '{1}' (export it last)"),
    OUTPUT_TAKES_PREDICTION("output '{0}' is new and would be the prediction instead of '{1}' (give it a name without 'label' or 'class')"),
    TENSOR_GONE("{0} '{1}' is gone"),
    TENSOR_CHANGES("{0} '{1}' changes from {2} to {3}"),
    TENSOR_NO_LONGER_OPTIONAL("{0} '{1}' is no longer optional"),
    TENSOR_BECOMES_OPTIONAL("{0} '{1}' becomes optional, and the stable version cannot answer without it (keep it required)");
    // @formatter:on

    private final String wording;

    CatalogRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
