package io.althing.history;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.registry.ModelVersion;
import io.althing.registry.catalog.Model;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a model and its versions were called before. Rollouts, lineage and audit entries keep the names of their time, and readers follow them by
 * this.
 *
 * @param model its present name
 * @param renames newest first
 */
public record Names(ModelName model, Instant createdAt, List<Rename> renames) {
    private static final int MOST = 200;

    public Names {
        renames = List.copyOf(renames);
    }

    /** What was renamed. */
    public enum Kind {
        MODEL, VERSION
    }

    public record Rename(long auditIndex, Instant time, Kind kind, String from, String to) {}

    /**
     * A former name, with the audit entries and the times from the rename or creation that gave it to the rename that ended it.
     *
     * @param version empty if it is the model's
     */
    public record Former(ModelName model, Optional<VersionId> version, long first, long last, Instant from,
            Instant until) {
        public boolean includes(Instant time) {
            return !time.isBefore(from) && !time.isAfter(until);
        }
    }

    /** Of a model that was never renamed, or whose renames are not known. */
    public static Names none(ModelName model) {
        return new Names(model, Instant.EPOCH, List.of());
    }

    static Names of(EntryReader log, Model model) {
        Instant created = model.createdAt().truncatedTo(ChronoUnit.MILLIS);
        List<Rename> all = new ArrayList<>();
        Optional<String> name = Optional.of(model.name().value());
        while (name.isPresent() && all.size() < MOST) {
            String own = name.get();
            long last = all.isEmpty() ? Long.MAX_VALUE : all.getLast().auditIndex() - 1;
            EntryFilter about = EntryFilter.ALL.with(EntryField.MODEL, own).between(Optional.of(created),
                    Optional.empty());
            Optional<Rename> arrival = log.upTo(last, about, Event.ModelRenamed.class).flatMap(Names::renames)
                    .filter(rename -> rename.to().equals(own)).findFirst();
            log.upTo(last, about, Event.VersionRenamed.class).flatMap(Names::renames)
                    .takeWhile(rename -> arrival.stream().allMatch(first -> first.auditIndex() < rename.auditIndex()))
                    .limit(MOST).forEach(all::add);
            arrival.ifPresent(all::add);
            name = arrival.map(Rename::from);
        }
        return new Names(model.name(), created, all);
    }

    private static Stream<Rename> renames(LogEntry entry) {
        return entry.events().stream().flatMap(event -> switch (event) {
            case Event.ModelRenamed e ->
                Stream.of(new Rename(entry.auditIndex(), entry.time(), Kind.MODEL, e.model().value(), e.to().value()));
            case Event.VersionRenamed e -> Stream.of(
                    new Rename(entry.auditIndex(), entry.time(), Kind.VERSION, e.version().value(), e.to().value()));
            default -> Stream.empty();
        });
    }

    /** The model's former names, newest first. */
    public List<Former> former() {
        return former(Optional.empty(), createdAt);
    }

    /** The model's name at that time. */
    ModelName at(Instant time) {
        return former().stream().filter(name -> name.includes(time)).map(Former::model).findFirst().orElse(model);
    }

    /** What the version and its model were called before, newest first. */
    public List<Former> former(ModelVersion version) {
        return former(Optional.of(version.version()), version.createdAt().truncatedTo(ChronoUnit.MILLIS));
    }

    private List<Former> former(Optional<VersionId> present, Instant created) {
        List<Former> all = new ArrayList<>();
        ModelName name = model;
        Optional<VersionId> version = present;
        for (Rename rename : renames) {
            boolean own = rename.kind() == Kind.MODEL || version.map(VersionId::value).equals(Optional.of(rename.to()));
            if (!own || rename.time().isBefore(created)) {
                continue;
            }
            if (!all.isEmpty()) {
                Former next = all.removeLast();
                all.add(new Former(name, version, rename.auditIndex(), next.last(), rename.time(), next.until()));
            }
            if (rename.kind() == Kind.MODEL) {
                name = new ModelName(rename.from());
            } else {
                version = Optional.of(new VersionId(rename.from()));
            }
            all.add(new Former(name, version, 0, rename.auditIndex(), created, rename.time()));
        }
        return all;
    }

    /** What the version that had this name then is called now; empty if it was deleted and another one was renamed to its name. */
    public Optional<VersionId> present(VersionId then, Instant at) {
        Instant since = at.truncatedTo(ChronoUnit.MILLIS);
        String name = then.value();
        for (Rename rename : renames.reversed()) {
            if (rename.kind() == Kind.VERSION && !rename.time().isBefore(since)) {
                if (rename.to().equals(name)) {
                    return Optional.empty();
                }
                name = rename.from().equals(name) ? rename.to() : name;
            }
        }
        return Optional.of(new VersionId(name));
    }

    /**
     * The version's parent, whatever it is called now; empty if it has none, or that was deleted.
     *
     * @param find gives the model's version of a present name
     */
    public Optional<ModelVersion> parent(ModelVersion child, Function<VersionId, Optional<ModelVersion>> find) {
        return child.lineage().parent().flatMap(name -> present(name, child.createdAt()))
                .filter(name -> !name.equals(child.version())).flatMap(find)
                .filter(parent -> !parent.createdAt().isAfter(child.createdAt()));
    }

    /** Whether the child is made from this version. */
    public boolean isParent(ModelVersion parent, ModelVersion child) {
        return parent(child, name -> Optional.of(parent).filter(_ -> name.equals(parent.version()))).isPresent();
    }

    /** The names by which children may know the version, the present one first. */
    public List<VersionId> all(ModelVersion version) {
        return Stream.concat(Stream.of(version.version()),
                former(version).stream().flatMap(name -> name.version().stream())).distinct().toList();
    }

    /** The parent for people, such as "base-1 (named v1 then)"; empty if the version names none. */
    public Optional<String> parentWords(ModelVersion child, Function<VersionId, Optional<ModelVersion>> find) {
        return child.lineage().parent().map(then -> parent(child, find).map(ModelVersion::version)
                .map(now -> now + (now.equals(then) ? "" : " (named " + then + " then)"))
                .orElse(then + " (deleted)"));
    }
}
