package io.althing.cli.canary;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.canary.drift.ReferenceProfile;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.earlywarning.ReferenceBlob;
import io.althing.earlywarning.RequestWatch;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.serving.evidence.Arm;
import io.althing.serving.oip.RequestMetrics;
import io.althing.telemetry.Sighting;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Files that a person names to {@code canary replay} and {@code canary profile}. */
class CanaryFilesTest {
    @TempDir
    private Path directory = Path.of("");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(Object command, String... arguments) {
        CommandLine line = new CommandLine(command).registerConverter(ModelName.class, ModelName::new)
                .setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        line.setExecutionExceptionHandler((e, l, p) -> {
            l.getErr().println(e.getMessage());
            return e instanceof UserError user ? user.exitCode() : 99;
        });
        return line.execute(arguments);
    }

    private String file(String name, byte[] bytes) throws Exception {
        Path file = directory.resolve(name);
        Files.write(file, bytes);
        return file.toString();
    }

    private String file(String name, String text) throws Exception {
        return file(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private String policy() throws Exception {
        return file("eu-west.yaml", """
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west, owner: ml-platform-eu}
                spec:
                  profile: standard
                  analysis:
                    metrics:
                      - {name: error_rate, kind: rate, bad: increase, promoteWithin: {absolute: 0.005}, share: 1}
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"'# '", "'#TYPE System.Object\r\n'"})
    void what_numpy_and_powershell_put_before_the_names_is_no_name(String before) throws Exception {
        String table = file("train.csv", before + "x[0],x[1]\n" + "1,2\n3,4\n".repeat(10));
        assertThat(run(new CanaryProfile(), table)).as(err.toString()).isZero();
        assertThat(out.toString()).contains("\"name\":\"x[0]\"");
    }

    @Test
    void a_recording_that_cannot_be_read_is_refused_in_one_line_with_what_to_do() throws Exception {
        String[][] cases = {{directory.resolve("none.csv").toString(), "none.csv does not exist; check the path"},
                {directory.toString(), "is a directory; name a file in it"},
                {file("empty.csv", ""), "empty.csv is empty"},
                {file("header.csv", Recording.HEADER + "\n"), "holds no observations"},
                {file("wide.csv", Recording.HEADER.getBytes(StandardCharsets.UTF_16LE)), "is not UTF-8 text"},
                {file("junk.csv", new byte[]{(byte) 0xff, 0, (byte) 0xfe}),
                        "is not UTF-8 text; save it in UTF-8"}};
        for (String[] each : cases) {
            err.getBuffer().setLength(0);
            assertThat(run(new CanaryReplay(), each[0], "--policy", policy())).isEqualTo(2);
            assertThat(err.toString().strip()).contains(each[1]).doesNotContain("\n");
        }
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void a_policy_that_cannot_be_read_is_refused_likewise() throws Exception {
        String recording = file("ok.csv", Recording.HEADER + "\n1,,canary,error_rate,0\n");
        assertThat(run(new CanaryReplay(), recording, "--policy", directory.resolve("none.yaml").toString()))
                .isEqualTo(2);
        assertThat(run(new CanaryReplay(), recording, "--policy", directory.toString())).isEqualTo(2);
        assertThat(err.toString()).contains("none.yaml: does not exist; check the path",
                "is a directory; name a file in it");
    }

    @Test
    void the_mark_that_spreadsheets_put_before_the_first_line_does_not_matter() throws Exception {
        String recording = file("bom.csv", "\uFEFF" + Recording.HEADER + "\n1,,canary,error_rate,0\n");
        assertThat(run(new CanaryReplay(), recording, "--policy", policy(), "-o", "json")).isZero();
    }

    @Test
    void a_recording_that_a_spreadsheet_saved_is_judged_like_the_clean_one() throws Exception {
        String clean = """
                check,unit,arm,metric,value
                1,ann,canary,error_rate,0.5
                1,bo,stable,error_rate,0
                2,,canary,error_rate,1
                """;
        String[] saved = {clean.replace("\n", "\r\n").stripTrailing(), clean.replace(',', '\t'),
                "sep=;\n" + clean.replace(',', ';').replace("0.5", "0,5"),
                clean.replace("0.5", "\"0,5\"").replace("ann", "\"ann\""),
                clean.toUpperCase(Locale.ROOT) + ",,,,\n\n",
                """
                        Region,VALUE,check,Unit,Arm,metric
                        eu,0.5,1,ann,Canary,error_rate
                        eu,0,1,bo,stable,error_rate
                        eu,1,2.0,,canary,error_rate
                        """};
        assertThat(run(new CanaryReplay(), file("clean.csv", clean), "--policy", policy(), "-o", "json")).isZero();
        String expected = out.toString();
        for (String each : saved) {
            out.getBuffer().setLength(0);
            byte[] utf16 = ("\uFEFF" + each).getBytes(StandardCharsets.UTF_16LE);
            assertThat(run(new CanaryReplay(), file("saved.csv", utf16), "--policy", policy(), "-o", "json"))
                    .as(err.toString()).isZero();
            assertThat(out.toString()).as(each).isEqualTo(expected);
        }
    }

    @Test
    void columns_that_are_no_input_are_left_out_and_named() throws Exception {
        StringBuilder csv = new StringBuilder(";age;X;x[0]\n");
        for (int i = 0; i < 30; i++) {
            csv.append(i).append(";40;a;").append(i).append(",25\n");
        }
        assertThat(run(new CanaryProfile(), file("train.csv", csv.toString()))).isZero();
        assertThat(err.toString()).contains("1 quantities of 30 examples",
                "left out, since they are named after no input: "
                        + "age, X");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x[0]\\n1\\n\\nabc           | :4: x[0] must be a finite number, was 'abc'
            x[0]\\ninf                  | :2: x[0] must be a finite number, was 'inf'
            x[0]\\n1,5                  | :2: the number of fields is 2; the first line names 1. A number with a decimal comma
            x[0]\\n"1",5                | :2: the number of fields is 2; the first line names 1. A number with a decimal comma needs quotes, or semicolons between the fields; a quote within quotes is written twice; and a column of row names needs a name
            x[0]\\n"1,500"              | :2: x[0] '1,500' may be 1500 or 1.500; write it without
            age\\n1                     | :1: a column is named 'age'; name it after the input and the place in it
            x[0]\\n1\\n2                | x[0]: needs finite training values
            """)
    void faulty_training_data_is_named_by_line(String lines, String complaint) throws Exception {
        assertThat(run(new CanaryProfile(), file("train.csv", lines.replace("\\n", "\n")))).isEqualTo(2);
        assertThat(err.toString()).contains("train.csv").contains(complaint);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void a_printed_profile_is_the_artifact_that_tells_when_requests_are_unlike_training() throws Exception {
        Random random = new Random(5);
        StringBuilder csv = new StringBuilder("x[0],x[1],score\n");
        for (int i = 0; i < 1_000; i++) {
            csv.append(String.format(Locale.ROOT, "%.4f,%.4f,%.4f%n", random.nextGaussian(), random.nextDouble(),
                    random.nextDouble()));
        }
        assertThat(run(new CanaryProfile(), file("train.csv", csv.toString()))).isZero();
        Blob artifact = Blob.of(out.toString().getBytes(StandardCharsets.UTF_8));
        assertThat(err.toString()).contains("3 quantities of 1000 examples; digest " + artifact.digest());

        ReferenceProfile profile = ReferenceBlob.read(new RecordJson(), artifact);
        RequestWatch watch = new RequestWatch(Optional.of(profile), 1, Instant.EPOCH);
        List<Sighting> seen = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            seen.add(new Sighting("u" + i, Arm.CANARY, new RequestMetrics.Sight("x",
                    new double[]{1 + random.nextGaussian(), random.nextDouble()},
                    OptionalDouble.of(random.nextDouble()))));
        }
        watch.check(seen, Instant.EPOCH);
        assertThat(watch.findings(1)).last()
                .matches(finding -> finding.quantity().equals("training: x[0]"), "names the input that moved")
                .matches(finding -> finding.logEvidence() > Math.log(100), "and has evidence");
    }

    @Test
    void requests_that_repeat_the_training_data_in_single_precision_have_not_moved() throws Exception {
        assertThat(run(new CanaryProfile(), file("train.csv", "x[0],x[1]\n" + "0.1,0.7\n0.2,0.9\n".repeat(500))))
                .isZero();
        ReferenceProfile profile = ReferenceBlob.read(new RecordJson(),
                Blob.of(out.toString().getBytes(StandardCharsets.UTF_8)));
        RequestWatch watch = new RequestWatch(Optional.of(profile), 1, Instant.EPOCH);
        List<Sighting> seen = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            List<Double> row = i % 2 == 0
                    ? List.of((double) 0.1f, (double) 0.7f)
                    : List.of((double) 0.2f, (double) 0.9f);
            seen.add(new Sighting("u" + i, Arm.CANARY,
                    new RequestMetrics.Sight("x", row.stream().mapToDouble(x -> x).toArray(), OptionalDouble.empty())));
        }
        watch.check(seen, Instant.EPOCH);
        assertThat(watch.findings(1)).noneMatch(finding -> finding.logEvidence() > 1);
    }

    @Test
    void a_sign_for_inches_swallows_no_rows() throws Exception {
        String rows = "27\" screen,1\nmouse,2\n\"a \"\"b\"\",\nc\",3\n \"d, e\",4\ndisk 3.5\",5\n\"\",6\n";
        assertThat(run(new CanaryProfile(), file("train.csv", "item,x[0]\n" + rows.repeat(10)))).isZero();
        assertThat(err.toString()).contains("of 60 examples");
    }

    @ParameterizedTest
    @CsvSource({"1", "1.234"})
    void texts_that_were_cut_off_after_their_first_quote_swallow_no_rows(String number) throws Exception {
        String rows = number + "\tmouse\n2\t\"cut off\n3\tdisk\n";
        assertThat(run(new CanaryProfile(), file("train.tsv", "x[0]\titem\n" + rows.repeat(20)))).isEqualTo(2);
        assertThat(err.toString()).contains("train.tsv:3: a quote is opened and never closed");
    }

    @Test
    void a_quote_is_no_separator() throws Exception {
        assertThat(run(new CanaryProfile(), file("train.csv", "sep=\"\nx[0]\n1\n"))).isEqualTo(2);
        assertThat(err.toString()).contains("train.csv:1: a column is named 'sep=\"'");
    }

    @Test
    void a_text_of_several_lines_may_have_quotes_in_each() throws Exception {
        String rows = "\"a\n\"\"b\"\" c\",1\nplain,2\n";
        assertThat(run(new CanaryProfile(), file("train.csv", "item,x[0]\n" + rows.repeat(10)))).isZero();
        assertThat(run(new CanaryProfile(), file("spark.csv", "item,x[0]\n" + rows + "\"a \\\"b\\\" c\",2\n")))
                .isEqualTo(2);
        assertThat(err.toString()).contains("of 20 examples", "spark.csv:5: ", "write a quote within quotes twice");
    }

    @Test
    void the_name_of_a_column_may_have_several_lines() throws Exception {
        String table = "\"item\nas sold\";x[0]\r\n" + "a;1\r\nb;2\r\n".repeat(10);
        assertThat(run(new CanaryProfile(), file("train.csv", table))).as(err.toString()).isZero();
        assertThat(run(new CanaryProfile(), file("wrong.csv", table + "c;none"))).isEqualTo(2);
        assertThat(run(new CanaryProfile(), file("open.csv", "x[0];\"item\n1;a\n"))).isEqualTo(2);
        assertThat(err.toString()).contains("of 20 examples", "wrong.csv:23: ", "open.csv:1: a quote is opened");
    }

    @Test
    void checks_are_numbered_as_r_and_numpy_write_them_but_not_as_excel_rounds_them() {
        assertThat(WrittenNumbers.whole("1e+05")).hasValue(100_000);
        assertThat(WrittenNumbers.whole("1.200000000000000000e+01")).hasValue(12);
        assertThat(WrittenNumbers.whole("1.25e+01")).isEmpty();
        assertThat(WrittenNumbers.whole("1.79830E+12")).isEmpty();
    }

    @Test
    void truth_values_are_one_and_zero() throws Exception {
        assertThat(run(new CanaryProfile(), file("numbers.csv", "x[0]\n" + "1\n0\n0\n".repeat(10)))).isZero();
        String expected = out.toString();
        assertThat(run(new CanaryProfile(), file("truths.csv", "x[0]\n" + "True\nFALSE\nfalse\n".repeat(10)))).isZero();
        assertThat(out.toString()).isEqualTo(expected + expected);
    }

    @Test
    void what_can_be_read_only_once_is_refused() {
        assertThat(run(new CanaryProfile(), "/dev/null")).isEqualTo(2);
        assertThat(err.toString()).contains("is a pipe or a device");
    }

    @Test
    void a_recording_is_judged_by_the_policy_that_its_model_selects() throws Exception {
        String both = file("both.yaml", Files.readString(Path.of(policy())) + """
                ---
                apiVersion: althing.io/v1
                kind: RegionPolicy
                metadata: {region: eu-west}
                spec:
                  selector: {tags: [tier=gold]}
                  analysis: {metrics: [{name: complaints, kind: rate, bad: increase}]}
                """);
        String recording = file("day.csv",
                "check,unit,arm,metric,value\n1,a,canary,complaints,1\n1,b,stable,complaints,0\n");

        assertThat(run(new CanaryReplay(), recording, "--policy", both)).isEqualTo(2);
        assertThat(run(new CanaryReplay(), recording, "--policy", both, "--model", "fraud", "--tag", "tier=gold"))
                .as(err.toString()).isZero();
    }

    @Test
    void http_statuses_are_no_values_of_a_rate() throws Exception {
        String recording = file("status.csv",
                Recording.HEADER + "\n1,,stable,error_rate,200\n1,,canary,error_rate,500\n");
        assertThat(run(new CanaryReplay(), recording, "--policy", policy())).isEqualTo(2);
        assertThat(err.toString()).contains("status.csv:2: error_rate is a rate, so its value must be 0 or 1");
    }

    @Test
    void shares_of_whole_checks_are_not_rounded_without_a_word() throws Exception {
        String recording = file("shares.csv",
                Recording.HEADER + "\n1,,stable,error_rate,0.01\n1,,canary,error_rate,0.3\n");
        assertThat(run(new CanaryReplay(), recording, "--policy", policy())).isZero();
        assertThat(err.toString()).contains("2 values of rates are neither 0 nor 1");
    }

    @ParameterizedTest
    @CsvSource({"0", "1798000000", "179800000000000000"})
    void two_hours_are_over_after_240_checks_of_30_seconds_whatever_their_numbers_are(long first) throws Exception {
        var rows = new StringBuilder(Recording.HEADER + "\n");
        for (long check = first; check < first + 241; check++) {
            rows.append(check + ",,canary,error_rate,0\n" + check + ",,stable,error_rate,0\n");
        }
        assertThat(run(new CanaryReplay(), file("long.csv", rows.toString()), "--policy", policy())).isZero();
        List<String> lines = out.toString().lines().toList();
        assertThat(lines.get(238)).contains("Continue");
        assertThat(lines.get(240)).contains("Inconclusive");
    }

    @Test
    void between_semicolons_a_point_may_separate_thousands() throws Exception {
        String rows = "x[0];x[1]\n" + "577;1.767\n".repeat(30);

        assertThat(run(new CanaryProfile(), file("doubtful.csv", rows))).isEqualTo(2);
        assertThat(err.toString()).contains(":2: x[1] '1.767' may be 1767 or 1.767");
        assertThat(run(new CanaryProfile(), file("told.csv", rows + "0.5;1\n"))).isZero();
        assertThat(run(new CanaryProfile(), file("commas.csv", rows.replace(';', ',')))).isZero();
    }

    @Test
    void between_tabs_a_point_that_may_separate_thousands_is_not_read_as_a_fraction_in_silence() throws Exception {
        String rows = "x[0]\tx[1]\n" + "577\t1.767\n".repeat(30);
        assertThat(run(new CanaryProfile(), file("told.txt", rows + "0.5\t1\n"))).isZero();
        assertThat(err.toString()).doesNotContain("fractions");
        assertThat(run(new CanaryProfile(), file("excel.txt", rows))).isZero();
        assertThat(err.toString()).contains("excel.txt: numbers such as '1.767' were read as fractions; if 1767");

        String policy = file("standard.yaml",
                "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\nspec: {}\n");
        String recording = Recording.HEADER + "\n1,,stable,latency_p95,577\n1,,canary,latency_p95,1.767\n";
        assertThat(run(new CanaryReplay(), file("replay.txt", recording.replace(',', '\t')), "--policy", policy))
                .isZero();
        assertThat(err.toString()).contains("replay.txt: numbers such as '1.767'");
    }

    @Test
    void latencies_in_nanoseconds_are_said_to_be_out_of_range() throws Exception {
        String policy = file("standard.yaml",
                "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\nspec: {}\n");
        String rows = "C,,stable,latency_p95,10000000\nC,,canary,latency_p95,30000000\n".repeat(200);
        String recording = file("ns.csv", Recording.HEADER + "\n" + rows.replace('C', '1') + rows.replace('C', '2'));

        assertThat(run(new CanaryReplay(), recording, "--policy", policy)).isZero();
        assertThat(err.toString()).contains("latency_p95 is not between 0.0001 and 250000");
    }

    @Test
    void a_replay_in_yaml_is_a_document_for_each_check() throws Exception {
        String recording = file("two.csv",
                Recording.HEADER + "\n1,ann,canary,error_rate,0\n2,ben,stable,error_rate,0\n");
        assertThat(run(new CanaryReplay(), recording, "--policy", policy(), "-o", "yaml")).isZero();
        assertThat(run(new CanaryReplay(), recording, "--policy", policy(), "-o", "yaml", "--judge", "z-test"))
                .isZero();
        assertThat(out.toString()).containsSubsequence("---\ncheck: 1\n", "---\ncheck: 2\n", "---\ncheck: 1\n")
                .doesNotContain("\"check\"");
    }

    @ParameterizedTest
    @CsvSource({"0.05, 0.5, true, true", "8, 12, true, true", "50, 500, true, false", "50, 52, false, false",
            "0.5, 0.5, false, false"})
    void a_slower_canary_is_found_whatever_the_unit_of_its_latencies_is(String stable, String canary,
            boolean harmful, boolean warned) throws Exception {
        String policy = file("standard.yaml",
                "apiVersion: althing.io/v1\nkind: RegionPolicy\nmetadata: {region: eu-west}\nspec: {}\n");
        String rows = ("C,,stable,latency_p95," + stable + "\nC,,canary,latency_p95," + canary + "\n").repeat(200);
        String recording = file("s.csv", "123456789".chars().mapToObj(check -> rows.replace('C', (char) check))
                .reduce(Recording.HEADER + "\n", String::concat));

        assertThat(run(new CanaryReplay(), recording, "--policy", policy)).isZero();
        assertThat(out.toString().contains("Rollback")).as(out.toString()).isEqualTo(harmful);
        assertThat(err.toString().contains("an agent allows 5")).as(err.toString()).isEqualTo(warned);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"1.54182E+18|true", "4,9171E+11|true", "1E+15|true", "1e+05|false",
            "1541815603606036480|false"})
    void long_ids_that_a_spreadsheet_has_rounded_are_warned_of(String unit, boolean warned) throws Exception {
        String recording = file("ids.csv", "check;unit;arm;metric;value\n1;" + unit + ";canary;error_rate;0\n");
        assertThat(run(new CanaryReplay(), recording, "--policy", policy())).isZero();
        assertThat(err.toString().contains("ids.csv:2: unit " + unit + " looks rounded")).isEqualTo(warned);
    }
}
