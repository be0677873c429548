package io.althing.reference;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields of a configuration file, from its records and their {@code @param} comments. */
final class ConfigFields {
    private static final Map<String, String> VALUES = Map.of("String", "text", "NodeId", "text", "Path", "path", "URI",
            "URL", "int", "integer",
            "Integer", "integer", "long", "integer", "Long", "integer", "BigDecimal", "number", "Boolean", "boolean");
    private static final Pattern PARAM = Pattern.compile("@param (\\w+) (.*?)(?= @(?:param|throws) |$)");

    private final Checkout checkout;
    private final List<Entry> entries = new ArrayList<>();
    /** A record that several fields share is listed below the first of them. */
    private final Set<Class<?>> listed = new HashSet<>();

    private ConfigFields(Checkout checkout) {
        this.checkout = checkout;
    }

    static Source of(Class<? extends Record> file, Checkout checkout) {
        var fields = new ConfigFields(checkout);
        fields.addAll("", file);
        return new Source(Description.FIELD_COLUMNS, fields.entries);
    }

    private void addAll(String prefix, Class<?> record) {
        Map<String, String> comments = comments(record);
        for (RecordComponent field : record.getRecordComponents()) {
            String name = prefix + field.getName();
            entries.add(new Description(comments.getOrDefault(field.getName(), "")).field(name,
                    values(field.getGenericType()),
                    field.getGenericType() instanceof Class, Optional.empty()));
            addBelow(name, field.getGenericType());
        }
    }

    private void addBelow(String name, Type type) {
        if (type instanceof ParameterizedType holder) {
            addBelow(name + (holder.getRawType() == List.class
                    ? "[]"
                    : holder.getRawType() == SortedMap.class ? ".NAME" : ""), content(holder));
        } else if (type instanceof Class<?> group && values(group).equals("group") && listed.add(group)) {
            addAll(name + ".", group);
        }
    }

    private static Type content(ParameterizedType holder) {
        return List.of(holder.getActualTypeArguments()).getLast();
    }

    private static String values(Type type) {
        if (type instanceof ParameterizedType holder) {
            return holder.getRawType() == List.class
                    ? "list"
                    : holder.getRawType() == SortedMap.class ? "map" : values(content(holder));
        }
        Class<?> plain = (Class<?>) type;
        return plain.isEnum()
                ? Entry.codes(Stream.of(plain.getEnumConstants())
                        .map(value -> ((Enum<?>) value).name().toLowerCase(Locale.ROOT).replace('_', '-')))
                : VALUES.getOrDefault(plain.getSimpleName(), plain.isRecord() ? "group" : plain.getSimpleName());
    }

    private Map<String, String> comments(Class<?> record) {
        String file = record.getNestHost().getName().replace('.', '/') + ".java";
        String source = checkout
                .text(checkout.java().stream().filter(path -> path.endsWith(file)).findFirst().orElseThrow());
        String before = source.substring(0, source.indexOf("record " + record.getSimpleName() + "("));
        String comment = before.substring(before.lastIndexOf("/**"), before.lastIndexOf("*/"))
                .replaceAll("\\s*\n\\s*\\*?\\s*", " ")
                .replaceAll("\\{@code ([^}]*)}", "`$1`").strip();
        return PARAM.matcher(comment).results()
                .collect(Collectors.toMap(param -> param.group(1), param -> param.group(2).strip()));
    }
}
