package io.althing.agent.port;

import io.althing.canary.drift.ReferenceProfile;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.Rehearsal;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Where versions are made ready to serve. Any thread; calls may take minutes. Repeating an installation changes nothing. */
@FunctionalInterface
public interface VersionHost {
    Duration USUAL_LOADING = Duration.ofMinutes(2);

    /** Nothing is wrong but that the version's server has not loaded it yet. */
    final class StillLoading extends IOException {
        private static final long serialVersionUID = 1L;

        public StillLoading(String why, Throwable cause) {
            super(why, cause);
        }
    }

    /**
     * Downloads what is missing, verifies it, loads it and warms it.
     *
     * @throws IOException if that may pass: an artifact is not to be had, or is not what its digest says, a model's server does not answer,
     *         or the machine is too busy
     * @throws ModelLoadException if the version cannot be served, however often it is tried
     */
    void install(ModelVersion version) throws IOException, ModelLoadException;

    /** The same for a version that is about to be judged, and whose crash should meet no other version. */
    default void installCanary(ModelVersion version) throws IOException, ModelLoadException {
        install(version);
    }

    /**
     * Frees an installed version's memory and files once its last request is answered; does nothing if traffic still names it.
     *
     * @throws IOException if files cannot be deleted
     */
    default void release(ModelName model, VersionId version) throws IOException {}

    /**
     * Has an installed version answer recorded requests.
     *
     * @param recording artifact with the requests
     * @throws IOException if it is not to be had now
     * @throws IllegalArgumentException if it holds no recorded requests
     * @throws UnsupportedOperationException if versions cannot be asked here
     */
    default Rehearsal rehearse(ModelVersion version, Sha256 recording) throws IOException {
        throw new UnsupportedOperationException(
                "versions run in a service of the region's own, which this agent cannot ask; remove"
                        + " validation from the policy");
    }

    /**
     * Where somebody else's server runs an installed version, and may have unloaded it; at once.
     *
     * @return a question that blocks, and answers why the server does not have the version now
     */
    default Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        return Optional.empty();
    }

    /** The files from which an installed version was loaded; empty where somebody else loads versions. At once. */
    default Optional<RegisteredFiles> files(ModelName model, VersionId version) {
        return Optional.empty();
    }

    /** What training showed of an installed version, if that came with it; any thread, at once. */
    default Optional<ReferenceProfile> profile(ModelName model, VersionId version) {
        return Optional.empty();
    }

    /** How long a version of the model may fail for a reason that can pass, as while its server loads it. At once. */
    default Duration loading(ModelName model) {
        return USUAL_LOADING;
    }

    /** What is wrong although versions are served, a sentence each. At once. */
    default Stream<String> troubles() {
        return Stream.empty();
    }

    /** Somebody else's service, which loads versions by itself. */
    static VersionHost elsewhere() {
        return _ -> {};
    }
}
