package io.althing.serving.protocol;

import java.util.Optional;

/**
 * Why a caller gets no answer, or not all of it.
 *
 * @param status of HTTP: 400, 403, 404, 408, 413, 415, 417, 500, 502, 503 or 504
 * @param refusal what the version's server answered, if that is the reason
 */
public record Failure(int status, String message, Optional<Inbound> refusal) {
    public Failure(int status, String message) {
        this(status, message, Optional.empty());
    }

    public static Failure loading(String model) {
        return new Failure(503, "model '" + model + "' is not loaded yet; try again");
    }

    public static Failure notServed(String model, Optional<String> version) {
        return new Failure(404,
                version.map(name -> "version '" + name + "' of model '" + model + "' is not loaded in this region")
                        .orElse("model '" + model + "' is not served in this region"));
    }
}
