package io.althing.registry.rules.catalog;

import io.althing.registry.Cause;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.CatalogRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.Draft;
import io.althing.registry.values.Actor;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Uploaded files by path. A token with limits replaces and deletes only its holder's own. */
public final class FileDecisions {
    private FileDecisions() {}

    static Outcome put(DecisionContext context, CatalogCommand.PutFile command) {
        RegistryState state = context.state();
        String path = command.path();
        if (!isPath(path)) {
            return noPath(path);
        }
        if (command.size() < 0) {
            return DecisionContext.invalid("size", command.size(), CatalogRefusal.NEGATIVE_SIZE);
        }
        if (!state.range(Table.FILES, path + "/", Optional.empty(), 1).isEmpty()) {
            return DecisionContext.invalid("path", path, CatalogRefusal.PATH_IS_FOLDER);
        }
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            if (state.get(Table.FILES, path.substring(0, slash)).isPresent()) {
                return DecisionContext.invalid("path", path, CatalogRefusal.FOLDER_IS_FILE, path.substring(0, slash));
            }
        }
        return foreign(context, state.get(Table.FILES, path).stream().toList()).orElseGet(() -> DecisionContext
                .accept(new Event.FileStored(path, command.digest(), command.size(), context.actor().id())));
    }

    static Outcome delete(DecisionContext context, CatalogCommand.DeleteFiles command) {
        if (!isPath(command.path())) {
            return noPath(command.path());
        }
        List<StoredFile> files = at(context.state(), command.path());
        return files.isEmpty()
                ? DecisionContext.noSuch("file", command.path())
                : foreign(context, files)
                        .orElseGet(() -> DecisionContext.accept(new Event.FilesDeleted(command.path(), files.size())));
    }

    public static void stored(Draft draft, Event.FileStored event, Applied at) {
        var file = new StoredFile(event.path(), event.digest(), event.size(), event.by(), at.time());
        draft.put(Table.FILES, file.path(), file);
        file.loggedModel().ifPresent(logged -> draft.putNew(Table.LOGGED_MODELS, logged.id(), logged));
    }

    public static void deleted(Draft draft, Event.FilesDeleted event) {
        for (StoredFile file : at(draft, event.path())) {
            draft.delete(Table.FILES, file.path());
            file.loggedModel().filter(logged -> draft.get(Table.LOGGED_MODELS, logged.id()).equals(Optional.of(logged)))
                    .ifPresent(logged -> draft.delete(Table.LOGGED_MODELS, logged.id()));
        }
    }

    private static List<StoredFile> at(RegistryState state, String path) {
        return state.get(Table.FILES, path).map(List::of)
                .orElseGet(() -> state.range(Table.FILES, path + "/", Optional.empty(), StoredFile.AT_ONCE).stream()
                        .map(RegistryState.Row::value).toList());
    }

    private static Optional<Outcome> foreign(DecisionContext context, List<StoredFile> files) {
        Actor actor = context.actor();
        return files.stream().filter(file -> actor.limits().isPresent() && !file.by().equals(actor.id())).findFirst()
                .map(file -> DecisionContext.refuse(new Rejection.NotPermitted(actor.id(),
                        context.proposal().command().getClass().getSimpleName(),
                        Cause.Refused.of(CatalogRefusal.FILE_OF_ANOTHER, file.by(), file.path()))));
    }

    private static boolean isPath(String path) {
        return !StoredFile.isReserved(path)
                && Arrays.stream(path.split("/", -1)).allMatch(segment -> CatalogDecisions.plain(segment)
                        && !segment.equals(".") && !segment.equals("..") && segment.indexOf('\\') < 0);
    }

    private static Outcome noPath(String path) {
        return DecisionContext.invalid("path", path,
                StoredFile.isReserved(path)
                        ? Cause.Refused.of(CatalogRefusal.PATH_RESERVED, StoredFile.VERSIONS)
                        : Cause.Refused.of(CatalogRefusal.PATH_UNFIT));
    }
}
