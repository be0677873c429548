package io.althing.cli.view;

import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A directory that a person named for a command to write in. It may hold files of theirs. */
public record NamedDirectory(Path path) {
    /**
     * @param inTheWay which names of files or directories must not be there
     * @throws UserError naming the first of them, and the remedy
     */
    public void refuse(Predicate<String> inTheWay, String remedy) {
        names().stream().filter(inTheWay).findFirst().ifPresent(name -> {
            throw UserError.usage(path.resolve(name) + " is there already; " + remedy);
        });
    }

    /** Whether it is new or empty. */
    public boolean isVacant() {
        return !Files.exists(path) || (Files.isDirectory(path) && names().isEmpty());
    }

    /** Whether the file is there; its name may begin with directories. */
    public boolean has(String file) {
        return Files.exists(path.resolve(file));
    }

    private List<String> names() {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(path)) {
            return all.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.withDirectory(path, e), e);
        }
    }
}
