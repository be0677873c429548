package io.althing.cli.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.drift.ReferenceDrift;
import io.althing.canary.drift.ReferenceProfile;
import io.althing.canary.drift.ReferenceSketch;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import io.althing.earlywarning.RequestWatch;
import io.althing.registry.values.Blob;
import io.althing.serving.evidence.Arm;
import io.althing.serving.oip.RequestMetrics;
import io.althing.telemetry.Sighting;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What {@code canary profile} makes of training data as people have it. */
class TrainingDataTest {
    private static final double DRIFT = Math.log(1_000);

    @TempDir
    private Path directory = Path.of("");

    private final StringWriter err = new StringWriter();

    private List<ReferenceSketch> profile(String table) throws IOException {
        var out = new StringWriter();
        Path file = Files.writeString(directory.resolve("train.csv"), table);
        assertThat(new CommandLine(new CanaryProfile()).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
                .execute(file.toString())).as("%s", err).isZero();
        return ReferenceBlob.read(new RecordJson(), Blob.of(out.toString().getBytes(StandardCharsets.UTF_8)))
                .sketches();
    }

    private ReferenceSketch column(String digits, double[] values) throws IOException {
        return profile(DoubleStream.of(values).mapToObj(value -> String.format(Locale.ROOT, digits + "%n", value))
                .collect(Collectors.joining("", "x[0]\n", ""))).getFirst();
    }

    private static double evidence(ReferenceSketch sketch, double... inTurn) {
        var drift = new ReferenceDrift(sketch);
        IntStream.range(0, 600).forEach(user -> drift.observe(inTurn[user % inTurn.length]));
        return drift.evidence().toDouble();
    }

    @ParameterizedTest
    @ValueSource(strings = {"%.3f", "%.6f", "%.15g"})
    void scaled_categories_that_were_saved_with_fewer_digits_have_not_moved(String digits) throws IOException {
        double low = -0.04464163650698914;
        double high = 0.05068011873981862;
        double constant = 1 / 3.0;
        String row = digits + "," + digits + "%n";
        List<ReferenceSketch> sketches = profile(
                "x[0],x[1]\n" + String.format(Locale.ROOT, row + row, low, constant, high, constant).repeat(100));

        assertThat(evidence(sketches.getFirst(), low, high)).isLessThan(DRIFT);
        assertThat(evidence(sketches.getLast(), constant)).isLessThan(DRIFT);
        assertThat(evidence(sketches.getFirst(), low, high, high, high)).isGreaterThan(DRIFT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%.6g", "%.4g", "%.3e"})
    void a_frequent_value_among_others_has_not_moved_by_being_saved_with_its_first_digits(String digits)
            throws IOException {
        double filledIn = 0.10203449;
        double[] ages = IntStream.range(0, 600).mapToDouble(i -> i % 3 == 0 ? filledIn : Math.pow(i / 300.0 - 1, 3))
                .toArray();

        assertThat(evidence(column(digits, ages), ages)).isLessThan(DRIFT);
    }

    @Test
    void a_cap_that_was_saved_with_six_digits_has_not_moved() throws IOException {
        double[] prices = IntStream.range(0, 600).mapToDouble(i -> Math.min(3_000.0 * i, 1_234_564)).toArray();

        assertThat(evidence(column("%.6g", prices), prices)).isLessThan(DRIFT);
    }

    @Test
    void computed_values_that_differ_in_their_last_digits_are_one_in_an_input_of_32_bits() throws IOException {
        double[] discounts = IntStream.range(0, 600)
                .mapToDouble(i -> List.of(0.1, 0.3, 0.1 + 0.2, 0.7 - 0.4).get(i % 4)).toArray();

        assertThat(evidence(column("%s", discounts), 0.1f, 0.3f, 0.3f, 0.3f)).isLessThan(DRIFT);
        assertThat(evidence(column("%s", discounts), 0.1f, 0.3f)).isGreaterThan(DRIFT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "%.6f", "%.4f"})
    void probabilities_that_the_file_or_an_output_of_32_bits_rounds_to_one_have_not_moved(String digits)
            throws IOException {
        double[] sure = IntStream.range(0, 600).mapToDouble(i -> 1 / (1 + Math.exp(30 - i / 10.0))).toArray();

        assertThat(evidence(column(digits, sure), DoubleStream.of(sure).map(p -> (float) p).toArray()))
                .isLessThan(DRIFT);
        assertThat(evidence(column(digits, sure), sure)).isLessThan(DRIFT);
        assertThat(evidence(column(digits, sure), 1e-9, 0.5)).isGreaterThan(DRIFT);
    }

    @Test
    void minus_one_in_place_of_an_amount_has_moved_however_far_apart_the_amounts_are() throws IOException {
        ReferenceSketch amounts = profile("x[0]\n" + "0\n50\n".repeat(100)).getFirst();

        assertThat(evidence(amounts, -1, 50)).isGreaterThan(DRIFT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "NA", "NaN", "nan", "NULL"})
    void a_row_that_lacks_a_number_counts_with_its_others(String missing) throws IOException {
        List<ReferenceSketch> sketches = profile("x[0],x[1]\n" + ("20," + missing + "\n50,3000\n").repeat(100));

        assertThat(evidence(sketches.getFirst(), 20, 50)).isLessThan(DRIFT);
        assertThat(sketches.getLast().n()).isEqualTo(100);
        assertThat(err.toString()).contains("2 quantities of 200 examples", "100 numbers are missing");
    }

    @ParameterizedTest
    @CsvSource({"0, 100, true", "0, 10, true", "10, 40, true", "0, 0, false", "30, 30, false", "30, 0, false"})
    void a_number_has_moved_if_it_is_missing_more_often_than_in_the_table(int inTable, int inRequests, boolean moved)
            throws IOException {
        var json = new RecordJson();
        // as pandas writes a table of one column
        var watch = new RequestWatch(Optional.of(ReferenceProfile.of(
                profile("x[0]\n" + "7\n".repeat(1_000 - 10 * inTable) + "\"\"\n".repeat(10 * inTable)))), 1,
                Instant.EPOCH);
        for (int user = 0; user < 400; user++) {
            double[] row = {user * 37 % 100 < inRequests ? Double.NaN : 7};
            watch.check(List.of(
                    new Sighting("user-" + user, Arm.CANARY,
                            new RequestMetrics.Sight("x", row, OptionalDouble.empty()))),
                    Instant.EPOCH);
            watch = user % 10 == 0 ? RequestWatch.restore(json, watch.snapshot(json)) : watch;
        }

        assertThat(watch.findings(1).getLast().logEvidence() > DRIFT).isEqualTo(moved);
    }

    @Test
    void empty_rows_are_warned_of_since_they_hide_missing_numbers() throws IOException {
        profile("x[0],x[1]\n" + "1,2\n\n".repeat(20));

        assertThat(err.toString()).contains("warning: 20 of 40 rows are empty");
    }

    @Test
    void columns_that_are_numbered_from_one_are_warned_of() throws IOException {
        profile("y[0],y[1],x[1],x[2]\n" + "1,2,3,4\n".repeat(20));

        assertThat(err.toString()).contains("x[1] but no x[0]").doesNotContain("y[0]");
    }

    @Test
    void of_a_long_sorted_column_a_fair_sample_is_kept() {
        var column = new ColumnSample(1_000);
        IntStream.range(0, 100_000).forEach(column::add);

        assertThat(column.values()).hasSize(1_000);
        assertThat(evidence(ReferenceSketch.of("x[0]", column.values()),
                IntStream.range(0, 600).mapToDouble(i -> i * 166 + 80).toArray())).isLessThan(DRIFT);
    }
}
