package io.althing.serving.backend;

import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.Role;
import io.althing.serving.runtime.WantedVersion;
import java.time.Duration;

/** Loads versions into one backend. Runners of equal backends are equal. Safe for use by several threads. */
public interface Runner {
    /**
     * Loads a version, checks it and asks it until it is warm; may block for minutes.
     *
     * @throws ModelLoadException if it cannot be served; nothing stays behind
     */
    LoadedModel load(WantedVersion wanted) throws ModelLoadException;

    /** The same for a version that is about to get that role. */
    default LoadedModel load(WantedVersion wanted, Role role) throws ModelLoadException {
        return load(wanted);
    }

    /** Whether it must be told which of a version's files is the model. */
    boolean needsFile();

    /** Has a runtime load the version's file. */
    record OfFiles(ModelRuntime runtime, Duration timeout) implements Runner {
        @Override
        public LoadedModel load(WantedVersion wanted) throws ModelLoadException {
            return load(wanted, Role.RESERVE);
        }

        @Override
        public LoadedModel load(WantedVersion wanted, Role role) throws ModelLoadException {
            if (wanted.file().isEmpty()) {
                throw new ModelLoadException(wanted.model(), wanted.version(),
                        "it has no file that the agent could run;"
                                + " name its server in `backends` of the agent's configuration");
            }
            return Loading.checked(runtime.load(wanted, role), wanted, wanted.examples(), timeout);
        }

        @Override
        public boolean needsFile() {
            return runtime.needsFile();
        }
    }
}
