package io.althing.serving.gateway;

import static io.althing.serving.route.TrafficRouterContract.V1;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ModelRuntime;
import io.althing.serving.runtime.ModelRuntimeContract;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostingTest {
    @Test
    void a_model_that_loads_slowly_holds_up_no_other(@TempDir Path directory) throws Exception {
        var begun = new CountDownLatch(1);
        var ends = new CountDownLatch(1);
        FakeModels models = new FakeModels();
        ModelRuntime runtime = new ModelRuntime() {
            @Override
            public LoadedModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared)
                    throws ModelLoadException {
                if (model.value().equals("slow")) {
                    begun.countDown();
                    try {
                        ends.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                }
                return models.load(model, version, artifact, declared);
            }

            @Override
            public String platform() {
                return models.platform();
            }

            @Override
            public void close() {}
        };
        Path file = ModelRuntimeContract.fixture(directory);
        var hosting = new Hosting(runtime, Gateways.settings(Duration.ofSeconds(1)), GatewayParts.Chance.system());
        CompletableFuture<Void> slow = installed(hosting, "slow", file);
        assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();

        installed(hosting, "good", file).get(20, TimeUnit.SECONDS);

        assertThat(hosting.find("good", V1.value())).isPresent();
        assertThat(slow).isNotDone();
        ends.countDown();
        slow.get(20, TimeUnit.SECONDS);
        hosting.close();
    }

    private static CompletableFuture<Void> installed(Hosting hosting, String model, Path file) {
        return CompletableFuture.runAsync(() -> {
            try {
                hosting.install(new ModelName(model), V1, file, ModelSchema.UNKNOWN);
            } catch (ModelLoadException e) {
                throw new AssertionError(e);
            }
        }, task -> Thread.ofVirtual().start(task));
    }
}
