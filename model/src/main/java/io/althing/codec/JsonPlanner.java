package io.althing.codec;

import io.althing.audit.json.UtcTimes;
import io.althing.registry.values.Blob;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Finds the JSON form of each type. */
final class JsonPlanner {
    private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("9999-12-31T23:59:59.999999999Z");

    private final Map<Type, JsonForm> planned = new HashMap<>();

    private final boolean sentences;

    /** @param sentences whether causes are written with their sentences */
    JsonPlanner(boolean sentences) {
        this.sentences = sentences;
    }

    /** @throws IllegalArgumentException if the type, or one below it, has no JSON form */
    JsonForm form(Type type) {
        JsonForm known = planned.get(type);
        return known == null ? plan(type, Generics.raw(type)) : known;
    }

    private JsonForm plan(Type type, Class<?> raw) {
        if (raw == List.class) {
            return new JsonField.Items(form(Generics.argument(type, 0)));
        }
        if (raw == SortedMap.class) {
            return new JsonField.Members(key(Generics.argument(type, 0)), form(Generics.argument(type, 1)));
        }
        if (raw.isEnum()) {
            return constants(raw);
        }
        if (RecordShape.isValue(raw)) {
            RecordShape shape = RecordShape.of(raw);
            return new JsonForm.Value(shape, form(shape.type(0)));
        }
        if (raw.isRecord()) {
            return record(raw);
        }
        return raw.isSealed() ? choice(raw) : scalar(raw);
    }

    private JsonObjects.OfRecord record(Class<?> type) {
        if (planned.get(type) instanceof JsonObjects.OfRecord known) {
            return known;
        }
        RecordShape shape = RecordShape.of(type);
        JsonObjects.OfRecord form = new JsonObjects.OfRecord(shape);
        planned.put(type, form);
        for (int i = 0; i < shape.size(); i++) {
            Type component = shape.type(i);
            int index = i;
            boolean optional = Generics.raw(component) == Optional.class;
            JsonField field = optional
                    ? new JsonField.Maybe(form(Generics.argument(component, 0)))
                    : new JsonField.Single(form(component));
            shape.told(i).ifPresentOrElse(key -> {
                form.add(shape.name(index), index, new JsonField.Typed(field));
                form.add(key, index, new JsonField.Sentence(optional, sentences));
            }, () -> form.add(shape.name(index), index, field));
        }
        return form;
    }

    private JsonForm choice(Class<?> type) {
        JsonObjects.OfChoice form = new JsonObjects.OfChoice();
        planned.put(type, form);
        for (Class<?> each : RecordShape.cases(type)) {
            form.add(each, record(each));
        }
        return form;
    }

    private JsonForm key(Type type) {
        Class<?> raw = Generics.raw(type);
        boolean text = raw == String.class || raw.isEnum()
                || (RecordShape.isValue(raw) && RecordShape.of(raw).type(0) == String.class);
        if (!text) {
            throw new IllegalArgumentException(type + " cannot be a key of a JSON object");
        }
        return form(type);
    }

    private static JsonForm constants(Class<?> type) {
        Map<String, Object> byName = new LinkedHashMap<>();
        List<String> names = new ArrayList<>();
        for (Object constant : type.getEnumConstants()) {
            names.add(KebabNames.kebab((Enum<?>) constant));
            byName.put(names.getLast(), constant);
        }
        return new JsonForm.Text(constant -> names.get(((Enum<?>) constant).ordinal()), name -> {
            Object constant = byName.get(name);
            if (constant == null) {
                throw new IllegalArgumentException(
                        "'" + JsonForm.shortened(name) + "' is none of " + String.join(", ", byName.keySet()));
            }
            return constant;
        });
    }

    private static JsonForm scalar(Class<?> type) {
        if (type == String.class) {
            return new JsonForm.Plain();
        } else if (type == long.class || type == Long.class) {
            return new JsonForm.Whole(Long.MIN_VALUE, Long.MAX_VALUE, number -> number);
        } else if (type == int.class || type == Integer.class) {
            return new JsonForm.Whole(Integer.MIN_VALUE, Integer.MAX_VALUE, Long::intValue);
        } else if (type == boolean.class || type == Boolean.class) {
            return new JsonForm.Truth();
        } else if (type == Instant.class) {
            return new JsonForm.Text(instant -> rfc3339((Instant) instant), JsonPlanner::instant);
        } else if (type == BigDecimal.class) {
            return new JsonForm.Text(number -> Decimals.write((BigDecimal) number), Decimals::read);
        } else if (type == Blob.class) {
            return new JsonForm.Text(blob -> ((Blob) blob).base64(), JsonPlanner::blob);
        } else if (type == URI.class) {
            return new JsonForm.Text(Object::toString, JsonPlanner::address);
        } else if (type == Path.class) {
            return new JsonForm.Text(Object::toString, Path::of);
        }
        throw new IllegalArgumentException(type + " has no JSON form");
    }

    /** No message repeats the login or the path, which may be secret. */
    private static URI address(String text) {
        URI address;
        try {
            address = new URI(text);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("is not a URL: " + e.getReason() + " at index " + e.getIndex(), e);
        }
        String server = String.valueOf(address.getRawAuthority()).replaceFirst("^.*@", "");
        String host = server.replaceFirst("^(\\[.*]|[^:]*).*", "$1");
        // Java finds no host in an address whose host has an underscore, as Docker Compose makes them, and asks nobody there
        if (address.getHost() == null && host.contains("_")) {
            throw new IllegalArgumentException("the host " + host + " has an underscore, which host names may not"
                    + " have; give it a name with - in place of _, or write its IP address");
        }
        // an authority that Java cannot read has no port, and a template has a variable in its place
        String port = server.substring(host.length()).replaceFirst("^:", "");
        if (!port.isEmpty() && !port.contains("$") && (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535)) {
            throw new IllegalArgumentException("the address's port must be a number up to 65535");
        }
        return address;
    }

    private static String rfc3339(Instant instant) {
        if (instant.isBefore(FIRST) || instant.isAfter(END)) {
            throw new IllegalArgumentException(instant + " is not in the years 0 to 9999");
        }
        return UtcTimes.format(instant);
    }

    private static Instant instant(String text) {
        try {
            if (text.endsWith("Z")) {
                return UtcTimes.parse(text);
            }
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(notAnInstant(text), e);
        }
        throw new IllegalArgumentException(notAnInstant(text));
    }

    private static String notAnInstant(String text) {
        return "'" + JsonForm.shortened(text) + "' is not a time in UTC such as 2026-01-02T03:04:05Z";
    }

    private static Blob blob(String text) {
        try {
            return Blob.ofBase64(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("is not base64: " + e.getMessage(), e);
        }
    }
}
