package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.page.Page;
import io.althing.time.Poll;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A real browser with one page, driven by the Chrome DevTools Protocol. */
public final class Chromium implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Process process;
    private final HttpClient http = HttpClient.newHttpClient();
    private final WebSocket socket;
    private final AtomicInteger ids = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final String session;

    /** Starts this machine's browser; where there is none, the test is skipped. */
    public static Chromium started(Path profile) throws Exception {
        Optional<Path> program = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> Stream.of("chromium", "chromium-browser", "google-chrome")
                        .map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable).findFirst();
        assumeTrue(program.isPresent(), "no Chromium on the PATH; apt-get install chromium to try the pages");
        return new Chromium(program.orElseThrow(), profile);
    }

    /** @param profile an empty directory */
    Chromium(Path program, Path profile) throws Exception {
        process = new ProcessBuilder(program.toString(), "--headless=new", "--no-sandbox", "--disable-gpu",
                "--disable-dev-shm-usage", "--hide-scrollbars", "--no-first-run", "--remote-debugging-port=0",
                // what no page needs costs two fifths of the browser's processor time
                "--disable-extensions", "--disable-component-extensions-with-background-pages",
                "--disable-background-networking", "--disable-component-update",
                "--disable-sync", "--disable-site-isolation-trials", "--no-startup-window",
                "--disable-features=SpareRendererForSitePerProcess,BackForwardCache,RenderDocument,PreloadTopChromeWebUI,"
                        + "WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton,Translate,OptimizationHints",
                "--user-data-dir=" + profile).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        socket = http.newWebSocketBuilder().buildAsync(URI.create(address()), new Answers()).get(30, TimeUnit.SECONDS);
        String target = ask("Target.createTarget", Map.of("url", "about:blank"), "").path("targetId").asText();
        session = ask("Target.attachToTarget", Map.of("targetId", target, "flatten", true), "").path("sessionId")
                .asText();
        for (String domain : List.of("Page", "Runtime", "Log")) {
            ask(domain + ".enable", Map.of());
        }
    }

    private String address() throws IOException {
        BufferedReader said = process.errorReader(StandardCharsets.UTF_8);
        for (String line = said.readLine(); line != null; line = said.readLine()) {
            if (line.startsWith("DevTools listening on ")) {
                Thread.ofVirtual().start(() -> said.lines().forEach(rest -> {}));
                return line.substring("DevTools listening on ".length());
            }
        }
        throw new IOException("the browser ended before it listened");
    }

    private final class Answers implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                take(text.toString());
                text.setLength(0);
            }
            from.request(1);
            return CompletableFuture.completedFuture(null);
        }
    }

    private void take(String message) {
        try {
            JsonNode json = JSON.readTree(message);
            if (json.has("id")) {
                Objects.requireNonNull(waiting.remove(json.path("id").asInt())).complete(json);
            } else if (json.at("/params/type").asText().equals("beforeunload")) {
                Thread.startVirtualThread(
                        new FutureTask<>(() -> ask("Page.handleJavaScriptDialog", Map.of("accept", true))));
            } else if (json.path("method").asText().equals("Runtime.exceptionThrown")
                    || (json.path("method").asText().equals("Log.entryAdded")
                            && json.at("/params/entry/level").asText().equals("error"))) {
                faults.add(json.path("params").toString());
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private JsonNode ask(String method, Map<String, ?> parameters) throws Exception {
        return ask(method, parameters, session);
    }

    private JsonNode ask(String method, Map<String, ?> parameters, String on) throws Exception {
        int id = ids.incrementAndGet();
        var answer = new CompletableFuture<JsonNode>();
        waiting.put(id, answer);
        ObjectNode message = JSON.createObjectNode().put("id", id).put("method", method);
        message.set("params", JSON.valueToTree(parameters));
        if (!on.isEmpty()) {
            message.put("sessionId", on);
        }
        send(message);
        JsonNode said = answer.get(60, TimeUnit.SECONDS);
        if (said.has("error")) {
            throw new IOException(method + ": " + said.path("error"));
        }
        return said.path("result");
    }

    /** The socket refuses a message until the one before counts as sent, and the browser may ask back sooner than that. */
    private synchronized void send(ObjectNode message) throws Exception {
        socket.sendText(message.toString(), true).get(30, TimeUnit.SECONDS);
    }

    /** What went wrong in pages so far, by the browser's console. */
    List<String> faults() {
        return faults;
    }

    public void open(String address) throws Exception {
        ask("Page.navigate", Map.of("url", address));
        await("document.readyState === 'complete'");
    }

    /** @param name such as Asia/Kolkata */
    void zone(String name) throws Exception {
        ask("Emulation.setTimezoneOverride", Map.of("timezoneId", name));
    }

    /** Clicks the first link with this text. */
    void follow(String link) throws Exception {
        String path = value("(a => { a.click(); return a.pathname; })([...document.links].find(a => a.textContent === '"
                + link + "'))")
                .asText();
        await("location.pathname === '" + path + "' && document.readyState === 'complete'");
    }

    /** Signs out everywhere. */
    void forgetCookies() throws Exception {
        ask("Network.clearBrowserCookies", Map.of());
    }

    /** Opens one more tab and leaves it there. */
    void openBeside(String address) throws Exception {
        ask("Target.createTarget", Map.of("url", address), "");
        ask("Page.bringToFront", Map.of());
    }

    /** The value of an expression; promises are waited for. */
    public JsonNode value(String expression) throws Exception {
        JsonNode result = ask("Runtime.evaluate",
                Map.of("expression", expression, "returnByValue", true, "awaitPromise", true));
        if (result.has("exceptionDetails")) {
            throw new IOException(expression + ": " + result.path("exceptionDetails"));
        }
        return result.at("/result/value");
    }

    public String text() throws Exception {
        return value("document.body.innerText").asText();
    }

    public void await(String condition) throws Exception {
        if (!Poll.every(Duration.ofMillis(50)).atMost(Duration.ofMinutes(1)).until(() -> holds(condition))) {
            throw new AssertionError("never so: " + condition + "\n" + value("location.href") + "\n" + text());
        }
    }

    private boolean holds(String condition) throws Exception {
        try {
            return value("Boolean(" + condition + ")").asBoolean();
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("navigated")) {
                return false;
            }
            throw e;
        }
    }

    /** Presses the button with this text, once the page has it. */
    public void press(String button) throws Exception {
        String found = "[...document.querySelectorAll('button')].findLast(b => b.textContent.trim() === "
                + JSON.writeValueAsString(button) + " && b.checkVisibility() && !b.disabled)";
        await("document.readyState === 'complete' && " + found);
        value(found + ".click()");
    }

    /** Enter goes down, or repeats since it is held. */
    void enter(boolean held) throws Exception {
        ask("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", "Enter", "text", "\r",
                "windowsVirtualKeyCode", 13, "autoRepeat", held));
    }

    /** Presses the key of a letter or digit. */
    void key(String text) throws Exception {
        ask("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", text, "text", text));
    }

    void menuKey() throws Exception {
        ask("Input.dispatchKeyEvent", Map.of("type", "rawKeyDown", "key", "ContextMenu", "windowsVirtualKeyCode", 93));
        ask("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", "ContextMenu", "windowsVirtualKeyCode", 93));
    }

    public void type(String selector, String text) throws Exception {
        value("document.querySelector(" + JSON.writeValueAsString(selector) + ").value = "
                + JSON.writeValueAsString(text));
    }

    /** Chooses files in a file input, and waits until the browser has noted their size and time. */
    void choose(String selector, Path... files) throws Exception {
        String input = ask("Runtime.evaluate",
                Map.of("expression", "document.querySelector(" + JSON.writeValueAsString(selector) + ")"))
                .at("/result/objectId").asText();
        ask("DOM.setFileInputFiles", Map.of("objectId", input, "files",
                Stream.of(files).map(file -> file.toAbsolutePath().normalize().toString()).toList()));
        ask("Runtime.callFunctionOn", Map.of("objectId", input, "functionDeclaration",
                "function () { return [...this.files].map(file => file.size); }"));
    }

    /** A window of this size, light or dark. */
    void window(int width, int height, boolean dark) throws Exception {
        ask("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        ask("Emulation.setEmulatedMedia", Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value",
                dark ? "dark" : "light"))));
    }

    /** Nobody is kept out by colours, names or order: the rules of WCAG 2.2 AA that a program can check. */
    void requireAccessible(String where) throws Exception {
        value(Page.resource(Chromium.class, "/axe.min.js") + "; true");
        for (boolean dark : new boolean[]{false, true}) {
            window(1280, 900, dark);
            JsonNode found = value(
                    "axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21aa', 'wcag22aa']}).then(r => r.violations.map("
                            + "v => v.id + ': ' + v.nodes.map(n => n.html.slice(0, 120) + ' ' + n.failureSummary).join(' | ')))");
            assertThat(found.isArray()).as("the rules were looked at").isTrue();
            assertThat(found).as(where + (dark ? ", dark" : ", light")).isEmpty();
        }
    }

    void picture(Path file) throws Exception {
        Files.write(file,
                Base64.getDecoder().decode(ask("Page.captureScreenshot", Map.of("captureBeyondViewport", true))
                        .path("data").asText()));
    }

    @Override
    public void close() throws Exception {
        socket.abort();
        http.shutdownNow();
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
    }

    /** Takes pictures of a running cluster's pages: the address to sign in at, a directory, and paths. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createDirectories(Path.of(arguments[1]));
        try (var browser = started(Files.createTempDirectory("chromium"))) {
            browser.open(arguments[0]);
            browser.await("location.pathname === '/'");
            for (String path : Arrays.asList(arguments).subList(2, arguments.length)) {
                for (int width : new int[]{1280, 390}) {
                    for (boolean dark : new boolean[]{false, true}) {
                        browser.window(width, 900, dark);
                        browser.open(URI.create(arguments[0]).resolve(path).toString());
                        browser.value(
                                "new Promise(drawn => requestAnimationFrame(() => requestAnimationFrame(drawn)))");
                        browser.picture(folder.resolve(
                                (path.equals("/") ? "overview" : path.replaceAll(".*/console/", "").replace('/', '-'))
                                        + "-" + width + (dark ? "-dark" : "") + ".png"));
                    }
                }
            }
            browser.faults().forEach(System.out::println);
        }
    }
}
