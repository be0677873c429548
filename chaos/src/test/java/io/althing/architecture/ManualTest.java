package io.althing.architecture;

import static io.althing.architecture.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The links and commands of the pages at the top and under docs/ lead to something that exists, and the pages stay short. */
class ManualTest {
    private static final List<MarkdownPage> PAGES = Repository.manual();
    private static final String MONTH = "(January|February|March|April|May|June|July|August|September|October|November|December)";
    private static final Pattern DATE = Pattern
            .compile("\\b\\d{1,2}(st|nd|rd|th)?\\s" + MONTH + "\\b|\\b" + MONTH + "\\s\\d+");
    private static final Pattern PAGE = Pattern.compile("\\bdocs/[\\w/-]+\\.md(#[\\w-]+)?");
    private static final int MOST_WORDS = 60_000;
    private static final int MOST_WORDS_OF_A_GUIDE = 1_200;
    private static final int MOST_WORDS_TO_A_FIRST_ROLLBACK = 3_000;
    /** What the messages and units of release 0.1.0 name. Its alerts name the chapters that {@code RELEASED_ALERTS} lists. */
    private static final List<String> RELEASED_LINKS = Stream
            .of("AUDIT.md", "BACKUP.md", "CERTIFICATES.md", "DRILLS.md", "INSTALL.md", "MACHINES.md", "ONNX.md",
                    "PYTHON.md", "ROLLBACKS.md", "SECRETS.md", "SECRETS.md#replace-an-initial-token")
            .map(link -> "docs/" + link).toList();
    private static final String RELEASED_ALERTS = """
            rolledback rolloutneedsperson canarylooksworse versionfails modelrefusescallers feedbackislost modelturnscallersaway noquorum
            agentcutoff nodestopped disknearlyfull journalunwritten agenthastroubles regiononhold replicasdiffer clockwrong certificateends
            authorityends certificateunfit auditlognotcosigned webhookrefused webhookbehind""";

    @Test
    void every_relative_link_image_and_anchor_exists() {
        assertThat(onPages(page -> page.relativeLinks().stream())).hasSizeGreaterThan(50);
        assertNone(onPages(page -> page.relativeLinks().stream().filter(link -> !exists(page.target(link), link))));
    }

    @Test
    void every_command_and_option_exists() throws ReflectiveOperationException {
        QuotedCommands commands = new QuotedCommands();
        assertThat(onPages(ManualTest::commands)).hasSizeGreaterThan(100);
        assertNone(onPages(page -> commands(page).flatMap(command -> commands.fault(command).stream())));
    }

    @Test
    void every_page_that_the_product_or_an_alert_names_exists() {
        Stream<Path> shipped = Stream.of("api/python/althing", "deploy/compose", "deploy/helm", "deploy/monitoring",
                "deploy/systemd").flatMap(directory -> Repository.filesUnder(ROOT.resolve(directory)).stream())
                .filter(file -> !file.toString().endsWith(".pyc"));
        assertNone(Stream.concat(Repository.sources("main").stream(), shipped)
                .flatMap(file -> PAGE.matcher(Repository.text(file)).results().map(MatchResult::group)
                        .filter(link -> !exists(link)).map(link -> ROOT.relativize(file) + ": " + link))
                .toList());
    }

    @Test
    void the_links_of_the_last_release_still_lead_somewhere() {
        Stream<String> runbooks = Stream.of(RELEASED_ALERTS.split("\\s"))
                .map(alert -> "docs/MONITORING.md#althing" + alert);
        assertNone(Stream.concat(RELEASED_LINKS.stream(), runbooks).filter(link -> !exists(link)).toList());
    }

    @Test
    void the_written_pages_stay_within_their_words() {
        Stream<MarkdownPage> ofModules = Repository.sources("").stream()
                .filter(file -> file.toString().endsWith(".md")).map(MarkdownPage::read);
        assertThat(Stream.concat(PAGES.stream(), ofModules).mapToInt(MarkdownPage::words).sum())
                .isLessThanOrEqualTo(MOST_WORDS);
    }

    @Test
    void no_guide_is_long() {
        assertNone(PAGES.stream().filter(page -> page.name().matches("docs/(start|guides|operate)/.*"))
                .filter(page -> page.words() > MOST_WORDS_OF_A_GUIDE)
                .map(page -> page.name() + ": " + page.words() + " words").toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"onnx-model.md", "chat-model.md"})
    void a_first_rollback_takes_little_reading(String guide) {
        assertThat(Stream.of("README.md", "docs/start/" + guide, "docs/start/concepts.md").map(ROOT::resolve)
                .map(MarkdownPage::read).mapToInt(MarkdownPage::words).sum())
                .isLessThan(MOST_WORDS_TO_A_FIRST_ROLLBACK);
    }

    @Test
    void every_page_under_docs_can_be_reached_from_the_readme() {
        Set<Path> reached = new HashSet<>();
        follow(ROOT.resolve("README.md"), reached);
        assertNone(PAGES.stream().filter(page -> !reached.contains(page.file())).map(MarkdownPage::name)
                .filter(name -> name.startsWith("docs/") && !RELEASED_LINKS.contains(name)).toList());
    }

    @Test
    void no_page_has_a_date_with_the_name_of_a_month() {
        assertNone(onPages(page -> DATE.matcher(page.text()).results().map(MatchResult::group)));
    }

    @Test
    void wrong_commands_are_found_among_pipes_placeholders_and_comments() throws ReflectiveOperationException {
        QuotedCommands commands = new QuotedCommands();
        MarkdownPage page = new MarkdownPage(ROOT.resolve("PAGE.md"), """
                Run `althing rollout
                shwo ID`, `althing region hold|free` or `althing COMMAND --help`.
                ```
                $ althing status -o json | jq --raw-output .    # not althing's --comment
                ./althing chaos simulate [--minutes 1 | --lifes N]
                cat FILE | althing rollout abort ID --reason "too --slow" \\
                    --quickly && /opt/althing/althing stauts
                ```
                """);
        assertThat(commands(page).flatMap(command -> commands.fault(command).stream())).containsExactly(
                "althing rollout has no command or argument shwo",
                "althing region has no command or argument hold|free", "althing chaos simulate has no option --lifes",
                "althing rollout abort has no option --quickly", "althing has no command or argument stauts");
    }

    @Test
    void anchors_come_from_headings_and_links_from_prose() {
        MarkdownPage page = new MarkdownPage(ROOT.resolve("PAGE.md"), """
                # The `node.json` file
                ## Limits
                ## Limits
                [`a`](A.md#b), ![picture](c.png), [outside](https://example.org), `x[0](y)`
                ```
                # comment [no](link)
                ```
                """);
        assertThat(page.anchors()).containsExactlyInAnyOrder("the-nodejson-file", "limits", "limits-1");
        assertThat(page.relativeLinks()).containsExactly("A.md#b", "c.png");
    }

    private static Stream<String> commands(MarkdownPage page) {
        return page.code().stream().flatMap(line -> QuotedCommands.in(line).stream());
    }

    private static boolean exists(String linkFromTheTop) {
        return exists(ROOT.resolve(linkFromTheTop.replaceFirst("#.*", "")), linkFromTheTop);
    }

    private static boolean exists(Path target, String link) {
        int hash = link.indexOf('#');
        return Files.exists(target) && (hash < 0 || !target.toString().endsWith(".md")
                || MarkdownPage.read(target).anchors().contains(link.substring(hash + 1)));
    }

    private static void follow(Path file, Set<Path> reached) {
        if (file.toString().endsWith(".md") && Files.exists(file) && reached.add(file)) {
            MarkdownPage page = MarkdownPage.read(file);
            page.relativeLinks().forEach(link -> follow(page.target(link), reached));
        }
    }

    private static List<String> onPages(Function<MarkdownPage, Stream<String>> find) {
        return PAGES.stream().flatMap(page -> find.apply(page).map(found -> page.name() + ": " + found)).toList();
    }

    private static void assertNone(List<String> faults) {
        assertThat(faults).withFailMessage(() -> "\n" + String.join("\n", faults.stream().distinct().toList()))
                .isEmpty();
    }
}
