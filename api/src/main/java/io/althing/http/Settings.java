package io.althing.http;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;

/**
 * How the API of a node is set up.
 *
 * @param host the address to listen on
 * @param port 0 for any free one
 * @param eventLoops how many event loops answer, at least 1
 * @param maxBodyBytes the largest JSON body taken
 * @param deadline how long a request may take unless it asks for less
 * @param readySilence how long without a leader this node still calls itself ready
 * @param readyLag how many log entries it may be behind in applying and still be ready
 * @param heartbeat how often an idle event stream says that it is alive
 * @param anonymous what callers without a token may read
 * @param certificate by which it proves itself over TLS; empty to speak plain HTTP
 * @param loopback a port on which it also speaks plain HTTP, to programs on this machine alone
 */
public record Settings(String host, int port, int eventLoops, int maxBodyBytes, Duration deadline,
        Duration readySilence, long readyLag, Duration heartbeat, Anonymous anonymous,
        Optional<Certificate> certificate, Optional<Integer> loopback) {
    /** A second one only where it has a processor of its own beside those of Raft. */
    private static final int EVENT_LOOPS = Runtime.getRuntime().availableProcessors() < 4 ? 1 : 2;

    /**
     * PEM files: a certificate with any intermediate ones, and its unencrypted PKCS#8 key.
     *
     * @param only empty if it is for every caller
     */
    public record Certificate(Path chain, Path key, Optional<Only> only) {
        /** The one for every caller. */
        public Certificate(Path chain, Path key) {
            this(chain, key, Optional.empty());
        }
    }

    /** A certificate is only for callers who name one of the hosts; the others get the node's. */
    public record Only(List<SNIHostName> hosts, Certificate ofNode) {}

    /** What fits most: 1 or 2 event loops, bodies up to 1 MiB, 10 s, plain HTTP, nothing without a token. */
    public static Settings on(String host, int port) {
        return new Settings(host, port, EVENT_LOOPS, 1 << 20, Duration.ofSeconds(10), Duration.ofSeconds(5), 10_000,
                Duration.ofSeconds(15), Anonymous.NOTHING, Optional.empty(), Optional.empty());
    }

    public Settings with(Anonymous other) {
        return new Settings(host, port, eventLoops, maxBodyBytes, deadline, readySilence, readyLag, heartbeat, other,
                certificate, loopback);
    }

    public Settings with(Certificate other) {
        return new Settings(host, port, eventLoops, maxBodyBytes, deadline, readySilence, readyLag, heartbeat,
                anonymous,
                Optional.of(other), loopback);
    }

    /** A copy with a port for browsers on this machine, to which no certificate would be known. */
    public Settings withLoopback(Optional<Integer> other) {
        return new Settings(host, port, eventLoops, maxBodyBytes, deadline, readySilence, readyLag, heartbeat,
                anonymous, certificate, other);
    }
}
