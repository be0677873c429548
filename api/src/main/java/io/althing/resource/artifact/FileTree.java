package io.althing.resource.artifact;

import io.althing.http.Problems;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.values.Weight;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stored files and, under {@link StoredFile#VERSIONS}, the artifacts of versions. The empty path is the top folder. */
final class FileTree {
    /** About 100,000 short names. */
    private static final long LARGEST_FOLDER = 8 << 20;

    private FileTree() {}

    /** @param size in bytes; empty for a folder */
    record Child(String name, Optional<Long> size) {}

    /** The path without slashes at its ends. */
    static String trimmed(String path) {
        return Stream.of(path.split("/", -1)).filter(name -> !name.isEmpty()).collect(Collectors.joining("/"));
    }

    static String prefix(String folder) {
        return folder.isEmpty() ? "" : folder + "/";
    }

    static Optional<StoredFile> file(RegistryState state, String path) {
        return StoredFile.isReserved(path)
                ? ofVersion(state, path).filter(file -> file.path().equals(path)).findFirst()
                : state.get(Table.FILES, path);
    }

    /** What lies directly in the folder. The time taken does not depend on what lies deeper. */
    static List<Child> children(RegistryState state, String folder) {
        String prefix = prefix(folder);
        if (StoredFile.isReserved(folder)) {
            return ofVersion(state, folder).filter(file -> file.path().startsWith(prefix))
                    .map(file -> child(prefix, file)).distinct().toList();
        }
        List<Child> children = new ArrayList<>();
        var next = state.range(Table.FILES, prefix, Optional.empty(), 1);
        var fits = Weight.upTo(LARGEST_FOLDER);
        while (!next.isEmpty()) {
            Child child = child(prefix, next.getFirst().value());
            if (!fits.test(child)) {
                throw Problems
                        .invalidField("path", "the folder has too many files for MLflow's listing, which has no pages;"
                                + " list it with: althing artifact list --path " + folder)
                        .asException();
            }
            children.add(child);
            String after = prefix + child.name();
            if (child.size().isEmpty()) {
                // '0' follows '/', so this is the first key behind the subfolder
                after += "0";
                state.get(Table.FILES, after).ifPresent(file -> children.add(child(prefix, file)));
            }
            next = state.range(Table.FILES, prefix, Optional.of(after), 1);
        }
        return children;
    }

    private static Child child(String prefix, StoredFile file) {
        String[] names = file.path().substring(prefix.length()).split("/", 2);
        return new Child(names[0], names.length == 1 ? Optional.of(file.size()) : Optional.empty());
    }

    /** The version that a reserved path leads into. */
    private static Optional<ModelVersion> version(RegistryState state, String path) {
        String[] names = path.split("/", 4);
        return StoredFile.isReserved(path) && names.length >= 3
                ? state.get(Table.VERSIONS, Table.key(names[1], names[2]))
                : Optional.empty();
    }

    static Stream<StoredFile> ofVersion(RegistryState state, String path) {
        return version(state, path).stream().flatMap(version -> version.artifacts().stream()
                .map(file -> new StoredFile(StoredFile.folderOf(version.model(), version.version()) + "/" + file.name(),
                        file.digest(), file.size(), "", version.createdAt())));
    }
}
