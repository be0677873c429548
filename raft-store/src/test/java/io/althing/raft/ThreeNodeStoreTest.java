package io.althing.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.store.Consistency;
import io.althing.store.Read;
import io.althing.store.RegistryStore;
import io.althing.store.RegistryStoreContract;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(Lifecycle.PER_CLASS)
class ThreeNodeStoreTest extends RegistryStoreContract {
    private StoreCluster cluster;

    @BeforeAll
    void form(@TempDir Path directory) throws Exception {
        cluster = StoreCluster.formed(directory, Town.REGIONS);
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    @Test
    void reads_that_arrive_while_others_wait_see_every_write_before_them() throws Exception {
        var model = new ModelName("counted");
        var linearizable = new Consistency.Linearizable(Duration.ofMinutes(1));
        propose("create", new Command.CreateModel(model, "", "olga"));
        List<CompletableFuture<Read<Boolean>>> reads = new ArrayList<>();
        for (int write = 0; write < 50; write++) {
            String key = "n" + write;
            propose(key, new Command.SetTag(model, key, ""));
            for (int read = 0; read < 60; read++) {
                reads.add(cluster.store(Town.REGIONS.get(read % 3)).read(linearizable,
                        state -> state.get(Table.TAGS, Table.key(model, key)).isPresent()));
            }
        }

        assertThat(reads).allMatch(read -> read.join().value());
    }

    @Override
    protected RegistryStore store() {
        return cluster.store(Town.US);
    }
}
