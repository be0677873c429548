package io.althing.registry.catalog;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An uploaded file, kept under its path. Its bytes are an artifact.
 *
 * @param path segments joined by {@code /}; it is the row's key as it is, so a folder's files share a prefix
 * @param size bytes
 * @param by who uploaded it
 */
public record StoredFile(String path, Sha256 digest, long size, String by, Instant at) {
    /** One command deletes at most so many. */
    public static final int AT_ONCE = 1000;
    /** The read-only folder that shows each version's artifacts under {@code MODEL/VERSION}. */
    public static final String VERSIONS = "althing-versions";
    private static final Pattern LOGGED = Pattern.compile("((?:.*/)?(m-[0-9a-f]{32})/artifacts)/MLmodel");

    /**
     * Where MLflow's client has put a logged model, which it registers by its id alone.
     *
     * @param folder the path of the folder with its file {@code MLmodel}
     */
    public record LoggedModel(String id, String folder) {}

    /** The logged model that this file describes. */
    public Optional<LoggedModel> loggedModel() {
        return Optional.of(LOGGED.matcher(path)).filter(Matcher::matches)
                .map(found -> new LoggedModel(found.group(2), found.group(1)));
    }

    /** The folder that shows the version's artifacts. */
    public static String folderOf(ModelName model, VersionId version) {
        return VERSIONS + "/" + model + "/" + version;
    }

    /** Whether the path is {@link #VERSIONS} or below it. */
    public static boolean isReserved(String path) {
        return (path + "/").startsWith(VERSIONS + "/");
    }
}
