package io.althing.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.althing.stages.CostlyClasses;
import io.althing.stages.StageFilter;
import io.althing.stages.StageFilter.Stage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Each test runs in exactly one stage. The samples are other modules' tests, by name, so that this one uses none of them. */
class StagesTest {
    @Test
    void a_test_is_quick_unless_it_is_tagged() {
        String mixed = "io.althing.web.TlsEnginesTest";

        assertThat(tests(mixed, Stage.QUICK)).isNotEmpty().noneMatch(StagesTest::tagged);
        assertThat(tests(mixed, Stage.LONG)).isNotEmpty().allMatch(StagesTest::tagged);
        assertThat(tests(mixed, Stage.ALL)).hasSize(tests(mixed, Stage.QUICK).size() + tests(mixed, Stage.LONG).size());
    }

    @Test
    void a_class_whose_fixture_starts_raft_nodes_is_long_without_a_tag() {
        String costly = "io.althing.raft.FollowerReadTest";

        assertThat(tests(costly, Stage.QUICK)).isEmpty();
        assertThat(tests(costly, Stage.LONG)).isNotEmpty().noneMatch(StagesTest::tagged);
    }

    @Test
    void the_classes_that_make_a_test_long_exist() {
        assertThat(CostlyClasses.STARTERS)
                .noneMatch(name -> ClassLoader.getSystemResource(name.replace('.', '/') + ".class") == null);
        assertThat(Path.of("../region-agent/src/test/java", CostlyClasses.AGENTS.replace('.', '/') + ".java")).exists();
    }

    private static boolean tagged(TestIdentifier test) {
        return test.getTags().stream().anyMatch(tag -> tag.getName().equals("long"));
    }

    private static List<TestIdentifier> tests(String className, Stage stage) {
        var plan = LauncherFactory
                .create(LauncherConfig.builder().enablePostDiscoveryFilterAutoRegistration(false).build())
                .discover(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(className))
                        .filters(new StageFilter(stage)).build());
        return plan.getRoots().stream().flatMap(engine -> plan.getDescendants(engine).stream())
                .filter(test -> plan.getChildren(test).isEmpty()).toList();
    }
}
