package io.althing.agent.backend;

import io.althing.registry.Segment;
import io.althing.registry.VersionRef;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Which entry each model has: the first that selects it or, for a segment, its main model. A model with a loaded version keeps its
 * {@link Steering}, since the former router would go on serving unwatched, and a running analysis would mix two sources. Any thread.
 */
public final class Backends {
    private final Function<ModelName, Map<String, String>> tags;
    private final Map<ModelName, Held> held = new HashMap<>();
    private final Map<ModelName, ModelName> mainModels = new HashMap<>();
    private final Set<Steering> steerings = new LinkedHashSet<>();
    private List<Entry> entries = List.of();

    private record Held(Entry entry, Set<VersionId> versions) {}

    /**
     * @param entries the last must select every model
     * @param tags of a model, as far as they are known; at once
     */
    public Backends(List<Entry> entries, Function<ModelName, Map<String, String>> tags) {
        this.tags = tags;
        replace(entries);
    }

    /** @param wanted the last must select every model */
    public synchronized void replace(List<Entry> wanted) {
        entries = List.copyOf(wanted);
        wanted.forEach(entry -> steerings.add(entry.steering()));
    }

    /** The model's entry now. */
    public synchronized Entry of(ModelName model) {
        Entry listed = listed(model);
        return Optional.ofNullable(held.get(model)).map(Held::entry)
                .filter(former -> !former.steering().equals(listed.steering())).orElse(listed);
    }

    /** Asked several times for each model in each pass of the agent. */
    synchronized Steering steering(ModelName model) {
        Held own = held.get(model);
        return (own == null ? listed(model) : own.entry()).steering();
    }

    private Entry listed(ModelName model) {
        List<ModelName> names = Stream.concat(Stream.of(model), Stream.ofNullable(mainModels.get(model))).toList();
        return entries.stream().filter(entry -> names.stream().anyMatch(name -> entry.selects(name, tags.apply(name))))
                .findFirst().orElseThrow();
    }

    /** The model's entry, whose steering stays until each such version is {@linkplain #release released}. */
    synchronized Entry hold(ModelName model, VersionId version) {
        Entry entry = of(model);
        Set<VersionId> versions = Optional.ofNullable(held.get(model)).map(Held::versions).orElseGet(HashSet::new);
        versions.add(version);
        held.put(model, new Held(entry, versions));
        return entry;
    }

    synchronized void release(ModelName model, VersionId version) {
        Held own = held.get(model);
        if (own != null && own.versions().remove(version) && own.versions().isEmpty()) {
            held.remove(model);
        }
    }

    synchronized List<VersionRef> versions() {
        return held.entrySet().stream().flatMap(
                model -> model.getValue().versions().stream().map(version -> new VersionRef(model.getKey(), version)))
                .toList();
    }

    /** The models that keep a former entry, sorted. */
    synchronized List<ModelName> behind() {
        return held.keySet().stream().filter(model -> !steering(model).equals(listed(model).steering())).sorted()
                .toList();
    }

    synchronized void learn(List<Segment> segments) {
        segments.forEach(segment -> mainModels.put(segment.servedBy(), segment.model()));
    }

    /** Those of former lists, too. */
    synchronized List<Steering> steerings() {
        return List.copyOf(steerings);
    }
}
