package io.althing.mlflow;

import io.althing.audit.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An object of an answer. As in protobuf's JSON, empty lists and missing values are left out. */
final class Message {
    static final Json EMPTY = Json.object(Map.of());

    private final Map<String, Json> fields = new TreeMap<>();

    static Json of(String name, Json value) {
        return new Message().with(name, value).json();
    }

    Message with(String name, Json value) {
        fields.put(name, value);
        return this;
    }

    Message text(String name, String value) {
        return with(name, Json.string(value));
    }

    Message text(String name, Optional<String> value) {
        return value.map(text -> text(name, text)).orElse(this);
    }

    Message list(String name, Stream<? extends Json> items) {
        List<? extends Json> all = items.toList();
        return all.isEmpty() ? this : with(name, Json.array(all));
    }

    Message times(Instant created, Instant updated) {
        return with("creation_timestamp", Json.number(created.toEpochMilli())).with("last_updated_timestamp",
                Json.number(updated.toEpochMilli()));
    }

    Json json() {
        return Json.object(fields);
    }
}
