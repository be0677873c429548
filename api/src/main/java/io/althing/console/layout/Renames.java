package io.althing.console.layout;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.history.Names;
import io.althing.registry.catalog.Model;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What became of the models and versions that have lost a name, by the audit log. Any thread; blocks. */
public record Renames(LogWalk log) {
    private static final int MOST = 10;

    /**
     * What became of a model or a version that is not there, with a link to its next name or to its deletion.
     *
     * @param version empty for the model itself
     */
    public Optional<StoryLine.Link> fate(String model, String version, boolean modelExists) {
        EntryFilter ofModel = EntryFilter.ALL.with(EntryField.MODEL, model);
        EntryFilter ofVersion = ofModel.with(EntryField.VERSION, version);
        Optional<LogWalk.Found<?>> known = latest(Stream.of(
                last(Event.VersionRenamed.class, ofVersion, Optional.empty(),
                        event -> true),
                last(Event.VersionRegistered.class, ofVersion, Optional.empty(),
                        event -> event.version().value().equals(version)),
                last(Event.VersionDeleted.class, ofVersion, Optional.empty(), event -> true)));
        if (modelExists && known.isEmpty()) {
            return Optional.empty();
        }
        return known.filter(found -> found.event() instanceof Event.VersionDeleted
                || (found.event() instanceof Event.VersionRenamed e && e.version().value().equals(version)))
                .or(() -> departure(model, known.map(Renames::index)))
                .map(found -> link(found, model, version));
    }

    /** What became of the other model that had this one's name last. */
    public Optional<StoryLine.Link> namesake(Model model) {
        String name = model.name().value();
        return departure(name, Optional.empty()).filter(found -> !isOwn(found, model))
                .map(found -> link(found, name, ""));
    }

    /** What became of the model's other version that had this one's name last. */
    public Optional<StoryLine.Link> namesake(Model model, VersionId version, List<Names.Former> own) {
        EntryFilter named = LogWalk.about(model.name()).with(EntryField.VERSION, version.value())
                .between(Optional.of(model.createdAt().truncatedTo(ChronoUnit.MILLIS)), Optional.empty());
        return latest(Stream.of(
                last(Event.VersionRenamed.class, named, Optional.empty(), event -> event.version().equals(version)),
                last(Event.VersionDeleted.class, named, Optional.empty(), event -> true)))
                .filter(found -> own.stream().noneMatch(name -> name.last() == index(found)))
                .map(found -> link(found, model.name().value(), version.value()));
    }

    /** Whether the model itself left its name then, and came back to it. */
    private boolean isOwn(LogWalk.Found<?> departure, Model model) {
        Optional<LogWalk.Found<?>> rename = arrival(model.name(), Optional.empty());
        for (int i = 0; i < MOST && rename.isPresent() && index(rename.get()) > index(departure); i++) {
            rename = arrival(((Event.ModelRenamed) rename.get().event()).model(), Optional.of(index(rename.get()) - 1));
        }
        return rename.filter(found -> index(found) == index(departure)).isPresent();
    }

    private Optional<LogWalk.Found<?>> arrival(ModelName name, Optional<Long> start) {
        return last(Event.ModelRenamed.class, LogWalk.about(name), start, event -> event.to().equals(name));
    }

    private static StoryLine.Link link(LogWalk.Found<?> found, String model, String version) {
        return switch (found.event()) {
            case Event.ModelRenamed e -> new StoryLine.Link("A model " + model + " was renamed to " + e.to(),
                    "/console/models/" + e.to() + (version.isEmpty() ? "" : "/versions/" + version));
            case Event.VersionRenamed e ->
                new StoryLine.Link(model + " " + version + " was renamed to " + e.to(),
                        "/console/models/" + model + "/versions/" + e.to());
            default -> new StoryLine.Link(
                    (found.event() instanceof Event.ModelDeleted ? "A model " + model : model + " " + version)
                            + " was deleted by " + found.happened().who(),
                    "/console/audit/" + index(found));
        };
    }

    /** Several models may have had the name: the first that lost it after an audit entry, or else the last. */
    private Optional<LogWalk.Found<?>> departure(String model, Optional<Long> after) {
        EntryFilter named = EntryFilter.ALL.with(EntryField.MODEL, model);
        Stream<LogWalk.Found<?>> all = Stream.concat(
                log.back(Event.ModelRenamed.class, named, Optional.empty())
                        .filter(found -> found.event().model().value().equals(model)).limit(MOST),
                log.back(Event.ModelDeleted.class, named, Optional.empty()).limit(MOST));
        Comparator<LogWalk.Found<?>> byAge = Comparator.comparingLong(Renames::index);
        return after.isPresent() ? all.filter(found -> index(found) > after.get()).min(byAge) : all.max(byAge);
    }

    private <E extends Event> Optional<LogWalk.Found<?>> last(Class<E> type, EntryFilter filter, Optional<Long> start,
            Predicate<E> wanted) {
        return log.back(type, filter, start).filter(found -> wanted.test(found.event())).findFirst()
                .map(found -> found);
    }

    private static Optional<LogWalk.Found<?>> latest(Stream<Optional<LogWalk.Found<?>>> some) {
        return some.flatMap(Optional::stream).max(Comparator.comparingLong(Renames::index));
    }

    private static long index(LogWalk.Found<?> found) {
        return found.happened().auditIndex();
    }
}
