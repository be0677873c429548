package io.althing.node.config;

import io.althing.node.process.ConfigException;
import io.althing.raft.transport.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How nodes connect to each other. Paths are relative to the configuration.
 *
 * @param security With {@code plaintext}, anybody who reaches {@code raft.listen} can act as a member. The three files must then be left out, and the
 *        API needs {@code api.certificate} or {@code api.plaintext}. Default: {@code tls}.
 * @param certificate The node's certificate, followed by its intermediates, in PEM. Default: {@code tls/node.pem}.
 * @param key Its private key: PEM, PKCS#8, not encrypted. Default: {@code tls/node.key}.
 * @param authorities The authorities that may issue certificates for this cluster's nodes, in PEM. Default: {@code tls/authorities.pem}.
 */
public record TransportConfig(Optional<Security> security, Optional<Path> certificate, Optional<Path> key,
        Optional<Path> authorities) {
    /** Whether nodes prove who they are. */
    public enum Security {
        TLS, PLAINTEXT
    }

    /** @throws IllegalArgumentException if it asks for plaintext and names files */
    public TransportConfig {
        if (security.filter(s -> s == Security.PLAINTEXT).isPresent()
                && (certificate.isPresent() || key.isPresent() || authorities.isPresent())) {
            throw new IllegalArgumentException(
                    "security is plaintext, but certificate, key or authorities is given; leave out one or the other");
        }
    }

    /** TLS, with the files where they are by custom. */
    static TransportConfig standard() {
        return new TransportConfig(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    TransportConfig beside(Path config) {
        return plaintext()
                ? this
                : new TransportConfig(security, at(config, certificate, "node.pem"), at(config, key, "node.key"),
                        at(config, authorities, "authorities.pem"));
    }

    private static Optional<Path> at(Path config, Optional<Path> named, String usual) {
        return Optional.of(config.resolveSibling(named.orElse(Path.of("tls", usual))));
    }

    public boolean plaintext() {
        return security.filter(s -> s == Security.PLAINTEXT).isPresent();
    }

    /**
     * The files; empty for plaintext.
     *
     * @throws ConfigException naming the one that is missing
     */
    public Optional<TlsFiles> files() throws ConfigException {
        if (plaintext()) {
            return Optional.empty();
        }
        TlsFiles files = new TlsFiles(certificate.orElseThrow(), key.orElseThrow(), authorities.orElseThrow());
        for (Path file : List.of(files.certificate(), files.key(), files.authorities())) {
            if (!Files.exists(file)) {
                throw new ConfigException("there is no file " + file + ", which this node needs to prove who it is;"
                        + " `althing certs issue` makes it, or name another under `transport`"
                        + " (certificate, key, authorities)");
            }
        }
        return Optional.of(files);
    }
}
