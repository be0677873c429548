package io.althing.mlflow;

import io.althing.catalog.Prompts;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.catalog.StoredFile;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the address of a new version leads to.
 *
 * @param address as it is stored: it names a version by its number, and files in this registry without a host, which the caller chose
 * @param files none if they are elsewhere
 * @param original the version that the address names
 * @param location where the original's files are, if they are elsewhere
 */
record Source(String address, List<Artifact> files, Optional<ModelVersion> original, Optional<String> location) {
    private static final int MOST_FILES = 400;
    private static final Pattern LOGGED = Pattern.compile("models:/+(m-[0-9a-f]{32})/*");
    private static final Pattern REGISTERED = Pattern.compile("models:/+(?:([^/]+)/([^/]+)|([^/]+)@([^/@]+))/*");
    private static final Pattern PROXIED = Pattern.compile("(https?://.+?)" + Pattern.quote(View.FILES) + "(.+?)/*");
    private static final Pattern RUN = Pattern.compile("runs:/+([^/]+).*");
    private static final Pattern WITH_ID = Pattern.compile("[0-9a-f]{32}");
    private static final Pattern OUTSIDE = Pattern.compile("(^|[/\\\\:])\\.\\.($|[/\\\\?#])|\\x00");
    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");

    /** @param origin by which the client reaches this node */
    static Source of(View view, String origin, String address) {
        requireInside(address);
        Matcher logged = LOGGED.matcher(address);
        if (logged.matches()) {
            return view.state().get(Table.LOGGED_MODELS, logged.group(1))
                    .map(model -> uploaded(view, address, model.folder()))
                    .orElseGet(() -> elsewhere(address));
        }
        Matcher registered = REGISTERED.matcher(address);
        if (registered.matches() && !LOGGED.matcher("models:/" + registered.group(1)).matches()) {
            VersionDetails version = registered.group(3) != null
                    ? view.aliased(registered.group(3), registered.group(4))
                    : named(view, registered.group(1), registered.group(2));
            if (Prompts.is(view.state(), version.model())) {
                throw Refusals.invalid(
                        "Invalid model version source: '" + address + "'. It is a prompt, which has no model's files.");
            }
            return copy(view, "models:/" + view.name(version.model()) + "/" + version.number(), version);
        }
        Matcher proxied = PROXIED.matcher(address);
        return Optional.of(proxied).filter(Matcher::matches)
                .flatMap(found -> proxied(view, address.substring(found.end(1)),
                        decoded(found.group(2)), found.group(1).equalsIgnoreCase(origin)))
                .orElseGet(() -> elsewhere(address));
    }

    private static Source elsewhere(String address) {
        return new Source(address, List.of(), Optional.empty(), Optional.empty());
    }

    /** Where clients would load the version from; empty if its files are in this registry. */
    Optional<String> outside() {
        return Optional.of(location.orElse(address)).filter(_ -> files.isEmpty());
    }

    /** The run that an address such as {@code runs:/ID/model} names. */
    Optional<String> run() {
        return Optional.of(RUN.matcher(address)).filter(Matcher::matches).map(found -> found.group(1));
    }

    /** With the files at the place that a tracking server names. */
    Source located(View view, String origin, String place) {
        Source here = PROXIED.matcher(place).matches() ? of(view, origin, place) : elsewhere(place);
        return new Source(address, here.files(), Optional.empty(), here.outside());
    }

    /** The id of the logged model that the address names. */
    static Optional<String> loggedModel(String address) {
        return Optional.of(LOGGED.matcher(address)).filter(Matcher::matches).map(found -> found.group(1));
    }

    /** Another host may be another node, or somebody else's server: only an id in the path tells that the folder is ours. */
    private static Optional<Source> proxied(View view, String address, String path, boolean here) {
        Optional<Source> found = Optional.empty();
        if (path.startsWith(View.VERSIONS)) {
            found = view.state()
                    .get(Table.VERSION_DETAILS,
                            path.substring(View.VERSIONS.length()).replaceFirst("(?s)^([^/]+/[^/]+)/.*", "$1"))
                    .filter(version -> here && (path.equals(StoredFile.folderOf(version.model(), version.version()))
                            || decoded(view.location(version)).endsWith("/" + path)))
                    .map(version -> copy(view, address, version));
        } else if (here || WITH_ID.matcher(path).find()) {
            found = Optional.of(uploaded(view, address, path));
        }
        found = found.filter(source -> !source.files().isEmpty());
        if (here && found.isEmpty()) {
            throw Refusals.invalid("Invalid model version source: no files were uploaded to " + path + ".");
        }
        return found;
    }

    private static VersionDetails named(View view, String model, String version) {
        if (version.matches("[0-9]{1,18}")) {
            return view.version(model, Long.parseLong(version));
        }
        return version.equalsIgnoreCase("latest")
                ? view.aliased(model, version)
                : view.latest(view.model(model).model(), List.of(Names.stage(version))).stream().findFirst()
                        .orElseThrow(() -> Refusals
                                .notFound("No version of model " + model + " has the stage " + version + "."));
    }

    private static Source copy(View view, String address, VersionDetails version) {
        ModelVersion row = view.row(version);
        return new Source(address, row.artifacts(), Optional.of(row),
                Optional.of(view.location(version)).filter(elsewhere -> row.artifacts().isEmpty()));
    }

    private static Source uploaded(View view, String address, String path) {
        List<StoredFile> files = view.state().get(Table.FILES, path).map(List::of).orElseGet(() -> view.state()
                .range(Table.FILES, path + "/", Optional.empty(), MOST_FILES + 1).stream().map(RegistryState.Row::value)
                .toList());
        if (files.size() > MOST_FILES) {
            throw Refusals.invalid(path + " has more than " + MOST_FILES
                    + " files, which is the most for one version; pack some into an archive.");
        }
        List<String> uploaders = files.stream().map(StoredFile::by).distinct().sorted().toList();
        if (uploaders.size() > 1) {
            throw Refusals.invalid("The files in " + path + " were uploaded by " + String.join(" and ", uploaders)
                    + ". A version takes one person's files, so that nobody adds code to another's model; log the model again.");
        }
        return new Source(address, files.stream().map(file -> new Artifact(
                file.path().substring(file.path().equals(path) ? path.lastIndexOf('/') + 1 : path.length() + 1),
                "mlflow", file.digest(), file.size())).toList(),
                Optional.empty(), Optional.empty());
    }

    /** Clients follow the address with their own rights. */
    static void requireInside(String address) {
        if (address.length() > 4096) {
            throw Refusals.invalid("Invalid model version source: it has more than 4096 characters.");
        }
        String plain = address;
        for (String before = ""; !plain.equals(before); plain = decoded(plain)) {
            before = plain;
        }
        if (OUTSIDE.matcher(plain).find()) {
            throw Refusals.invalid(
                    "Invalid model version source: '" + address + "'. It must not contain '..' or a null character.");
        }
    }

    static String decoded(String text) {
        return text.indexOf('%') < 0
                ? text
                : ESCAPES.matcher(text).replaceAll(
                        escapes -> Matcher
                                .quoteReplacement(URLDecoder.decode(escapes.group(), StandardCharsets.UTF_8)));
    }
}
