package io.althing.registry;

import java.util.List;

/**
 * The users of a model whom another model answers, in each region that serves that one.
 *
 * @param attribute what the proxy states of a user; one of the values makes the user a member
 */
public record Segment(ModelName model, String name, String attribute, List<String> values, ModelName servedBy,
        long revision) {
    public Segment {
        values = List.copyOf(values);
    }
}
