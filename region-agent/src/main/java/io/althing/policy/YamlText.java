package io.althing.policy;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.LoadSettingsBuilder;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** What people write that YAML understands otherwise, and what to do about it. */
public final class YamlText {
    /** Readers of trees call themselves for each level. */
    private static final int DEEPEST = 100;
    /** A value that begins with a character by which YAML marks something else than text. */
    private static final Pattern MARKED = Pattern.compile("(?:[:,\\[-]\\s+|\\[)([*&!%@`])");

    private YamlText() {}

    /** Settings that read the text in one piece: the parser fails where a piece ends in the middle of an emoji. */
    public static LoadSettingsBuilder settings(String text) {
        return LoadSettings.builder().setBufferSize(text.length() + 1);
    }

    /**
     * Refuses a text whose tree would be too deep to read; reads it without going deeper itself.
     *
     * @throws YamlEngineException if it is, or if the text is not well-formed
     */
    public static void needShallow(LoadSettings settings, String text) {
        int depth = 0;
        for (Event event : new Parse(settings).parseString(text)) {
            switch (event.getEventId()) {
                case MappingStart, SequenceStart -> depth++;
                case MappingEnd, SequenceEnd -> depth--;
                default -> {
                }
            }
            if (depth > DEEPEST) {
                throw new YamlEngineException("it is nested more than " + DEEPEST + " levels deep");
            }
        }
    }

    /** What is likely wrong in the line at which the reader stopped, or the one before, and what to do about it; else nothing. */
    public static String hint(String text, MarkedYamlEngineException stopped) {
        int line = stopped.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
        List<String> lines = text.lines().toList();
        for (int at = line; at >= Math.max(1, line - 1); at--) {
            String seen = at <= lines.size() ? lines.get(at - 1) : "";
            if (seen.indexOf('\t') >= 0) {
                return "; line " + at + " has a tab; indent with spaces";
            }
            if (seen.indexOf('\u00a0') >= 0) {
                return "; line " + at + " has a no-break space; type a plain one";
            }
            Matcher marked = MARKED.matcher(seen);
            if (marked.find()) {
                return "; put the value that begins with " + marked.group(1) + " in line " + at + " in quotes";
            }
        }
        return String.valueOf(stopped.getProblem()).startsWith("mapping values are not allowed")
                ? "; put a value that contains a colon in quotes, and indent fields of one place alike"
                : "";
    }
}
