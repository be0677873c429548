package io.althing.certs;

import io.althing.client.GitIgnore;
import io.althing.raft.transport.NodeCertificates;
import io.althing.raft.transport.PeerIdentity;
import io.althing.raft.transport.PemFiles;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * A cluster's own authority in a directory: {@code authority.pem} and {@code authority.key} issue certificates, {@code authorities.pem}
 * holds whom nodes are told to trust, {@code cluster-id} whose nodes they are. Every change leaves a directory that works if it is cut
 * short: a new authority comes first into {@code authorities.pem}, and counts once its key is written.
 */
public final class CertificateAuthority {
    /** How long a new authority is good for. */
    public static final Duration AUTHORITY_LIFE = Duration.ofDays(3650);
    /** How long a node's certificate is good for. */
    public static final Duration NODE_LIFE = Duration.ofDays(365);

    private static final String NODES = " nodes ";

    private final Path directory;
    private final String clusterId;
    private final NodeCertificates issuer;
    private final Sources sources;
    /** A successor in {@code authorities.pem} whose key was never written. */
    private final Optional<X509Certificate> keyless;

    /** Wall time, and what keys are drawn from. */
    public record Sources(InstantSource clock, SecureRandom random) {
        /** The machine's own. */
        public static Sources system() {
            return new Sources(InstantSource.system(), new SecureRandom());
        }
    }

    private CertificateAuthority(Path directory, String clusterId, NodeCertificates issuer, Sources sources) {
        this(directory, clusterId, issuer, sources, Optional.empty());
    }

    private CertificateAuthority(Path directory, String clusterId, NodeCertificates issuer, Sources sources,
            Optional<X509Certificate> keyless) {
        this.keyless = keyless;
        this.directory = directory;
        this.clusterId = clusterId;
        this.issuer = issuer;
        this.sources = sources;
    }

    /** Whether there is an authority. */
    public static boolean exists(Path directory) {
        return Files.exists(directory.resolve("authority.pem"));
    }

    /** Whether there is an authority, be it one that lacks only {@code authority.pem}. */
    public static boolean canBeOpened(Path directory) {
        return exists(directory) || restIsThere(directory);
    }

    /**
     * Makes a new authority, or completes one of this cluster that lacks only {@code authority.pem}.
     *
     * @throws IOException if there is one already, files of another PKI are in the way, or the files cannot be written
     */
    public static CertificateAuthority create(Path directory, String clusterId, Duration life, Sources sources)
            throws IOException {
        if (exists(directory)) {
            throw new IOException(directory
                    + " holds an authority already; `althing certs rotate --authority begin` replaces it while nodes run");
        }
        if (restIsThere(directory) && Files.readString(directory.resolve("cluster-id")).strip().equals(clusterId)) {
            return open(directory, sources);
        }
        Optional<Path> inTheWay = foreign(directory)
                .or(() -> Optional.of(directory.resolve("authority.key")).filter(Files::exists));
        if (inTheWay.isPresent()) {
            throw new IOException(inTheWay.get() + " is there already; nothing was written: choose a new directory");
        }
        var made = new CertificateAuthority(directory, clusterId, draw(clusterId, life, sources), sources);
        made.save();
        return made;
    }

    private static boolean restIsThere(Path directory) {
        return Stream.of("cluster-id", "authorities.pem", "authority.key").map(directory::resolve)
                .allMatch(Files::exists);
    }

    /** A run that was cut short has written {@code cluster-id} before these files. */
    private static Optional<Path> foreign(Path directory) {
        return Files.exists(directory.resolve("cluster-id"))
                ? Optional.empty()
                : Stream.of("authorities.pem", "authority.key").map(directory::resolve).filter(Files::exists)
                        .findFirst();
    }

    private static NodeCertificates draw(String clusterId, Duration life, Sources sources) {
        byte[] tail = new byte[3];
        sources.random.nextBytes(tail);
        String day = LocalDate.ofInstant(sources.clock.instant(), ZoneOffset.UTC).toString();
        return NodeCertificates.create(clusterId + NODES + day + " " + HexFormat.of().formatHex(tail), life,
                sources.clock, sources.random);
    }

    private void save() throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("cluster-id"), clusterId + "\n");
        issuer.writeTrusted(directory.resolve("authorities.pem"));
        issuer.save(directory.resolve("authority.pem"), directory.resolve("authority.key"));
        GitIgnore.file(directory.resolve("authority.key"));
    }

    /**
     * Opens an authority.
     *
     * @throws IOException naming the file that is missing or unfit
     */
    public static CertificateAuthority open(Path directory, Sources sources) throws IOException {
        if (!canBeOpened(directory)) {
            throw new IOException("there is no authority in " + directory + foreign(directory)
                    .map(file -> ", only " + file.getFileName() + "; certificates of your own PKI are renewed there")
                    .orElse("; `althing certs init " + directory + "` makes one"));
        }
        Path certificate = directory.resolve("authority.pem");
        Path key = directory.resolve("authority.key");
        Path authorities = directory.resolve("authorities.pem");
        List<X509Certificate> trusted = PemFiles.certificates(authorities);
        if (!(exists(directory) && NodeCertificates.fits(key, PemFiles.certificates(certificate).getFirst()))
                && NodeCertificates.fits(key, trusted.getFirst())) {
            // the certificate was moved away, or a run was cut short between the key and it
            NodeCertificates.open(authorities, key, sources.clock, sources.random).save(certificate, key);
            GitIgnore.file(key);
        }
        NodeCertificates alone = NodeCertificates.open(certificate, key, sources.clock, sources.random);
        String clusterId = Files.readString(directory.resolve("cluster-id")).strip();
        Optional<X509Certificate> keyless = Optional.of(trusted.getFirst())
                .filter(first -> trusted.indexOf(alone.certificate()) > 0 && isDrawn(first, clusterId)
                        && !isOlder(first, alone.certificate()));
        return new CertificateAuthority(directory, clusterId,
                alone.trusting(keyless.isPresent() ? trusted.subList(1, trusted.size()) : trusted), sources, keyless);
    }

    /** Whether Althing made it for that cluster. */
    private static boolean isDrawn(X509Certificate authority, String clusterId) {
        return isDrawn(authority.getSubjectX500Principal(), clusterId);
    }

    private static boolean isDrawn(X500Principal authority, String clusterId) {
        return authority.getName().startsWith("CN=" + clusterId + NODES);
    }

    private static boolean isOlder(X509Certificate one, X509Certificate other) {
        return one.getNotBefore().toInstant().isBefore(other.getNotBefore().toInstant());
    }

    /**
     * Why this is an outdated copy of the authority, if a node's files show that it was replaced since. A node that has missed a change shows nothing.
     */
    public Optional<String> outdatedFor(NodeDirectory node) {
        List<X509Certificate> theirs = node.authorities();
        if (theirs.indexOf(issuer.certificate()) == 0) {
            return Optional.empty();
        }
        return theirs.stream()
                .filter(other -> !trusted().contains(other) && !isOlder(other, issuer.certificate())
                        && (!node.isOf(trusted())
                                || (isDrawn(other, clusterId) && !keyless.equals(Optional.of(other)))))
                .findFirst()
                .map(later -> node.files().authorities() + " has the later authority '"
                        + later.getSubjectX500Principal().getName() + "'. Use the current copy of the authority;"
                        + " to go back to this one, first copy its authorities.pem over that file");
    }

    /**
     * Like {@link #outdatedFor}; also if the node has finished the succession that is still under way here, since issuing would bring the
     * former authority back.
     */
    public Optional<String> outdatedToIssueFor(NodeDirectory node) {
        boolean finished = node.authorities().equals(List.of(issuer.certificate())) && trusted().stream().skip(1)
                .anyMatch(other -> isDrawn(other, clusterId) && !isOlder(issuer.certificate(), other));
        return finished
                ? Optional.of(node.files().authorities() + " no longer has the former authority. Use the current copy"
                        + " of the authority, or end the change in this one too: althing certs rotate --authority finish")
                : outdatedFor(node);
    }

    /** Whether an authority of this cluster has written in the directory, and not only another PKI. */
    public boolean hasWrittenIn(NodeDirectory node) {
        return node.authorities().stream()
                .anyMatch(other -> other.equals(issuer.certificate()) || isDrawn(other, clusterId));
    }

    /** Whose nodes it issues certificates for. */
    public String clusterId() {
        return clusterId;
    }

    /** Whether nodes are told to trust the authority before this one too. */
    public boolean followsAnother() {
        return issuer.trusted().size() > 1;
    }

    /** Issues a certificate and writes it, its new key and the trusted authorities. */
    public void issue(NodeId node, Region region, Duration life, NodeDirectory to) throws IOException {
        issuer.issue(new PeerIdentity(clusterId, region.value(), node.value()), life, to.files());
        GitIgnore.file(to.files().key());
    }

    /** Issues the certificate of an agent's ports for these host names and addresses. */
    public void issueToAgent(List<String> hosts, Duration life, NodeDirectory to) throws IOException {
        issuer.issueForServer(hosts, life, to.ofAgent());
        GitIgnore.file(to.ofAgent().key());
    }

    /**
     * Issues a node its certificate anew, with a new key; also its agent's, if that is of this cluster's authority.
     *
     * @throws IOException if what is there is not a certificate of one of this cluster's nodes
     */
    public void renew(NodeDirectory node, Duration life) throws IOException {
        PeerIdentity identity = node.identity();
        if (!identity.cluster().equals(clusterId)) {
            throw new IOException(node.path() + " is of " + identity + ", a node of another cluster than " + clusterId);
        }
        issuer.issue(identity, life, node.files());
        if (Files.exists(node.ofAgent().certificate())) {
            X509Certificate agent = PemFiles.certificates(node.ofAgent().certificate()).getFirst();
            if (isDrawn(agent.getIssuerX500Principal(), clusterId)) {
                issueToAgent(hostsOf(agent), life, node);
            }
        }
    }

    private static List<String> hostsOf(X509Certificate certificate) throws IOException {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames()).flatMap(Collection::stream)
                    .map(name -> String.valueOf(name.get(1))).toList();
        } catch (CertificateParsingException e) {
            throw new IOException("the names in the agent's certificate cannot be read", e);
        }
    }

    /**
     * Makes the authority that follows this one. From now on it issues; nodes given {@link #trust} trust both.
     *
     * @throws IOException if a succession is under way or the files cannot be written
     */
    public CertificateAuthority succeeded(Duration life) throws IOException {
        if (followsAnother()) {
            throw new IOException(directory
                    + " is between two authorities already; copy its authorities.pem to every node that lacks it,"
                    + " rotate the nodes, then end it with `--authority finish`");
        }
        NodeCertificates next = draw(clusterId, life, sources).trusting(issuer.trusted());
        var successor = new CertificateAuthority(directory, clusterId, next, sources);
        successor.save();
        return successor;
    }

    /**
     * This authority alone; nodes given {@link #trust} do not trust the one before it any more.
     *
     * @throws IOException if the succession has not really begun, or the files cannot be written
     */
    public CertificateAuthority alone() throws IOException {
        if (keyless.isPresent()) {
            throw new IOException(directory + " still has the former authority's key, since `--authority begin` was"
                    + " cut short; repeat that, rotate the nodes, then finish");
        }
        var single = new CertificateAuthority(directory, clusterId, NodeCertificates.open(
                directory.resolve("authority.pem"), directory.resolve("authority.key"), sources.clock, sources.random),
                sources);
        single.save();
        return single;
    }

    /** Tells a node whom to trust; its certificate stays. */
    public void trust(NodeDirectory node) throws IOException {
        issuer.writeTrusted(node.files().authorities());
    }

    /** Whether a certificate was issued by this authority, not by the one before it. */
    public boolean issued(X509Certificate certificate) {
        return issued(issuer.certificate(), certificate);
    }

    static boolean issued(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** All authorities that nodes are told to trust. */
    public List<X509Certificate> trusted() {
        return issuer.trusted();
    }
}
