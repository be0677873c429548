package io.althing.mlflow;

import io.althing.registry.Index;
import io.althing.catalog.Prompts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A search's filter: comparisons joined by {@code AND}.
 *
 * @param prompts whether it asks for prompts; else it finds none
 */
record Filter(List<Clause> clauses, boolean prompts) {
    private static final int LONGEST = 6000;
    private static final String TEXT = "'(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")*+\"";
    private static final Pattern LITERAL = Pattern.compile(TEXT);
    private static final Pattern CLAUSE = Pattern.compile(
            "\\G\\s*+(?:(?<kind>tags?|attributes?|attr)\\.)?(?<key>`[^`]++`|" + TEXT + "|[\\w./:-]++)\\s*+"
                    + "(?<operator>!=|<=|>=|=|<|>|I?LIKE\\b|(?:NOT\\s++)?IN\\b)\\s*+"
                    + "(?<value>" + TEXT + "|-?[0-9]++(?:\\.[0-9]++)?|\\((?:\\s*+(?:" + TEXT
                    + ")\\s*+,?)++\\s*+\\))\\s*+(?:AND\\b(?!\\s*$)|$)",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS);

    /** @param attributes what can be compared besides tags */
    static Filter parse(String text, List<String> attributes) {
        if (text.length() > LONGEST) {
            throw Refusals.invalid("Invalid filter: it has more than " + LONGEST + " characters.");
        }
        List<Clause> clauses = new ArrayList<>();
        Matcher next = CLAUSE.matcher(text);
        int end = 0;
        while (next.find()) {
            clauses.add(clause(next, attributes));
            end = next.end();
        }
        if (!text.substring(end).isBlank()) {
            throw Refusals.invalid("Invalid clause(s) in filter string: " + text.substring(end).strip()
                    + ". Join comparisons such as name LIKE 'a%' or tags.team = 'b' by AND, and quote texts.");
        }
        Predicate<Clause> onMark = clause -> clause.tag() && clause.key().equals(Prompts.MARK);
        return new Filter(clauses.stream().filter(onMark.negate()).toList(), clauses.stream().filter(onMark).limit(1)
                .anyMatch(clause -> clause.values().getFirst()
                        .equalsIgnoreCase(clause.operator().equals("!=") ? "false" : "true")));
    }

    private static Clause clause(Matcher found, List<String> attributes) {
        boolean tag = String.valueOf(found.group("kind")).toLowerCase(Locale.ROOT).startsWith("tag");
        String key = unquoted(found.group("key"));
        String operator = found.group("operator").toUpperCase(Locale.ROOT).replaceAll("\\s+", " ");
        String value = found.group("value");
        if (!tag && !attributes.contains(key)) {
            throw Refusals.invalid("Invalid attribute key '" + key + "' specified. Valid keys are "
                    + String.join(", ", attributes) + ", and tags.KEY.");
        }
        boolean number = !tag && key.equals(Clause.NUMBER);
        if (!operator.matches(number ? "[!<>=]+" : "!?=|[A-Z ]+") || operator.endsWith("IN") != value.startsWith("(")) {
            throw Refusals.invalid("Invalid comparator " + operator + " for " + key + " and " + value + ".");
        }
        List<String> values = number
                ? List.of(unquoted(value))
                : LITERAL.matcher(value).results().map(literal -> unquoted(literal.group())).toList();
        if (values.isEmpty() || (number && !values.getFirst().matches("-?[0-9]+(\\.[0-9]+)?"))) {
            throw Refusals.invalid("Expected " + (number ? "a numeric value" : "a quoted string value") + " for " + key
                    + ", got " + value + ".");
        }
        return new Clause(tag, key, operator, values);
    }

    private static String unquoted(String text) {
        String quote = text.substring(0, 1);
        return "'\"`".contains(quote) ? text.substring(1, text.length() - 1).replace(quote + quote, quote) : text;
    }

    Stream<Clause> on(String attribute) {
        return clauses.stream().filter(clause -> clause.on(attribute));
    }

    /** The only values of the attribute that can match, if a clause lists them. */
    Optional<List<String>> only(String attribute) {
        return on(attribute).filter(Clause::exact).findFirst().map(Clause::values);
    }

    /** The comparisons of a tag with one value that the index lists. */
    Stream<Clause> listedTags() {
        return clauses.stream().filter(
                clause -> clause.tag() && clause.operator().equals("=") && Index.lists(clause.values().getFirst()));
    }

    boolean allows(String attribute, Supplier<String> value) {
        for (Clause clause : clauses) {
            if (clause.on(attribute) && !clause.onText().test(value.get())) {
                return false;
            }
        }
        return true;
    }

    /** No comparison holds for a missing tag. */
    boolean allowsTags(Function<String, Optional<String>> tags) {
        return clauses.stream().filter(Clause::tag)
                .allMatch(clause -> tags.apply(clause.key()).filter(clause.onText()).isPresent());
    }
}
