package io.althing.store.kv;

import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.ActiveRollout;
import io.althing.registry.Index;
import io.althing.registry.Lineage;
import io.althing.registry.ModelRows;
import io.althing.registry.Moves;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.TagText;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.store.Applier;
import io.althing.store.AuditReplay;
import io.althing.store.Catalogs;
import io.althing.store.Evaluator;
import io.althing.store.LogRecord;
import io.althing.store.Twins;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster that tidies in steps, at any pace, shows what one shows that tidies all after each command. */
class MovesTest {
    private static final List<ModelName> MODELS = Stream.of("a", "a-b", "a0", "moved-1").map(ModelName::new).toList();
    private static final List<Table<?>> TABLES = Table.all().stream()
            .filter(table -> ModelRows.has(table) || table.equals(Table.MODELS) || table.equals(Table.MODEL_DETAILS))
            .toList();

    private final Replica steps = new Replica();
    private final Replica whole = new Replica();
    private long index = 1;

    private static final class Replica {
        final MemoryKeyValue values = new MemoryKeyValue();
        Applier applier = Twins.applier(values);

        Replica() {
            applier.apply(List.of(Catalogs.forming()));
        }

        Optional<Rejection> apply(LogRecord entry) {
            return applier.apply(List.of(entry)).getFirst().orElseThrow().receipt().rejection();
        }

        RegistryState state() {
            return applier.state(values);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void nobody_sees_how_far_the_tidying_is(long seed) {
        var random = new Random(seed);
        var commands = new Catalogs(random, MODELS);
        boolean retires = seed % 2 == 0;
        fill(MODELS.getFirst(), 40);
        if (retires) {
            hadRollout(MODELS.getFirst());
        }
        both(new CatalogCommand.RenameModel(MODELS.getFirst(), MODELS.get(1), Optional.empty()));
        assertThat(Moves.pending(steps.state()).all()).isNotEmpty();
        for (int i = 0; i < 120; i++) {
            both(commands.next(40));
            if (random.nextInt(12) == 0) {
                steps.applier = Twins.applier(steps.values);
                tidy();
            }
            assertSame(commands.model(), i % 40 == 0, random);
        }
        while (!Moves.pending(steps.state()).isEmpty()) {
            tidy();
        }

        assertSame(commands.model(), true, random);
        assertThat(Index.complete(steps.state())).isTrue();
        for (Table<?> table : List.of(Table.INDEX, Table.FORMER_VERSIONS)) {
            assertThat(keys(steps, table, "")).isEqualTo(keys(whole, table, ""));
        }
        if (!retires) {
            assertReplays();
        }
    }

    @Test
    void two_large_models_swap_their_names() {
        ModelName one = MODELS.get(0);
        ModelName other = MODELS.get(1);
        fill(one, 24);
        fill(other, 18);
        both(new CatalogCommand.RenameModel(one, MODELS.get(2), Optional.empty()));
        both(new CatalogCommand.RenameModel(other, one, Optional.empty()));
        both(new CatalogCommand.RenameModel(MODELS.get(2), other, Optional.empty()));

        assertThat(Moves.pending(steps.state()).all()).hasSizeGreaterThan(2);
        while (!Moves.pending(steps.state()).isEmpty()) {
            assertSame(one, false, new Random(1));
            tidy();
        }
        assertSame(other, true, new Random(1));
        assertThat(keys(steps, Table.VERSIONS, other + "/")).hasSize(24);
        assertReplays();
    }

    @Test
    void a_model_takes_no_tag_beyond_a_thousand_but_may_change_one() {
        ModelName model = MODELS.getFirst();
        both(new Command.CreateModel(model, "", "olga"));
        for (int part = 0; part < 4; part++) {
            both(new CatalogCommand.EditModel(model, Optional.empty(), Optional.empty(),
                    IntStream.range(250 * part, 250 * part + 250).mapToObj(i -> new TagText("k" + i, "")).toList(),
                    List.of()));
        }
        assertThat(ask(ADMIN, new Command.SetTag(model, "k7", "new"))).isEmpty();
        assertThat(ask(ADMIN, new Command.SetTag(model, "more", "")).orElseThrow().detail())
                .contains("at most 1000 tags");
    }

    private void fill(ModelName model, int versions) {
        both(Catalogs.create(model));
        for (int i = 0; i < versions; i++) {
            both(Catalogs.version(model, Lineage.unknown(), Optional.empty(),
                    List.of(new TagText("prompt", "x".repeat(100_000)))));
        }
    }

    private void hadRollout(ModelName model) {
        for (Replica replica : List.of(steps, whole)) {
            replica.values.write(new WriteSet().put(KeyLayout.row(Table.LATEST_ROLLOUTS, model.value()),
                    Catalogs.CODECS.states().encode(Table.LATEST_ROLLOUTS,
                            new ActiveRollout(model, new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAV")))));
            replica.applier = Twins.applier(replica.values);
        }
    }

    private void both(Command command) {
        LogRecord entry = Catalogs.entry(++index, ADMIN, command);
        assertThat(steps.apply(entry)).as("entry %d", index).isEqualTo(whole.apply(entry))
                .isNotEqualTo(Optional.of(Evaluator.IMPOSSIBLE));
        while (!Moves.pending(whole.state()).isEmpty()) {
            whole.apply(Catalogs.entry(++index, CONTROLLER, new CatalogCommand.TidyCatalog()));
        }
    }

    private Optional<Rejection> ask(Actor actor, Command command) {
        return steps.apply(Catalogs.entry(++index, actor, command));
    }

    private void tidy() {
        assertThat(
                ask(CONTROLLER, new CatalogCommand.TidyCatalog()).isEmpty() || Moves.pending(steps.state()).isEmpty())
                .isTrue();
    }

    private void assertSame(ModelName model, boolean values, Random random) {
        for (Table<?> table : TABLES) {
            List<String> all = keys(whole, table, "");
            assertThat(keys(steps, table, "")).as("%s at %d", table.name(), index).isEqualTo(all);
            if (!all.isEmpty()) {
                String some = all.get(random.nextInt(all.size()));
                String prefix = some.substring(0, random.nextInt(some.length()));
                assertThat(steps.state().range(table, prefix, Optional.of(some), 2))
                        .isEqualTo(whole.state().range(table, prefix, Optional.of(some), 2));
                assertThat(keys(steps, table, prefix)).isEqualTo(keys(whole, table, prefix));
            }
            if (values) {
                assertThat(steps.state().all(table, "").equals(whole.state().all(table, ""))).as(table.name()).isTrue();
            }
        }
        for (String prefix : List.of("", model + "/")) {
            assertThat(Index.Versions.WITH_FILES.of(steps.state(), prefix).toList())
                    .isEqualTo(Index.Versions.WITH_FILES.of(whole.state(), prefix).toList());
        }
        List<String> names = new ArrayList<>(List.of("v1", "v2", "v3"));
        IntStream.range(0, 3).forEach(_ -> names.add(Integer.toString(1 + random.nextInt(45))));
        names.stream().map(name -> Table.key(model, name)).forEach(key -> assertThat(
                steps.state().get(Table.FORMER_VERSIONS, key).isPresent()).as(key)
                .isEqualTo(whole.state().get(Table.FORMER_VERSIONS, key).isPresent()));
    }

    private static List<String> keys(Replica replica, Table<?> table, String prefix) {
        return replica.state().keys(table, prefix, Optional.empty(), Integer.MAX_VALUE);
    }

    private void assertReplays() {
        var replay = new AuditReplay(Catalogs.CODECS, digest -> steps.state().get(Table.BLOBS, digest.value()));
        for (long at = 0; at < steps.applier.auditSize(); at++) {
            replay.take(steps.values.get(KeyLayout.entry(at)).orElseThrow());
        }
        assertThat(replay.contentDigest()).isEqualTo(ContentDigest.of(steps.values));
    }
}
