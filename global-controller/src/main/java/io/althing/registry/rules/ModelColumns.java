package io.althing.registry.rules;

import io.althing.registry.Alarm;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.ServingTarget;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The components of a {@link RegionView} that have something for each model, and the way to and from {@link ModelView}. */
record ModelColumns(List<ServingTarget> targets, List<RegionView.Part> rollouts, SortedMap<ModelName, VersionId> back,
        List<RegionView.SegmentView> segments, List<RegisteredFiles> files, List<Alarm> alarms,
        List<WatchView.Terms> terms) {
    /** To be filled by {@link #add}. */
    ModelColumns() {
        this(new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>(),
                new ArrayList<>(), new ArrayList<>());
    }

    static ModelColumns of(RegionView view) {
        WatchView watch = view.reports().watch();
        return new ModelColumns(view.targets(), view.rollouts(), view.back(), view.segments(), view.files(),
                watch.alarms(), watch.terms());
    }

    void add(ModelName model, ModelView view) {
        view.target().ifPresent(targets::add);
        view.part().ifPresent(rollouts::add);
        view.back().ifPresent(version -> back.put(model, version));
        view.segment().ifPresent(segments::add);
        files.addAll(view.files());
        alarms.addAll(view.alarms());
        view.terms().ifPresent(terms::add);
    }

    ModelColumns only(Set<ModelName> models) {
        SortedMap<ModelName, VersionId> ways = new TreeMap<>();
        models.forEach(model -> Optional.ofNullable(back.get(model)).ifPresent(version -> ways.put(model, version)));
        return new ModelColumns(only(targets, ServingTarget::model, models),
                only(rollouts, ModelColumns::ofPart, models), ways,
                only(segments, ModelColumns::ofSegment, models), only(files, RegisteredFiles::model, models),
                only(alarms, Alarm::model, models), only(terms, WatchView.Terms::model, models));
    }

    private static <T> List<T> only(List<T> column, Function<T, ModelName> model, Set<ModelName> models) {
        return models.isEmpty()
                ? List.of()
                : column.stream().filter(item -> models.contains(model.apply(item))).toList();
    }

    SortedMap<ModelName, ModelView> byModel() {
        var targetOf = grouped(targets, ServingTarget::model);
        var partOf = grouped(rollouts, ModelColumns::ofPart);
        var segmentOf = grouped(segments, ModelColumns::ofSegment);
        var filesOf = grouped(files, RegisteredFiles::model);
        var alarmsOf = grouped(alarms, Alarm::model);
        var termsOf = grouped(terms, WatchView.Terms::model);
        SortedMap<ModelName, ModelView> models = new TreeMap<>();
        // the other columns have only models with a target
        for (Set<ModelName> names : List.of(targetOf.keySet(), partOf.keySet(), alarmsOf.keySet())) {
            names.forEach(name -> models.computeIfAbsent(name,
                    model -> new ModelView(first(targetOf, model), first(partOf, model),
                            Optional.ofNullable(back.get(model)), first(segmentOf, model),
                            filesOf.getOrDefault(model, List.of()), alarmsOf.getOrDefault(model, List.of()),
                            first(termsOf, model))));
        }
        return models;
    }

    private static <T> Optional<T> first(Map<ModelName, List<T>> grouped, ModelName model) {
        return Optional.ofNullable(grouped.get(model)).map(List::getFirst);
    }

    private static <T> Map<ModelName, List<T>> grouped(List<T> column, Function<T, ModelName> model) {
        Map<ModelName, List<T>> grouped = new HashMap<>();
        column.forEach(item -> grouped.computeIfAbsent(model.apply(item), _ -> new ArrayList<>(1)).add(item));
        return grouped;
    }

    Set<ModelName> differences(ModelColumns other) {
        Set<ModelName> found = new HashSet<>();
        // at once if they are the same objects
        if (equals(other)) {
            return found;
        }
        differ(targets, other.targets, ServingTarget::model, found);
        differ(rollouts, other.rollouts, ModelColumns::ofPart, found);
        differ(List.copyOf(back.entrySet()), List.copyOf(other.back.entrySet()), Map.Entry::getKey, found);
        differ(segments, other.segments, ModelColumns::ofSegment, found);
        differ(files, other.files, RegisteredFiles::model, found);
        differ(alarms, other.alarms, Alarm::model, found);
        differ(terms, other.terms, WatchView.Terms::model, found);
        return found;
    }

    /** Only what lies between the first and the last difference is grouped. */
    private static <T> void differ(List<T> one, List<T> other, Function<T, ModelName> model, Set<ModelName> found) {
        int shorter = Math.min(one.size(), other.size());
        int before = 0;
        while (before < shorter && Objects.equals(one.get(before), other.get(before))) {
            before++;
        }
        int after = 0;
        while (before + after < shorter
                && Objects.equals(one.get(one.size() - 1 - after), other.get(other.size() - 1 - after))) {
            after++;
        }
        var ours = grouped(one.subList(before, one.size() - after), model);
        var theirs = grouped(other.subList(before, other.size() - after), model);
        ours.forEach((name, items) -> {
            if (!items.equals(theirs.remove(name))) {
                found.add(name);
            }
        });
        found.addAll(theirs.keySet());
    }

    private static ModelName ofPart(RegionView.Part part) {
        return part.rollout().model();
    }

    private static ModelName ofSegment(RegionView.SegmentView seen) {
        return seen.segment().servedBy();
    }
}
