package io.althing.registry.command;

import io.althing.registry.Cause;
import io.althing.registry.Rejection;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RequestRefusal;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.Blob;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.MaxSize;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Records;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Texts;
import io.althing.registry.values.VersionId;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * How large whatever is asked of the registry may be. The edge refuses by these bounds before anything is written, the leader before it
 * takes what another node sends on, and the registry before it weighs anything: so no request can cost more than a little time and memory.
 *
 * <p>Unless {@link MaxSize} says otherwise: texts of {@value #TEXT} characters, {@value #ITEMS} items, whole numbers that every JSON reader
 * keeps (±(2^53 - 1)), decimal numbers as {@link PolicyRanges#written} has them, times from 1970 to 9999, blobs of {@value #BLOB} bytes.
 */
public final class Bounds {
    static final int TEXT = 4096;
    static final int ITEMS = 256;
    static final int BLOB = 1 << 20;
    /** The greatest whole number that every JSON reader keeps. */
    static final long WHOLE = (1L << 53) - 1;
    /** Lists in lists grow fast: so many values are looked at in one request. */
    private static final int VALUES = 20_000;
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999Z");

    private static final ClassValue<List<Part>> PARTS = new ClassValue<>() {
        @Override
        protected List<Part> computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents()).filter(Bounds::mayExceed).map(Part::of).toList();
        }
    };

    /** What cannot be long: the names refuse it when they are made. */
    private static final Set<Class<?>> SHORT = Set.of(ModelName.class, VersionId.class, AliasName.class, NodeId.class,
            Region.class, RolloutId.class, RollbackVoteId.class, Sha256.class, GitCommit.class, boolean.class);

    private int values;

    private Bounds() {}

    private static boolean mayExceed(RecordComponent component) {
        Class<?> type = component.getType();
        return !SHORT.contains(type) && !type.isEnum() && type != Command.class;
    }

    /** One component of a record; {@code most} is 0 where the usual bound holds. */
    private record Part(String name, Function<Object, Object> reader, long most) {
        static Part of(RecordComponent component) {
            return new Part(component.getName(), Records.reader(component),
                    Optional.ofNullable(component.getAnnotation(MaxSize.class)).map(MaxSize::value).orElse(0L));
        }
    }

    /** What is too large, too small or no text, and what would do. */
    private record Excess(String field, String value, Cause bound) {
        Excess in(String outer) {
            return new Excess(outer + (field.isEmpty() || field.startsWith("[") ? "" : ".") + field, value, bound);
        }
    }

    /** The first field that is out of bounds, with its bound; empty if there is none. Fields of the command stand as in a request's body. */
    public static Optional<Rejection> refusal(Proposal proposal) {
        var bounds = new Bounds();
        return bounds.record(proposal.command()).or(() -> bounds.record(proposal))
                .map(e -> new Rejection.InvalidField(e.field(), e.value(), e.bound(),
                        Optional.of(Rejection.Flaw.UNREPEATED).filter(_ -> e.value().isEmpty())));
    }

    /** The nearest time that a registry can write down. */
    public static Instant within(Instant time) {
        return time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time.isAfter(LATEST) ? LATEST : time;
    }

    private Optional<Excess> record(Object whole) {
        for (Part part : PARTS.get(whole.getClass())) {
            Optional<Excess> excess = value(part.reader().apply(whole), part.most());
            if (excess.isPresent()) {
                return excess.map(e -> e.in(part.name()));
            }
        }
        return Optional.empty();
    }

    private Optional<Excess> value(Object value, long most) {
        if (++values > VALUES) {
            return excess("", RequestRefusal.TOO_MANY_VALUES, VALUES);
        }
        return switch (value) {
            case String text -> text(text, most == 0 ? TEXT : most);
            case Long number -> number < -WHOLE || number > (most == 0 ? WHOLE : most)
                    ? excess("" + number, RequestRefusal.WHOLE_NUMBER_TOO_LARGE, most == 0 ? WHOLE : most)
                    : Optional.empty();
            case BigDecimal number -> decimal(number, most);
            case Instant time -> time.isBefore(Instant.EPOCH) || time.isAfter(LATEST)
                    ? excess("", RequestRefusal.TIME_OUT_OF_RANGE)
                    : Optional.empty();
            case Blob blob -> blob.size() > (most == 0 ? BLOB : most)
                    ? excess(blob.size() + " bytes", RequestRefusal.TOO_MANY_BYTES, most == 0 ? BLOB : most)
                    : Optional.empty();
            case Optional<?> maybe -> maybe.isPresent() ? value(maybe.get(), most) : Optional.empty();
            case Collection<?> items -> items(items, most == 0 ? ITEMS : most);
            case Map<?, ?> entries -> items(entries.keySet(), most == 0 ? ITEMS : most)
                    .or(() -> items(entries.values(), Long.MAX_VALUE));
            case LogWealth any -> Optional.empty();
            case Record whole -> record(whole);
            default -> Optional.empty();
        };
    }

    private Optional<Excess> items(Collection<?> items, long most) {
        if (items.size() > most) {
            return excess(items.size() + " items", RequestRefusal.TOO_MANY_ITEMS, most);
        }
        int index = 0;
        for (Object item : items) {
            Optional<Excess> excess = value(item, 0);
            if (excess.isPresent()) {
                int at = index;
                return excess.map(e -> e.in("[" + at + "]"));
            }
            index++;
        }
        return Optional.empty();
    }

    private Optional<Excess> text(String text, long most) {
        int length = Texts.length(text);
        if (length > most) {
            return excess(length + " characters", RequestRefusal.TOO_MANY_CHARACTERS, most);
        }
        return Texts.isWhole(text) ? Optional.empty() : excess("", RequestRefusal.HALF_A_CHARACTER);
    }

    private static Optional<Excess> decimal(BigDecimal number, long most) {
        if (!PolicyRanges.written(number)) {
            return excess("", RequestRefusal.NUMBER_TOO_LONG);
        }
        return most > 0 && number.abs().compareTo(BigDecimal.valueOf(most)) > 0
                ? excess(number.toPlainString(), RequestRefusal.NUMBER_TOO_LARGE, most)
                : Optional.empty();
    }

    private static Optional<Excess> excess(String value, Refusal kind, Object... facts) {
        return Optional.of(new Excess("", value, Cause.Refused.of(kind, facts)));
    }
}
