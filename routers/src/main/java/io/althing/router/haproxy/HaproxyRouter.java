package io.althing.router.haproxy;

import io.althing.agent.port.VersionHost;
import io.althing.registry.ModelVersion;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.router.Listening;
import io.althing.router.LogProof;
import io.althing.router.ProxyRouter;
import io.althing.router.RouterConfig;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.Bucketing;
import io.althing.serving.route.RouterCapabilities;
import io.althing.serving.route.RouterUnavailableException;
import io.althing.serving.route.SplitState;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Steers HAProxys by one map, which it reads back several times a second. The versions' backends are the user's. */
final class HaproxyRouter extends ProxyRouter implements VersionHost {
    private static final Duration WATCH = Duration.ofMillis(200);
    private static final int LONGEST_LINE = 1 << 16;
    private static final int LONGEST_QUOTE = 160;

    private final List<RuntimeApi> proxies;
    private final MapFile file;
    private final LogProof proof;
    private final NetServer server;
    private final List<Thread> watchers = new ArrayList<>();
    /** Why a proxy could not be read or written when that was last tried. */
    private final Map<RuntimeApi, String> faults = new ConcurrentHashMap<>();
    /** Besides this machine, only these may send logs. */
    private final Set<String> hosts = ConcurrentHashMap.newKeySet();
    private volatile Optional<String> logFault = Optional.empty();

    private interface Question<T> {
        T ask(RuntimeApi proxy) throws IOException;
    }

    private HaproxyRouter(HaproxyConfig config, RouterConfig.Parts parts, MapFile file) {
        super(parts.fences());
        this.proxies = config.sockets().stream().map(socket -> new RuntimeApi(socket, config.map())).toList();
        this.file = file;
        this.proof = new LogProof(Bucketing.Hash.XXH63, Lines::backend, parts.routed(), parts.answered(),
                System::nanoTime);
        this.server = parts.vertx().createNetServer().connectHandler(this::log);
    }

    static RouterConfig.Opened open(HaproxyConfig config, RouterConfig.Parts parts) throws IOException {
        var router = new HaproxyRouter(config, parts, new MapFile(config.map()));
        InetSocketAddress address = Listening.address("listen", config.listen());
        try {
            var _ = Listening.await("haproxy.listen", config.listen(),
                    router.server.listen(address.getPort(), address.getHostString()));
        } catch (IOException e) {
            router.close();
            throw e;
        }
        router.proxies.forEach(proxy -> router.watchers
                .add(Thread.ofVirtual().name("haproxy-watch").start(() -> router.watch(proxy))));
        return new RouterConfig.Opened(router, router);
    }

    private void log(NetSocket socket) {
        String host = socket.remoteAddress().hostAddress();
        if (!hosts.contains(host) && !InetAddress.ofLiteral(host).isLoopbackAddress()) {
            logFault = Optional.of("a log from " + host + " is refused, since haproxy.sockets has no such address");
            var _ = socket.close();
            return;
        }
        RecordParser.newDelimited("\n", socket).maxRecordSize(LONGEST_LINE).exceptionHandler(_ -> socket.close())
                .handler(line -> {
                    try {
                        proof.take(Lines.request(line.toString()));
                        logFault = Optional.empty();
                    } catch (IllegalArgumentException e) {
                        logFault = Optional.of("the log of the HAProxy at " + host + " lacks the guide's log-format");
                    }
                });
    }

    private void watch(RuntimeApi proxy) {
        try {
            while (true) {
                if (proxy.address() instanceof InetSocketAddress address && !address.isUnresolved()) {
                    hosts.add(address.getAddress().getHostAddress());
                }
                compare(proxy);
                Thread.sleep(WATCH);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A proxy that was away has missed changes, which is nobody's doing. */
    private void compare(RuntimeApi proxy) {
        Map<ModelName, ActualWeights> expected = meant();
        boolean wasAway = faults.containsKey(proxy);
        try {
            Map<String, String> entries = proxy.entries();
            for (ActualWeights split : expected.values()) {
                Optional<String> entry = Optional.ofNullable(entries.get(split.model().value()));
                Optional<ActualWeights> found = entry.flatMap(text -> Lines.split(split.model(), text));
                if (found.filter(other -> supersedes(other, split)).isPresent()) {
                    adopt(split, found.get());
                } else if (found.filter(other -> sameTraffic(other, split)).isEmpty() && !wasAway) {
                    repair(split, "HAProxy at " + proxy.socket() + " had " + found.map(ActualWeights::words)
                            .or(() -> entry.map(text -> text.substring(0, Math.min(text.length(), LONGEST_QUOTE))))
                            .orElse("no entry"));
                }
            }
            if (wasAway) {
                exclusively(() -> catchUp(proxy, entries));
            }
        } catch (IOException | RouterUnavailableException e) {
            faults.putIfAbsent(proxy, String.valueOf(e.getMessage()));
        }
    }

    private void catchUp(RuntimeApi proxy, Map<String, String> entries) {
        try {
            for (ActualWeights split : meant().values()) {
                if (!Lines.entry(split).equals(entries.get(split.model().value()))) {
                    proxy.put(split.model().value(), Lines.entry(split));
                }
            }
            faults.remove(proxy);
        } catch (IOException e) {
            faults.put(proxy, String.valueOf(e.getMessage()));
        }
    }

    /** The answers of the proxies that give one, asked side by side. One that is away is left to its watcher. */
    private <T> List<T> askAll(Question<T> question) {
        List<CompletableFuture<Optional<T>>> answers = proxies.stream().filter(proxy -> !faults.containsKey(proxy))
                .map(proxy -> CompletableFuture.supplyAsync(() -> {
                    try {
                        return Optional.of(question.ask(proxy));
                    } catch (IOException e) {
                        faults.put(proxy, String.valueOf(e.getMessage()));
                        return Optional.<T>empty();
                    }
                }, Thread::startVirtualThread)).toList();
        return answers.stream().flatMap(answer -> answer.join().stream()).toList();
    }

    private Stream<String> faults() {
        return proxies.stream().flatMap(proxy -> Stream.ofNullable(faults.get(proxy))
                .map(why -> "HAProxy at " + proxy.socket() + " cannot be steered: " + why));
    }

    private String allFaults() {
        return faults().collect(Collectors.joining("; "));
    }

    @Override
    protected void write(ActualWeights split) {
        String entry = Lines.entry(split);
        // before the first request can be logged, and for a proxy that starts now
        follows(split);
        List<Boolean> taken = askAll(proxy -> {
            proxy.put(split.model().value(), entry);
            return true;
        });
        if (taken.isEmpty()) {
            throw new RouterUnavailableException(allFaults());
        }
    }

    /** The newest that an agent wrote: a proxy may have restarted with an old file. */
    @Override
    protected Optional<ActualWeights> read(ModelName model) {
        List<Map<String, String>> maps = askAll(RuntimeApi::entries);
        if (maps.isEmpty()) {
            throw new RouterUnavailableException(allFaults());
        }
        return Stream
                .concat(file.get(model.value()).stream(),
                        maps.stream().flatMap(map -> Stream.ofNullable(map.get(model.value()))))
                .flatMap(entry -> Lines.split(model, entry).stream())
                .reduce((newest, other) -> supersedes(other, newest) ? other : newest);
    }

    @Override
    protected void follows(ActualWeights split) {
        proof.follows(split, Lines.entry(split));
        file.put(split.model().value(), Lines.entry(split));
    }

    @Override
    protected SplitState progress(ActualWeights split) {
        return faults().findFirst().map(why -> new SplitState(SplitState.Stage.WRITTEN, why, List.of()))
                .orElseGet(() -> proof.progress(split.model()));
    }

    @Override
    public void install(ModelVersion version) throws IOException {
        Optional<String> unready = unready(version.model(), version.version());
        if (unready.isPresent()) {
            throw new StillLoading(unready.get(), new IOException(Lines.backend(version.model(), version.version())));
        }
    }

    @Override
    public Optional<Supplier<Optional<String>>> probe(ModelName model, VersionId version) {
        return Optional.of(() -> unready(model, version));
    }

    private Optional<String> unready(ModelName model, VersionId version) {
        List<Optional<String>> answers = askAll(proxy -> proxy.unready(Lines.backend(model, version)));
        return answers.isEmpty() ? Optional.of(allFaults()) : answers.stream().flatMap(Optional::stream).findFirst();
    }

    @Override
    public Stream<String> troubles() {
        return Stream.of(faults(), file.fault().stream(), logFault.stream(), proof.troubles()).flatMap(each -> each);
    }

    @Override
    public RouterCapabilities capabilities() {
        return new RouterCapabilities("haproxy", 1, RouterCapabilities.Stickiness.BY_UNIT,
                RouterCapabilities.Observation.LOGGED, Set.of());
    }

    @Override
    public void close() {
        watchers.forEach(Thread::interrupt);
        server.close().toCompletionStage().toCompletableFuture().join();
        exclusively(file::close);
        super.close();
    }
}
