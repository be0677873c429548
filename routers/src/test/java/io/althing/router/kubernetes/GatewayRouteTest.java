package io.althing.router.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.SplitState;
import io.althing.serving.route.TrafficRouter;
import io.althing.serving.route.TrafficRouterContract;
import io.althing.time.Poll;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class GatewayRouteTest extends TrafficRouterContract {
    private static final Kind ROUTE = new Kind(GatewayRoute.API, "HTTPRoute");
    private static final ObjectNode IN_GIT = MemoryCluster.yaml("""
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata:
              name: digits
              generation: 1
              managedFields: [{manager: argocd-controller}, {manager: traefik, subresource: status, time: "9"}]
            spec: {rules: [{backendRefs: [{name: digits, port: 8080}]}, {backendRefs: [{name: digits-docs, port: 80}]}]}
            """);

    private final MemoryCluster cluster = new MemoryCluster();

    @Override
    protected TrafficRouter open() {
        cluster.apply(IN_GIT);
        return router(cluster);
    }

    private TrafficRouter router(Cluster on) {
        return new KubernetesRouter(on, new GatewayRoute(on, ROUTE, "$model", false), fences);
    }

    @Override
    protected void tearDown() {
        cluster.close();
    }

    private List<String> backends() {
        return cluster.get(ROUTE, "digits").orElseThrow().at("/spec/rules").valueStream()
                .flatMap(rule -> rule.path("backendRefs").valueStream())
                .map(one -> one.path("name").asString() + ":" + one.path("port") + "=" + one.path("weight").asInt(1))
                .toList();
    }

    private static void soon(Poll.Try<Boolean, RuntimeException> condition) throws InterruptedException {
        assertThat(Poll.every(Duration.ofMillis(5)).atMost(Duration.ofSeconds(30)).until(condition)).isTrue();
    }

    private void sync() {
        cluster.edit(ROUTE, "digits", live -> live.set("spec", IN_GIT.path("spec")));
    }

    private void status(String conditions) {
        cluster.edit(ROUTE, "digits",
                live -> live.set("status", MemoryCluster.yaml("parents: [{conditions: [" + conditions + "]}]")));
    }

    @Test
    void only_the_models_rule_gets_the_weights_and_a_version_without_users_leaves_it() {
        router().apply(canary(3, FIRST, 2_500));
        assertThat(backends()).containsExactly("digits-v1:8080=7500", "digits-v2:8080=2500", "digits-docs:80=1");

        router().apply(canary(3, FIRST, 0));
        assertThat(backends()).containsExactly("digits-v1:8080=10000", "digits-docs:80=1");
    }

    @Test
    void a_split_is_accepted_only_when_the_gateway_has_taken_this_generation_whole() throws Exception {
        router().apply(canary(3, FIRST, 2_500));
        assertThat(router().split(DIGITS).awaited()).contains("no Gateway");

        status("{type: Accepted, status: 'True', observedGeneration: 0}");
        soon(() -> router().split(DIGITS).awaited().endsWith("yet"));
        status("{type: Accepted, status: 'True', observedGeneration: 1},"
                + " {type: ResolvedRefs, status: 'False', observedGeneration: 1, reason: BackendNotFound}");
        soon(() -> router().split(DIGITS).awaited().contains("BackendNotFound"));
        status("{type: Accepted, status: 'True', observedGeneration: 1}");
        soon(() -> router().split(DIGITS).stage() == SplitState.Stage.ACCEPTED);
    }

    @Test
    void a_sync_is_repaired_and_names_its_field_manager() throws Exception {
        router().apply(canary(3, FIRST, 2_500));

        sync();

        soon(() -> !router().split(DIGITS).repairs().isEmpty());
        assertThat(router().split(DIGITS).repairs()).extracting(SplitState.Repair::found)
                .containsExactly("field manager argocd-controller gave HTTPRoute digits digits at weight 1");
        assertThat(backends()).contains("digits-v2:8080=2500");
    }

    @Test
    void a_manifest_exported_before_the_rollback_does_not_bring_the_canary_back() throws Exception {
        router().apply(canary(3, FIRST, 2_500));
        ObjectNode exported = cluster.get(ROUTE, "digits").orElseThrow();
        router().apply(stable(3, V1));

        cluster.apply(exported);

        soon(() -> backends().equals(List.of("digits-v1:8080=10000", "digits-docs:80=1")));
    }

    @Test
    void another_agents_rollback_is_followed_and_not_repaired() throws Exception {
        router().apply(canary(3, FIRST, 2_500));
        try (TrafficRouter other = router(cluster)) {
            assertThat(other.actual(DIGITS).canaryWeight()).isEqualTo(2_500);
            other.apply(stable(3, V1));
        }

        soon(() -> router().actual(DIGITS).canary().isEmpty());
        assertThat(router().split(DIGITS).repairs()).isEmpty();
    }

    @Test
    void the_service_named_like_the_model_follows_the_stable_version() throws Exception {
        for (String name : List.of("digits-v1", "digits-v2")) {
            cluster.apply(MemoryCluster.yaml("{apiVersion: v1, kind: Service, metadata: {name: " + name
                    + "}, spec: {clusterIP: 10.0.0.1, ports: [{port: 8080}], selector: {althing.io/workload: " + name
                    + "}}}"));
        }
        router().apply(stable(3, V1));
        soon(() -> cluster.get(Kind.SERVICE, "digits").isPresent());

        router().apply(stable(4, V2));

        soon(() -> cluster.get(Kind.SERVICE, "digits").orElseThrow().toString().contains("digits-v2"));
        assertThat(cluster.get(Kind.SERVICE, "digits").orElseThrow().toString()).contains("8080")
                .doesNotContain("clusterIP");
    }

    @Test
    void a_missing_route_is_named() {
        cluster.delete(ROUTE, "digits");

        assertThatThrownBy(() -> router().apply(stable(3, V1))).isInstanceOf(RouterUnavailableException.class)
                .hasMessageContaining("has no HTTPRoute digits");
    }
}
