package io.althing.agent.backend;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.agent.port.Observations;
import io.althing.registry.Segment;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.route.TrafficRouter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackendsTest {
    private static final ModelName CHAT = new ModelName("chat");
    private static final ModelName RANK = new ModelName("rank");
    private static final VersionId V1 = new VersionId("v1");

    private final List<String> calls = new ArrayList<>();
    private final Steering gateway = steering("gateway");
    private final Steering own = steering("own");
    private final Entry others = entry(gateway, "*", "");

    private Steering steering(String name) {
        return new Steering(noting(TrafficRouter.class, name), noting(Observations.class, name), Optional.empty());
    }

    /** Notes who was asked what, and gives no answer. */
    private <T> T noting(Class<T> type, String name) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type},
                (_, method, arguments) -> switch (method.getName()) {
                    case "equals" -> name.equals(String.valueOf(arguments[0]));
                    case "hashCode" -> name.hashCode();
                    case "toString" -> name;
                    default -> {
                        calls.add(name + " " + method.getName() + " " + arguments[0]);
                        yield method.getReturnType() == Optional.class ? Optional.of(name + " cannot") : null;
                    }
                }));
    }

    private static Entry entry(Steering steering, String model, String tag) {
        return new Entry(new RegionPolicy.Selector(model.isEmpty() ? List.of() : List.of(model),
                tag.isEmpty() ? List.of() : List.of(tag)), Optional.empty(), steering, Duration.ofMinutes(2));
    }

    @Test
    void the_first_entry_with_the_name_a_prefix_or_a_tag_counts() {
        Entry named = entry(gateway, "chat", "");
        Entry valued = entry(gateway, "", "kind=llm");
        Entry prefixed = entry(gateway, "llm-*", "gpu");
        Map<String, Map<String, String>> tags = Map.of("chat", Map.of("kind", "llm"), "a", Map.of("kind", "llm"), "b",
                Map.of("kind", "tree", "gpu", ""));
        var backends = new Backends(List.of(named, valued, prefixed, others),
                model -> tags.getOrDefault(model.value(), Map.of()));

        assertThat(List.of("chat", "a", "b", "llm-7", "chatty")).map(name -> backends.of(new ModelName(name)))
                .containsExactly(named, valued, prefixed, prefixed, others);
    }

    @Test
    void a_segment_has_the_entry_of_its_main_model() {
        Entry named = entry(gateway, "chat", "");
        var backends = new Backends(List.of(named, entry(own, "rank", ""), others), _ -> Map.of());
        var router = new RouterByModel(backends, gateway.router());
        var paying = new Segment(CHAT, "paying", "plan", List.of("pro"), Segment.modelOf(CHAT, "paying"), 1);

        assertThat(router.segment(List.of(paying))).as("the other router has no segment").contains("gateway cannot");
        assertThat(backends.of(paying.servedBy())).isEqualTo(named);
    }

    @Test
    void each_model_has_its_own_router_and_numbers() {
        var backends = new Backends(List.of(entry(own, "rank", ""), others), _ -> Map.of());
        var router = new RouterByModel(backends, gateway.router());
        var observations = new ObservationsByModel(backends);

        router.apply(new RouteTarget(RANK, 1, Optional.of(V1), Optional.empty()));
        router.actual(CHAT);
        observations.serves(ActualWeights.nothing(RANK, 1));
        observations.outsideRollouts(CHAT);
        router.awaitOnly(Set.of(CHAT, RANK));

        assertThat(calls).map(call -> call.replaceFirst(" [A-Z].*", "")).containsExactly("own apply",
                "gateway actual chat", "own serves", "gateway outsideRollouts chat", "gateway awaitOnly [chat]",
                "own awaitOnly [rank]");
    }

    @Test
    void a_model_keeps_its_router_while_it_has_a_version_but_follows_any_other_change() {
        var backends = new Backends(List.of(others), _ -> Map.of());
        backends.hold(RANK, V1);
        backends.hold(CHAT, V1);
        Entry elsewhere = entry(own, "rank", "");
        Entry changed = entry(gateway, "chat", "");

        backends.replace(List.of(elsewhere, changed, others));

        assertThat(List.of(backends.of(RANK), backends.of(CHAT))).containsExactly(others, changed);
        assertThat(backends.behind()).containsExactly(RANK);
        backends.release(RANK, V1);
        assertThat(backends.of(RANK)).isEqualTo(elsewhere);
    }

    @Test
    void no_question_about_a_model_falls_to_a_default() {
        Map.<Class<?>, Class<?>>of(Observations.class, ObservationsByModel.class, TrafficRouter.class,
                RouterByModel.class).forEach(
                        (contract, byModel) -> assertThat(byModel.getDeclaredMethods())
                                .extracting(Method::getName)
                                .containsAll(Arrays.stream(contract.getMethods())
                                        .filter(method -> !Modifier.isStatic(method.getModifiers())
                                                && List.of(method.getParameterTypes()).contains(ModelName.class))
                                        .map(Method::getName).toList()));
    }
}
