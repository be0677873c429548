package io.althing.agent;

import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.Inbox;
import io.althing.agent.port.Remembered;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Sha256;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The blobs that plans asked for. Only on the agent's own thread. */
final class FetchedBlobs {
    private static final Logger LOG = LoggerFactory.getLogger(FetchedBlobs.class);
    private static final int MOST = 64;
    private static final Duration FETCH_AGAIN = Duration.ofSeconds(5);

    private final AgentParts parts;
    private final Inbox inbox;
    private final Set<String> lanes;
    private final Remembered<Sha256, Blob> blobs = new Remembered<>(MOST);
    private final Remembered<Sha256, Long> unfetched = new Remembered<>(MOST);

    /** @param lanes takes the names of what is on the way */
    FetchedBlobs(AgentParts parts, Inbox inbox, Set<String> lanes) {
        this.parts = parts;
        this.inbox = inbox;
        this.lanes = lanes;
    }

    void fetch(Sha256 digest, AgentTime now) {
        Long failed = unfetched.get(digest);
        if (failed != null && now.since(failed).compareTo(FETCH_AGAIN) < 0) {
            return;
        }
        CompletableFuture<RegistryAnswer<Blob>> asked = parts.link().blob(digest);
        lanes.add("blob/" + digest);
        inbox.when(asked, answer -> {
            lanes.remove("blob/" + digest);
            if (answer.held().isPresent()) {
                blobs.put(digest, answer.held().get());
                unfetched.remove(digest);
            } else if (unfetched.put(digest, parts.clock().now().nanos()) == null) {
                LOG.warn("cannot fetch blob {}: {}; trying again every {} s", digest, answer.words(),
                        FETCH_AGAIN.toSeconds());
            }
        });
    }

    Map<Sha256, Blob> all() {
        return blobs;
    }
}
