package io.althing.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Causes of a failed connection that Java's client hides behind others. */
public final class Unreached {
    private Unreached() {}

    /** Whether the host's name is not known. */
    public static boolean byName(Throwable failure) {
        return causes(failure).anyMatch(UnresolvedAddressException.class::isInstance);
    }

    /** Cause and remedy, if the server's certificate is by an authority that is not trusted. */
    public static Optional<String> byTrust(Throwable failure) {
        return causes(failure).filter(CertPathBuilderException.class::isInstance).findAny()
                .map(cause -> "its certificate is by an authority that is not trusted here. For a node, use the"
                        + " cluster's current endpoints.json and ca/authorities.pem (--target); for another server,"
                        + " add its authority to Java's trust store (docs/operate/certificates.md)");
    }

    static boolean neverSent(IOException failure) {
        return failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException
                || failure instanceof SSLException || failure instanceof NoApiException;
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    /**
     * @param causes a line for each region
     * @param late whether none of them answered in time
     */
    static String all(String causes, boolean late) {
        return "no region can be reached; is the cluster running?"
                + (late ? " If so, this machine or its network may be overloaded" : "") + causes;
    }
}
