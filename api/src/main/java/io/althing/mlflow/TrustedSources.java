package io.althing.mlflow;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The places outside Althing to which a version may lead. Clients go there with their own rights: they send their token to any web server,
 * and run what a local path holds.
 *
 * @param listed addresses and folders, each with all that is below it
 */
public record TrustedSources(List<String> listed, Optional<TrackingServer> tracking) {
    public static final TrustedSources NONE = new TrustedSources(List.of(), Optional.empty());

    /** With these, the client's own settings choose the host. */
    private static final Pattern WITHOUT_HOST = Pattern
            .compile("(?:s3|gs)://[^/].*|(?:runs|dbfs|mlflow-artifacts):(?://)?/[^/].*"
                    + "|wasbs://[\\w$-]+@[a-z0-9]+\\.blob\\.core\\.(?:windows\\.net|chinacloudapi\\.cn|usgovcloudapi\\.net)(?:/.*)?");
    /** Clients drop some of these before they look for the host. */
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final Pattern WEB = Pattern.compile("(?is) *(?:https?:|mlflow-artifacts://[^/]).*");
    private static final Pattern PLACE = Pattern.compile("(?:[a-z][a-z0-9+.-]*:)?/\\P{Cntrl}*");

    public TrustedSources {
        listed = List.copyOf(listed);
        listed.forEach(TrustedSources::requirePlace);
    }

    /** @throws IllegalArgumentException if no address can be below the text */
    public static void requirePlace(String text) {
        if (!PLACE.matcher(text).matches() || text.contains("*")) {
            throw new IllegalArgumentException("mlflowSources takes addresses and folders without *, such as"
                    + " https://files.example.com or /mnt/models, and '" + text + "' is none");
        }
    }

    /** For a new version. */
    void require(String address) {
        if (trusts(address)) {
            return;
        }
        throw Refusals.invalid(Source.loggedModel(address).map(id -> "No version was registered: " + unknown(id))
                .orElseGet(() -> "Invalid model version source: '" + address + "'. " + why(address)));
    }

    /** For a stored version, which may be older than the list: at least it takes nobody's token elsewhere. */
    void requireToKeepTokens(String address) {
        if (WEB.matcher(CONTROL.matcher(address).replaceAll("")).matches() && !trusts(address)) {
            throw Refusals.invalid("The version's files are at '" + address + "'. " + why(address));
        }
    }

    private String unknown(String id) {
        return tracking
                .map(server -> "the tracking server " + server.url().getHost() + " does not know the logged model "
                        + id + ", so its run and its files are not known. Check api.mlflowTracking in node.json.")
                .orElse("only your tracking server knows the run and the files of the logged model " + id
                        + ". Name that server in api.mlflowTracking in each node.json, or give the experiment an artifact"
                        + " location in Althing.");
    }

    private static String why(String address) {
        return (WEB.matcher(address).matches()
                ? "Whoever loads the version would send their token to that host."
                : "Whoever loads the version would run what is there.")
                + " Store the files in Althing, or have an admin list the place in api.mlflowSources in each node.json.";
    }

    private boolean trusts(String address) {
        return !CONTROL.matcher(address).find() && (WITHOUT_HOST.matcher(address).matches()
                || Stream
                        .concat(listed.stream(),
                                tracking.stream().map(TrackingServer::url).flatMap(TrustedSources::hosts))
                        .anyMatch(place -> folder(address).startsWith(folder(place))));
    }

    private static Stream<String> hosts(URI server) {
        return Stream.of(server.getScheme(), "mlflow-artifacts")
                .map(scheme -> scheme + "://" + server.getRawAuthority());
    }

    /** With one slash at its end, so that no longer name of a host or a folder begins with it. */
    private static String folder(String address) {
        return address.replaceFirst("^file:(?://)?/", "/").replaceFirst("(?<!/)/*+$", "/");
    }
}
