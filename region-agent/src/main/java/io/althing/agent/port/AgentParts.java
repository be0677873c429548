package io.althing.agent.port;

import io.althing.agent.journal.Journal;
import io.althing.agent.link.RegistryLink;
import io.althing.codec.RecordJson;
import io.althing.serving.route.TrafficRouter;
import java.util.concurrent.Executor;

/**
 * What an agent is made of. None of it is closed by the agent.
 *
 * @param background runs what may take long: downloading and loading versions
 */
public record AgentParts(RegistryLink link, TrafficRouter router, VersionHost host, Observations observations,
        Journal journal, Signer signer, RecordJson json, AgentClock clock, Executor background) {}
