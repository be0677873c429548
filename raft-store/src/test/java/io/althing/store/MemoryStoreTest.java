package io.althing.store;

import io.althing.codec.Codecs;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import java.time.InstantSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

class MemoryStoreTest extends RegistryStoreContract {
    @AutoClose
    private final MemoryStore store = new MemoryStore(new NodeId("node-a"), new Registry(new Ed25519Check()),
            Codecs.create(), InstantSource.system());

    @BeforeEach
    void form() throws Exception {
        proposeAs(Town.node(Town.AP), "form", new Command.FormCluster(Town.genesis()));
    }

    @Override
    protected RegistryStore store() {
        return store;
    }
}
