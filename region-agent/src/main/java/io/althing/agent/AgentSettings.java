package io.althing.agent;

import io.althing.agent.port.AgentFiles;
import io.althing.agent.port.OtherGateways;
import io.althing.registry.values.Region;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How an agent is set up.
 *
 * @param files the region's own policy file, watched for changes, and what is remembered of analyses across restarts
 * @param refresh how often the quorum is asked for a view; well below five seconds. More often while a policy lets a canary run only briefly without one
 * @param pulse how often the agent looks at what is due
 * @param others the gateways of the region's other agents
 */
public record AgentSettings(Region region, AgentFiles files, Duration refresh, Duration pulse, Optional<String> name,
        OtherGateways others) {
    /** Of a region's only agent. */
    public AgentSettings(Region region, AgentFiles files, Duration refresh, Duration pulse) {
        this(region, files, refresh, pulse, Optional.empty(), OtherGateways.NONE);
    }

    /** A copy with a name, which each of a region's several agents has. */
    public AgentSettings named(Optional<String> given) {
        return new AgentSettings(region, files, refresh, pulse, given, others);
    }

    /** A copy that counts the users of these gateways too. */
    public AgentSettings beside(OtherGateways gateways) {
        return new AgentSettings(region, files, refresh, pulse, name, gateways);
    }

    /** Events bring news at once; without any a view every two seconds, and five looks a second at what is due. */
    public static AgentSettings of(Region region, Path policyFile, Path memory) {
        return new AgentSettings(region, AgentFiles.onDisk(policyFile, memory), Duration.ofSeconds(2),
                Duration.ofMillis(200));
    }
}
