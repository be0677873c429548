package io.althing.codec;

import io.althing.audit.json.Json;
import io.althing.audit.json.Json.JObject;
import io.althing.audit.json.Json.JString;
import io.althing.audit.json.JsonOutput;
import io.althing.codec.RecordJson.Problem;
import io.althing.codec.RecordJson.Reading;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The two forms that are objects with fixed keys: a record, and a case of a sealed interface with its type. */
final class JsonObjects {
    private static final String TYPE = "type";

    private JsonObjects() {}

    /** A record. Filled after it is made, so that a type may hold itself. */
    static final class OfRecord implements JsonForm {
        private final RecordShape shape;
        private final Map<String, Key> keys = new LinkedHashMap<>();
        private Key[] sorted = {};
        /** How many keys come before the type. */
        private int beforeType;

        /** @param component its place in the record */
        private record Key(String name, int component, JsonField field) {}

        OfRecord(RecordShape shape) {
            this.shape = shape;
        }

        void add(String name, int component, JsonField field) {
            keys.put(name, new Key(name, component, field));
            var byName = new TreeMap<>(keys);
            sorted = byName.values().toArray(Key[]::new);
            beforeType = byName.headMap(TYPE).size();
        }

        boolean has(String name) {
            return keys.containsKey(name);
        }

        @Override
        public void write(Object value, JsonOutput out) {
            write(value, out, Optional.empty());
        }

        @Override
        public Object read(Json json, Reading how) {
            if (json instanceof JObject object) {
                return read(object, how, false);
            }
            throw JsonForm.expected("an object", json);
        }

        void write(Object value, JsonOutput out, Optional<String> type) {
            out.beginObject();
            write(value, 0, beforeType, out);
            if (type.isPresent()) {
                out.name(TYPE).string(type.get());
            }
            write(value, beforeType, sorted.length, out);
            out.endObject();
        }

        private void write(Object value, int from, int to, JsonOutput out) {
            for (int i = from; i < to; i++) {
                Key key = sorted[i];
                Object component = shape.get(key.component(), value);
                try {
                    // most keys are required, and so spare two calls through an interface
                    if (key.field() instanceof JsonField.Single single) {
                        single.form().write(component, out.name(key.name()));
                    } else if (key.field().isPresent(component)) {
                        key.field().write(component, out.name(key.name()));
                    }
                } catch (Problem e) {
                    throw e.in(key.name());
                }
            }
        }

        Object read(JObject object, Reading how, boolean typed) {
            Object[] values = new Object[shape.size()];
            object.fields().forEach((name, member) -> {
                Key key = keys.get(name);
                if (key != null) {
                    if (values[key.component()] == null || !(key.field() instanceof JsonField.Sentence)) {
                        values[key.component()] = read(key, member, how);
                    }
                } else if (how != Reading.TOLERANT && !(typed && name.equals(TYPE))) {
                    throw new Problem(name,
                            "is unknown here; known are " + String.join(", ", keys.keySet()), true);
                }
            });
            for (int i = 0; i < values.length; i++) {
                if (values[i] == null) {
                    values[i] = absent(i, how);
                }
            }
            return JsonForm.make(shape, values);
        }

        private static Object read(Key key, Json json, Reading how) {
            try {
                return key.field().read(json, how);
            } catch (Problem e) {
                throw e.in(key.name());
            }
        }

        private Object absent(int index, Reading how) {
            return Objects.requireNonNull(keys.get(shape.name(index))).field().absent(how)
                    .orElseThrow(() -> new Problem(shape.name(index), "is required"));
        }
    }

    /** A sealed interface. */
    static final class OfChoice implements JsonForm {
        private final Map<Class<?>, Optional<String>> names = new HashMap<>();
        private final Map<Class<?>, OfRecord> byClass = new HashMap<>();
        private final Map<String, OfRecord> byName = new LinkedHashMap<>();

        void add(Class<?> type, OfRecord form) {
            String name = KebabNames.kebab(type.getSimpleName());
            if (form.has(TYPE) || byName.put(name, form) != null) {
                throw new IllegalArgumentException(
                        type + " has a component called type or shares its name with another case");
            }
            names.put(type, Optional.of(name));
            byClass.put(type, form);
        }

        @Override
        public void write(Object value, JsonOutput out) {
            OfRecord form = byClass.get(value.getClass());
            Optional<String> name = names.get(value.getClass());
            if (form == null || name == null) {
                throw new IllegalArgumentException(value.getClass() + " is no case of this type");
            }
            form.write(value, out, name);
        }

        @Override
        public Object read(Json json, Reading how) {
            if (!(json instanceof JObject object)) {
                throw JsonForm.expected("an object", json);
            }
            Json type = object.fields().get(TYPE);
            if (type == null) {
                throw new Problem(TYPE, "is required: one of " + String.join(", ", byName.keySet()));
            }
            OfRecord form = type instanceof JString name ? byName.get(name.value()) : null;
            if (form == null) {
                throw JsonForm.expected("one of " + String.join(", ", byName.keySet()), type).in(TYPE);
            }
            return form.read(object, how, true);
        }
    }
}
