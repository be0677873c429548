package io.althing.architecture;

import static io.althing.architecture.Repository.ROOT;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The map in ARCHITECTURE.md shows every package, and the developers' pages name only code that exists. */
class MapTest {
    private static final Pattern FOR_DEVELOPERS = Pattern.compile(
            "(ARCHITECTURE|CONTRIBUTING|SECURITY|docs/(start/concepts|develop/[\\w-]+))\\.md");
    private static final Pattern PACKAGE = Pattern.compile("io\\.althing(\\.[a-z]+)+");
    /** Such as {@code Registry}, {@code @CommandRule}, {@code Applier.Application} or {@code Registry.apply(state, proposal)}. */
    private static final Pattern TYPE = Pattern.compile("@?([A-Z]\\w*[a-z]\\w*)(?:[.#](\\w+)(?:\\(.*\\))?)?");
    private static final Pattern DECLARATION = Pattern.compile("\\b(?:class|record|interface|enum) ([A-Z]\\w*)");
    /** Names from the JDK, HTTP and systemd that look like types of ours. */
    private static final Set<String> FOREIGN = Set.of("Optional", "Runtime", "NaN", "RestartSec", "Authorization",
            "Host", "Origin", "Secure", "HttpOnly", "SameSite");

    private final List<Path> main = Repository.sources("main/java");
    private final List<Path> all = Stream.concat(main.stream(), Repository.sources("test/java").stream())
            .filter(file -> file.toString().endsWith(".java")).toList();

    @Test
    void every_top_level_package_and_every_part_of_serving_is_on_the_map() {
        Set<String> packages = main.stream().map(MapTest::packageOf)
                .map(name -> name.replaceFirst("(io\\.althing\\.(serving\\.)?[a-z]+).*", "$1")).collect(toSet());
        assertThat(packages).hasSizeGreaterThan(30);
        assertThat(MarkdownPage.read(ROOT.resolve("ARCHITECTURE.md")).spans()).containsAll(packages);
    }

    @Test
    void every_package_that_a_page_names_exists() {
        Set<String> packages = all.stream().map(MapTest::packageOf).collect(toSet());
        assertThat(pages().flatMap(page -> page.spans().stream().filter(PACKAGE.asMatchPredicate())
                .filter(name -> packages.stream().noneMatch(known -> (known + ".").startsWith(name + ".")))
                .map(name -> page.name() + ": " + name))).isEmpty();
    }

    @Test
    void every_class_test_and_member_that_a_page_names_exists() {
        Map<String, List<String>> sources = new HashMap<>();
        all.stream().map(Repository::text).forEach(source -> DECLARATION.matcher(source).results()
                .forEach(type -> sources.computeIfAbsent(type.group(1), name -> new ArrayList<>()).add(source)));
        assertThat(pages().flatMap(page -> page.spans().stream()).filter(TYPE.asMatchPredicate()))
                .hasSizeGreaterThan(200);
        assertThat(pages().flatMap(page -> page.spans().stream().filter(span -> isMissing(span, sources))
                .map(span -> page.name() + ": " + span))).isEmpty();
    }

    private static boolean isMissing(String span, Map<String, List<String>> sources) {
        Matcher name = TYPE.matcher(span);
        if (!name.matches() || FOREIGN.contains(name.group(1))) {
            return false;
        }
        Pattern member = Pattern.compile("\\b" + (name.group(2) == null ? name.group(1) : name.group(2)) + "\\b");
        return sources.getOrDefault(name.group(1), List.of()).stream().noneMatch(member.asPredicate());
    }

    private static Stream<MarkdownPage> pages() {
        return Stream.concat(Repository.manual().stream().filter(page -> FOR_DEVELOPERS.matcher(page.name()).matches()),
                Stream.of(MarkdownPage.read(ROOT.resolve("audit-log/src/main/java/io/althing/audit/README.md"))));
    }

    private static String packageOf(Path file) {
        return ROOT.relativize(file).toString().replaceFirst(".*?/java/(.*)/[^/]*", "$1").replace('/', '.');
    }
}
