package io.althing.serving.gateway;

import io.althing.registry.values.Region;
import io.althing.serving.hosting.Capacity;
import io.althing.serving.hosting.HostedVersion;
import io.althing.serving.runtime.Loading;
import io.althing.web.SharedSecret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * How a gateway behaves.
 *
 * @param region the region it serves, sent in header {@code Althing-Region}
 * @param address where it listens
 * @param patience how long requests may take
 * @param breaker when a failing canary is left alone
 * @param limits how much it takes on
 * @param operations a second listener for what is no user's business; empty if there is none
 * @param namers who may say whom a request is for
 */
public record GatewaySettings(Region region, Address address, Patience patience, Breaker.Settings breaker,
        Limits limits, Optional<Operations> operations, Namers namers) {
    /**
     * Where to listen.
     *
     * @param port 0 picks a free one
     * @param certificate by which it proves itself over TLS; empty to speak plain HTTP
     */
    public record Address(String host, int port, Optional<Certificate> certificate) {
        /** Plain HTTP. */
        public Address(String host, int port) {
            this(host, port, Optional.empty());
        }
    }

    /** PEM files, used anew when they change: a certificate with any intermediate ones, and its unencrypted PKCS#8 key. */
    public record Certificate(Path chain, Path key) {}

    /**
     * Where labels and telemetry come in, status and metrics are read, and single versions are asked.
     *
     * @param token whoever asks must send it: {@code Authorization: Bearer TOKEN}
     */
    public record Operations(Address address, SharedSecret token) {}

    /**
     * Whose word counts on whom a request is for ({@code x-althing-unit}). A caller who could choose would place users on one version until
     * nothing can be compared any more.
     */
    public sealed interface Namers {
        /** Nobody's: each request counts by itself. */
        record Nobody() implements Namers {}

        /** That of a proxy, which sends {@code x-althing-proxy: TOKEN}. */
        record Proxy(SharedSecret token) implements Namers {}

        /** Everybody's, where only services of one's own reach the port. */
        record Everybody() implements Namers {}
    }

    /**
     * How long requests may take.
     *
     * @param deadline for the whole request; then the caller gets 504
     * @param candidate after so long stable is asked as well, and the caller gets the first answer
     */
    public record Patience(Duration deadline, Duration candidate) {
        /** What a version may take if nobody says otherwise. */
        public static final Duration USUAL = Loading.USUAL_DEADLINE;

        /** A canary gets as long as stable; whoever waits for it longer than a second is given to stable, too. */
        public static Patience of(Duration deadline) {
            Duration second = Duration.ofSeconds(1);
            Duration half = deadline.dividedBy(2);
            return new Patience(deadline, half.compareTo(second) < 0 ? half : second);
        }

        /** That for a version whose backend may allow more time. */
        Patience with(HostedVersion version) {
            return version.timeout().compareTo(deadline) > 0 ? of(version.timeout()) : this;
        }

        /** Whether a request has waited for others for so many nanoseconds that running out of time is not its version's failure. */
        boolean excuses(long waited) {
            return 2 * waited > deadline.toNanos();
        }

        /** @throws IllegalArgumentException if nothing is left for stable */
        public Patience {
            if (candidate.isNegative() || candidate.isZero() || candidate.compareTo(deadline) >= 0) {
                throw new IllegalArgumentException("the candidate's time (" + candidate
                        + ") must be above 0 and below the deadline (" + deadline
                        + "), so that stable can still answer");
            }
        }
    }

    /**
     * How much it takes on.
     *
     * @param eventLoops threads that read and write connections
     * @param threadsPerVersion threads that ask one version that runs on this machine
     * @param queuePerVersion requests that may wait for one version; more get 503, or stable's answer
     * @param bodyBytes the longest request body; longer ones get 413
     * @param upstreamRequests requests that another server has at the same time for one version; only the wait of the others is known
     */
    public record Limits(int eventLoops, int threadsPerVersion, int queuePerVersion, int bodyBytes,
            int upstreamRequests) {
        /** The most, and the usual number: another server's processors are not this machine's. */
        public static final int AT_AN_UPSTREAM = 64;

        /** With {@link #AT_AN_UPSTREAM}. */
        public Limits(int eventLoops, int threadsPerVersion, int queuePerVersion, int bodyBytes) {
            this(eventLoops, threadsPerVersion, queuePerVersion, bodyBytes, AT_AN_UPSTREAM);
        }

        /** Of each version. */
        public Capacity capacity() {
            return new Capacity(threadsPerVersion, queuePerVersion, upstreamRequests,
                    upstreamRequests == AT_AN_UPSTREAM);
        }

        /** A copy for a server that works on so many requests at a time. */
        public Limits withUpstreamRequests(int other) {
            return new Limits(eventLoops, threadsPerVersion, queuePerVersion, bodyBytes, other);
        }
    }

    /** What fits most: {@link Patience#USUAL}, as many threads as processors, 128 waiting, 16 MiB. */
    public static GatewaySettings standard(Region region, Address address) {
        int processors = Runtime.getRuntime().availableProcessors();
        return new GatewaySettings(region, address, Patience.of(Patience.USUAL),
                new Breaker.Settings(5, Duration.ofSeconds(5)), new Limits(processors, processors, 128, 16 << 20),
                Optional.empty(), new Namers.Nobody());
    }

    public GatewaySettings with(Operations other) {
        return new GatewaySettings(region, address, patience, breaker, limits, Optional.of(other), namers);
    }

    public GatewaySettings with(Patience other) {
        return new GatewaySettings(region, address, other, breaker, limits, operations, namers);
    }

    public GatewaySettings with(Limits other) {
        return new GatewaySettings(region, address, patience, breaker, other, operations, namers);
    }

    /** A copy that believes others on whom a request is for. */
    public GatewaySettings with(Namers other) {
        return new GatewaySettings(region, address, patience, breaker, limits, operations, other);
    }
}
