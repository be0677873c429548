package io.althing.events;

import io.althing.codec.AuditEntryCodec;
import io.althing.web.SharedSecret;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where events are sent.
 *
 * @param name under which the cluster remembers how far it was told; the same at every node
 * @param kinds which events, such as {@code rollout-moved}; empty for what the format usually has
 * @param secret signs CloudEvents: lines of base64, with {@code whsec_} before it or not, or any text. It is PagerDuty's integration key, and a bearer token for
 *        Alertmanager and OpenTelemetry
 * @param anywhere whether the address may lie in a private network or on this machine
 */
public record Webhook(String name, URI address, Format format, List<String> kinds, Optional<SharedSecret> secret,
        boolean anywhere) {
    private static final String WRAPPED = "whsec_";
    private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1,64}");

    /** @throws IllegalArgumentException if the name or the address will not do */
    public Webhook {
        kinds = List.copyOf(kinds);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("a webhook's name has lower-case letters, digits and -, not " + name);
        }
        if (address.getHost() == null || !List.of("http", "https").contains(address.getScheme())) {
            throw new IllegalArgumentException(
                    "webhook " + name + " needs an address such as https://hooks.example.com/x, not "
                            + withoutSecrets(address));
        }
        List<String> unknown = kinds.stream().filter(kind -> !AuditEntryCodec.eventTypes().contains(kind)).toList();
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(
                    "webhook " + name + " asks for events " + unknown + ", which do not exist; there are "
                            + String.join(", ", AuditEntryCodec.eventTypes()));
        }
        if (!kinds.isEmpty() && !format.choosy()) {
            throw new IllegalArgumentException("webhook " + name + " cannot choose events: " + word(format)
                    + " is sent all that it is for; leave 'events' out");
        }
        if (secret.isEmpty() && format.needsSecret()) {
            throw new IllegalArgumentException("webhook " + name + " needs a 'secret': " + (format == Format.PAGERDUTY
                    ? "a file with the integration key"
                    : "a file with what signs its events"));
        }
        if (format == Format.CLOUDEVENTS) {
            secret.ifPresent(known -> known.all().forEach(Webhook::keys));
        }
    }

    /** The login, the path and the query may be secret. */
    private static String withoutSecrets(URI address) {
        if (address.getScheme() == null || address.getRawAuthority() == null) {
            return "one without a scheme and a host";
        }
        if (address.toString().replace(address.getRawAuthority(), "").contains("@")) {
            return "one whose host cannot be told from its login; in a login write / as %2F, ? as %3F and # as %23";
        }
        String host = address.getRawAuthority().replaceFirst(".*@", "");
        return address.getScheme() + "://" + host + "/…" + (host.contains("_") ? "; a host's name has no _" : "");
    }

    private static String word(Format format) {
        return format.name().toLowerCase(Locale.ROOT);
    }

    /** The secret as it is; empty without one. */
    String key() {
        return secret.map(SharedSecret::shown).orElse("");
    }

    /**
     * What signs with this secret. Text that may be base64 without its {@code whsec_} is two keys: what it says, as the libraries of Standard
     * Webhooks take it, and the text itself.
     *
     * @throws IllegalArgumentException if what follows {@code whsec_} is empty or no base64
     */
    static List<byte[]> keys(String secret) {
        if (secret.equals(WRAPPED)) {
            throw new IllegalArgumentException(
                    "a webhook's secret has nothing after whsec_; add what `openssl rand -base64 32` prints");
        }
        boolean wrapped = secret.startsWith(WRAPPED);
        byte[] text = secret.getBytes(StandardCharsets.UTF_8);
        try {
            byte[] decoded = Base64.getDecoder().decode(wrapped ? secret.substring(WRAPPED.length()) : secret);
            return wrapped ? List.of(decoded) : List.of(decoded, text);
        } catch (IllegalArgumentException e) {
            if (!wrapped) {
                return List.of(text);
            }
            throw new IllegalArgumentException(
                    "a webhook's secret has no base64 after whsec_; `openssl rand -base64 32` makes some", e);
        }
    }

    boolean wants(String kind) {
        return kinds.isEmpty() ? format.usually(kind) : kinds.contains(kind);
    }

    /** Whether the address is where a webhook may go: whoever can name addresses must not reach inside a network by them. */
    boolean allowed() throws UnknownHostException {
        if (anywhere) {
            return true;
        }
        for (InetAddress at : InetAddress.getAllByName(address.getHost())) {
            if (at.isLoopbackAddress() || at.isSiteLocalAddress() || at.isLinkLocalAddress() || at.isAnyLocalAddress()
                    || (at.getAddress().length == 16 && (at.getAddress()[0] & 0xFE) == 0xFC)) {
                return false;
            }
        }
        return true;
    }

    String whyNotAllowed() {
        return address.getHost() + " is in a private network; allow it with "
                + (format == Format.MLFLOW ? "api.mlflowWebhooksAnywhere in each node.json" : "\"anywhere\": true");
    }
}
