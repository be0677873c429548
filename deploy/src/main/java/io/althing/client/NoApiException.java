package io.althing.client;

import java.io.IOException;
import java.net.http.HttpResponse;

/** The answer is a redirect, a web page or a 404 in plain text or of no type, which the API never sends: a proxy has answered, and no node got the request. */
final class NoApiException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int FIRST_REDIRECT = 300;
    private static final int NOT_MODIFIED = 304;
    private static final int FIRST_ERROR = 400;
    private static final int NOT_FOUND = 404;

    private NoApiException(String what) {
        super(what + "; write the API's own address into endpoints.json, or let the proxy pass requests on");
    }

    static void check(HttpResponse<?> answer) throws NoApiException {
        int status = answer.statusCode();
        String type = answer.headers().firstValue("Content-Type").orElse("");
        if (status == NOT_FOUND
                && (type.startsWith("text/") || (type.isEmpty() && !answer.request().method().equals("HEAD")))) {
            throw new NoApiException("the answer is a 404 of another server, as of a proxy whose node is down");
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
}
