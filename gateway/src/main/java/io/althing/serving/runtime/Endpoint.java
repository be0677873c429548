package io.althing.serving.runtime;

import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Where one version's server is, and how it is asked. It stays the same when a server that the agent started restarts.
 *
 * @param url without a slash at its end
 * @param servedAs the server's own name for this version
 * @param dedicated whether the address was made from the version, so that requests need not name it
 * @param timeout how long a request may take
 * @param requests how many the server gets at a time for this version; empty if nobody says
 * @param loading how long the server may take to load the version, as after a restart
 */
public record Endpoint(Protocol protocol, URI url, Optional<String> servedAs, boolean dedicated,
        Credentials credentials, Duration timeout, OptionalInt requests, Duration loading, ServerProcess process) {
    /** How long a server may load a version unless the configuration says otherwise. */
    public static final Duration USUAL_LOADING = Duration.ofMinutes(5);

    private static final String MODELS = "/v2/models/";

    /** Somebody else's server that needs no credentials and knows versions by the registry's names. */
    public static Endpoint of(Protocol protocol, URI url) {
        return new Endpoint(protocol, url, Optional.empty(), false, Credentials.NONE, Loading.USUAL_DEADLINE,
                OptionalInt.empty(), USUAL_LOADING, ServerProcess.FOREIGN);
    }

    /** The version's address in the Open Inference Protocol. An address that names a model already stays as it is. */
    public URI oipModel(ModelName model, VersionId version) {
        return url.toString().contains(MODELS)
                ? url
                : URI.create(url + MODELS + servedAs.map(Endpoint::escaped)
                        .orElseGet(() -> model + (dedicated ? "" : "/versions/" + version)));
    }

    /** A name as one part of an address. */
    public static String escaped(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
