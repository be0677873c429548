package io.althing.agent.link;

import io.althing.registry.ModelVersion;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.runtime.Registration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The agent's line to a node of the registry.
 *
 * <p>Threads: any; no method blocks. Every future completes normally, with an {@link RegistryAnswer}, within the link's deadline once it is its turn; what is
 * chained to it must be short. Repetition: telling the same command under the same request id again is answered with the first
 * result and changes nothing. Order: commands told one after the other's answer take effect in that order.
 */
public interface RegistryLink extends AutoCloseable {
    /** How fresh a view must be. */
    enum Freshness {
        /** Sees everything acknowledged before it was asked; needs a quorum. */
        LINEARIZABLE,
        /** Whatever the node has applied; answers while cut off. */
        LOCAL
    }

    /** Everything the region acts upon. What has not changed may be the same objects as before. */
    CompletableFuture<RegistryAnswer<RegionView>> view(Freshness freshness);

    /** The last view that any node gave, also before the agent was restarted; at once. */
    default Optional<RegionView> lastView() {
        return Optional.empty();
    }

    /**
     * Asks for a change. Only commands a region's agent may give: its policy file, votes, reports, rollback votes.
     *
     * @param requestId up to 128 characters, derived from what the command is about
     * @return the log index of the change
     */
    CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command);

    /** Reports a passed step or a finding of a named agent; refused as {@code lease-lost} unless the region's agents are still in this term. */
    default CompletableFuture<RegistryAnswer<Long>> tell(String requestId, Command command, long term) {
        throw new UnsupportedOperationException("this link serves only an agent without a name");
    }

    /** A blob that a view named, from the node's own state, verified against its digest. */
    CompletableFuture<RegistryAnswer<Blob>> blob(Sha256 digest);

    /** A version's description, from the node's own state; without that, as it was last given. */
    CompletableFuture<RegistryAnswer<ModelVersion>> version(ModelName model, VersionId version);

    /** What came with the last answer to {@link #version}, also before the agent was restarted; at once. */
    default Registration registration(ModelName model, VersionId version) {
        return Registration.NONE;
    }

    /** The model's tags as of the last answer to {@link #version} for it, also before the agent was restarted; at once. */
    default Map<String, String> tags(ModelName model) {
        return Map.of();
    }

    /**
     * Shows people how the agent stands, as JSON. Nothing depends on it: it may be lost without a word.
     *
     * @param status made only if it is sent
     */
    default void show(Supplier<String> status) {}

    /**
     * Calls back, on any thread, whenever something happened in the registry. A connection that breaks is made again from where it
     * broke. To be called once.
     */
    void onEvent(Runnable wake);

    /** Ends the connection; answers still due are not waited for. */
    @Override
    void close();
}
