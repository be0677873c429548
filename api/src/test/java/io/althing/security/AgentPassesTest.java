package io.althing.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.keys.SigningKey;
import io.althing.registry.RegistryState;
import io.althing.registry.Town;
import io.althing.registry.access.AgentPass;
import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.Signature;
import io.althing.resource.TestRegion;
import io.althing.security.Authenticator.Judgement;
import io.althing.store.Consistency;
import io.althing.store.Ed25519Check;
import io.althing.store.ForwardingStore;
import io.althing.store.Read;
import io.althing.store.RegistryStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentPassesTest {
    private static final String CLUSTER = Town.genesis().clusterId();
    private static final Instant LATER = Town.NOON.plusSeconds(60);

    private final SigningKey key = SigningKey.generate(new SecureRandom());
    private final TestRegion region;

    AgentPassesTest(@TempDir Path data) {
        region = TestRegion.start(data);
        giveKey(key);
    }

    @AfterEach
    void close() {
        region.close();
    }

    private void giveKey(SigningKey given) {
        region.propose(Town.ADMIN,
                new Command.SetRegionKeys(Town.US, List.of(Base64.getEncoder().encodeToString(given.publicKey()))));
    }

    private Judgement judge(String cluster, Region claimed, Instant expires) {
        AgentPass pass = AgentPass.issue(cluster, claimed, expires, text -> new Signature(
                Base64.getEncoder().encodeToString(key.sign(text.getBytes(StandardCharsets.UTF_8)))));
        RegistryStore atOnce = new ForwardingStore(region.store()) {
            @Override
            public <T> CompletableFuture<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
                return CompletableFuture.completedFuture(super.read(consistency, query).join());
            }
        };
        return new AgentPasses(atOnce, new Ed25519Check(), InstantSource.fixed(Town.NOON))
                .authenticate(Optional.of("Bearer " + pass.token()));
    }

    @Test
    void a_node_knows_another_regions_agent_by_that_regions_key() {
        assertThat(judge(CLUSTER, Town.US, LATER)).isInstanceOfSatisfying(Judgement.Known.class,
                known -> assertThat(known.actor().isAgentOf(Town.US)).isTrue());
    }

    @Test
    void a_pass_holds_for_one_region_of_one_cluster_until_it_expires() {
        assertThat(List.of(judge(CLUSTER, Town.AP, LATER), judge("another", Town.US, LATER),
                judge(CLUSTER, Town.US, Town.NOON))).hasOnlyElementsOfType(Judgement.Refused.class);
    }

    @Test
    void a_replaced_key_signs_no_pass() {
        giveKey(SigningKey.generate(new SecureRandom()));

        assertThat(judge(CLUSTER, Town.US, LATER)).isInstanceOf(Judgement.Refused.class);
    }
}
