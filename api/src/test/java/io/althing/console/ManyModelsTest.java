package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.codec.Codecs;
import io.althing.console.layout.PageLayout;
import io.althing.console.rollout.PastRollouts;
import io.althing.http.Settings;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.core.ModelValues;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.resource.TestRegion;
import io.althing.store.Applier;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.LogRecord;
import io.althing.store.Read;
import io.althing.store.kv.MemoryKeyValue;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Answers about a few models, or about what needs attention, leave the other models alone. */
class ManyModelsTest {
    private static final PageLayout LAYOUT = new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(),
            true, List.of());

    private final Town town = Town.serving(0);
    private final Codecs codecs = Codecs.create();
    /** Unlike the region's own store, it tells when rows have changed, as a node's does. */
    private final Applier replica = new Applier(new MemoryKeyValue(), new Registry((_, _, _) -> true), codecs);
    private final TestRegion region;
    private final PastRollouts past = new PastRollouts();
    private final ModelValues<ModelSummary> summaries = ModelSummary.kept(past);

    ManyModelsTest(@TempDir Path data) {
        replay(() -> {});
        region = TestRegion.start(data, store -> new ForwardingStore(store) {
            @Override
            public <T> CompletableFuture<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
                Applier.View<T> view = replica.view(query);
                return CompletableFuture.completedFuture(new Read<>(view.value(), view.index(), 1L, Duration.ZERO));
            }
        }, Settings.on("127.0.0.1", 0));
    }

    @AfterEach
    void stop() {
        region.close();
    }

    /** Rolls a new model out to one region, which confirms it or not. */
    private void serve(String name, boolean confirmed) {
        var model = new ModelName(name);
        var rollout = new RolloutId(town.ulid());
        Command.RegisterVersion v1 = Town.version(Town.V1);
        town.does(Town.OPERATOR, new Command.CreateModel(model, "", "olga"));
        town.does(Town.OPERATOR, new Command.RegisterVersion(model, Town.V1, "", v1.artifacts(), v1.ioSchema(),
                v1.lineage(), v1.metrics()));
        Town.REGIONS.forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(model, Town.V1, r)));
        town.does(Town.OPERATOR, new Command.RequestRollout(rollout, model, Town.V1, List.of(Town.AP), ""));
        town.advance(rollout, Town.AP);
        if (confirmed) {
            long index = town.state().get(Table.TARGETS, Table.key(model, Town.AP)).orElseThrow().index();
            town.does(Town.agent(Town.AP), new Command.ReportActual(model, Town.AP,
                    new ServingTarget.Actual(index, Optional.of(Town.V1), Optional.empty(), 0, Town.NOON), "",
                    Town.signed(Town.AP)));
        }
    }

    private void replay(Runnable afterEach) {
        for (Proposal asked : town.asked().subList((int) replica.appliedIndex(), town.asked().size())) {
            var entry = new LogRecord(replica.appliedIndex() + 1, Instant.now(), codecs.proposals().encode(asked));
            assertThat(replica.apply(List.of(entry)).getFirst().orElseThrow().receipt().rejection()).isEmpty();
            afterEach.run();
        }
    }

    private <T> T read(Function<RegistryState, T> query) {
        return replica.view(query).value();
    }

    private Overview kept(RegistryState state) {
        return Overview.of(state, Optional.empty(), LAYOUT, past, summaries);
    }

    private JsonObject get(String path) {
        return region.anyone().get(path).json();
    }

    private static List<String> each(JsonArray items, String field) {
        return items.stream().map(item -> ((JsonObject) item).getString(field)).toList();
    }

    @Test
    void what_is_kept_of_the_models_follows_every_change() {
        serve("fraud", true);
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();
        RolloutId paused = town.rollout(Town.V3);
        town.does(Town.OPERATOR, new Command.PauseRollout(paused, "lunch"));
        town.does(Town.OPERATOR, new Command.AbortRollout(paused, "no"));
        List<String> told = new ArrayList<>();
        replay(() -> {
            Overview fresh = read(state -> Overview.of(state, Optional.empty(), LAYOUT, new PastRollouts()));
            assertThat(read(this::kept)).extracting(Overview::needs, Overview::lanes)
                    .containsExactly(fresh.needs(), fresh.lanes());
            fresh.needs().forEach(need -> told.add(need.words()));
            List<String> underWay = read(state -> Rollout.current(state).filter(rollout -> !rollout.ended(state))
                    .map(rollout -> rollout.id().value()).sorted().toList());
            assertThat(each(get("/v1/rollouts?active=true").getJsonArray("items"), "id")).isEqualTo(underWay);
        });
        assertThat(String.join("\n", told)).contains("has not confirmed yet that it rolled digits v2 back", "lunch");
    }

    @Test
    void a_second_overview_reads_nothing_of_a_quiet_model() {
        serve("fraud", true);
        serve("spam", false);
        replay(() -> {});
        read(this::kept);
        List<String> keys = new ArrayList<>();
        read(state -> kept(new RegistryState() {
            @Override
            public <T> Optional<T> get(Table<T> table, String key) {
                keys.add(key);
                return state.get(table, key);
            }

            @Override
            public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
                List<Row<T>> rows = state.range(table, prefix, after, limit);
                rows.forEach(row -> keys.add(row.key()));
                return rows;
            }

            @Override
            public Optional<Stamped> stamped() {
                return state.stamped();
            }
        }));
        assertThat(keys).contains("spam").noneMatch(key -> key.startsWith("fraud"));
    }

    @Test
    void regions_agents_and_metrics_give_only_what_is_asked_for() {
        serve("fraud", true);
        serve("spam", false);
        replay(() -> {});
        Function<String, List<String>> served = query -> each(
                get("/v1/regions/ap-south" + query).getJsonArray("serving"), "model");
        assertThat(served.apply("")).containsExactly("digits", "fraud", "spam");
        assertThat(served.apply("?models=spam,digits,unknown")).containsExactly("digits", "spam");
        assertThat(served.apply("?models=")).isEmpty();
        assertThat(served.apply("?quiet=1")).containsExactly("digits", "spam");
        assertThat(get("/v1/regions?quiet=1").getJsonArray("items").stream()
                .map(item -> ((JsonObject) item).getInteger("moreQuiet", 0))).containsExactly(1, 0, 0);
        assertThat(each(get("/v1/regions/eu-west").getJsonArray("behind"), "model")).containsExactly("fraud", "spam");
        assertThat(each(get("/v1/rollouts?model=fraud").getJsonArray("items"), "model")).containsExactly("fraud");
        assertThat(List.of("?quiet=-1", "?models=a%20b"))
                .allMatch(query -> region.anyone().get("/v1/regions" + query).status() == 422);

        region.as(Town.agent(Town.EU)).put("/v1/regions/eu-west/agent",
                "{\"serving\": [{\"model\": \"digits\"}, {\"model\": \"spam\"}]}");
        assertThat(region.anyone().get("/v1/agents?models=spam").body()).contains("spam").doesNotContain("digits");
        assertThat(region.anyone().get("/v1/agents").body()).contains("spam", "digits");

        assertThat(region.anyone().get("/metrics").body()).contains("althing_target_weight{model=\"fraud\"");
        assertThat(region.anyone().get("/metrics?names=althing_build_level,althing_feature_level").body())
                .contains("althing_build_level", "althing_feature_level").doesNotContain("fraud");
    }
}
