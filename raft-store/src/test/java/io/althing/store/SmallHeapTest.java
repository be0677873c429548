package io.althing.store;

import static io.althing.registry.Town.ADMIN;
import static io.althing.registry.Town.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Lineage;
import io.althing.registry.Moves;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.TagText;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.rocks.RocksKeyValue;
import io.althing.store.kv.ContentDigest;
import io.althing.store.kv.KeyValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SmallHeapTest {
    @Test
    void any_commands_about_a_model_of_150_mb_are_applied_with_a_heap_of_64_mb(@TempDir Path directory)
            throws Exception {
        Path output = directory.resolve("output");
        Process replica = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", "-cp",
                System.getProperty("java.class.path"), Replica.class.getName(), directory.resolve("state").toString())
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertThat(replica.waitFor(10, TimeUnit.MINUTES)).isTrue();
            assertThat(replica.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            replica.destroyForcibly();
        }
    }

    /** Applies long runs of entries at once, as a node does that catches up. */
    static final class Replica {
        private static final int VERSIONS = 600;
        private static final List<ModelName> MODELS = Stream.of("a", "b", "c").map(ModelName::new).toList();

        private final KeyValue values;
        private final Applier applier;
        private long index = 1;

        private Replica(KeyValue values) {
            this.values = values;
            this.applier = Twins.applier(values);
        }

        static void main(String[] args) {
            try (KeyValue values = RocksKeyValue.open(Path.of(args[0]))) {
                new Replica(values).run();
            }
        }

        private void run() {
            ModelName large = MODELS.get(1);
            fill(MODELS.getFirst());
            assertThat(
                    apply(ADMIN, Stream.of(new CatalogCommand.RenameModel(MODELS.getFirst(), large, Optional.empty()))))
                    .isEmpty();
            assertThat(TableScan.of(applier.state(values), Table.VERSION_DETAILS, large + "/").count())
                    .isEqualTo(VERSIONS);
            assertThat(apply(ADMIN, IntStream.rangeClosed(1, 250).mapToObj(i -> stage(large, i, false)))).isEmpty();
            assertThat(apply(ADMIN, Stream.of(stage(large, 1, true)))).singleElement()
                    .satisfies(refusal -> assertThat(refusal.detail()).contains("archive some of them first"));

            var commands = new Catalogs(new Random(7), MODELS);
            assertThat(apply(ADMIN, Stream.generate(() -> commands.next(VERSIONS)).limit(150)))
                    .doesNotContain(Evaluator.IMPOSSIBLE);
            ContentDigest.of(values);
            apply(CONTROLLER, Stream.<Command>generate(CatalogCommand.TidyCatalog::new).limit(1000));
            assertThat(Moves.pending(applier.state(values)).all()).isEmpty();
        }

        private void fill(ModelName model) {
            applier.apply(List.of(Catalogs.forming()));
            apply(ADMIN, Stream.of(Catalogs.create(model)));
            for (int i = 0; i < VERSIONS; i++) {
                String text = "%010d".formatted(i).repeat(10_000);
                assertThat(apply(ADMIN, Stream.of(Catalogs.version(model, Lineage.unknown(), Optional.empty(), List.of(
                        new TagText("a", text), new TagText("b", text), new TagText("c", text.substring(51_000)))))))
                        .isEmpty();
            }
        }

        private static Command stage(ModelName model, int version, boolean archiveOthers) {
            return new CatalogCommand.DeclareStage(model, new VersionId(Integer.toString(version)),
                    DeclaredStage.PRODUCTION, archiveOthers);
        }

        private List<Rejection> apply(Actor actor, Stream<Command> commands) {
            return applier.apply(commands.map(command -> Catalogs.entry(++index, actor, command)).toList()).stream()
                    .flatMap(result -> result.orElseThrow().receipt().rejection().stream()).toList();
        }
    }
}
