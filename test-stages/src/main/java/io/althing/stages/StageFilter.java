package io.althing.stages;

import java.util.Locale;
import java.util.Optional;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Leaves the tests of the stage that the property {@code test.stage} names; without it, all. A test is long if it is tagged "long", or if its class
 * is {@linkplain CostlyClasses costly}. Every other test is quick.
 */
public final class StageFilter implements PostDiscoveryFilter {
    private static final TestTag LONG = TestTag.create("long");

    private final Stage wanted;
    private final CostlyClasses costly = new CostlyClasses();

    public enum Stage {
        QUICK, LONG, ALL
    }

    /** For JUnit, which finds it as a service. */
    public StageFilter() {
        this(Stage.valueOf(System.getProperty("test.stage", "all").toUpperCase(Locale.ROOT)));
    }

    public StageFilter(Stage wanted) {
        this.wanted = wanted;
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(wanted == Stage.ALL || wanted == stageOf(test));
    }

    private Stage stageOf(TestDescriptor test) {
        return test.getTags().contains(LONG) || classOf(test).filter(costly::contains).isPresent()
                ? Stage.LONG
                : Stage.QUICK;
    }

    /** The class that runs it, which need not be the one that declares it. */
    private static Optional<Class<?>> classOf(TestDescriptor test) {
        return test.getSource().orElse(null) instanceof ClassSource source
                ? Optional.of(source.getJavaClass())
                : test.getParent().flatMap(StageFilter::classOf);
    }
}
