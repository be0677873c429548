package io.althing.registry.refusal;

import java.util.List;

/** What a check of a value has found, before it is known whether a command is refused for it. */
public record Reason(Refusal kind, List<String> facts) {
    public Reason {
        facts = List.copyOf(facts);
    }

    /** For people; not for the rules. */
    public String sentence() {
        return Refusal.sentence(kind.name(), facts);
    }
}
