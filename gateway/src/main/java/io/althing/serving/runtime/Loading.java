package io.althing.serving.runtime;

import io.althing.serving.oip.InferenceException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The checks that a version passes before it gets traffic. */
public final class Loading {
    /** How long a version may take for an answer unless the configuration says otherwise. */
    public static final Duration USUAL_DEADLINE = Duration.ofSeconds(10);

    private Loading() {}

    /** Loads a version, compares it with what was declared and with the examples, if there are any, and asks it until it is warm. */
    public static LoadedModel ready(ModelRuntime runtime, WantedVersion wanted, Optional<Path> examples,
            Duration patience)
            throws ModelLoadException {
        return checked(runtime.load(wanted.model(), wanted.version(), wanted.artifact(), wanted.declared()), wanted,
                examples, patience);
    }

    /** As {@link #ready}, for a version that is loaded. It is closed if it fails. */
    public static LoadedModel checked(LoadedModel loaded, WantedVersion wanted, Optional<Path> examples,
            Duration patience) throws ModelLoadException {
        try {
            List<String> differences = loaded.schema().differencesFrom(wanted.declared());
            if (!differences.isEmpty()) {
                throw new ModelLoadException(wanted.model(), wanted.version(), "its ioSchema is not that of its model: "
                        + String.join("; ", differences) + ". Register a new version with the model's own tensors");
            }
            Optional<String> needed = OptionalInputs.fault(loaded, wanted.declared(), patience);
            if (needed.isPresent()) {
                throw new ModelLoadException(wanted.model(), wanted.version(), needed.get());
            }
            loaded.warm(wanted.declared(), patience);
            if (examples.isPresent()) {
                compare(loaded, wanted, examples.get());
            }
        } catch (ModelLoadException | Error e) {
            loaded.close();
            throw e;
        } catch (InferenceException e) {
            loaded.close();
            throw ModelLoadException.unanswered(wanted.model(), wanted.version(), e);
        } catch (RuntimeException e) {
            loaded.close();
            throw new ModelLoadException(wanted.model(), wanted.version(),
                    "it loads but gives no answer: " + e.getMessage(), e);
        }
        return loaded;
    }

    private static void compare(LoadedModel loaded, WantedVersion wanted, Path examples)
            throws ModelLoadException, InferenceException {
        try {
            Optional<String> difference = Examples.difference(loaded, examples, System::nanoTime);
            if (difference.isPresent()) {
                VectorizerFaults faults = VectorizerFaults.of(wanted.artifact());
                throw new ModelLoadException(wanted.model(), wanted.version(), difference.get()
                        + faults.misread().map(why -> ". A likely cause: " + why).orElse("") + faults.unseen());
            }
        } catch (IllegalArgumentException e) {
            throw ModelLoadException.unfitExamples(wanted.model(), wanted.version(), String.valueOf(e.getMessage()), e);
        } catch (InferenceException e) {
            if (e.fault() != InferenceException.Fault.REQUEST) {
                throw e;
            }
            throw ModelLoadException.unfitExamples(wanted.model(), wanted.version(), String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw ModelLoadException.forNow(wanted.model(), wanted.version(), "its examples cannot be read: " + e, e);
        }
    }
}
