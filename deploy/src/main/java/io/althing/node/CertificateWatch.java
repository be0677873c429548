package io.althing.node;

import io.althing.raft.RaftNode;
import io.althing.raft.transport.ActiveCertificates;
import io.althing.raft.transport.TlsFiles;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks every second whether the certificate files changed and has the node use them without a restart, once they have been the same for
 * two looks and fit together. Says in the metrics which certificate is active and when it ends.
 */
final class CertificateWatch {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final Duration ENDS_SOON = Duration.ofDays(14);
    private static final Duration WARNINGS_APART = Duration.ofHours(6);

    private final RaftNode<?> node;
    private final Api api;
    private final CertificateFiles files;
    private final Clock clock;
    private final MultiGauge certificate;
    private Instant warned = Instant.EPOCH;

    /**
     * The node's API.
     *
     * @param files its own certificate and key, if it has others than the node
     * @param reload has it use the files as they are now
     */
    record Api(List<Path> files, Runnable reload) {
        /** Its files by themselves, for a node that speaks to its peers without TLS. */
        CertificateFiles alone(MeterRegistry meters) {
            return watched(files, meters, () -> {
                reload.run();
                LOG.info("the API uses the new certificate");
            });
        }
    }

    private static CertificateFiles watched(List<Path> paths, MeterRegistry meters, CertificateFiles.Use use) {
        var files = new CertificateFiles(paths, Clock.systemUTC(), use,
                why -> LOG.error("the certificate files changed and cannot be used: {}; the former"
                        + " certificate stays active until they are corrected", why));
        Gauge.builder("althing.certificate.unfit", files, watched -> watched.unfit() ? 1 : 0)
                .description("1 if the certificate files cannot be used, so that the former certificate stays active")
                .register(meters);
        return files;
    }

    private CertificateWatch(RaftNode<?> node, TlsFiles tls, Clock clock, MeterRegistry meters, Api api) {
        this.node = node;
        this.api = api;
        this.files = watched(
                Stream.concat(Stream.of(tls.certificate(), tls.key(), tls.authorities()), api.files().stream())
                        .toList(),
                meters, this::reload);
        this.clock = clock;
        this.certificate = MultiGauge.builder("althing.certificate.expiry").baseUnit("timestamp_seconds")
                .description("When the certificate shown to other nodes ends, in seconds since 1970").register(meters);
        Gauge.builder("althing.certificate.authorities", node,
                n -> n.certificates().map(ActiveCertificates::authorities)
                        .orElse(0))
                .description("Authorities trusted; two while one follows another").register(meters);
        Gauge.builder("althing.certificate.authority.expiry", node,
                n -> n.certificates().map(c -> c.authoritiesEnd().getEpochSecond()).orElse(0L))
                .baseUnit("timestamp_seconds").description("When the first trusted authority ends").register(meters);
    }

    /**
     * Counts refusals; and watches the files, if there are any.
     *
     * @param api uses new files, too
     */
    static void start(RaftNode<?> node, Optional<TlsFiles> tls, Checks checks, MeterRegistry meters, Api api) {
        node.refused().keySet().forEach(kind -> FunctionCounter
                .builder("althing.transport.refused", node, n -> n.refused().getOrDefault(kind, 0L)).tag("kind", kind)
                .description("Connections and messages from other nodes, or strangers, that were refused")
                .register(meters));
        if (tls.isPresent()) {
            var watch = new CertificateWatch(node, tls.get(), Clock.systemUTC(), meters, api);
            watch.show();
            watch.warn();
            checks.everySecond("the certificate files", watch::look);
        } else if (!api.files().isEmpty()) {
            checks.everySecond("the API's certificate files", api.alone(meters)::look);
        }
    }

    private void look() {
        if (Duration.between(warned, clock.instant()).abs().compareTo(WARNINGS_APART) > 0) {
            warn();
        }
        files.look();
    }

    private void reload() throws IOException {
        node.reloadCertificates();
        api.reload().run();
        show();
        warn();
        LOG.info("new certificate files are active: {}", node.certificates().orElseThrow());
    }

    private void show() {
        node.certificates().ifPresent(c -> certificate.register(
                List.of(MultiGauge.Row.of(Tags.of("serial", c.serial()), c.ends().getEpochSecond())), true));
    }

    private void warn() {
        warned = clock.instant();
        node.certificates().filter(c -> c.ends().isBefore(clock.instant().plus(ENDS_SOON)))
                .ifPresent(c -> LOG
                        .warn("this node's certificate expires at {}; `althing certs rotate` makes a new one, which is "
                                + "used without a restart", c.ends()));
    }
}
