package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Settings;
import io.althing.registry.Town;
import io.althing.registry.values.Sha256;
import io.althing.resource.TestRegion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The forms for a model and a version, in a real browser. */
class RegisterFormTest {
    @Test
    void an_operator_creates_a_model_and_registers_a_file_whose_inputs_and_outputs_the_browser_reads(@TempDir Path data,
            @TempDir Path profile) throws Exception {
        Path model = Path.of("../gateway/src/test/resources/graphs/echo.onnx");
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            browser.open(region.base().resolve("/console/signin#" + Town.OPERATOR.id()).toString());
            browser.await("location.pathname === '/' && document.readyState === 'complete'");
            browser.follow("Create one");
            browser.type("[name=model]", "no name");
            browser.press("Create");
            browser.await("document.body.innerText.includes('is not a model name')");
            browser.requireAccessible("new model");
            browser.type("[name=model]", "echo");
            browser.press("Create");
            browser.await("location.pathname === '/console/models/echo' && document.readyState === 'complete'");

            browser.follow("New version");
            browser.choose("[name=files]", Files.writeString(data.resolve("notes.onnx"), "no model"));
            browser.await("document.body.innerText.includes('notes.onnx is not an ONNX model')");
            browser.requireAccessible("new version");
            Path export = Files.copy(model.resolveSibling("shares.onnx"), data.resolve("echo.onnx"));
            browser.choose("[name=files]", export);
            browser.await("document.body.innerText.includes('Read from echo.onnx')");
            browser.choose("[name=files]", Files.write(export, Files.readAllBytes(model)));
            browser.await("document.querySelector('[name=ioSchema]').value.includes('BYTES')");
            browser.value("(field => field.value = field.value.replace('-1', '7'))(document.forms.register.ioSchema);"
                    + " document.querySelector('#schema-note').textContent = ''");
            browser.choose("[name=files]", export);
            browser.await("document.body.innerText.includes('Read from echo.onnx')");
            browser.type("[name=version]", "..");
            browser.press("Register");
            browser.await("document.body.innerText.includes('begins with a letter or digit')");
            browser.type("[name=version]", "v1");
            browser.type("[name=metrics]", "accuracy = 0.9");
            browser.type("[name=features]", "clicks:12, views:3");
            browser.type("[name=parameters]", "augment=flip,p=0.5\nlr=0.1,");
            browser.press("Register");
            browser.await("/several parameters.*lr ends with/.test(document.body.innerText)");
            browser.press("Register");
            browser.await("location.pathname === '/console/models/echo' && document.readyState === 'complete'");
            browser.follow("v1");
            assertThat(browser.text()).contains("augment\tflip,p=0.5", "by olga", "clicks:12 views:3", "accuracy\t0.9",
                    "input x\tBYTES [7]",
                    Sha256.of(Files.readAllBytes(model)).value());
            requireDigestsOfAnyLength(browser);
            browser.open(region.base().resolve("/console/models/echo/register").toString());
            browser.await("document.forms.register && document.readyState === 'complete'");
            assertThat(described(browser, "[1, -1]")).isEqualTo("-1,-1");
            assertThat(described(browser, "[-1, 4]")).isEqualTo("-1,4");
            browser.choose("[name=files]", model.resolveSibling("three-targets.onnx").toAbsolutePath().normalize());
            browser.await("document.body.innerText.includes('has 3 columns, and the file declares 1')");
            browser.choose("[name=files]",
                    Path.of("../gateway/src/test/resources/outside/models/sequence/model.onnx").toAbsolutePath()
                            .normalize());
            browser.await("document.body.innerText.includes('is a sequence, which agents cannot serve')");
            requireSchemaOfAFileThatIsStillRead(browser, model);
        }
    }

    private static void requireSchemaOfAFileThatIsStillRead(Chromium browser, Path model) throws Exception {
        browser.value("""
                const read = Blob.prototype.arrayBuffer, disk = new Promise(resolve => window.release = resolve);
                Blob.prototype.arrayBuffer = function () { return disk.then(() => read.call(this)); }; 0""");
        browser.type("[name=version]", "v2");
        browser.type("[name=ioSchema]", "{}");
        browser.choose("[name=files]", model.toAbsolutePath().normalize());
        browser.await("document.body.innerText.includes('Reading the file')");
        browser.press("Register");
        browser.await("document.forms.register.description.disabled");
        browser.value("release()");
        browser.await(
                "document.querySelector('#register [role=alert]').textContent.includes('replace what you had typed')");
        browser.press("Register");
        browser.await("location.pathname === '/console/models/echo' && document.readyState === 'complete'");
        browser.follow("v2");
        assertThat(browser.text()).contains("input x\tBYTES [-1]");
    }

    /** For a file whose input has this shape, after a version with an open one. */
    private static String described(Chromium browser, String shape) throws Exception {
        return browser.value("""
                import('%s').then(({likeRegistered}) => {
                  const schema = shape => ({inputs: [{name: 'x', shape}], outputs: []});
                  return String(likeRegistered(schema(%s), schema([-1, -1])).inputs[0].shape);
                })""".formatted(Assets.address("forms.js"), shape)).asText();
    }

    @Test
    void a_later_try_sends_again_what_the_node_has_deleted_and_notices_a_changed_file(@TempDir Path data,
            @TempDir Path profile) throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            Path model = fillIn(region, browser, data);
            assertThat(tried(browser)).contains("no such version");

            region.artifacts().sweep(Set.of(), Instant.MAX);
            assertThat(tried(browser)).contains("no such version");
            assertThat(region.artifacts().find(Sha256.of(Files.readAllBytes(model)))).isPresent();

            browser.value(
                    "Object.defineProperty(document.querySelector('[name=files]').files[0], 'size', {value: 1}); true");
            assertThat(tried(browser)).as("grown, as Firefox shows it").contains("model.pkl cannot be read");

            browser.choose("[name=files]", model);
            Files.setLastModifiedTime(Files.writeString(model, "trained again"), FileTime.fromMillis(1_000_000));
            assertThat(tried(browser)).contains("model.pkl cannot be read");
        }
    }

    @Test
    void inputs_that_contradict_the_file_raise_a_question_and_a_silent_node_ends_the_try(@TempDir Path data,
            @TempDir Path profile) throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            fillIn(region, browser, data);
            browser.type("[name=format]", "onnx");
            browser.choose("[name=files]",
                    Path.of("../gateway/src/test/resources/graphs/echo.onnx").toAbsolutePath().normalize());
            browser.await("document.body.innerText.includes('Read from echo.onnx')");
            String read = browser.value("document.forms.register.ioSchema.value").asText();

            browser.type("[name=ioSchema]", read.replace("\"x\"", "\"input\""));
            assertThat(tried(browser)).contains("its inputs are x, not input");
            browser.type("[name=ioSchema]", read.replace("[-1]", "[-1,1]"));
            assertThat(tried(browser)).contains("its x has the shape [-1]");
            browser.type("[name=ioSchema]", read.replace("BYTES", "FP32"));
            assertThat(tried(browser)).contains("its x is BYTES");
            assertThat(tried(browser)).contains("no such version");

            browser.choose("[name=files]", Path.of("../gateway/src/test/resources/graphs/three-targets.onnx")
                    .toAbsolutePath().normalize());
            browser.await("document.body.innerText.includes('has 3 columns')");
            read = browser.value("document.forms.register.ioSchema.value").asText();
            browser.type("[name=ioSchema]", read.replace("[-1,-1]", "[-1]"));
            assertThat(tried(browser)).contains("has the shape [-1, 3]");
            browser.type("[name=ioSchema]", read.replace("[-1,-1]", "[-1,1]"));
            assertThat(tried(browser)).contains("no such version");

            browser.value("window.fetch = () => Promise.reject(); true");
            assertThat(tried(browser)).contains("gave no answer, so the version was not sent");
        }
    }

    @Test
    void signing_out_of_a_filled_form_asks_while_the_sign_in_still_holds(@TempDir Path data, @TempDir Path profile)
            throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            fillIn(region, browser, data);
            browser.value(
                    "window.confirm = () => { window.asked = true; return false; }; document.forms.register.dispatchEvent(new Event('input'))");
            browser.press("Sign out");
            browser.await("window.asked");
            assertThat(browser.value("fetch('/v1/models').then(answer => answer.status)").asInt()).isEqualTo(200);

            browser.value("window.confirm = () => true; true");
            browser.press("Sign out");
            browser.await("location.pathname === '/console/signin'");
        }
    }

    @Test
    void examples_that_no_agent_reads_are_refused(@TempDir Path data, @TempDir Path profile) throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            fillIn(region, browser, data);
            String good = "{\"inputs\": [[NaN, -Infinity]], \"outputs\": {\"y\": [1]}}";
            for (var examples : List.of(Map.entry(good.substring(0, good.length() - 2), "is no JSON"),
                    Map.entry("{\"inputs\": [], \"outputs\": []}", "holds no examples"),
                    Map.entry(good + " ".repeat(16 << 20), "16 MiB"), Map.entry(good, "no such version"))) {
                Path file = Files.writeString(Files.createTempFile(data, "", ".json"), examples.getKey());
                browser.choose("[name=examples]", file);
                assertThat(tried(browser)).contains(examples.getValue());

                Files.setLastModifiedTime(Files.writeString(file, good), FileTime.fromMillis(1_000_000));
                assertThat(tried(browser)).contains(file.getFileName() + " cannot be read", "Choose it again");
            }
            browser.choose("[name=files]", Files.writeString(data.resolve("reference-answers.json"), good));
            assertThat(tried(browser)).contains("choose it only once");
        }
    }

    @Test
    void a_slip_in_the_lineage_is_refused_before_the_upload(@TempDir Path data, @TempDir Path profile)
            throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            Path model = fillIn(region, browser, data);
            browser.value("window.fetch = plain; true");

            assertThat(tried(browser)).contains("lineage.parent");
            browser.type("[name=data]", "abc");
            assertThat(tried(browser)).contains("not a SHA-256");
            assertThat(region.artifacts().find(Sha256.of(Files.readAllBytes(model)))).isEmpty();
        }
    }

    @Test
    void a_file_that_is_too_large_is_not_read_and_a_namesake_gets_no_version(@TempDir Path data, @TempDir Path profile)
            throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            fillIn(region, browser, data);
            browser.choose("[name=files]", Files.write(data.resolve("large.pkl"), new byte[(1 << 20) + 1]));
            assertThat(tried(browser)).contains("large.pkl has 1048577 bytes", "artifacts.maxBytes");

            region.as(Town.OPERATOR).post("/v1/models/digits/rename", "{\"to\": \"former\"}");
            assertThat(tried(browser)).contains("digits was renamed or deleted");
            region.as(Town.OPERATOR).post("/v1/models", "{\"model\": \"digits\"}");
            assertThat(tried(browser)).contains("Another model has taken the name digits");
        }
    }

    @Test
    void a_version_that_has_come_to_be_served_raises_one_question_and_changes_no_field(@TempDir Path data,
            @TempDir Path profile) throws Exception {
        try (TestRegion region = TestRegion.closed(data, store -> store, Settings.on("127.0.0.1", 0));
                var browser = Chromium.started(profile)) {
            fillIn(region, browser, data);
            browser.type("[name=version]", "v2");
            String typed = browser.value("document.forms.register.ioSchema.value").asText();
            Moves.agreeOnPoliciesThatAskForApproval(region);
            Moves.register(region, Town.V1);
            Moves.rollOut(region, Town.V1, "[\"ap-south\"]", Town.AP, 4);

            assertThat(tried(browser)).contains("refused where v1 is served", "'input' is gone");
            assertThat(tried(browser)).contains("no such version");
            assertThat(browser.value("document.forms.register.ioSchema.value").asText()).isEqualTo(typed);
        }
    }

    /** With a parent that the node refuses after the upload, since the try before it gets no answer. Returns the model's file. */
    private static Path fillIn(TestRegion region, Chromium browser, Path folder) throws Exception {
        String page = "/console/models/digits/register";
        region.as(Town.OPERATOR).post("/v1/models", "{\"model\": \"digits\"}");
        browser.open(region.base().resolve("/console/signin?next=" + page + "#" + Town.OPERATOR.id()).toString());
        browser.await("location.pathname === '" + page + "' && document.readyState === 'complete'");
        String tensors = "[{\"name\": \"x\", \"datatype\": \"FP32\", \"shape\": [-1]}]";
        browser.type("[name=version]", "v1");
        browser.type("[name=parent]", "v0");
        browser.value(
                "window.plain = fetch; window.fetch = (to, how) => to.endsWith('/try') ? Promise.reject() : plain(to, how); true");
        browser.type("[name=format]", "pickle");
        browser.type("[name=ioSchema]", "{\"inputs\": " + tensors + ", \"outputs\": " + tensors + "}");
        Path model = Files.writeString(folder.resolve("model.pkl"), "trained");
        browser.choose("[name=files]", model);
        return model;
    }

    private static String tried(Chromium browser) throws Exception {
        String fault = "document.querySelector('#register [role=alert]').textContent";
        browser.press("Register");
        browser.await(fault);
        return browser.value(fault).asText();
    }

    private static void requireDigestsOfAnyLength(Chromium browser) throws Exception {
        for (int length : new int[]{0, 55, 56, 64, (4 << 20) + 63}) {
            assertThat(browser.value("import('" + Assets.address("files.js") + "').then(program => program.sha256("
                    + "new Blob(['é'.repeat(" + length / 2 + "), 'x'.repeat(" + length % 2 + ")]), () => {}))")
                    .asText())
                    .isEqualTo(Sha256.of("é".repeat(length / 2) + "x".repeat(length % 2)).value());
        }
    }
}
