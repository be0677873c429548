package io.althing.console;

import io.althing.page.Page;
import io.althing.registry.Sha256;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Map;

/** The pages' style and programs, from this jar. Their addresses change with them, so that browsers may keep them. */
public final class Assets {
    private static final Map<String, String> TYPES = Map.of("console.css", "text/css; charset=utf-8", "console.js",
            "text/javascript; charset=utf-8", "verify.js", "text/javascript; charset=utf-8");

    private Assets() {}

    public static String address(String file) {
        return "/console/assets/" + file + "?" + Sha256.of(Page.resource(Assets.class, file)).value().substring(0, 12);
    }

    static void send(RoutingContext context) {
        String file = context.pathParam("file");
        HttpServerResponse response = context.response();
        if (TYPES.containsKey(file)) {
            response.putHeader("Content-Type", TYPES.get(file)).putHeader("X-Content-Type-Options", "nosniff")
                    .putHeader("Cache-Control", "private, max-age=31536000, immutable")
                    .end(Page.resource(Assets.class, file));
        } else {
            response.setStatusCode(404).end();
        }
    }
}
