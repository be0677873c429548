package io.althing.agent.port;

import io.althing.registry.values.RolloutId;
import java.util.Map;
import java.util.Optional;

/** The gateways of the region's other agents, whose users count here too. An agent is named by the id of its journal. Never blocks. */
public interface OtherGateways {
    /** Of an agent that counts only its own users. */
    OtherGateways NONE = new OtherGateways() {
        @Override
        public Optional<String> address() {
            return Optional.empty();
        }

        @Override
        public void follow(Map<String, String> addresses) {}

        @Override
        public Optional<String> unheard(String journal) {
            return Optional.of("this agent reads no other gateway");
        }

        @Override
        public Map<RolloutId, Integer> weights(String journal) {
            return Map.of();
        }
    };

    /** The base at which the others read this agent's gateway. */
    Optional<String> address();

    /** Reads these from now on, and no others. */
    void follow(Map<String, String> addresses);

    /** Why an agent's users do not count here, for people; empty if they do, or it is still to be asked. */
    Optional<String> unheard(String journal);

    /** The weights of an agent's canaries, in basis points; none while it is unheard. */
    Map<RolloutId, Integer> weights(String journal);
}
