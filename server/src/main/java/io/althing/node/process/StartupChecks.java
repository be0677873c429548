package io.althing.node.process;

import com.sun.management.UnixOperatingSystemMXBean;
import io.althing.client.FileErrors;
import io.althing.client.WholePath;
import io.althing.files.OwnerOnly;
import io.althing.files.Trees;
import io.althing.web.OwnCertificate;
import io.althing.web.TlsEngines;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * What a process needs of the machine, looked at before anything is built: each lack is a sentence with its remedy, where a library would
 * end in a stack trace, some of them only after half a minute.
 */
public final class StartupChecks {
    private static final long OPEN_FILES = 1024;
    private static final int BLOCK = 4096;
    private static final Duration SLACK = Duration.ofDays(1);
    /** The temporary files of this program, ONNX Runtime, RocksDB, Netty, JNA and Vert.x: each has a random number in its name. */
    private static final Pattern LEFT_OVER = Pattern.compile(
            "(althing(-read|-model-)?|models?|onnxruntime-java|librocksdbjni|libnetty_\\w+|jna)\\d{10,}(\\.\\w+)?"
                    + "|vertx-cache-[-0-9a-f]{36}");

    private StartupChecks() {}

    /**
     * Removes what an earlier run that was killed left of its unpacked libraries and caches, if the temporary directory is this process's
     * own: its data directory or one below it. Everything else stays, since the directory may also hold data or files of people.
     */
    public static void emptyTemporary(Path data) throws ConfigException {
        emptyTemporary(Path.of(System.getProperty("java.io.tmpdir")), data);
    }

    static void emptyTemporary(Path temporary, Path data) throws ConfigException {
        if (!WholePath.of(temporary).startsWith(WholePath.of(data))) {
            return;
        }
        try {
            Files.createDirectories(temporary);
            try (Stream<Path> all = Files.list(temporary)) {
                for (Path file : all.filter(each -> LEFT_OVER.matcher(each.getFileName().toString()).matches())
                        .toList()) {
                    Trees.delete(file);
                }
            }
        } catch (IOException e) {
            throw new ConfigException("temporary files cannot be removed: " + FileErrors.withDirectory(temporary, e),
                    e);
        }
    }

    /** @throws ConfigException if RocksDB, ONNX Runtime and Netty could not load the libraries that they unpack at their start */
    public static void requireLibraries() throws ConfigException {
        requireLibraries(Path.of(System.getProperty("java.io.tmpdir")));
    }

    static void requireLibraries(Path temporary) throws ConfigException {
        requireLibraries(temporary, "; name another directory with ALTHING_JVM_OPTS=-Djava.io.tmpdir=DIR");
    }

    /** @param remedy ends the message */
    public static void requireLibraries(Path temporary, String remedy) throws ConfigException {
        try {
            Path probe = Files.createTempFile(temporary, "althing", ".probe");
            try {
                boolean set = probe.toFile().setExecutable(true);
                if (!set || !Files.isExecutable(probe)) {
                    throw new ConfigException("the temporary directory " + temporary
                            + " is mounted without the right to execute (noexec), and native libraries are loaded from it"
                            + remedy);
                }
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            throw new ConfigException("native libraries are unpacked into the temporary directory, but "
                    + FileErrors.withDirectory(temporary, e) + remedy, e);
        }
    }

    /** @throws ConfigException if the JDK's property names cipher suites, but none that it has: every connection would fail */
    public static void requireCipherSuites() throws ConfigException {
        try {
            var _ = TlsEngines.serverSuites();
        } catch (GeneralSecurityException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Makes the directory if need be, and closes it to other accounts. @throws ConfigException if nothing can be written there */
    public static void requireWritable(Path data) throws ConfigException {
        try {
            boolean closed = OwnerOnly.directory(data);
            Path probe = Files.createTempFile(data, "althing", ".probe");
            try {
                Files.write(probe, new byte[BLOCK]);
            } finally {
                Files.delete(probe);
            }
            if (!closed) {
                LoggerFactory.getLogger(StartupChecks.class).warn("other accounts may read the data, since this user"
                        + " cannot give {} the mode 700; name a directory within it in field 'data'", data);
            }
        } catch (IOException e) {
            throw new ConfigException("the data directory cannot be used: " + FileErrors.withDirectory(data, e), e);
        }
    }

    /** A warning if a folder in the data directory is another user's. It stops no start, since the rest may work. */
    public static Optional<String> closedFolder(Path data, Predicate<Path> writable) {
        return folders(data).flatMap(folder -> Stream.concat(Stream.of(folder), folders(folder)))
                .filter(writable.negate())
                .findFirst().map(folder -> "this user may not write to " + folder + ", so nothing can be stored there;"
                        + " give " + data + " and everything in it to this user, as with `chown -R`");
    }

    /** Without the file system's own: {@code lost+found}, and hidden ones such as {@code .snapshot} and {@code .zfs}. */
    private static Stream<Path> folders(Path parent) {
        return Stream.ofNullable(parent.toFile().listFiles(File::isDirectory)).flatMap(Stream::of)
                .filter(folder -> !folder.isHidden() && !folder.getName().equals("lost+found")).map(File::toPath);
    }

    /** @throws ConfigException if the process may open fewer files than a replica with its connections needs */
    public static void requireOpenFiles() throws ConfigException {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            requireOpenFiles(system.getMaxFileDescriptorCount());
        }
    }

    static void requireOpenFiles(long allowed) throws ConfigException {
        if (allowed < OPEN_FILES) {
            throw new ConfigException("this process may open " + allowed + " files at once and needs " + OPEN_FILES
                    + "; allow more with `ulimit -n " + OPEN_FILES + "` or, under systemd, LimitNOFILE");
        }
    }

    /** @throws ConfigException if the clock stands long before the file was written: no certificate would be valid yet */
    public static void requireClock(Instant now, Path written) throws ConfigException {
        try {
            Instant since = Files.getLastModifiedTime(written).toInstant();
            if (now.isBefore(since.minus(SLACK))) {
                throw new ConfigException("this machine's clock says " + now + ", but " + written + " was written at "
                        + since + "; set the clock");
            }
        } catch (IOException e) {
            throw new ConfigException(FileErrors.with(written, e), e);
        }
    }

    /** @throws ConfigException if a listener could not present the certificate; the listener itself would blame its port */
    public static void requireCertificate(String listener, Optional<Path> chain, Optional<Path> key)
            throws ConfigException {
        if (chain.isEmpty() || key.isEmpty()) {
            return;
        }
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        try {
            var _ = new OwnCertificate(vertx, chain.get(), key.get()).read();
        } catch (IllegalStateException e) {
            throw new ConfigException("field '" + listener + "': " + e.getMessage(), e);
        } finally {
            var _ = vertx.close();
        }
    }

    /** @throws PortException if nobody could listen there */
    public static void requirePort(String what, String host, int port) throws PortException {
        if (port == 0) {
            return;
        }
        try (var probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getByName(host), port));
        } catch (IOException e) {
            String why = Optional.ofNullable(e.getMessage()).orElseGet(e::toString);
            throw new PortException(what + " cannot listen on " + host + ":" + port + " (" + why
                    + "); stop the process that has the port, or configure an address of this machine and a free port",
                    e);
        }
    }
}
