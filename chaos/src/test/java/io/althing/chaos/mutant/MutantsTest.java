package io.althing.chaos.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.althing.chaos.power.PowerDrill;
import io.althing.chaos.sim.QuietLogs;
import io.althing.chaos.single.OrdersDrill;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassWriter;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MutantsTest {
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

    @ParameterizedTest
    @ValueSource(strings = {"forgets-requests", "skips-pauses", "applies-with-its-own-clock", "routes-by-old-orders"})
    @Tag("long")
    void a_planted_bug_is_caught(String name) {
        assertThat(Hunt.of(named(name), true, 1, 120_000).caught()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"acts-before-it-is-journalled", "cosigns-before-fsync"})
    @Tag("long")
    void a_loss_of_power_shows_what_was_not_synced(String name) {
        assumeThat(PowerDrill.possible()).as("needs strace").isTrue();
        assertThat(Hunt.of(named(name), true, 1, 0).caught()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"does-not-sync-its-votes", "reads-without-a-quorum", "acknowledges-before-commit"})
    @Tag("long")
    void a_schedule_for_real_stores_shows_a_bug_in_replication(String name) {
        Mutant mutant = named(name);
        assumeThat(((Where.Stores) mutant.where()).drill().missing()).as("what this machine lacks").isEmpty();
        assertThat(Hunt.of(mutant, true, 1, 0).caught()).isPresent();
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
        assertThat(later.caught(other)).isFalse();
    }

    @Test
    @Tag("long")
    void where_nothing_is_planted_nothing_is_caught() {
        assertThat(Hunt.of(named("forgets-requests"), false, 1, 1_000).caught()).isEmpty();
    }
}
