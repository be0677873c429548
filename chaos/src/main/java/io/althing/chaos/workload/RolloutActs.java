package io.althing.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.chaos.history.RolloutLine.Act;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Events about regions, policies and one model's rollouts as lines of a history. It is given one stream, in order. */
final class RolloutActs {
    private static final Set<String> TYPES = Set.of("rollout-requested", "rollout-moved", "region-advanced",
            "step-passed", "region-rolled-back", "target-changed", "actual-reported", "rollback-vote-opened",
            "vote-cast",
            "rollback-vote-settled", "model-rolled-back", "version-quarantined", "candidate-assembled",
            "candidate-voted",
            "candidate-rejected", "policy-set-activated", "region-absent", "region-excused", "region-returned",
            "region-released", "local-rollback-reported");

    /** Where each fact stands in an event; the first that is there counts. */
    private static final Map<String, String[]> PLACES = Map.ofEntries(place("rollout", "/rollout", "/canary/rollout"),
            place("region", "/region", "/vote/region", "/opener"), place("version", "/version"),
            place("stable", "/stable", "/actual/stable"),
            place("canary", "/canary/version", "/actual/canary"),
            place("weight", "/weightBasisPoints", "/canary/weightBasisPoints", "/actual/weightBasisPoints"),
            place("index", "/actual/index"), place("rollbackVote", "/rollbackVote", "/vote/rollbackVote"),
            place("choice", "/vote/choice"), place("check", "/vote/evidence/check", "/check"),
            place("result", "/result"),
            place("rule", "/counts/cause/type"), place("vetoOf", "/counts/cause/region"),
            place("rollbackVotes", "/counts/rollback"),
            place("keepVotes", "/counts/keep"), place("needed", "/counts/needed"),
            place("journal", "/journal/journal", "/rollback/journal/journal"),
            place("sequence", "/journal/sequence", "/rollback/journal/sequence"),
            place("conflict", "/conflicts/0/promoted"), place("state", "/state"),
            place("harmful", "/rollback/harmful"),
            place("promoted", "/promoted"), place("policySet", "/policySet"), place("attempt", "/attempt"),
            place("accept", "/vote/accept"), place("why", "/why", "/reason", "/cause/type"));

    private final String model;
    private final Set<String> rolloutsAndVotes = new HashSet<>();

    RolloutActs(String model) {
        this.model = model;
    }

    /** An event names its model, or else a rollout or vote that an earlier event tied to a model. */
    private boolean concernsModel(JsonNode event) {
        List<String> ids = Stream.of("rollout", "rollbackVote").filter(event::hasNonNull)
                .map(id -> event.path(id).asText()).toList();
        boolean concerns = event.has("model")
                ? event.path("model").asText().equals(model)
                : ids.isEmpty() || rolloutsAndVotes.contains(ids.getFirst());
        if (concerns) {
            rolloutsAndVotes.addAll(ids);
        }
        return concerns;
    }

    private static Map.Entry<String, String[]> place(String name, String... pointers) {
        return Map.entry(name, pointers);
    }

    /** The line; empty for events about other things. */
    Optional<Act> of(String reader, long at, String position, JsonNode event) {
        String type = event.path("type").asText();
        if (!TYPES.contains(type) || !concernsModel(event)) {
            return Optional.empty();
        }
        SortedMap<String, String> facts = new TreeMap<>();
        PLACES.forEach((name, pointers) -> {
            for (String pointer : pointers) {
                JsonNode value = event.at(pointer);
                if (value.isValueNode() && !value.isNull()) {
                    facts.putIfAbsent(name, value.asText());
                }
            }
        });
        if (event.path("voters").isArray()) {
            facts.put("voters", event.path("voters").toString());
        }
        return Optional.of(new Act(reader, at, position, type, facts));
    }
}
