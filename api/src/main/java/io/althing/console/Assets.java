package io.althing.console;

import io.althing.page.Page;
import io.althing.registry.values.Sha256;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pages' style and programs, from this jar. Their addresses change with them, so that browsers may keep them. */
public final class Assets {
    private static final Map<String, String> ADDRESSES = Stream
            .of("console.css", "console.js", "signin.js", "forms.js", "files.js", "verify.js")
            .collect(Collectors.toMap(file -> file, file -> "/console/assets/" + file + "?"
                    + Sha256.of(Page.resource(Assets.class, file)).value().substring(0, 12)));

    private Assets() {}

    public static String address(String file) {
        return Objects.requireNonNull(ADDRESSES.get(file), file);
    }

    static void send(RoutingContext context) {
        String file = context.pathParam("file");
        HttpServerResponse response = context.response();
        if (ADDRESSES.containsKey(file)) {
            // during an upgrade, a load balancer may bring another build's address here
            boolean own = address(file).equals(context.request().uri());
            response.putHeader("Content-Type",
                    (file.endsWith(".css") ? "text/css" : "text/javascript") + "; charset=utf-8")
                    .putHeader("X-Content-Type-Options", "nosniff")
                    .putHeader("Cache-Control", own ? "private, max-age=31536000, immutable" : "no-store")
                    .end(Page.resource(Assets.class, file));
        } else {
            response.setStatusCode(404).end();
        }
    }
}
