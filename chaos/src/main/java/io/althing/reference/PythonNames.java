package io.althing.reference;

import static io.althing.reference.Entry.code;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The Python client's calls, results and errors, from their signatures and docstrings. */
final class PythonNames {
    private static final String DOCSTRING = ":\n(?: +\"\"\"(.*?)\"\"\")?";
    private static final Pattern CLASS = Pattern
            .compile("(?sm)^class ([A-Z]\\w*)(?:\\((\\w+)[^)]*\\))?" + DOCSTRING + "(.*?)(?=^\\S|\\z)");
    private static final Pattern METHOD = Pattern
            .compile("(?sm)^    def (__init__|[a-z]\\w*)\\(\\s*self,?(.*?)\\) -> ([^\n]+)" + DOCSTRING);
    private static final Pattern ATTRIBUTE = Pattern.compile("(?m)^    (?:@property\n    def )?([a-z]\\w*)[:(]");

    private PythonNames() {}

    static Map<String, Source> sources(Checkout checkout) {
        return Map.of("python-calls",
                new Source("", classes(checkout, "_client").filter(type -> type.group(1).equals("Client"))
                        .flatMap(
                                client -> METHOD.matcher(client.group(4)).results().map(method -> call(client, method)))
                        .toList()),
                "python-results",
                new Source(Entry.columns("class", "attributes", "meaning"), classes(checkout, "_records")
                        .map(type -> Entry.row(type.group(1), code(type.group(1)), attributes(type.group(4)),
                                text(type.group(3))))
                        .toList()),
                "python-errors", new Source(Entry.columns("error", "is a", "meaning"), classes(checkout, "_errors")
                        .map(type -> Entry.row(type.group(1), code(type.group(1)), code(type.group(2)),
                                text(type.group(3))))
                        .toList()));
    }

    private static Stream<MatchResult> classes(Checkout checkout, String module) {
        return CLASS.matcher(checkout.text(Path.of("api/python/althing", module + ".py"))).results();
    }

    private static Entry call(MatchResult client, MatchResult method) {
        boolean constructor = method.group(1).equals("__init__");
        String name = constructor ? client.group(1) : method.group(1);
        String description = text(constructor ? client.group(3) : method.group(4));
        List<String> arguments = Stream.of(method.group(2).split(",(?![^\\[]*])")).map(String::strip)
                .filter(given -> !given.isEmpty()).toList();
        String line = String.join(", ", arguments);
        String signature = name + "("
                + (line.length() <= 80
                        ? line
                        : arguments.stream().collect(Collectors.joining(",\n    ", "\n    ", ",\n")))
                + ")"
                + (constructor ? "" : " -> " + method.group(3));
        return Entry.section(name, "### " + name + "\n\n```python\n" + signature + "\n```\n\n" + description,
                description, "", List.of());
    }

    private static String attributes(String body) {
        return Entry.codes(ATTRIBUTE.matcher(body).results().map(found -> found.group(1)));
    }

    private static String text(@Nullable String docstring) {
        return Entry.prose(Objects.toString(docstring, "").replaceAll("(?m)^ +", ""));
    }
}
