package io.althing.page;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One field in which a thing differs from the one before it.
 *
 * @param field its path, such as {@code steps.0.basisPoints}
 * @param before its value now; empty if it has none, likewise {@code after}
 */
public record FieldChange(String field, String before, String after) {
    /** All fields in which two records differ, by path. */
    public static List<FieldChange> between(Json before, Json after) {
        Map<String, String> old = new TreeMap<>();
        Map<String, String> fresh = new TreeMap<>();
        flatten("", before, old);
        flatten("", after, fresh);
        var fields = new TreeSet<>(old.keySet());
        fields.addAll(fresh.keySet());
        List<FieldChange> changes = new ArrayList<>();
        for (String field : fields) {
            String was = old.getOrDefault(field, "");
            String is = fresh.getOrDefault(field, "");
            if (!was.equals(is)) {
                changes.add(new FieldChange(field, was, is));
            }
        }
        return changes;
    }

    /** Policies and searches go by the exact value, so white space around it must show. */
    public static String visible(String value) {
        return value.equals(value.strip())
                ? value
                : '"' + value.replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t") + '"';
    }

    private static void flatten(String path, Json value, Map<String, String> into) {
        String prefix = path.isEmpty() ? "" : path + ".";
        switch (value) {
            case Json.JObject object ->
                object.fields().forEach((name, field) -> flatten(prefix + name, field, into));
            case Json.JArray array -> {
                for (int i = 0; i < array.items().size(); i++) {
                    flatten(prefix + i, array.items().get(i), into);
                }
            }
            case Json.JString text -> into.put(path, text.value());
            case Json.JNumber number -> into.put(path, CanonicalJson.writeString(number));
            case Json.JBool flag -> into.put(path, CanonicalJson.writeString(flag));
        }
    }
}
