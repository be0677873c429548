package io.althing.serving.runtime;

import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** A version ready to be asked. All methods but {@link #close} may be called by several threads at once. */
public interface LoadedModel extends AutoCloseable {
    /** The patience with a question for which nobody waits. */
    Duration UNHURRIED = Duration.ofMinutes(1);

    /** What it reads and writes. */
    ModelSchema schema();

    /**
     * Answers a question; blocks the calling thread.
     *
     * @param patience how long an answer is of use; then the model is stopped as soon as it can be
     * @return the tensors asked for, in the order asked, or all in the order of the schema
     * @throws InferenceException if there is no answer
     * @throws IllegalStateException if the handle is closed
     */
    List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException;

    /**
     * As {@link #infer(InferRequest, Duration)}.
     *
     * @param waited told, perhaps several times, how many nanoseconds of it are not the version's own, as while it is loaded
     */
    default List<Tensor> infer(InferRequest request, Duration patience, LongConsumer waited) throws InferenceException {
        return infer(request, patience);
    }

    /** Answers a question for which nobody waits. */
    default List<Tensor> infer(InferRequest request) throws InferenceException {
        return infer(request, UNHURRIED);
    }

    /** A question that it has answered; empty if nobody knows one. */
    default Optional<InferRequest> answered() {
        return Optional.empty();
    }

    /**
     * Makes the first real request as fast as the later ones, by asking a few times.
     *
     * @param declared tells lengths that the schema leaves open
     * @param patience how long a caller is kept waiting
     * @throws InferenceException if the version does not answer, or never in time
     */
    default void warm(ModelSchema declared, Duration patience) throws InferenceException {
        WarmUp.run(this, declared, Trial.Known.NOTHING, patience);
    }

    /** Whose mistake it is if an answer cannot be used. */
    default InferenceException.Fault blame() {
        return InferenceException.Fault.MODEL;
    }

    /** Whether its process ended after it had run well, and starts again: what is asked meanwhile says nothing of the version. */
    default boolean restarting() {
        return false;
    }

    /** Whether questions wait until it is loaded again, for no fault of its own. */
    default boolean loading() {
        return false;
    }

    /** Why the process that the agent starts for it does not run; empty if it does, or there is none. */
    default Optional<String> down() {
        return Optional.empty();
    }

    /** Told what it does from now on, which may decide where it runs. Returns at once. */
    default void serves(Role role) {}

    /** Frees it. To be called once no thread is asking; a second call does nothing. */
    @Override
    void close();
}
