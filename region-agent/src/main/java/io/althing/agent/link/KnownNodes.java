package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.registry.access.AgentPass;
import io.althing.registry.values.Region;
import io.althing.registry.values.Signature;
import io.althing.web.Peers;
import io.althing.web.SharedSecret;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The nodes that an agent can use, and what it shows them. Its own node names the others as it reaches them itself; they are kept on disk for a
 * start without that node. Any thread.
 */
public final class KnownNodes implements AutoCloseable {
    private static final Duration PASS_LIFE = Duration.ofHours(1);

    private final Settings settings;
    private final Path file;
    private final KeptFiles files;
    private volatile Optional<Kept> kept;

    /**
     * @param own the region's own node, with the agent's token
     * @param others in place of those that the own node names
     * @param key signs a text with the region's key
     */
    public record Settings(Peers own, Optional<List<URI>> others, Region region, Function<String, Signature> key) {}

    /** A node's answer to {@code GET /v1/cluster/peers}. */
    public record Peering(String clusterId, List<String> peers) {}

    /** @param toldBy the own node then: one at another address may be of another cluster */
    public record Kept(String toldBy, Peering peering) {}

    /** Reads the file, if there is one. */
    public KnownNodes(Settings settings, Path file, RecordJson json) {
        this.settings = settings;
        this.file = file;
        this.files = new KeptFiles("nodes", json);
        this.kept = files.read(file, Kept.class)
                .filter(known -> known.toldBy().equals(settings.own().addresses().getFirst().toString()));
    }

    URI own() {
        return settings.own().addresses().getFirst();
    }

    Region region() {
        return settings.region();
    }

    /** The own node first. An agent that speaks TLS to that one takes no orders in plain HTTP from another. */
    List<URI> all() {
        Stream<URI> others = kept.stream()
                .flatMap(known -> settings.others().map(List::stream)
                        .orElseGet(() -> known.peering().peers().stream().map(URI::create)
                                .filter(peer -> secure(peer) || !secure(own()))));
        return Stream.concat(Stream.of(own()), others).distinct().toList();
    }

    private static boolean secure(URI address) {
        return "https".equalsIgnoreCase(address.getScheme());
    }

    /** How to ask one of them now. */
    Peers access(URI node) {
        return node.equals(own())
                ? settings.own()
                : new Peers(List.of(node), kept.map(this::pass), settings.own().tls());
    }

    private SharedSecret pass(Kept known) {
        return SharedSecret.of(AgentPass
                .issue(known.peering().clusterId(), settings.region(), Instant.now().plus(PASS_LIFE), settings.key())
                .token());
    }

    /** Takes the own node's word. */
    void learn(Peering told) {
        Optional<Kept> news = Optional.of(new Kept(own().toString(), told));
        if (!news.equals(kept)) {
            kept = news;
            news.ifPresent(_ -> files.keep(file, Kept.class, news));
        }
    }

    @Override
    public void close() {
        files.close();
    }
}
