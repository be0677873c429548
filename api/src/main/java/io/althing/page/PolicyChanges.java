package io.althing.page;

import io.althing.audit.json.Json;
import io.althing.codec.RecordJson;
import io.althing.registry.policy.RegionPolicy;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** In what two policies differ, however their files spell numbers and order the keys of {@code require}. */
public final class PolicyChanges {
    private static final RecordJson JSON = new RecordJson();

    private PolicyChanges() {}

    /** The fields that differ, without a time zone's offsets, which follow from its name. */
    public static <T extends Record> List<FieldChange> between(Class<T> type, T before, T after) {
        return between(JSON.toJson(type, type.cast(plain(before))), JSON.toJson(type, type.cast(plain(after))));
    }

    /** All fields of a policy, a line each. */
    public static <T extends Record> String fields(Class<T> type, T policy) {
        return between(new Json.JArray(List.of()), JSON.toJson(type, policy)).stream()
                .map(field -> field.field() + ": " + field.after()).collect(Collectors.joining("\n"));
    }

    private static List<FieldChange> between(Json before, Json after) {
        return FieldChange.between(before, after).stream().filter(change -> !change.field().contains(".offsets."))
                .toList();
    }

    /** It goes by types, since in JSON a decimal is a text like a header's value, where 1.10 is not 1.1. */
    private static Object plain(Object value) {
        return switch (value) {
            case BigDecimal number -> number.stripTrailingZeros();
            case Optional<?> optional -> optional.map(PolicyChanges::plain);
            case List<?> list -> list.stream().map(PolicyChanges::plain).toList();
            case RegionPolicy.Validation validation -> rebuilt(new RegionPolicy.Validation(validation.dataset(),
                    validation.require().stream().sorted(Comparator.comparing(RegionPolicy.Requirement::metric))
                            .toList()));
            case Record record -> rebuilt(record);
            default -> value;
        };
    }

    private static Object rebuilt(Record record) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < values.length; i++) {
                values[i] = plain(components[i].getAccessor().invoke(record));
            }
            return record.getClass()
                    .getConstructor(Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot copy a " + record.getClass().getName(), e);
        }
    }
}
