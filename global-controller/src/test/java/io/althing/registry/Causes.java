package io.althing.registry;

import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RollbackRefusal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads causes as data, so that tests of the rules hold no wording. */
final class Causes {
    private Causes() {}

    /** For each clause of that kind, its names and numbers with blanks between them. */
    static List<String> facts(Cause cause, Refusal kind) {
        return clauses(cause, kind).map(clause -> joined(clause.facts())).toList();
    }

    /** The version, the regions and the target of each rollback that a refusal advises. */
    static List<String> advisedRollbacks(Cause cause) {
        return clauses(cause, RollbackRefusal.ROLLBACK_COMMAND)
                .map(command -> joined(command.facts().stream().skip(1).toList())).toList();
    }

    /** The causes of that type, however deep they lie. */
    static <C extends Cause> List<C> of(Cause cause, Class<C> type) {
        return within(cause).filter(type::isInstance).map(type::cast).toList();
    }

    private static Stream<Cause.Refused> clauses(Cause cause, Refusal kind) {
        return of(cause, Cause.Refused.class).stream().filter(clause -> clause.kind().equals(kind.name()));
    }

    private static String joined(List<Cause> facts) {
        return facts.stream().flatMap(fact -> of(fact, Cause.Text.class).stream()).map(Cause.Text::text)
                .filter(text -> !text.isEmpty()).collect(Collectors.joining(" "));
    }

    private static Stream<Cause> within(Cause cause) {
        return cause.parts().flatMap(part -> Stream.concat(Stream.of(part), switch (part) {
            case Cause.Refused refused -> refused.facts().stream().flatMap(Causes::within);
            case Cause.Partly partly ->
                Stream.concat(partly.lacking().stream(), partly.serving().stream()).flatMap(Causes::within);
            case Cause.Left left -> within(left.cause());
            case Cause.BecauseOf other -> within(other.cause());
            default -> Stream.<Cause>empty();
        }));
    }
}
