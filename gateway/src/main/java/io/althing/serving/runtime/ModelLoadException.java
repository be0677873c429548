package io.althing.serving.runtime;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.InferenceException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A version could not be made ready to serve. The message names it, says why, and what to do. */
public final class ModelLoadException extends Exception {
    private static final long serialVersionUID = 1L;

    private enum Outlook {
        LASTING, UNFIT_EXAMPLES, PASSING, LOADING
    }

    private final String why;
    private final Outlook outlook;

    /** @param why a clause without a full stop, remedy included */
    public ModelLoadException(ModelName model, VersionId version, String why) {
        this(model, version, why, null);
    }

    /** @param why a clause without a full stop, remedy included */
    public ModelLoadException(ModelName model, VersionId version, String why, @Nullable Throwable cause) {
        this(model, version, why, Outlook.LASTING, cause);
    }

    private ModelLoadException(ModelName model, VersionId version, String why, Outlook outlook,
            @Nullable Throwable cause) {
        super("version '" + version + "' of model '" + model + "' cannot be served: " + told(why, outlook),
                cause);
        this.why = why;
        this.outlook = outlook;
    }

    /** The examples are at fault, not the model. */
    public static ModelLoadException unfitExamples(ModelName model, VersionId version, String why,
            @Nullable Throwable cause) {
        return new ModelLoadException(model, version, why, Outlook.UNFIT_EXAMPLES, cause);
    }

    /** A failure that may pass by itself, as where a server does not answer or the machine is busy. */
    public static ModelLoadException forNow(ModelName model, VersionId version, String why, @Nullable Throwable cause) {
        return new ModelLoadException(model, version, why, Outlook.PASSING, cause);
    }

    /** Its server says that it is loading the version. */
    public static ModelLoadException loading(ModelName model, VersionId version, String why,
            @Nullable Throwable cause) {
        return new ModelLoadException(model, version, why, Outlook.LOADING, cause);
    }

    /** Its server says that it is loading the version. */
    public static ModelLoadException loading(ModelName model, VersionId version, String why) {
        return loading(model, version, why, null);
    }

    /** What a version's first questions came to. */
    public static ModelLoadException unanswered(ModelName model, VersionId version, InferenceException e) {
        Outlook outlook = switch (e.fault()) {
            case REQUEST, MODEL -> Outlook.LASTING;
            case LATE, UPSTREAM, AWAY, BUSY -> Outlook.PASSING;
        };
        String remedy = e.fault() == InferenceException.Fault.LATE
                ? "; make it faster, or let callers wait longer (gateway.timeoutSeconds in the agent's configuration)"
                : "";
        return new ModelLoadException(model, version, "it loads but gives no answer: " + e.getMessage() + remedy,
                outlook, e);
    }

    /** Whether the same version fails again whenever it is tried. */
    public boolean lasting() {
        return outlook == Outlook.LASTING || outlook == Outlook.UNFIT_EXAMPLES;
    }

    /** What is wrong with the examples, if they are at fault and not the model. */
    public Optional<String> ofExamples() {
        return Optional.of(why).filter(_ -> outlook == Outlook.UNFIT_EXAMPLES);
    }

    /** Whether nothing is wrong but that the version is not loaded yet. */
    public boolean isLoading() {
        return outlook == Outlook.LOADING;
    }

    /** The reason alone, a clause without a full stop, remedy included; the same for the same cause. */
    public String why() {
        return told(why, outlook);
    }

    private static String told(String why, Outlook outlook) {
        return (outlook == Outlook.UNFIT_EXAMPLES ? "its examples cannot be compared: " : "") + why;
    }
}
