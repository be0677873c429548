package io.althing.serving.backend;

import io.althing.serving.oip.Addresses;
import io.althing.serving.openai.OpenAiSettings;
import io.althing.serving.runtime.Protocol;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Where a model's versions run. A version that is loaded stays as it is while its backend is equal. */
public sealed interface Backend {
    /** How long a request may take. */
    Duration timeout();

    /**
     * ONNX files, in processes of the agent's own that may each use so much memory.
     *
     * @param shares whether a process may run several versions
     */
    record Onnx(long memoryBytes, Duration timeout, boolean shares) implements Backend {
        /** With shared processes. */
        public Onnx(long memoryBytes, Duration timeout) {
            this(memoryBytes, timeout, true);
        }
    }

    /**
     * A model's server. Address, command and name may have {@link Variables}.
     *
     * @param command starts a server for each version; empty for a server that is there
     * @param servedAs the server's name for a version that is no reference
     * @param credentials a file, see {@link io.althing.serving.runtime.Credentials}
     * @param requests how many the server gets at a time for each version
     * @param loading how long a started server may take until it is ready
     */
    record Server(Protocol protocol, URI upstream, List<String> command, Optional<String> servedAs,
            Optional<Path> credentials, Duration timeout, OptionalInt requests, Duration loading,
            OpenAiSettings openai) implements Backend {
        /** @throws IllegalArgumentException see {@link #require} */
        public Server {
            require(upstream, command);
            command = List.copyOf(command);
            upstream = Addresses.withoutPassword(upstream, "upstream");
        }

        /** @throws IllegalArgumentException if the address is none, or only one of address and command names the port */
        public static void require(URI upstream, List<String> command) {
            URI one = URI.create(Variables.sample(upstream.toString()));
            if (one.getHost() == null || one.getRawQuery() != null
                    || !List.of("http", "https").contains(one.getScheme())) {
                throw new IllegalArgumentException(
                        "upstream must be an address such as http://models.internal:8000, without a query");
            }
            boolean toldPort = command.stream().anyMatch(word -> word.contains(Variables.PORT));
            boolean askedAtPort = upstream.toString().contains(Variables.PORT);
            if (command.isEmpty() && askedAtPort) {
                throw new IllegalArgumentException(
                        "upstream names $port, which needs a command; add one, or write the server's port");
            }
            if (!command.isEmpty() && !(toldPort && askedAtPort)) {
                throw new IllegalArgumentException("command is " + command + " and upstream " + upstream
                        + "; both must name $port, as in [\"serve\", \"$directory\", \"--port\", \"$port\"] and http://127.0.0.1:$port");
            }
        }

        /** Whether its address, command or name has the variable. */
        boolean names(String variable) {
            return Stream.of(Stream.of(upstream.toString()), command.stream(), servedAs.stream())
                    .flatMap(texts -> texts).anyMatch(text -> text.contains(variable));
        }
    }
}
