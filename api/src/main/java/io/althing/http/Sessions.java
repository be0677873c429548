package io.althing.http;

import io.althing.registry.values.NodeId;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Who is signed in at this node's pages. A browser has a number that means nothing elsewhere; the token stays here, in memory, until nobody used it
 * for twelve hours. Each request is judged by the token, so that a revoked one ends its sessions. Any thread.
 */
public final class Sessions {
    /**
     * The node, its port and the one that the browser asked for follow: browsers share cookies among all ports of a host, and several nodes may run on
     * one or be forwarded to it.
     */
    private static final String NAME = "althing-session-";
    private static final Duration UNUSED = Duration.ofHours(12);
    private static final int MOST = 10_000;

    private final NodeId node;
    private final InstantSource clock;
    private final int most;
    private final SecureRandom random = new SecureRandom();
    private final Map<String, Session> all = new ConcurrentHashMap<>();

    private record Session(String holder, String token, Instant used) {}

    public Sessions(NodeId node, InstantSource clock) {
        this(node, clock, MOST);
    }

    Sessions(NodeId node, InstantSource clock, int most) {
        this.node = node;
        this.clock = clock;
        this.most = most;
    }

    /** What the request's {@code Authorization} header would be if its browser could send one. */
    public Optional<String> authorization(HttpServerRequest request) {
        return id(request).flatMap(this::token).map(token -> "Bearer " + token);
    }

    Optional<String> token(String id) {
        Instant now = clock.instant();
        Session known = all.computeIfPresent(id, (key, session) -> session.used().plus(UNUSED).isBefore(now)
                ? null
                : new Session(session.holder(), session.token(), now));
        return Optional.ofNullable(known).map(Session::token);
    }

    /** Signs a browser in by a token that was found good, and ends the session that it had. */
    public void begin(HttpServerRequest request, String holder, String token) {
        id(request).ifPresent(all::remove);
        request.response().addCookie(cookie(request, open(holder, token)));
    }

    /** The id of a new session. If there is no room, whoever has the most loses the one that was unused longest. */
    synchronized String open(String holder, String token) {
        Instant now = clock.instant();
        all.values().removeIf(session -> session.used().plus(UNUSED).isBefore(now));
        if (all.size() >= most) {
            all.entrySet().stream().collect(Collectors.groupingBy(each -> each.getValue().holder())).values().stream()
                    .max(Comparator.comparingInt(List::size))
                    .flatMap(own -> own.stream().min(Comparator.comparing(each -> each.getValue().used())))
                    .ifPresent(oldest -> all.remove(oldest.getKey()));
        }
        byte[] bytes = new byte[24];
        random.nextBytes(bytes);
        String id = HexFormat.of().formatHex(bytes);
        all.put(id, new Session(holder, token, now));
        return id;
    }

    /** Signs it out. */
    public void end(HttpServerRequest request) {
        id(request).ifPresent(id -> {
            all.remove(id);
            request.response().addCookie(cookie(request, "").setMaxAge(0));
        });
    }

    private Optional<String> id(HttpServerRequest request) {
        return Optional.ofNullable(request.getCookie(name(request))).map(Cookie::getValue);
    }

    private String name(HttpServerRequest request) {
        return NAME + node + "-" + request.localAddress().port() + Optional.ofNullable(request.authority())
                .filter(asked -> asked.port() > 0).map(asked -> "-" + asked.port()).orElse("");
    }

    /** Links on other sites lead to pages as for whoever is signed in; what those sites send by themselves comes without the session. */
    private Cookie cookie(HttpServerRequest request, String id) {
        String origin = request.getHeader("Origin");
        boolean https = request.isSSL() || (origin != null && origin.startsWith("https://"));
        return Cookie.cookie(name(request), id).setPath("/").setHttpOnly(true).setSecure(https)
                .setSameSite(CookieSameSite.LAX);
    }

    /** Offered Basic, a browser keeps the answer from a page's script and opens its own password dialog. */
    static List<String> challenges(HttpServerRequest request) {
        return request.getHeader("X-Requested-With") == null
                ? List.of("Bearer", "Basic realm=\"Althing\", charset=\"UTF-8\"")
                : List.of("Bearer");
    }
}
