package io.althing.router.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.VersionRef;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.route.TrafficRouterContract;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class KServeCanaryTest extends TrafficRouterContract {
    private final MemoryCluster cluster = new MemoryCluster();

    @Override
    protected TrafficRouter open() throws Exception {
        cluster.delete(Kind.INFERENCE_SERVICE, "digits");
        var canary = new KServeCanary(cluster);
        Template template = Template.of("""
                apiVersion: serving.kserve.io/v1beta1
                kind: InferenceService
                spec: {predictor: {minReplicas: 4, maxReplicas: 9, model: {storageUri: $reference}}}
                """);
        for (VersionId version : List.of(V1, V2, V3)) {
            canary.place(new VersionRef(DIGITS, version),
                    template.of(Versions.digits(version.value()), Optional.of("s3://" + version), Optional.empty()));
        }
        return new KubernetesRouter(cluster, canary, fences);
    }

    @Override
    protected void tearDown() {
        cluster.close();
    }

    private JsonNode spec() {
        return cluster.get(Kind.INFERENCE_SERVICE, "digits").orElseThrow().path("spec");
    }

    private List<String> canaries() {
        return spec().path("canary").valueStream().map(entry -> entry.at("/predictor/name").asString() + " "
                + entry.path("trafficPercent") + " %, pods " + entry.at("/predictor/minReplicas").asString("by share"))
                .toList();
    }

    @Test
    void a_canary_gets_whole_percents_and_a_promotion_keeps_the_former_version_ready() {
        router().apply(canary(3, FIRST, 2_500));
        assertThat(canaries()).containsExactly("v-v2 25 %, pods by share", "v-v3 0 %, pods 1");

        router().apply(stable(4, V2));

        assertThat(canaries()).containsExactly("v-v1 0 %, pods 1", "v-v3 0 %, pods 1");
        assertThat(spec().path("canary").toString()).doesNotContain("maxReplicas");
        assertThat(spec().at("/canary/0/predictor/model").has("name")).isTrue();
        assertThat(spec().at("/predictor/model/storageUri").asString()).isEqualTo("s3://v2");
        assertThat(spec().at("/predictor/maxReplicas").asInt()).isEqualTo(9);
    }
}
