package io.althing.resource.paging;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.http.Anonymous;
import io.althing.http.Settings;
import io.althing.registry.RegistryState;
import io.althing.registry.Town;
import io.althing.registry.catalog.Tag;
import io.althing.registry.command.Command;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.resource.TestRegion;
import io.althing.security.Authenticator;
import io.althing.store.AuditReader;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.Read;
import io.althing.store.RegistryStore;
import io.althing.time.Poll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A caller who reads much, within the limits, takes the node from nobody. */
@Timeout(120)
class BusyReaderTest {
    private static final ModelName MODEL = new ModelName("busy");
    private static final String SLOW = "/v1/audit/entries?from=1&consistency=local";
    private static final String QUICK = "/v1/audit/entries?from=2&consistency=local";
    private static final int MORE_THAN_THREADS = 30;
    private static final long SECOND_BUNDLE = 256;

    private final CompletableFuture<Boolean> diskAnswers = new CompletableFuture<>();
    private final Semaphore slowReads = new Semaphore(0);
    private final Semaphore refreshes = new Semaphore(0);
    private final AtomicInteger slow = new AtomicInteger(-1);
    private final AtomicInteger readsWithinBundle = new AtomicInteger();
    private volatile boolean slowHashes;
    private final List<Socket> sockets = new ArrayList<>();
    private Optional<TestRegion> started = Optional.empty();

    @BeforeEach
    void start(@TempDir Path data) {
        var usual = Settings.on("127.0.0.1", 0);
        var oneLoop = new Settings(usual.host(), 0, 1, usual.maxBodyBytes(), usual.deadline(), usual.readySilence(),
                usual.readyLag(), usual.heartbeat(), Anonymous.NOTHING, Optional.empty(), Optional.empty());
        started = Optional.of(TestRegion.start(data, this::withSlowDisk,
                oneLoop, new Authenticator() {
                    @Override
                    public Judgement authenticate(Optional<String> authorization) {
                        return Judgement.Refused.UNKNOWN;
                    }

                    @Override
                    public void refresh() {
                        refreshes.release();
                    }
                }));
        region().propose(Town.OPERATOR, new Command.CreateModel(MODEL, "", "somebody"));
        region().propose(Town.OPERATOR, new Command.SetTag(MODEL, "first", "1"));
        slow.set(1);
    }

    @AfterEach
    void stop() throws IOException {
        diskAnswers.complete(true);
        for (Socket socket : sockets) {
            socket.close();
        }
        region().close();
    }

    private TestRegion region() {
        return started.orElseThrow();
    }

    /** Reading tags, or the log from its second entry on, takes until the test says otherwise. */
    private RegistryStore withSlowDisk(RegistryStore store) {
        var audit = (AuditReader) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[]{AuditReader.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("entries") && (long) arguments[0] == slow.get()) {
                        waitForDisk();
                    }
                    if (method.getName().equals("entries") && (long) arguments[0] == SECOND_BUNDLE + 1) {
                        readsWithinBundle.incrementAndGet();
                    }
                    if (method.getName().equals("hash") && slowHashes
                            && Thread.currentThread().getName().matches("vert\\.x-.*|api-.*")) {
                        waitForDisk();
                    }
                    return method.invoke(store.audit(), arguments);
                });
        return new ForwardingStore(store) {
            @Override
            public AuditReader audit() {
                return audit;
            }

            @Override
            public <T> CompletableFuture<Read<T>> read(Consistency consistency, Function<RegistryState, T> query) {
                CompletableFuture<Read<T>> read = super.read(consistency, query);
                if (consistency instanceof Consistency.Local && read.join().value() instanceof Pages.Page<?> page
                        && page.items().stream().anyMatch(Tag.class::isInstance)) {
                    waitForDisk();
                }
                return read;
            }
        };
    }

    private void waitForDisk() {
        slowReads.release();
        diskAnswers.join();
    }

    private BufferedReader send(String head) throws IOException {
        var socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4096);
        socket.setSoTimeout(20_000);
        socket.connect(new InetSocketAddress(region().base().getHost(), region().base().getPort()));
        socket.getOutputStream().write((head + "Host: x\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    private BufferedReader get(Actor by, String path) throws IOException {
        return send("GET " + path + " HTTP/1.1\r\nAuthorization: Bearer " + by.id() + "\r\n");
    }

    private List<BufferedReader> occupy(String path, int reads) throws Exception {
        List<BufferedReader> answers = new ArrayList<>();
        for (int i = 0; i < MORE_THAN_THREADS; i++) {
            answers.add(get(TestRegion.VIEWER, path));
        }
        assertThat(slowReads.tryAcquire(reads, 20, TimeUnit.SECONDS)).isTrue();
        assertThat(get(Town.ADMIN, "/v1/cluster").readLine()).contains(" 200 ");
        return answers;
    }

    @Test
    void many_slow_searches_of_one_caller_hold_up_no_other_caller_and_are_all_answered() throws Exception {
        List<BufferedReader> searches = occupy(SLOW, 3);

        assertThat(get(Town.ADMIN, QUICK).readLine()).contains(" 200 ");
        assertThat(get(Town.ADMIN, "/metrics").readLine()).contains(" 200 ");
        assertThat(get(TestRegion.VIEWER, "/v1/models").readLine()).contains(" 200 ");
        diskAnswers.complete(true);
        for (BufferedReader search : searches) {
            assertThat(search.readLine()).contains(" 200 ");
        }
    }

    private void assertThatTheNodeServesOthers() throws IOException {
        assertThat(send("POST /audit/add-checkpoint HTTP/1.1\r\n").readLine()).contains(" 400 ");
        assertThat(get(Town.agent(Town.EU), "/v1/artifacts/" + "0".repeat(64)).readLine()).contains(" 404 ");
        assertThat(get(Town.ADMIN, "/metrics").readLine()).contains(" 200 ");
        assertThat(get(Town.ADMIN, "/console/cluster").readLine()).contains(" 200 ");
    }

    @Test
    void many_slow_receipts_hold_up_no_cosigning_download_scrape_or_page() throws Exception {
        assertThat(Poll.every(Duration.ofMillis(1)).atMost(Duration.ofMinutes(1))
                .until(() -> region().checkpoints().prove(2).isPresent())).isTrue();
        slowHashes = true;
        occupy("/audit/proof/1", 3);

        assertThatTheNodeServesOthers();
    }

    @Test
    void many_slow_pages_hold_up_neither_others_nor_their_readers_other_pages() throws Exception {
        slow.set(0);
        List<BufferedReader> pages = occupy("/console/audit", 3);

        assertThatTheNodeServesOthers();
        assertThat(get(TestRegion.VIEWER, "/console/policies").readLine()).contains(" 200 ");
        diskAnswers.complete(true);
        for (BufferedReader page : pages) {
            assertThat(page.readLine()).contains(" 200 ");
        }
    }

    @Test
    void browsers_that_wait_for_the_same_slow_page_take_no_turns() throws Exception {
        slow.set(0);
        for (Actor reader : List.of(Town.OPERATOR, TestRegion.ROBOT, Town.APPROVER, TestRegion.VIEWER)) {
            for (int i = 0; i < 3; i++) {
                send("GET /console/audit HTTP/1.1\r\nAlthing-Part: content\r\nAuthorization: Bearer " + reader.id()
                        + "\r\n");
            }
        }
        assertThat(slowReads.tryAcquire(3, 20, TimeUnit.SECONDS)).isTrue();

        assertThatTheNodeServesOthers();
    }

    @Test
    void many_slow_event_streams_hold_up_no_cosigning_download_scrape_or_page() throws Exception {
        occupy("/v1/events?from=1", 20);

        assertThatTheNodeServesOthers();
    }

    @Test
    void an_auditor_gets_tiles_while_slow_searches_use_the_same_token() throws Exception {
        occupy(SLOW, 3);

        assertThat(get(TestRegion.VIEWER, "/audit/tile/0/000.p/3").readLine()).contains(" 200 ");
    }

    @Test
    void a_bundle_is_read_once_and_not_for_each_of_its_entries() throws Exception {
        for (int i = 0; i < SECOND_BUNDLE; i++) {
            region().propose(Town.OPERATOR, new Command.SetTag(MODEL, "n", Integer.toString(i)));
        }

        assertThat(get(TestRegion.VIEWER, "/audit/tile/entries/001.p/3").readLine()).contains(" 200 ");
        assertThat(readsWithinBundle).hasValue(0);
    }

    @Test
    void many_slow_lists_of_one_caller_hold_up_no_other_caller() throws Exception {
        occupy("/v1/models/busy/tags?consistency=local", 1);

        assertThat(get(Town.ADMIN, "/v1/models").readLine()).contains(" 200 ");
    }

    @Test
    void searches_that_were_not_begun_by_their_deadline_are_refused() throws Exception {
        occupy(SLOW, 3);

        assertThat(send("GET " + QUICK + " HTTP/1.1\r\nAuthorization: Bearer " + TestRegion.VIEWER.id()
                + "\r\nAlthing-Deadline-Ms: 50\r\n").readLine()).contains(" 429 ");
    }

    @Test
    void searches_whose_caller_has_hung_up_are_not_made() throws Exception {
        occupy(SLOW, 3);
        for (Socket socket : sockets) {
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        }

        assertThat(get(Town.ADMIN, "/v1/cluster").readLine()).contains(" 200 ");
        diskAnswers.complete(true);
        assertThat(get(TestRegion.VIEWER, QUICK).readLine()).contains(" 200 ");
        assertThat(slowReads.availablePermits()).isZero();
    }

    @Test
    void agents_hear_of_changes_and_token_files_are_read_while_other_streams_have_all_their_threads() throws Exception {
        BufferedReader agent = get(Town.agent(Town.EU), "/v1/events");
        assertThat(agent.readLine()).contains(" 200 ");
        occupy("/v1/events?from=1", 20);

        refreshes.drainPermits();
        assertThat(refreshes.tryAcquire(2, 20, TimeUnit.SECONDS)).isTrue();
        region().propose(Town.OPERATOR, new Command.SetTag(MODEL, "second", "2"));
        assertThat(agent.lines().limit(40).anyMatch(line -> line.contains("second"))).isTrue();
    }

    @Test
    @org.junit.jupiter.api.Tag("long")
    void a_caller_who_leaves_large_answers_unread_gets_no_more_of_them_until_it_hangs_up() throws Exception {
        for (int i = 0; i < 999; i++) {
            region().propose(Town.OPERATOR, new Command.SetTag(MODEL, "long" + i, "x".repeat(4096)));
        }
        String large = "/v1/audit/entries?from=2&limit=1000";
        long most = Runtime.getRuntime().maxMemory() / 16 / (8 << 20) + 2;

        String status = "";
        for (int i = 0; i < most && !status.contains(" 429 "); i++) {
            status = get(TestRegion.VIEWER, large).readLine();
        }
        assertThat(status).contains(" 429 ");
        assertThat(get(TestRegion.VIEWER, "/v1/models").readLine()).contains(" 200 ");
        assertThat(get(Town.ADMIN, large).readLine()).contains(" 200 ");
        for (Socket socket : sockets) {
            socket.close();
        }
        while (!status.contains(" 200 ")) {
            status = get(TestRegion.VIEWER, large).readLine();
        }
    }

    @Test
    void a_load_balancer_learns_of_health_while_strangers_at_its_address_have_all_their_requests() throws Exception {
        for (int i = 0; i < 256; i++) {
            assertThat(send("POST /audit/add-checkpoint HTTP/1.1\r\nContent-Length: 9\r\nExpect: 100-continue\r\n")
                    .readLine()).contains(" 100 ");
        }

        assertThat(send("GET /docs HTTP/1.1\r\n").readLine()).contains(" 429 ");
        assertThat(send("GET /healthz HTTP/1.1\r\n").readLine()).contains(" 200 ");
        assertThat(send("GET /readyz HTTP/1.1\r\n").readLine()).contains(" 200 ");
    }
}
