package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManyModelsAndVersionsTest {
    private static final RolloutId FIRST = new RolloutId("01JDEMXAMP0000000000000000");

    @AutoClose
    private TestRegion region;
    private final AtomicInteger rows = new AtomicInteger();

    @BeforeEach
    void serveV1(@TempDir Path data) {
        region = TestRegion.start(data, this::counting, Settings.on("127.0.0.1", 0));
        region.propose(Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        Moves.register(region, Town.V1);
        region.propose(Town.OPERATOR, new Command.RequestRollout(FIRST, Town.DIGITS, Town.V1, List.of(Town.AP), ""));
        Moves.moved(region, FIRST.value(), Town.AP, 0);
    }

    private String page(String path) throws IOException {
        try (InputStream in = region.base().resolve(path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void the_version_that_is_served_stays_on_its_models_page_however_many_follow() {
        for (int i = 0; i <= 50; i++) {
            region.propose(Town.OPERATOR, Town.version(new VersionId("nightly-" + i)));
        }
        assertThat(region.as(Town.OPERATOR).get("/console/models/digits").body()).doesNotContain("<b>nightly-0</b>")
                .containsSubsequence("<b>nightly-50</b>", "<b>nightly-1</b>", "<b>v1</b>", ">Roll back<", ">ap-south");
    }

    @Test
    void lists_of_what_happened_to_all_models_name_the_model_once() throws IOException {
        for (String path : List.of("/", "/console/audit")) {
            assertThat(page(path)).contains(">digits: ap-south serves v1<", ">digits: ap-south promoted<",
                    ">digits v1 registered<", ">the cluster was formed<");
        }
    }

    @Test
    void pages_read_no_more_rows_when_models_and_versions_grow() throws IOException {
        Map<String, Integer> few = rowsReadAfterAdding(1000);

        // a list also reads the versions of the same millisecond as its last one
        assertThat(rowsReadAfterAdding(2000)).allSatisfy((page, read) -> assertThat(read).as(page).isBetween(1,
                few.getOrDefault(page, 0)
                        + (page.matches("/versions|/models/digits(/versions/v1|/compare.*)?") ? 50 : 0)));
    }

    private Map<String, Integer> rowsReadAfterAdding(int first) throws IOException {
        for (int i = first; i < first + 250; i++) {
            region.propose(Town.OPERATOR, new Command.CreateModel(new ModelName("m" + i), "", "olga"));
            region.propose(Town.OPERATOR, Town.version(new VersionId("n" + i)));
        }
        Map<String, Integer> read = new TreeMap<>();
        for (String path : List.of("", "/models", "/versions", "/models/digits", "/models/digits/edit",
                "/models/digits/register", "/versions?stage=rolled-back", "/models?region=ap-south",
                "/models/digits/versions/v1", "/models/digits/versions/n1000/delete",
                "/models/digits/compare?a=v1&b=n1000")) {
            rows.set(0);
            page("/console" + path);
            read.put(path, rows.get());
        }
        return read;
    }

    private RegistryStore counting(RegistryStore store) {
        return (RegistryStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{RegistryStore.class},
                (proxy, method, arguments) -> {
                    if (!method.getName().equals("read")) {
                        return method.invoke(store, arguments);
                    }
                    @SuppressWarnings("unchecked")
                    var query = (Function<RegistryState, Object>) arguments[1];
                    return store.read((Consistency) arguments[0], state -> query.apply(new Counted(state, rows)));
                });
    }

    private record Counted(RegistryState state, AtomicInteger rows) implements RegistryState {
        private static final Set<Table<?>> LARGE = Set.of(Table.MODELS, Table.MODEL_DETAILS, Table.VERSIONS,
                Table.VERSION_DETAILS, Table.VERSIONS_BY_STAGE);

        @Override
        public <T> Optional<T> get(Table<T> table, String key) {
            rows.addAndGet(LARGE.contains(table) ? 1 : 0);
            return state.get(table, key);
        }

        @Override
        public <T> List<RegistryState.Row<T>> range(Table<T> table, String prefix, Optional<String> after, int limit) {
            var found = state.range(table, prefix, after, limit);
            rows.addAndGet(LARGE.contains(table) ? found.size() : 0);
            return found;
        }
    }
}
