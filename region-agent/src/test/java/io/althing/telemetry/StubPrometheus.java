package io.althing.telemetry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A Prometheus whose series a test states for each expression. Of PromQL it knows only how a check joins its expressions. */
public final class StubPrometheus implements AutoCloseable {
    private static final Pattern PART = Pattern.compile("label_replace\\((.*)\n,\"(\\w+)\",\"([^\"]+)\",\"\",\"\"\\)");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpServer server;

    /** @param stored asked once for each query; gives the whole answer to an expression, which ends with {@code &time=} and the query's time */
    public StubPrometheus(Supplier<Function<String, JsonNode>> stored) {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            JsonNode answer = answer(exchange.getRequestURI().getQuery().replace('+', ' '), stored.get());
            byte[] body = answer.toString().getBytes(StandardCharsets.UTF_8);
            // on a connection that stays open, each answer would wait for a delayed acknowledgement
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(answer.has("error") ? 400 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    /** Answers each expression with these series, written with single quotes. */
    public static StubPrometheus serving(UnaryOperator<String> series) {
        return new StubPrometheus(() -> expression -> vector(series.apply(expression)));
    }

    /** An answer with these series, written with single quotes. */
    public static JsonNode vector(String series) {
        try {
            return JSON.readTree(("{'data':{'resultType':'vector','result':[" + series + "]}}").replace('\'', '"'));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode answer(String query, Function<String, JsonNode> stored) {
        List<MatchResult> parts = PART.matcher(query).results().toList();
        if (parts.isEmpty()) {
            return stored.apply(query);
        }
        ObjectNode joined = (ObjectNode) vector("");
        for (MatchResult part : parts) {
            ObjectNode own = stored.apply(part.group(1) + query.substring(query.lastIndexOf("&time="))).deepCopy();
            if (!own.at("/data/resultType").asText().equals("vector")) {
                return JSON.createObjectNode().put("error", "expected type instant vector");
            }
            for (JsonNode series : own.remove("data").path("result")) {
                ((ObjectNode) series.path("metric")).put(part.group(2), part.group(3));
                ((ArrayNode) joined.at("/data/result")).add(series);
            }
            boolean partial = joined.path("isPartial").asBoolean() || own.path("isPartial").asBoolean();
            joined.setAll(own);
            joined.put("isPartial", partial);
        }
        return joined;
    }

    /** Where it listens. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
