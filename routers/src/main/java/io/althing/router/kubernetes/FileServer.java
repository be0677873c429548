package io.althing.router.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.VersionRef;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.values.Sha256;
import io.althing.serving.gateway.ArtifactSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.security.DigestInputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands pods the files of their versions, straight from the registry. A version's key opens its own files and nothing else, and only while it is
 * offered: {@code /KEY/SHA256SUMS}, {@code /KEY/DIGEST} and {@code /KEY/files.zip}. Agents with the same secret have the same keys, also for TLS. Any thread.
 */
final class FileServer implements AutoCloseable {
    static final String SUMS = "SHA256SUMS";
    static final String ARCHIVE = "files.zip";

    private static final Logger LOG = LoggerFactory.getLogger(FileServer.class);
    private static final String HMAC = "HmacSHA256";
    private static final int AT_A_TIME = 256;

    private final ArtifactSource source;
    private final SecretKeySpec secret;
    private final HttpServer http;
    private final PinnedKey tls;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Semaphore room = new Semaphore(AT_A_TIME);
    /** By the digest of the key, so that the time of a look-up tells nothing of a key. */
    private final Map<Sha256, ModelVersion> offered = new ConcurrentHashMap<>();

    FileServer(InetSocketAddress address, boolean encrypted, byte[] secret, ArtifactSource source) throws IOException {
        this.source = source;
        this.secret = new SecretKeySpec(secret, HMAC);
        this.tls = PinnedKey.of(derived("the key of TLS"));
        this.http = encrypted ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
        if (http instanceof HttpsServer https) {
            https.setHttpsConfigurator(new HttpsConfigurator(tls.context()));
        }
        http.createContext("/", this::answer);
        http.setExecutor(threads);
        http.start();
    }

    int port() {
        return http.getAddress().getPort();
    }

    /** By what a pod knows this server. */
    String pin() {
        return tls.pin();
    }

    /** @return the version's key */
    String offer(ModelVersion version) {
        String key = HexFormat.of().formatHex(
                derived("files of " + version.model() + " " + version.version() + " "
                        + RegisteredFiles.of(version).digest()));
        offered.put(Sha256.of(key), version);
        return key;
    }

    private byte[] derived(String purpose) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(secret);
            return mac.doFinal(purpose.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + HMAC, e);
        }
    }

    void withdraw(VersionRef version) {
        offered.values().removeIf(one -> new VersionRef(one.model(), one.version()).equals(version));
    }

    /** As {@code sha256sum} writes them. */
    static String sums(ModelVersion version) {
        return version.artifacts().stream().map(file -> file.digest() + "  ./" + file.name() + "\n")
                .collect(Collectors.joining());
    }

    /** An exception leaves the exchange open, so that the connection breaks and nobody takes a part for the whole. */
    private void answer(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getRawPath().split("/", -1);
        Optional<ModelVersion> version = path.length == 3 && exchange.getRequestMethod().equals("GET")
                ? Optional.ofNullable(offered.get(Sha256.of(path[1])))
                : Optional.empty();
        if (version.isEmpty()) {
            exchange.sendResponseHeaders(404, -1);
        } else if (!room.tryAcquire()) {
            exchange.sendResponseHeaders(503, -1);
        } else {
            try {
                send(exchange, version.get(), path[2]);
            } catch (IOException e) {
                LOG.warn("a pod did not get {} of {} {}: {}", path[2], version.get().model(), version.get().version(),
                        e.toString());
                throw e;
            } finally {
                room.release();
            }
        }
        exchange.close();
    }

    private void send(HttpExchange exchange, ModelVersion version, String what) throws IOException {
        Optional<Artifact> file = version.artifacts().stream().filter(one -> one.digest().value().equals(what))
                .findAny();
        if (file.isPresent()) {
            exchange.sendResponseHeaders(200, 0);
            copy(file.get(), exchange.getResponseBody());
        } else if (what.equals(SUMS)) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(sums(version).getBytes(UTF_8));
        } else if (what.equals(ARCHIVE)) {
            exchange.getResponseHeaders().set("Content-Type", "application/zip");
            exchange.sendResponseHeaders(200, 0);
            var zip = new ZipOutputStream(exchange.getResponseBody());
            zip.setLevel(Deflater.NO_COMPRESSION);
            for (Artifact one : version.artifacts()) {
                zip.putNextEntry(new ZipEntry(one.name()));
                copy(one, zip);
            }
            zip.close();
        } else {
            exchange.sendResponseHeaders(404, -1);
        }
    }

    private void copy(Artifact file, OutputStream out) throws IOException {
        MessageDigest digest = Sha256.begin();
        try (InputStream in = new DigestInputStream(source.open(file.digest()), digest)) {
            in.transferTo(out);
        }
        if (!Sha256.of(digest).equals(file.digest())) {
            throw new IOException("the node's copy of " + file.name() + " does not have its digest");
        }
    }

    @Override
    public void close() {
        http.stop(0);
        threads.shutdownNow();
    }
}
