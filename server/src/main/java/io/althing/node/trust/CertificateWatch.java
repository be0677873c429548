package io.althing.node.trust;

import io.althing.node.config.NodeConfig;
import io.althing.node.process.Checks;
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
public final class CertificateWatch {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
    private static final Duration ENDS_SOON = Duration.ofDays(14);
    private static final Duration WARNINGS_APART = Duration.ofHours(6);

    private final RaftNode<?> node;
    private final Runnable reloadApi;
    private final CertificateFiles files;
    private final Clock clock;
    private final MultiGauge certificate;
    private Instant warned = Instant.EPOCH;

    /** The certificate files that the node and its API use. Call this before either loads them. */
    public static CertificateFiles.Before files(Optional<TlsFiles> tls, NodeConfig.Api api) {
        Stream<Path> ofApi = api.plaintext().orElse(false)
                ? Stream.empty()
                : Stream.concat(api.certificate().stream(), api.key().stream());
        return new CertificateFiles.Before(Stream
                .concat(tls.stream().flatMap(own -> Stream.of(own.certificate(), own.key(), own.authorities())), ofApi)
                .toList());
    }

    /** For a node that speaks to its peers without TLS. */
    static CertificateFiles ofApiAlone(CertificateFiles.Before files, MeterRegistry meters, Runnable reloadApi) {
        return watched(files, meters, () -> {
            reloadApi.run();
            LOG.info("the API uses the new certificate");
        });
    }

    private static CertificateFiles watched(CertificateFiles.Before before, MeterRegistry meters,
            CertificateFiles.Use use) {
        var files = new CertificateFiles(before, Clock.systemUTC(), use,
                why -> LOG.error("the certificate files changed and cannot be used: {}; the former"
                        + " certificate stays active until they are corrected", why));
        Gauge.builder("althing.certificate.unfit", files, watched -> watched.unfit() ? 1 : 0)
                .description("1 if the certificate files cannot be used, and the previous certificate stays active.")
                .register(meters);
        return files;
    }

    private CertificateWatch(RaftNode<?> node, CertificateFiles.Before files, Clock clock, MeterRegistry meters,
            Runnable reloadApi) {
        this.node = node;
        this.reloadApi = reloadApi;
        this.files = watched(files, meters, this::reload);
        this.clock = clock;
        this.certificate = MultiGauge.builder("althing.certificate.expiry").baseUnit("timestamp_seconds")
                .description("When the active certificate or its intermediate expires. Labels: serial.")
                .register(meters);
        Gauge.builder("althing.certificate.authorities", node,
                n -> n.certificates().map(ActiveCertificates::authorities)
                        .orElse(0))
                .description("Trusted authorities; 2 while the authority is being replaced.").register(meters);
        Gauge.builder("althing.certificate.authority.expiry", node,
                n -> n.certificates().map(c -> c.authoritiesEnd().getEpochSecond()).orElse(0L))
                .baseUnit("timestamp_seconds").description("When the first trusted authority expires.")
                .register(meters);
    }

    /**
     * Counts refusals; and watches the files, if there are any.
     *
     * @param reloadApi has the API use the files as they are now
     */
    public static void start(RaftNode<?> node, CertificateFiles.Before files, Checks checks, MeterRegistry meters,
            Runnable reloadApi) {
        node.refused().keySet().forEach(kind -> FunctionCounter
                .builder("althing.transport.refused", node, n -> n.refused().getOrDefault(kind, 0L)).tag("kind", kind)
                .description("Refused connections and messages on the Raft port, by cause, such as"
                        + " expired_certificate or wrong_identity. Labels: kind.")
                .register(meters));
        if (node.certificates().isPresent()) {
            var watch = new CertificateWatch(node, files, Clock.systemUTC(), meters, reloadApi);
            watch.show();
            watch.warn();
            checks.everySecond("the certificate files", watch::look);
        } else if (!files.files().isEmpty()) {
            checks.everySecond("the API's certificate files", ofApiAlone(files, meters, reloadApi)::look);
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
        reloadApi.run();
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
