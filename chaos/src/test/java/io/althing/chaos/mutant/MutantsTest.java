package io.althing.chaos.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.althing.chaos.sim.QuietLogs;
import io.althing.chaos.single.OrdersDrill;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MutantsTest {
    /** A change of the rules or the workload may move a bug to a later seed. Lives end a hunt, not time, so every machine finds the same. */
    private static final long LIVES = 500;
    private static final long NO_HURRY = Duration.ofHours(1).toMillis();
    private static final Map<Lives, Optional<Hunt.Catch>> UNPLANTED = new ConcurrentHashMap<>();

    private record Lives(Where where, long seed, long count) {}

    @BeforeAll
    static void quiet() {
        QuietLogs.logs();
    }

    static Mutant named(String name) {
        return Mutants.all().stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
    }

    @Test
    void every_bug_has_a_name_of_its_own() {
        assertThat(Mutants.all()).extracting(Mutant::name).doesNotHaveDuplicates();
    }

    @Test
    void every_bug_finds_the_class_and_the_code_that_it_changes() {
        assertThat(Mutants.all().stream()
                .filter(bug -> Arrays.equals(code(bug, bug.plant()), code(bug, UnaryOperator.identity())))
                .map(Mutant::name)).isEmpty();
    }

    /** The class without what rewriting alone may change. */
    private static byte[] code(Mutant bug, UnaryOperator<DynamicType.Builder<?>> plant) {
        byte[] made = MutantLoader.rewritten(bug.type(), plant);
        var plain = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(made).accept(plain, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return plain.toByteArray();
    }

    @Test
    void a_bug_in_a_call_that_is_gone_changes_nothing() {
        Mutant bug = named("forgets-requests");
        assertThat(code(bug, Mutants.without("remember", "java.util.List", "gone")))
                .isEqualTo(code(bug, UnaryOperator.identity()));
    }

    @Test
    void the_page_has_a_seed_for_every_bug() throws IOException {
        HuntTable page = page();
        assertThat(Mutants.all().stream().filter(bug -> !page.caught(bug)).map(Mutant::name)).isEmpty();
    }

    private static HuntTable page() throws IOException {
        return HuntTable.in(Optional.of(Path.of("..", "docs", "develop", "mutants.md")), Mutants.all());
    }

    static List<String> bugs() {
        return Mutants.all().stream().map(Mutant::name).toList();
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("long")
    void a_planted_bug_is_caught_in_a_life_that_is_well_without_it(String name) throws IOException {
        Mutant bug = named(name);
        assumeThat(bug.missing()).as("what this machine lacks").isEmpty();
        long seed = page().seed(bug);
        Hunt hunt = Hunt.of(bug, true, seed, LIVES, NO_HURRY);
        assertThat(hunt.caught()).as(name).isPresent();
        // the drills in processes of their own have tests without bugs
        if (!(bug.where() instanceof Where.Stores || bug.where() instanceof Where.Power)) {
            assertThat(UNPLANTED.computeIfAbsent(new Lives(bug.where(), seed, hunt.lives()),
                    lives -> Hunt.of(bug, false, lives.seed(), lives.count(), NO_HURRY).caught()))
                    .as("without %s", name).isEmpty();
        }
    }

    @Test
    void a_fence_as_it_is_shipped_takes_nothing_forward_by_an_older_order() {
        for (long seed = 1; seed <= 2_000; seed++) {
            assertThat(OrdersDrill.run(seed)).isEmpty();
        }
    }

    @Test
    void a_kept_table_knows_what_was_caught(@TempDir Path directory) throws Exception {
        Optional<Path> file = Optional.of(directory.resolve("mutants.md"));
        Mutant one = named("tallies-twice");
        Mutant other = named("skips-pauses");
        HuntTable table = HuntTable.in(file, Mutants.all());
        table.add(new Hunt(one, 1, 2, Optional.of(new Hunt.Catch(3, "promise", "what"))), Mutants.all());
        table.add(new Hunt(other, 1, 2, Optional.empty()), Mutants.all());
        HuntTable later = HuntTable.in(file, Mutants.all());
        assertThat(later.caught(one)).isTrue();
        assertThat(later.seed(one)).isEqualTo(3);
        assertThat(later.caught(other)).isFalse();
        assertThat(later.seed(other)).isEqualTo(1);
    }
}
