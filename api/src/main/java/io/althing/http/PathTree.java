package io.althing.http;

import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The paths of the OpenAPI document, segment by segment, with what can be done at each. Built once, then read by any thread. */
final class PathTree {
    private static final String OPERATION = "operationId";
    /** A parameter of this name takes the rest of the path, slashes included. */
    private static final String REST = "{path}";

    private final Map<String, PathTree> named = new HashMap<>();
    private final Map<String, OperationSpec> methods = new TreeMap<>();
    private Optional<PathTree> parameter = Optional.empty();
    private Optional<Map<String, OperationSpec>> here = Optional.empty();
    private boolean rest;

    private PathTree() {}

    static PathTree of(JsonObject document) {
        var root = new PathTree();
        document.getJsonObject("paths").forEach(path -> {
            PathTree place = root;
            for (String segment : segments(path.getKey())) {
                place = place.grow(segment);
            }
            for (Map.Entry<String, Object> method : (JsonObject) path.getValue()) {
                if (method.getValue() instanceof JsonObject operation && operation.containsKey(OPERATION)) {
                    place.here = Optional.of(place.methods);
                    place.methods.put(method.getKey().toUpperCase(Locale.ROOT), OperationSpec.of(document, operation));
                }
            }
        });
        return root;
    }

    /** The methods at a path and what is known of each; empty if nothing is there. One slash at the end makes no difference. */
    Optional<Map<String, OperationSpec>> find(String path) {
        boolean slashed = path.length() > 1 && path.endsWith("/");
        return find(path, 1, slashed ? path.length() - 1 : path.length());
    }

    private PathTree grow(String segment) {
        if (!segment.startsWith("{")) {
            return named.computeIfAbsent(segment, name -> new PathTree());
        }
        PathTree next = parameter.orElseGet(PathTree::new);
        parameter = Optional.of(next);
        next.rest |= segment.equals(REST);
        return next;
    }

    /** Every request comes by here, so it works on places in the text and makes nothing. */
    private Optional<Map<String, OperationSpec>> find(String path, int from, int end) {
        if (from > end) {
            return here;
        }
        int slash = path.indexOf('/', from);
        int next = slash < 0 || slash > end ? end : slash;
        PathTree child = named.get(path.substring(from, next));
        if (child != null) {
            Optional<Map<String, OperationSpec>> found = child.find(path, next + 1, end);
            if (found.isPresent()) {
                return found;
            }
        }
        if (parameter.isEmpty() || next == from) {
            return Optional.empty();
        }
        return parameter.get().rest ? parameter.get().here : parameter.get().find(path, next + 1, end);
    }

    private static List<String> segments(String path) {
        String inner = path.startsWith("/") ? path.substring(1) : path;
        return Arrays.asList((inner.endsWith("/") ? inner.substring(0, inner.length() - 1) : inner).split("/", -1));
    }
}
