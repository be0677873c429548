package io.althing.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RollbackRefusal;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractAssert;

/**
 * Checks a cause as data, so that tests of the rules hold no wording. A kind is a class of {@link Cause} or {@link Wait}, or a {@link Refusal}. Facts are
 * some of its names, numbers and constants, in their order; a flag is its name, after "not " if it is false.
 */
final class CauseAssert extends AbstractAssert<CauseAssert, Cause> {
    private final Optional<String> rule;

    private CauseAssert(Cause cause, Optional<String> rule) {
        super(cause, CauseAssert.class);
        this.rule = rule;
    }

    static CauseAssert assertCause(Cause cause) {
        return new CauseAssert(cause, Optional.empty());
    }

    static CauseAssert assertCause(Wait wait) {
        return assertCause(new Cause.Waits(wait));
    }

    static CauseAssert assertCause(Rejection why) {
        return new CauseAssert(why.why(),
                why instanceof Rejection.NotNow no ? Optional.of(no.rule()) : Optional.empty());
    }

    static CauseAssert assertCause(Outcome refused) {
        assertThat(refused).isInstanceOf(Outcome.Rejected.class);
        return assertCause(((Outcome.Rejected) refused).rejection());
    }

    CauseAssert hasRule(String word) {
        assertThat(rule).contains(word);
        return this;
    }

    /** However deep it lies. */
    CauseAssert has(Object kind, Object... facts) {
        return check(clauses().anyMatch(matches(kind, facts)), "have", kind, facts);
    }

    CauseAssert lacks(Object kind, Object... facts) {
        return check(clauses().noneMatch(matches(kind, facts)), "lack", kind, facts);
    }

    /** Its main clause. */
    CauseAssert is(Object kind, Object... facts) {
        return check(clauses().limit(1).anyMatch(matches(kind, facts)), "begin with", kind, facts);
    }

    CauseAssert endsWith(Object kind, Object... facts) {
        return check(matches(kind, facts).test(clauses().toList().getLast()), "end with", kind, facts);
    }

    private CauseAssert check(boolean holds, String verb, Object kind, Object[] facts) {
        if (!holds) {
            failWithMessage("%s%nshould %s %s %s", actual, verb, kind, List.of(facts));
        }
        return this;
    }

    private static Predicate<Record> matches(Object kind, Object... facts) {
        return clause -> (kind instanceof Refusal refusal
                ? clause instanceof Cause.Refused refused && refused.kind().equals(refusal.name())
                : ((Class<?>) kind).isInstance(clause))
                && inOrder(facts(clause), Stream.of(facts).map(Object::toString).toList());
    }

    private static boolean inOrder(List<String> all, List<String> some) {
        return some.isEmpty() || (all.contains(some.getFirst())
                && inOrder(all.subList(all.indexOf(some.getFirst()) + 1, all.size()), some.subList(1, some.size())));
    }

    private Stream<Record> clauses() {
        return actual instanceof Cause.Text text ? Stream.of(text) : clauses(actual);
    }

    /** Each before those within it, without what only joins them. */
    private static Stream<Record> clauses(Object value) {
        Stream<Record> within = members(value).flatMap(CauseAssert::clauses);
        return isClause(value) ? Stream.concat(Stream.of((Record) value), within) : within;
    }

    private static boolean isClause(Object value) {
        return switch (value) {
            case Cause.Text _,Cause.Several _,Cause.Pauses _,Cause.Waits _ -> false;
            case Cause.Refused refused -> !refused.kind().equals(RollbackRefusal.CLAUSES.name());
            default -> value instanceof Cause || value instanceof Wait;
        };
    }

    private static List<String> facts(Object value) {
        return members(value).filter(member -> !isClause(member))
                .flatMap(member -> isName(member) ? Stream.of(member.toString()) : facts(member).stream()).toList();
    }

    private static boolean isName(Object value) {
        return !(value instanceof Collection || value instanceof Optional
                || (value instanceof Record && !value.getClass().getPackageName().endsWith(".values")));
    }

    private static Stream<?> members(Object value) {
        return switch (value) {
            case Object name when isName(name) -> Stream.empty();
            case Cause.Refused refused -> refused.facts().stream();
            case Collection<?> all -> all.stream();
            case Optional<?> maybe -> maybe.stream();
            default -> Stream.of(value.getClass().getRecordComponents()).map(component -> read(component, value));
        };
    }

    private static Object read(RecordComponent component, Object record) {
        try {
            Object value = component.getAccessor().invoke(record);
            return value instanceof Boolean flag ? (flag ? "" : "not ") + component.getName() : value;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
