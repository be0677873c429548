package io.althing.raft.transport;

import io.althing.files.DurableFiles;
import io.althing.files.EditedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/** Certificates and keys as PEM files. Each is replaced whole; a key is written for its owner only, and read if not everybody can. */
public final class PemFiles {
    private static final Pattern KEY = Pattern
            .compile("-----BEGIN ([A-Z ]*(?:KEY|PARAMETERS))-----.*?-----END \\1-----", Pattern.DOTALL);

    private PemFiles() {}

    /**
     * All certificates of a file, in its order.
     *
     * @throws IOException naming the file, if it is missing, holds none, or holds something else
     */
    public static List<X509Certificate> certificates(Path file) throws IOException {
        return certificates(file, read(file));
    }

    /** Like {@link #certificates}, but passes over keys and their parameters; empty if the file holds only those. */
    public static List<X509Certificate> certificatesAmongKeys(Path file) throws IOException {
        String text = new String(read(file), StandardCharsets.ISO_8859_1);
        String rest = KEY.matcher(text).replaceAll("");
        return !rest.equals(text) && !rest.contains("-----BEGIN")
                ? List.of()
                : certificates(file, rest.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static List<X509Certificate> certificates(Path file, byte[] content) throws IOException {
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(content)).stream()
                    .map(X509Certificate.class::cast).toList();
            if (found.isEmpty()) {
                throw new IOException("there is no certificate in " + file);
            }
            return found;
        } catch (CertificateException e) {
            throw new IOException(file + " is not a file of PEM certificates: " + e.getMessage(), e);
        }
    }

    /**
     * A private key.
     *
     * @throws IOException naming the file, if it is missing, readable by everybody, or no unencrypted PKCS#8 key of that algorithm
     */
    static PrivateKey key(Path file, String algorithm) throws IOException {
        String pem = new String(read(file), StandardCharsets.US_ASCII);
        if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
            throw new IOException(file + " can be read by everybody; a private key must not be: chmod 600 " + file);
        }
        String begin = "-----BEGIN PRIVATE KEY-----";
        int from = pem.indexOf(begin);
        int to = pem.indexOf("-----END PRIVATE KEY-----");
        if (from < 0 || to < from) {
            throw new IOException("there is no unencrypted PKCS#8 private key in " + file);
        }
        try {
            byte[] der = Base64.getMimeDecoder().decode(pem.substring(from + begin.length(), to));
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(file + " holds no " + algorithm + " key: " + e.getMessage(), e);
        }
    }

    private static byte[] read(Path file) throws IOException {
        try {
            return EditedText.unmarked(file);
        } catch (IOException e) {
            throw new IOException(unreadable(file, e), e);
        }
    }

    static String unreadable(Path file, IOException cause) {
        return switch (cause) {
            case NoSuchFileException missing -> "there is no file " + file;
            case AccessDeniedException denied -> file + " may not be read by the user "
                    + System.getProperty("user.name") + "; make that user the owner of the file and its directory";
            default -> file + " cannot be read (" + cause.getMessage() + "); name a PEM file";
        };
    }

    static void writeKey(Path file, PrivateKey key) throws IOException {
        write(file, List.of(new JcaPKCS8Generator(key, null)), true);
    }

    static void writeCertificates(Path file, Collection<X509Certificate> certificates) throws IOException {
        write(file, certificates, false);
    }

    private static void write(Path file, Collection<?> objects, boolean secret) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter pem = new JcaPEMWriter(text)) {
            for (Object object : objects) {
                pem.writeObject(object);
            }
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        if (secret) {
            DurableFiles.replaceSecret(target(file), bytes);
        } else {
            DurableFiles.replace(target(file), bytes);
        }
    }

    /** Root may write in a service's directory, whose links must not lead it to files that the service could not replace. */
    private static Path target(Path file) throws IOException {
        if (!Files.isSymbolicLink(file) || !Files.isRegularFile(file)) {
            return file;
        }
        List<String> followed = List.of("root", System.getProperty("user.name"), Files.getOwner(file).getName());
        Path at = file;
        while (Files.isSymbolicLink(at)) {
            if (!followed.contains(Files.getOwner(at, LinkOption.NOFOLLOW_LINKS).getName())) {
                return file;
            }
            at = at.resolveSibling(Files.readSymbolicLink(at));
        }
        return at;
    }
}
