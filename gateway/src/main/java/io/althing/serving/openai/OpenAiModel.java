package io.althing.serving.openai;

import io.althing.registry.values.VersionId;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.upstream.Remote;
import io.althing.serving.upstream.Upstream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A version at a server of OpenAI's API.
 *
 * @param tried the first operation that it answered; embeddings only if it does not chat
 * @param compatible the versions whose embeddings fit one index with its own, as its owner says
 */
record OpenAiModel(VersionId version, ModelServer server, Preset preset, OpenAiSettings settings, Measures measures,
        Operation tried, Set<String> compatible, Optional<Transcript> transcript) implements Remote {
    /** The version's tag that lists {@link #compatible}, with commas. */
    static final String COMPATIBLE = "embeddings.compatible";

    @Override
    public Upstream upstream() {
        return server.upstream();
    }

    @Override
    public Optional<String> missing() {
        return upstream().endpoint().process().missing().or(() -> {
            try {
                server.name(Optional.of(preset.model()));
                return Optional.empty();
            } catch (ModelLoadException e) {
                return Optional.of(e.why());
            }
        });
    }

    @Override
    public Optional<String> unmixable(Remote canary) {
        return canary instanceof OpenAiModel other && tried == Operation.EMBEDDINGS && !sharesIndexWith(other)
                ? Optional
                        .of("embeddings of two versions do not fit one index, so users cannot be divided between them."
                                + " Compare them in a mirror step and then give all users the version, or tag "
                                + other.version
                                + " with " + COMPATIBLE + "=" + version + " if they do fit")
                : Optional.empty();
    }

    boolean sharesIndexWith(OpenAiModel other) {
        return version.equals(other.version) || compatible.contains(other.version.value())
                || other.compatible.contains(version.value());
    }

    @Override
    public ModelSchema schema() {
        return ModelSchema.UNKNOWN;
    }

    @Override
    public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
        throw new InferenceException(InferenceException.Fault.REQUEST,
                "this model takes no tensors; ask it by OpenAI's API, such as /v1/chat/completions");
    }

    /** It has answered when it was connected. */
    @Override
    public void warm(ModelSchema declared, Duration patience) {}

    @Override
    public boolean restarting() {
        return upstream().endpoint().process().restarting();
    }

    @Override
    public void close() {
        transcript.ifPresent(Transcript::close);
        upstream().endpoint().process().close();
    }
}
