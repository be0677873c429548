package io.althing.http;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Holds every request against what the OpenAPI document says of its path, before any resource sees it: whether there is such a path,
 * method and query parameter, and whether both sides speak of the same kinds of body. Event loops only.
 */
final class Gate {
    private static final String DESCRIBED = "althing.described";
    private static final Set<String> SAFE = Set.of("GET", "HEAD");
    /** HAProxy probes by OPTIONS unless it is told otherwise, so this path answers OPTIONS as it does GET. */
    private static final String READY = "/readyz";

    private final PathTree paths;
    private final BiConsumer<RoutingContext, OperationSpec> described;

    /** @param described takes the requests that pass and that the document describes; the others go on in the router */
    Gate(PathTree paths, BiConsumer<RoutingContext, OperationSpec> described) {
        this.paths = paths;
        this.described = described;
    }

    /** Whether the operation that this request reached compares revisions. */
    static boolean conditional(RoutingContext context) {
        return context.get(DESCRIBED) instanceof OperationSpec spec && spec.conditional();
    }

    /** The other methods that are answered as GET is at this path. */
    static Set<HttpMethod> likeGet(String path) {
        return readiness(path) ? Set.of(HttpMethod.HEAD, HttpMethod.OPTIONS) : Set.of(HttpMethod.HEAD);
    }

    private static boolean readiness(String path) {
        return path.equals(READY) || path.equals(READY + "/");
    }

    /** Lets the request through, or throws the problem it has. Most OPTIONS requests are answered here. */
    void pass(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (request.method().equals(HttpMethod.OPTIONS) && "*".equals(request.path())) {
            context.response().setStatusCode(204).end();
            return;
        }
        String path = request.path() == null ? "" : decodable(context::normalizedPath);
        if (path.equals("/") || path.equals("/console") || path.startsWith("/console/") || MlflowErrors.covers(path)) {
            decodable(context::queryParams);
            // the document describes neither pages for people nor MLflow's API
            context.next();
            return;
        }
        Map<String, OperationSpec> methods = paths.find(path)
                .orElseThrow(() -> Problems.noSuchPath(request.path()).asException());
        if (request.method().equals(HttpMethod.OPTIONS)) {
            context.response().putHeader("Allow", allowed(methods));
            if (!readiness(path)) {
                context.response().setStatusCode(204).end();
                return;
            }
        }
        String method = request.method().name();
        OperationSpec spec = Optional.ofNullable(methods.get(method))
                .or(() -> Optional.ofNullable(likeGet(path).contains(request.method()) ? methods.get("GET") : null))
                .orElseThrow(() -> Problems.noSuchMethod(method, request.path(), allowed(methods)).asException());
        context.put(DESCRIBED, spec);
        requireKnownQueries(context, spec);
        requireSameForm(request, spec);
        String expected = request.getHeader("Expect");
        if (expected != null && !expected.equalsIgnoreCase("100-continue")) {
            throw Problem.of("expectation-failed", 417, "only 100-continue can be expected, not " + expected)
                    .with("field", "Expect").asException();
        }
        if (!spec.conditional() && !SAFE.contains(method) && hasTags(request)) {
            throw Problems.invalidField("If-Match",
                    "nothing here is compared with a revision; leave out If-Match").asException();
        }
        if (!spec.conditional() && !spec.creates() && method.equals("PUT")
                && request.getHeader("If-None-Match") != null) {
            throw Problems.invalidField("If-None-Match",
                    "this replaces whatever is there; leave out If-None-Match").asException();
        }
        described.accept(context, spec);
    }

    private static boolean hasTags(HttpServerRequest request) {
        String tags = request.getHeader("If-Match");
        return tags != null && !tags.strip().equals("*");
    }

    private static String allowed(Map<String, OperationSpec> methods) {
        Set<String> all = new TreeSet<>(methods.keySet());
        all.add("OPTIONS");
        if (all.contains("GET")) {
            all.add("HEAD");
        }
        return String.join(", ", all);
    }

    private static void requireKnownQueries(RoutingContext context, OperationSpec spec) {
        if (context.request().query() == null) {
            return;
        }
        MultiMap queries = decodable(context::queryParams);
        for (String name : queries.names()) {
            if (!spec.queries().contains(name)) {
                throw Problems.unknownQuery(name, spec.queries()).asException();
            }
            List<String> values = queries.getAll(name);
            if (values.size() > 1) {
                throw Problems.invalidField(name, "'" + name + "' stands in the address " + values.size()
                        + " times; give it once").asException();
            }
        }
    }

    private static <T> T decodable(Supplier<T> part) {
        try {
            return part.get();
        } catch (IllegalArgumentException | HttpException e) {
            throw Problem.of("malformed-address", 400,
                    "the address has a percent sign without two hexadecimal digits after it; write the sign itself as %25")
                    .asException();
        }
    }

    private static void requireSameForm(HttpServerRequest request, OperationSpec spec) {
        String accept = request.getHeader("Accept") == null ? "" : String.join(",", request.headers().getAll("Accept"));
        if (!MediaTypes.any(accept, spec.gives())) {
            throw Problem.of("not-acceptable", 406, "this is only to be had as " + String.join(" or ",
                    spec.gives()) + "; the request accepts " + accept).with("field", "Accept").asException();
        }
        if (spec.takes().contains("application/json") && hasBody(request)
                && !MediaTypes.isJson(Optional.ofNullable(request.getHeader("Content-Type")).orElse(""))) {
            throw Problems.notJson().asException();
        }
    }

    private static boolean hasBody(HttpServerRequest request) {
        String length = request.getHeader("Content-Length");
        return request.getHeader("Transfer-Encoding") != null
                || !Optional.ofNullable(length).orElse("0").strip().equals("0");
    }
}
