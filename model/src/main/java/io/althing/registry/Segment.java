package io.althing.registry;

import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The users of a model whom another model answers, in each region that serves both.
 *
 * @param attribute what the proxy states of a user; one of the values makes the user a member
 * @param servedBy the model of the segment's versions, see {@link #modelOf}
 */
public record Segment(ModelName model, String name, String attribute, List<String> values, ModelName servedBy,
        long revision) {
    private static final Pattern WORD = Pattern.compile("[a-z0-9][a-z0-9_-]{0,31}");

    private static final Pattern VALUE = Pattern.compile("[^,=\\x00-\\x20\\x7f]{1,64}");
    private static final int LONGEST_MODEL = 128;

    public Segment {
        values = List.copyOf(values);
    }

    /** {@code MODEL.SEGMENT}. A segment's name has no dot, so no two segments have the same model. */
    public static ModelName modelOf(ModelName model, String name) {
        return new ModelName(model + "." + name);
    }

    /** A model's segments by name, which is the order in which gateways try them. */
    public static List<Segment> of(RegistryState state, ModelName model) {
        return state.all(Table.SEGMENTS, model + "/");
    }

    /** The segment whose versions the model holds. */
    public static Optional<Segment> heldBy(RegistryState state, ModelName model) {
        int dot = model.value().lastIndexOf('.');
        return dot < 0
                ? Optional.empty()
                : state.get(Table.SEGMENTS,
                        Table.key(model.value().substring(0, dot), model.value().substring(dot + 1)));
    }

    /** The model whose callers this one answers: itself, unless it is a segment's. */
    public static ModelName mainModel(RegistryState state, ModelName model) {
        return heldBy(state, model).map(Segment::model).orElse(model);
    }

    /** What is wrong with a new segment, whatever the state. */
    public static Optional<Rejection.InvalidField> fault(ModelName model, String name, String attribute,
            List<String> values) {
        if (!WORD.matcher(name).matches()) {
            return invalid("name", name, CatalogRefusal.SEGMENT_WORD);
        }
        if (model.value().length() + name.length() >= LONGEST_MODEL) {
            return invalid("name", name,
                    CatalogRefusal.SEGMENT_NAME_TOO_LONG, LONGEST_MODEL);
        }
        if (!WORD.matcher(attribute).matches()) {
            return invalid("attribute", attribute, CatalogRefusal.SEGMENT_WORD);
        }
        return values.isEmpty()
                ? invalid("values", "", CatalogRefusal.NO_SEGMENT_VALUE)
                : values.stream().filter(VALUE.asMatchPredicate().negate()).findFirst()
                        .flatMap(value -> invalid("values", value,
                                CatalogRefusal.SEGMENT_VALUE));
    }

    private static Optional<Rejection.InvalidField> invalid(String field, String value, Refusal kind, Object... facts) {
        return Optional.of(new Rejection.InvalidField(field, value, Cause.Refused.of(kind, facts)));
    }
}
