package io.althing.web;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Shows the API's own certificate, except to a caller who asks for a host that it does not name: that one gets the node's, which
 * {@link NodeTrust} believes at any address. A caller who names no host gets the API's own, as proxies expect.
 */
final class CertificateChoice extends X509ExtendedKeyManager {
    /** TLS cannot name an IP address (RFC 6066, section 3), so clients that believe nodes name this instead. */
    static final SNIHostName IP_ADDRESS = new SNIHostName("address.althing.invalid");
    private static final String OF_NODE = "of-node:";
    private static final Integer DNS_NAME = 2;
    private static final Integer IP_NAME = 7;
    private static final Pattern COMMON_NAME = Pattern.compile("(?:^|[,+])CN=([^,+]*)");

    private final X509KeyManager own;
    private final X509KeyManager node;
    private final List<String> hosts;
    private final List<String> addresses;

    CertificateChoice(X509KeyManager own, X509Certificate leaf, X509KeyManager node)
            throws CertificateParsingException {
        this.own = own;
        this.node = node;
        Collection<List<?>> names = Optional.ofNullable(leaf.getSubjectAlternativeNames()).orElse(List.of());
        List<String> named = ofKind(names, DNS_NAME).toList();
        this.hosts = named.isEmpty() ? commonNames(leaf) : named;
        this.addresses = ofKind(names, IP_NAME).toList();
    }

    /** A certificate without DNS names may name its host as its subject. */
    private static List<String> commonNames(X509Certificate leaf) {
        return COMMON_NAME.matcher(leaf.getSubjectX500Principal().getName()).results().map(found -> found.group(1))
                .toList();
    }

    private static Stream<String> ofKind(Collection<List<?>> names, Integer kind) {
        return names.stream().filter(name -> name.get(0).equals(kind)).map(name -> String.valueOf(name.get(1)));
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String kind, Principal[] issuers, SSLEngine engine) {
        if (engine.getHandshakeSession() instanceof ExtendedSSLSession session && session.getRequestedServerNames()
                .stream().anyMatch(name -> name instanceof SNIHostName asked && !mayName(asked))) {
            String alias = node.chooseServerAlias(kind, null, null);
            return alias == null ? null : OF_NODE + alias;
        }
        return own.chooseServerAlias(kind, issuers, null);
    }

    private boolean mayName(SNIHostName asked) {
        String host = asked.getAsciiName();
        String wildcard = host.replaceFirst("^[^.]*", "*");
        return asked.equals(IP_ADDRESS)
                ? !addresses.isEmpty()
                : addresses.contains(host) || hosts.stream()
                        .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return alias.startsWith(OF_NODE)
                ? node.getCertificateChain(alias.substring(OF_NODE.length()))
                : own.getCertificateChain(alias);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return alias.startsWith(OF_NODE)
                ? node.getPrivateKey(alias.substring(OF_NODE.length()))
                : own.getPrivateKey(alias);
    }

    @Override
    public String[] getServerAliases(String kind, Principal[] issuers) {
        return own.getServerAliases(kind, issuers);
    }

    @Override
    public String chooseServerAlias(String kind, Principal[] issuers, Socket socket) {
        return own.chooseServerAlias(kind, issuers, socket);
    }

    @Override
    public String[] getClientAliases(String kind, Principal[] issuers) {
        return own.getClientAliases(kind, issuers);
    }

    @Override
    public String chooseClientAlias(String[] kinds, Principal[] issuers, Socket socket) {
        return own.chooseClientAlias(kinds, issuers, socket);
    }
}
