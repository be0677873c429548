package io.althing.console.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.console.Overview;
import io.althing.console.layout.PageLayout;
import io.althing.http.Settings;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.Read;
import io.vertx.core.Context;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an open overview costs a node. */
class BusyOverviewTest {
    @Test
    void the_rollouts_of_all_time_are_read_once_however_many_are_under_way_and_however_often_one_looks() {
        Town town = Town.serving();
        Command.RegisterVersion v1 = Town.version(Town.V1);
        for (ModelName model : List.of(new ModelName("fraud"), new ModelName("spam"))) {
            town.does(Town.OPERATOR, new Command.CreateModel(model, "", "olga"));
            town.does(Town.OPERATOR, new Command.RegisterVersion(model, Town.V1, "", v1.artifacts(), v1.ioSchema(),
                    v1.lineage(), v1.metrics()));
            Town.REGIONS.forEach(r -> town.does(Town.node(r), new Command.ConfirmArtifacts(model, Town.V1, r)));
            town.does(Town.OPERATOR,
                    new Command.RequestRollout(new RolloutId(town.ulid()), model, Town.V1, List.of(), ""));
        }
        List<Table<?>> passes = new ArrayList<>();
        var counted = new RegistryState() {
            @Override
            public <T> Optional<T> get(Table<T> table, String key) {
                return town.state().get(table, key);
            }

            @Override
            public <T> List<Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
                passes.add(table);
                return town.state().range(table, prefix, after, limit);
            }
        };
        var layout = new PageLayout("Overview", "", Town.AP, Town.OPERATOR, Optional.empty(), true, List.of());
        var past = new PastRollouts();
        for (int look = 0; look < 3; look++) {
            assertThat(Overview.of(counted, Optional.empty(), layout, past).rollouts()).hasSize(2);
        }
        assertThat(passes).containsOnlyOnce(Table.ROLLOUTS);
    }

    @Test
    void no_other_request_waits_while_the_state_is_read_for_a_page(@TempDir Path data) {
        List<Boolean> onTheLoop = new CopyOnWriteArrayList<>();
        try (TestRegion region = TestRegion.start(data, store -> new ForwardingStore(store) {
            @Override
            public <T> CompletableFuture<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
                boolean loop = Context.isOnEventLoopThread();
                return super.read(consistency, state -> {
                    T value = query.apply(state);
                    if (value instanceof Optional<?> page && page.filter(Overview.class::isInstance).isPresent()) {
                        onTheLoop.add(loop);
                    }
                    return value;
                });
            }
        }, Settings.on("127.0.0.1", 0))) {
            assertThat(region.as(Town.OPERATOR).get("/").body()).contains("<h1>Overview</h1>");
            assertThat(onTheLoop).containsExactly(false);
        }
    }
}
