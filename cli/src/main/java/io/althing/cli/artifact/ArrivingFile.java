package io.althing.cli.artifact;

import io.althing.client.ApiClient;
import io.althing.client.ArtifactFile;
import io.althing.client.Download;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.RateLimit;
import io.althing.client.TransferProgress;
import io.althing.client.UserError;
import io.althing.client.WholePath;
import io.althing.files.DurableFiles;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** A file that is fetched beside its place. What has come of a large one stays there for the next run. */
final class ArrivingFile {
    private final ArtifactFile wanted;
    private final Path part;
    private final Path lockFile;
    /** Held by the one run that may continue the part. */
    private final Optional<FileChannel> lock;

    private ArrivingFile(ArtifactFile wanted) {
        this.wanted = wanted;
        Path to = wanted.file();
        String name = "althing-" + Sha256.of(to.getFileName() + wanted.digest());
        lockFile = to.resolveSibling(name + ".lock");
        try {
            Files.createDirectories(to.resolveSibling(""));
            lock = wanted.isLarge() ? lock(lockFile) : Optional.empty();
            part = to.resolveSibling((lock.isPresent() ? name : "althing-" + UUID.randomUUID()) + ".part");
            if (lock.isEmpty()) {
                Files.createFile(part).toFile().deleteOnExit();
            } else if (arrived() > wanted.size()) {
                Files.delete(part);
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(to, e), e);
        }
    }

    private static Optional<FileChannel> lock(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
        if (locks(channel)) {
            return Optional.of(channel);
        }
        channel.close();
        return Optional.empty();
    }

    private static boolean locks(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (IOException | OverlappingFileLockException notHere) {
            return false;
        }
    }

    /** A file by its path in the directory that it is fetched to. */
    record Wanted(String name, Sha256 digest, long size) {}

    /** No file takes its place before all have arrived: a model may load with the weights of another version. */
    static void fetch(ApiClient client, List<Wanted> files, Path directory, Consumer<String> progress) {
        List<ArrivingFile> all = new ArrayList<>();
        try {
            for (Wanted file : files) {
                all.add(new ArrivingFile(
                        new ArtifactFile(place(file.name(), directory), file.digest().value(), file.size())));
                all.getLast().download(client, progress);
            }
            all.forEach(ArrivingFile::move);
        } finally {
            all.forEach(file -> file.end(progress));
        }
    }

    private static Path place(String name, Path directory) {
        Path home = WholePath.of(directory);
        Path to = home.resolve(name).normalize();
        if (to.equals(home) || !to.startsWith(home)) {
            throw new UserError(ExitCode.REFUSED, "a file of this version is named '" + name
                    + "', which leads out of " + directory + "; nothing was written there");
        }
        return to;
    }

    private long arrived() {
        return part.toFile().length();
    }

    private void download(ApiClient client, Consumer<String> progress) {
        var limit = new RateLimit();
        var headway = new TransferProgress();
        long began = arrived();
        long told = 0;
        for (int repeats = 0;; repeats++) {
            if (wanted.isLarge() && arrived() > told) {
                told = arrived();
                progress.accept("resuming " + wanted.file().getFileName() + " at " + (told >> 20) + " MiB");
            }
            try {
                client.fetch("/v1/artifacts/" + wanted.digest(),
                        new Download(part, wanted.isLarge(), wanted.tenths("fetched", told, progress)),
                        wanted.size(), whole -> ArtifactFile.of(whole).digest().equals(wanted.digest()));
                return;
            } catch (Download.Unwritable e) {
                throw e;
            } catch (UserError e) {
                headway.reached(arrived());
                if (!limit.waits(repeats, List.of(e))
                        && !(wanted.isLarge() && arrived() != began && headway.triesAgain())) {
                    throw e;
                }
            }
        }
    }

    private void move() {
        try {
            DurableFiles.inherit(wanted.file(), part);
            Files.move(part, wanted.file(), StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(wanted.file(), e), e);
        }
    }

    private void end(Consumer<String> progress) {
        try {
            if (lock.isEmpty() || arrived() == 0) {
                Files.deleteIfExists(part);
            } else {
                progress.accept((arrived() >> 20) + " MiB stay in " + part + "; the same command continues there");
            }
            if (lock.isPresent()) {
                Files.deleteIfExists(lockFile);
                lock.get().close();
            }
        } catch (IOException e) {
            progress.accept("warning: " + FileErrors.with(part, e));
        }
    }
}
