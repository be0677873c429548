package io.althing.resource.artifact;

import io.althing.http.Problems;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.catalog.StoredFile;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** MLflow's client reads each listed name as an address, and asks for what is left of it: for {@code a b} in place of {@code a%20b}. */
final class ClientPaths {
    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");
    private static final Pattern SCHEME = Pattern.compile("^[A-Za-z][A-Za-z0-9+.-]*:");
    /** With one of these, the client gives up the whole folder. */
    private static final Pattern UNUSABLE = Pattern.compile("(?s)\\.{0,2}|file:.*|.*[#/\\\\\\p{Cntrl}].*");

    private ClientPaths() {}

    /** Refuses a path whose folders no client could download. */
    static String usable(String path) {
        for (String name : path.split("/", -1)) {
            if (UNUSABLE.matcher(asked(name)).matches()) {
                throw Problems.invalidField("path", "MLflow's client cannot download a file or folder named '" + name
                        + "'; use no #, slash, backslash or control character in a name, nor their escapes")
                        .asException();
            }
        }
        return path;
    }

    /** The stored path that a client means; the path itself if nothing else fits. */
    static String stored(RegistryState state, String path) {
        if (path.isEmpty() || exists(state, path)) {
            return path;
        }
        int slash = path.lastIndexOf('/');
        String folder = stored(state, path.substring(0, Math.max(0, slash)));
        String name = path.substring(slash + 1);
        return FileTree.prefix(folder) + FileTree.children(state, folder).stream().map(FileTree.Child::name)
                .filter(child -> asked(child).equals(name)).findFirst().orElse(name);
    }

    private static boolean exists(RegistryState state, String path) {
        return FileTree.file(state, path).isPresent() || (StoredFile.isReserved(path)
                ? FileTree.ofVersion(state, path).anyMatch(file -> file.path().startsWith(path + "/"))
                : !state.keys(Table.FILES, path + "/", Optional.empty(), 1).isEmpty());
    }

    private static String asked(String name) {
        String decoded = ESCAPES.matcher(name).replaceAll(
                escapes -> Matcher.quoteReplacement(URLDecoder.decode(escapes.group(), StandardCharsets.UTF_8)));
        String parsed = SCHEME
                .matcher(decoded.replaceFirst("^ +", "").replaceFirst("^([^?]*)\\?$|^([^?;:]*);$", "$1$2"))
                .replaceFirst(scheme -> scheme.group().toLowerCase(Locale.ROOT));
        return parsed.equals(name) ? name : asked(parsed);
    }
}
