package io.althing.architecture;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a Markdown page refers to, and what others can refer to in it. */
record MarkdownPage(Path file, String text) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *(`{3,})[^`\\n]*\\n(?<it>.*?)^ *\\1 *$");
    private static final Pattern SPAN = Pattern.compile("(`+)(?<it>[^`]+)\\1");
    private static final Pattern LINK = Pattern.compile("(?m)(?:]\\(|^\\[[^]]+]: +|(?:src|href)=\")(?<it>[^)\\s\"]+)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(?<it>.+)$");
    private static final Pattern NAMED = Pattern.compile("<a (?:id|name)=\"(?<it>[^\"]+)\"");
    /** A marked part, or a whole page whose first line says so. */
    private static final Pattern GENERATED = Pattern
            .compile("(?s)<!-- generated .*?<!-- end -->|\\A<!-- Generated(?! in part).*");

    static MarkdownPage read(Path file) {
        return new MarkdownPage(file, Repository.text(file));
    }

    /** The path from the top of the repository. */
    String name() {
        return Repository.ROOT.relativize(file).toString();
    }

    /** The words that people wrote, as {@code wc -w} counts them: with code and the signs of tables, but without what a program generates. */
    int words() {
        return GENERATED.matcher(text).replaceAll("").strip().split("\\s+", -1).length;
    }

    /** The texts in backticks, outside code blocks. */
    List<String> spans() {
        return found(SPAN, prose()).map(span -> span.replaceAll("\\s*\\n\\s*", " ").replace("\\|", "|")).toList();
    }

    /** The spans, and the lines of code blocks; a line that ends with a backslash is joined with the next. */
    List<String> code() {
        return Stream.concat(spans().stream(), found(BLOCK, text).flatMap(block -> block.replace("\\\n", " ").lines()))
                .toList();
    }

    /** The targets of links and images that name no scheme. */
    List<String> relativeLinks() {
        return found(LINK, SPAN.matcher(prose()).replaceAll("code")).filter(link -> !link.matches("[a-z]+:.*"))
                .toList();
    }

    /** The file that a relative link of this page leads to. */
    Path target(String link) {
        String path = link.replaceFirst("#.*", "");
        return path.isEmpty() ? file : file.resolveSibling(path).normalize();
    }

    /** As GitHub derives them from headings: the second of a name ends with {@code -1}. */
    Set<String> anchors() {
        Set<String> anchors = new HashSet<>(found(NAMED, text).toList());
        found(HEADING, prose()).forEach(heading -> {
            String first = heading.strip().replaceAll("]\\([^)]*\\)", "").toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-');
            String anchor = first;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = first + "-" + repeat;
            }
        });
        return anchors;
    }

    private String prose() {
        return BLOCK.matcher(text).replaceAll("");
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group("it"));
    }
}
