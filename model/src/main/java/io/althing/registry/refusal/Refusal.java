package io.althing.registry.refusal;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A kind of refusal. Its name is stored and is unique among all kinds; its wording is not stored, so a build may change it. */
public sealed interface Refusal permits RequestRefusal, CatalogRefusal, PolicyRefusal, AccessRefusal, RolloutRefusal,
        RollbackRefusal, RegionRefusal {
    /** The place of a fact in a wording: <code>{0}</code> for the first. */
    Pattern PLACE = Pattern.compile("\\{(\\d)}");

    String name();

    String wording();

    /** This kind, with names and numbers as its facts. */
    default Reason of(Object... facts) {
        return new Reason(this, Arrays.stream(facts).map(Object::toString).toList());
    }

    /** Every kind, by name. */
    static Map<String, Refusal> all() {
        interface Known {
            Map<String, Refusal> BY_NAME = Arrays.stream(Refusal.class.getPermittedSubclasses())
                    .flatMap(noun -> Arrays.stream(noun.getEnumConstants())).map(Refusal.class::cast)
                    .collect(Collectors.toUnmodifiableMap(Refusal::name, Function.identity()));
        }
        return Known.BY_NAME;
    }

    /** The words for a refusal. A remembered one may be of a kind that this build no longer has. */
    static String sentence(String name, List<String> facts) {
        return sentence(name, facts, Map.of());
    }

    /** The same, with these wordings in place of their kinds' own. */
    static String sentence(String name, List<String> facts, Map<Refusal, String> instead) {
        Refusal kind = all().get(name);
        return kind == null
                ? name + " " + facts
                : PLACE.matcher(instead.getOrDefault(kind, kind.wording())).replaceAll(place -> {
                    int index = Integer.parseInt(place.group(1));
                    return Matcher.quoteReplacement(index < facts.size() ? facts.get(index) : place.group());
                });
    }
}
