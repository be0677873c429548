package io.althing.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.backup.Backups;
import io.althing.backup.DirectoryStorage;
import io.althing.backup.S3Storage;
import io.althing.backup.Storage;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.node.process.ConfigException;
import io.althing.store.kv.KeyValueFault;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that say where backups lie. */
final class BackupPlace {
    // optional for picocli, which would else demand it of `backup` before its subcommands
    @Parameters(index = "0", arity = "0..1", hideParamSyntax = true, paramLabel = "PLACE", description = "where the backups are: a directory, or s3://BUCKET/PREFIX")
    private String place = "";

    @Option(names = "--s3-endpoint", paramLabel = "URL", description = "an S3 server other than Amazon's")
    private Optional<URI> endpoint = Optional.empty();

    interface Work {
        int on(Backups backups) throws IOException, ConfigException;
    }

    /** Does the work and gives its exit code. */
    int with(Consumer<String> progress, Work work) {
        try (Storage storage = open()) {
            return work.on(new Backups(storage, progress));
        } catch (FileSystemException e) {
            throw new UserError(ExitCode.REFUSED, FileErrors.withDirectory(Path.of(String.valueOf(e.getFile())), e), e);
        } catch (IOException | KeyValueFault e) {
            throw new UserError(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (ConfigException e) {
            throw new UserError(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private Storage open() throws IOException {
        if (place.startsWith(S3Storage.SCHEME)) {
            return new S3Storage(place, endpoint);
        }
        if (place.isBlank() || place.contains("://")) {
            throw UserError.usage("say where the backups lie: a directory, or s3://BUCKET/PREFIX");
        }
        if (endpoint.isPresent()) {
            throw UserError.usage("--s3-endpoint needs a place of the form s3://BUCKET/PREFIX");
        }
        return new DirectoryStorage(Path.of(place));
    }

    static <T> ObjectNode json(Class<T> type, T value) throws IOException {
        return (ObjectNode) JsonNodes.mapper().readTree(new RecordJson().write(type, value));
    }
}
