package io.althing.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;

/** Tells changes that a page of another site asks for. */
final class Sites {
    private Sites() {}

    /** A browser sends passwords along whoever made the page, but says so (W3C Fetch Metadata). */
    static boolean fromAnotherSite(HttpServerRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        boolean reads = request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        return !reads && (site == null ? foreignForm(request) : !site.equals("same-origin") && !site.equals("none"));
    }

    /** Over plain HTTP a browser names only the origin. A page of another one can send neither JSON nor a bearer token. */
    private static boolean foreignForm(HttpServerRequest request) {
        String origin = request.getHeader("Origin");
        return origin != null && request.method().equals(HttpMethod.POST)
                && !origin.endsWith("://" + request.getHeader("Host"))
                && !MediaTypes.isJson(String.valueOf(request.getHeader("Content-Type")))
                && !String.valueOf(request.getHeader("Authorization")).startsWith("Bearer ");
    }
}
