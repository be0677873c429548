package io.althing.cli.canary;

import io.althing.canary.drift.ReferenceProfile;
import io.althing.canary.drift.ReferenceSketch;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import io.althing.registry.values.Blob;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code althing canary profile}: sketches a training set, so that a rollout can tell when requests are unlike it. */
@Command(name = "profile", mixinStandardHelpOptions = true, description = {
        "Profile training data, so that a rollout can tell when requests differ from it.",
        "The first line names the columns: x[0] is the first number of input x, score the largest number of the first output. "
                + "The profile goes to standard output; register it with the version:",
        "  althing canary profile train.csv > profile.json",
        "  althing version register MODEL VERSION model.onnx --io-schema io.json --reference-profile profile.json"})
public final class CanaryProfile implements Callable<Integer> {
    private static final String SCORE = "score";
    /** Of a larger table, each column is sampled; that costs power, and raises no more false alarms. */
    private static final int MOST_NUMBERS = 4_000_000;
    private static final int FEWEST_KEPT = 1_000;
    private static final Pattern QUANTITY = Pattern.compile("score|[^\\[\\]]+\\[(0|[1-9][0-9]*)\\]");

    @Parameters(paramLabel = "FILE", description = "numbers, one row a training example, the first line naming the columns")
    private Path table = Path.of("");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() {
        Table named = Table.open(table);
        List<Integer> places = places(named);
        List<String> names = places.stream().map(place -> name(named, place)).toList();
        WrittenNumbers numbers = named.numbers(places);
        List<ColumnSample> columns = names.stream()
                .map(name -> new ColumnSample(Math.max(FEWEST_KEPT, MOST_NUMBERS / names.size()))).toList();
        var rows = new AtomicLong();
        long empty = named.rows((line, fields) -> {
            rows.incrementAndGet();
            for (int c = 0; c < names.size(); c++) {
                String field = fields.get(places.get(c));
                if (!field.isEmpty() && !Recording.MISSING.contains(field)) {
                    columns.get(c).add(number(numbers, field, line, names.get(c)));
                }
            }
        });
        Blob profile = ReferenceBlob.write(new RecordJson(), profile(names, columns, rows.get() + empty));
        PrintWriter out = spec.commandLine().getOut();
        out.print(new String(profile.bytes(), StandardCharsets.UTF_8));
        out.flush();
        spec.commandLine().getErr()
                .println(names.size() + " quantities of " + rows + " examples; digest " + profile.digest()
                        + leftOut(named, places));
        long missing = rows.get() * names.size() - columns.stream().mapToLong(ColumnSample::seen).sum();
        if (missing > 0) {
            spec.commandLine().getErr().println(missing + " numbers are missing, and count as NaN in a request does;"
                    + " if callers fill them in, do the same in the table");
        }
        if (empty > 0) {
            spec.commandLine().getErr().println("warning: " + empty + " of " + (rows.get() + empty)
                    + " rows are empty, and count as examples that lack every number; delete those that are no examples");
        }
        countedFromOne(names).ifPresent(spec.commandLine().getErr()::println);
        named.doubt(numbers).ifPresent(spec.commandLine().getErr()::println);
        return 0;
    }

    /** The columns that are quantities of a request; others would never be compared with anything. */
    private static List<Integer> places(Table table) {
        List<Integer> places = IntStream.range(0, table.columns().size())
                .filter(place -> QUANTITY.matcher(name(table, place)).matches()).boxed().toList();
        if (places.isEmpty()) {
            throw UserError.usage(table.header() + "a column is named '" + table.columns().getFirst()
                    + "'; name it after the input and the place in it, such as x[0], or score");
        }
        return places;
    }

    private static String name(Table table, int place) {
        String name = table.columns().get(place);
        return name.equalsIgnoreCase(SCORE) ? SCORE : name;
    }

    private static String leftOut(Table table, List<Integer> places) {
        String others = IntStream.range(0, table.columns().size()).filter(place -> !places.contains(place))
                .mapToObj(table.columns()::get).filter(name -> !name.isEmpty()).collect(Collectors.joining(", "));
        return others.isEmpty() ? "" : "; left out, since they are named after no input: " + others;
    }

    private static Optional<String> countedFromOne(List<String> names) {
        return names.stream().filter(name -> name.endsWith("[1]") && !names.contains(name.replace("[1]", "[0]")))
                .findFirst().map(name -> "warning: the table has " + name + " but no " + name.replace("[1]", "[0]")
                        + "; " + name + " is compared with the second number of a request");
    }

    /** @param rows with the empty ones, which may be examples that lack all numbers */
    private ReferenceProfile profile(List<String> names, List<ColumnSample> columns, long rows) {
        try {
            List<ReferenceSketch> sketches = new ArrayList<>();
            for (int c = 0; c < names.size(); c++) {
                ReferenceSketch sketch = ReferenceSketch.of(names.get(c), columns.get(c).values());
                long seen = columns.get(c).seen();
                sketches.add(names.get(c).equals(SCORE)
                        ? sketch
                        : sketch.withMissing(Math.ceilDiv((rows - seen) * sketch.n(), seen)));
            }
            return ReferenceProfile.of(sketches);
        } catch (IllegalArgumentException e) {
            throw UserError.usage(table + ": " + e.getMessage());
        }
    }

    private double number(WrittenNumbers numbers, String field, long line, String column) {
        try {
            return numbers.read(field).orElseThrow(() -> UserError
                    .usage(table + ":" + line + ": " + column + " must be a finite number, was '" + field + "'"));
        } catch (WrittenNumbers.AmbiguousException e) {
            throw UserError.usage(table + ":" + line + ": " + column + " " + e.getMessage());
        }
    }
}
