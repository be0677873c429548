package io.althing.client;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Set;

/** The answer is a redirect, a web page, a blank 200 or a 404 of another server, which the API never sends: a proxy has answered, and no node took the request. */
final class NoApiException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int OK = 200;
    private static final int FIRST_REDIRECT = 300;
    private static final int NOT_MODIFIED = 304;
    private static final int FIRST_ERROR = 400;
    private static final int NOT_FOUND = 404;
    private static final Set<Integer> SIGN_IN = Set.of(401, 403);
    private static final Set<String> OF_GATEWAYS = Set.of("message", "error", "errors", "fault");

    private NoApiException(String what) {
        super(what + "; write the API's own address into endpoints.json, or let the proxy pass requests on");
    }

    static void check(HttpResponse<byte[]> answer) throws NoApiException {
        checkBlank(answer, answer.body().length);
        int status = answer.statusCode();
        String type = answer.headers().firstValue("Content-Type").orElse("");
        if (status == NOT_FOUND && isForeign(type, answer.body())
                && !(type.isEmpty() && answer.request().method().equals("HEAD"))) {
            throw new NoApiException("the answer is a 404 of another server, as of a proxy whose node is down");
        }
        if (SIGN_IN.contains(status) && type.startsWith("text/html")) {
            throw new NoApiException("the answer is a web page (HTTP " + status + ")");
        }
        if (status >= FIRST_ERROR || status == NOT_MODIFIED) {
            return;
        }
        if (status >= FIRST_REDIRECT) {
            throw new NoApiException("the answer is a redirect (HTTP " + status + ")"
                    + answer.headers().firstValue("Location").map(to -> " to " + to.replaceFirst("\\?.*", ""))
                            .orElse(""));
        }
        if (type.startsWith("text/html")) {
            throw new NoApiException("the answer is a web page");
        }
    }

    /** Some proxies answer so where none of their routes matches. */
    static void checkBlank(HttpResponse<?> answer, long length) throws NoApiException {
        if (answer.statusCode() == OK && length == 0 && answer.headers().firstValue("Content-Type").isEmpty()
                && answer.headers().firstValue("Althing-Region").isEmpty()) {
            throw new NoApiException("the answer is blank (HTTP 200), as of a proxy that has no route to its node");
        }
    }

    /** API gateways answer in JSON with fields that the API's problems do not have. */
    static boolean isForeign(String type, byte[] body) {
        if (type.startsWith("application/json")) {
            try {
                return OF_GATEWAYS.stream().anyMatch(JsonNodes.mapper().readTree(body)::has);
            } catch (IOException notJson) {
                return true;
            }
        }
        return type.startsWith("text/") || type.isEmpty();
    }
}
