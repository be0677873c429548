package io.althing.http;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the OpenAPI document says of an operation.
 *
 * @param queries names of its query parameters
 * @param takes media types of its body, empty if it has none
 * @param gives media types of its answers; empty if it answers whatever the caller accepts
 * @param conditional whether it compares revisions ({@code If-Match})
 * @param creates whether it answers 201; such an operation replaces nothing
 */
record OperationSpec(String id, Set<String> queries, Set<String> takes, Set<String> gives, boolean conditional,
        boolean creates) {
    /** Load balancers and scrapers ask these with all sorts of Accept headers; an answer is worth more to them than its form. */
    private static final String ANY_FORM = "node";

    static OperationSpec of(JsonObject document, JsonObject operation) {
        Set<String> queries = new TreeSet<>();
        boolean conditional = false;
        for (Object each : operation.getJsonArray("parameters", new JsonArray())) {
            JsonObject parameter = Contract.resolved(document, (JsonObject) each);
            if (parameter.getString("in").equals("query")) {
                queries.add(parameter.getString("name"));
            }
            conditional |= parameter.getString("name").equals("If-Match");
        }
        Set<String> gives = new TreeSet<>();
        if (!operation.getJsonArray("tags", new JsonArray()).contains(ANY_FORM)) {
            operation.getJsonObject("responses").stream().filter(response -> response.getKey().startsWith("2"))
                    .forEach(response -> types((JsonObject) response.getValue()).forEach(gives::add));
        }
        Set<String> takes = new TreeSet<>();
        Optional.ofNullable(operation.getJsonObject("requestBody")).ifPresent(body -> types(body).forEach(takes::add));
        return new OperationSpec(operation.getString("operationId"), queries, takes, gives, conditional,
                operation.getJsonObject("responses").containsKey("201"));
    }

    private static Stream<String> types(JsonObject holder) {
        return holder.getJsonObject("content", new JsonObject()).fieldNames().stream();
    }
}
