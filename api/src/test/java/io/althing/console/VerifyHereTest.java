package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.raft.RaftTestCluster;
import io.althing.registry.RegistryState;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.Read;
import io.althing.store.RegistryStore;
import io.althing.store.StoreFailure;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VerifyHereTest {
    private static RegistryStore withoutQuorum(RegistryStore store) {
        return new ForwardingStore(store) {
            @Override
            public <T> CompletableFuture<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
                return consistency instanceof Consistency.Linearizable
                        ? CompletableFuture.failedFuture(new StoreFailure(StoreFailure.Reason.NO_QUORUM, "no leader"))
                        : super.read(consistency, query);
            }
        };
    }

    @Test
    void a_region_that_is_cut_off_verifies_an_entry_that_it_shows(@TempDir Path data, @TempDir Path profile)
            throws Exception {
        try (TestRegion region = TestRegion.start(data, VerifyHereTest::withoutQuorum, Settings.on("127.0.0.1", 0));
                Chromium browser = Chromium.started(profile)) {
            RaftTestCluster.await("a checkpoint", () -> region.checkpoints().published().isPresent());
            browser.open(region.base().resolve("/console/audit/0").toString());
            browser.press("Verify here");
            browser.await("document.querySelector('#verification .good, #verification .bad')");
            assertThat(browser.text()).contains("Verified: the entry is in the log, unchanged.");
        }
    }
}
