package io.althing.cli.options;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.Contexts;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.JsonNodes;
import io.althing.client.TerminalWriter;
import io.althing.client.Tokens;
import io.althing.client.UserError;
import io.althing.local.ClusterHome;
import io.althing.registry.values.ModelName;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of every command that asks a cluster. */
public final class ClusterOptions {
    /** As in the whole output of {@code token issue}. A token that a person chose may have these signs, too. */
    private static final Pattern MORE_THAN_A_TOKEN = Pattern.compile("[\\h\"{]");

    /** How answers are printed. */
    public enum Format {
        text, json, yaml;

        /** A value as programs read it. */
        String write(Object value) {
            return this == yaml ? JsonNodes.yaml(value) : JsonNodes.pretty(value);
        }

        /** A value in a stream of many: a line of JSON, or a document of YAML. */
        String next(JsonNode value) {
            return this == yaml ? "---\n" + JsonNodes.yaml(value) : value.toString();
        }
    }

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    @Option(names = "--target", paramLabel = "FILE", description = "the cluster's endpoints.json (default: ALTHING_TARGET, else the current context's, else althing-data/endpoints.json)")
    private Optional<Path> target = Optional.empty();

    @Option(names = "--context", paramLabel = "NAME", description = "one of the clusters that `althing context list` shows")
    private Optional<String> context = Optional.empty();

    @Option(names = "--via", paramLabel = "REGION", description = "ask this region only (default: the first that can answer)")
    private Optional<String> via = Optional.empty();

    @Option(names = "--as", paramLabel = "PRINCIPAL", description = "act as this principal of tokens.json, unless a token is given by option")
    private Optional<String> principal = Optional.empty();

    @Option(names = "--token", paramLabel = "TOKEN", description = "act with this token (or ALTHING_TOKEN)")
    private Optional<String> token = Optional.empty();

    @Option(names = "--token-file", paramLabel = "FILE", description = "act with the token in this file, which no list of processes shows")
    private Optional<Path> tokenFile = Optional.empty();

    @Option(names = {"-o",
            "--output"}, paramLabel = "text|json|yaml", defaultValue = "text", description = "text for people, json or yaml for programs; errors then are a line of JSON")
    private Format format = Format.text;

    @Spec(Spec.Target.MIXEE)
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private CommandSpec mixee;

    private Optional<Contexts.Context> meant = Optional.empty();
    private Optional<SharedSecret> found = Optional.empty();

    /** The directory of endpoints.json, where a cluster on one machine keeps its other files too. */
    public Path home() {
        return directory().path();
    }

    public ClusterHome directory() {
        return new ClusterHome(cluster().target());
    }

    public boolean asksOneRegion() {
        return via.isPresent();
    }

    /** The cluster that is meant; it stays the same if somebody chooses another context while the command runs. */
    private synchronized Contexts.Context cluster() {
        meant = meant.or(() -> Optional.of(chosen(target, context)));
        return meant.orElseThrow();
    }

    /** The cluster that {@code --target} and {@code --context} mean, be they given or not. */
    public static Contexts.Context chosen(Optional<Path> given, Optional<String> context) {
        Optional<Path> target = given.map(ClusterOptions::endpointsFile);
        if (target.isPresent() && context.isPresent()) {
            return new Contexts.Context(target.get(), Contexts.read().chosen(context)
                    .filter(chosen -> chosen.isAt(target.get()))
                    .orElseThrow(
                            () -> UserError.usage("--target and --context name different clusters; give one of them"))
                    .tokenFile());
        }
        Optional<Path> named = target
                .or(() -> context.isPresent() ? Optional.empty() : targetOfEnvironment());
        return named.map(file -> new Contexts.Context(file, Optional.empty()))
                .or(() -> Contexts.read().chosen(context))
                .orElseGet(() -> new Contexts.Context(Path.of("althing-data", "endpoints.json"), Optional.empty()));
    }

    /** What {@code ALTHING_TARGET} names; it outweighs the current context. */
    public static Optional<Path> targetOfEnvironment() {
        return Optional.ofNullable(System.getenv("ALTHING_TARGET")).filter(file -> !file.isBlank()).map(Path::of)
                .map(ClusterOptions::endpointsFile);
    }

    private static Path endpointsFile(Path target) {
        // an empty path, as from a variable that is not set, would be the working directory
        return !target.toString().isEmpty() && Files.isDirectory(target) ? target.resolve("endpoints.json") : target;
    }

    private Tokens tokens() {
        return Tokens.read(home().resolve("tokens.json"));
    }

    /** The cluster's addresses. */
    public Endpoints endpoints() {
        return Endpoints.read(cluster().target());
    }

    /** A client that reads: as whoever the options name, else as the viewer of tokens.json, if there is one. */
    public ApiClient reader() {
        boolean named = principal.isPresent() || secret().isPresent();
        Optional<String> viewer = named
                ? Optional.empty()
                : tokens().of("viewer");
        return viewer.isEmpty() ? client("") : client("").as(viewer);
    }

    /** A {@link #reader} once the model is known to exist: the API's lists of an unknown model are empty. */
    public ApiClient readerOf(ModelName model) {
        ApiClient reader = reader();
        reader.need(ApiRequest.get("/v1/models/" + model));
        return reader;
    }

    /** Reads without a quorum, from the region that knows best, and says so if even its answer is old. */
    public ApiResponse readLocally(String path) {
        return readLocally(reader(), path);
    }

    public ApiResponse readLocally(ApiClient client, String path) {
        ApiResponse answer = client
                .newest(ApiRequest.get(path + (path.contains("?") ? "&" : "?") + "consistency=local"));
        if (answer.stale()) {
            progress("this may be out of date: " + answer.region() + " answers, and has not heard from a leader for "
                    + answer.age().toSeconds() + " s, or is that far behind it");
        }
        return answer;
    }

    /** A client that acts as the given principal unless the options name another. */
    public ApiClient client(String usual) {
        ApiClient nobody = ApiClient.of(endpoints(), Optional.empty());
        String who = principal.orElse(usual);
        Optional<SharedSecret> secret = secret();
        if (secret.isEmpty() && who.isEmpty() && !usual.isEmpty()) {
            throw UserError.usage("--as is empty; name a principal, or leave the option out to act as '" + usual + "'");
        }
        if (secret.isEmpty() && !who.isEmpty()) {
            if (token.isPresent() && principal.isEmpty()) {
                throw UserError
                        .usage("--token is empty; give a token, or leave the option out to act as '" + who + "'");
            }
            secret = Optional.of(tokens().of(who).map(SharedSecret::of).orElseThrow(() -> UserError
                    .usage(home().resolve("tokens.json") + " has no token of '" + who
                            + "'; give one with --token-file, --token or ALTHING_TOKEN")));
        }
        ApiClient all = secret.map(nobody::as).orElse(nobody);
        return via.map(all::only).orElse(all);
    }

    /** For a command that stays: the client at the addresses that this cluster's endpoints.json has each time. */
    public Supplier<ApiClient> following(ApiClient client) {
        return new FollowedEndpoints(cluster().target(), via, client);
    }

    /** Looked for until it is found, and no more: a pipe gives its token only once. */
    private synchronized Optional<SharedSecret> secret() {
        found = found.or(this::findSecret);
        return found;
    }

    /** What the command line names, else the environment, else the context; empty to take a token of tokens.json. */
    private Optional<SharedSecret> findSecret() {
        Optional<String> typed = token.filter(given -> !given.isBlank());
        if (tokenFile.isPresent()) {
            return tokenFile.map(this::secretIn);
        }
        if (principal.isPresent() && typed.isEmpty()) {
            return Optional.empty();
        }
        return typed.or(() -> Optional.ofNullable(System.getenv("ALTHING_TOKEN")).filter(set -> !set.isBlank()))
                .map(SharedSecret::of).or(() -> tokenOfContext().map(this::secretIn));
    }

    /** Who names a context's own file still means that context. Who names a file needs no contexts that can be read. */
    private Optional<Path> tokenOfContext() {
        Contexts.Context chosen = cluster();
        if (chosen.tokenFile().isPresent() || context.isPresent()) {
            return chosen.tokenFile();
        }
        try {
            return Contexts.read().tokenAt(chosen.target());
        } catch (UserError e) {
            return Optional.empty();
        }
    }

    private SharedSecret secretIn(Path file) {
        SharedSecret secret = read(file);
        if (MORE_THAN_A_TOKEN.matcher(secret.shown()).find()) {
            progress(
                    "warning: the first line of " + file + " is sent as the token, and has a blank, a quote or a brace;"
                            + " write the token alone into the file");
        }
        return secret;
    }

    private static SharedSecret read(Path file) {
        try {
            return SharedSecret.in(file);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file, e), e);
        }
    }

    /** Whether a program reads the output. */
    public boolean json() {
        return format != Format.text;
    }

    /** Where answers go. A person gets no control characters. */
    public PrintWriter out() {
        return json() ? verbatim() : TerminalWriter.harmless(verbatim());
    }

    /** The output, for the content of a file. */
    public PrintWriter verbatim() {
        return mixee.commandLine().getOut();
    }

    /** Whether nobody takes the output any more, as when the reader of a pipe has left. */
    public boolean outputClosed() {
        return verbatim().checkError() || System.out.checkError();
    }

    /** Where it is told what went wrong. */
    public PrintWriter err() {
        return mixee.commandLine().getErr();
    }

    /** Where a person reads: the output, unless a program reads that. */
    public PrintWriter toPerson() {
        return json() ? TerminalWriter.harmless(err()) : out();
    }

    /** Tells how long work goes on, beside the output. */
    public void progress(String line) {
        err().println(TerminalWriter.harmless(line));
        err().flush();
    }

    /** Prints a value for a program. */
    public void write(Object value) {
        out().println(format.write(value));
    }

    /** Prints one item of a list that may not fit into memory. After {@link #endList} the output is that of {@link #write}. */
    public void writeItem(JsonNode item, boolean first) {
        if (format == Format.yaml) {
            write(List.of(item));
        } else {
            out().print((first ? "[ " : ", ") + format.write(item));
        }
    }

    public void endList(boolean empty) {
        if (empty) {
            write(List.of());
        } else if (format != Format.yaml) {
            out().println(" ]");
        }
    }

    /** Prints one of many values for a program that reads them as they come: a line of JSON each, or a document of YAML. */
    public void writeNext(JsonNode value) {
        out().println(format.next(value));
    }

    /** Prints the answer as it came for a program, or what the printer makes of it for a person. */
    public int print(ApiResponse answer, TextView view) {
        return print(answer.json(), view);
    }

    /** Prints the answer as it came for a program, or its record for a person. */
    public <T> int print(ApiResponse answer, Class<T> type, BiConsumer<T, PrintWriter> view) {
        return print(answer, (_, out) -> view.accept(answer.as(type), out));
    }

    /** Prints the document for a program, or its record for a person. */
    public <T> int print(Decoded<T> answer, BiConsumer<T, PrintWriter> view) {
        return print(answer.json(), (_, out) -> view.accept(answer.value(), out));
    }

    /** Prints a list as it came for a program, or its records for a person. */
    public <T> int printItems(JsonNode list, Class<T> type, BiConsumer<List<T>, PrintWriter> view) {
        return print(list, (_, out) -> view.accept(Answers.items(type, list), out));
    }

    /** Prints a tree for a program, or what the printer makes of it for a person. */
    public int print(JsonNode answer, TextView view) {
        if (json()) {
            write(answer);
        } else {
            view.print(answer, out());
        }
        out().flush();
        return ExitCode.OK;
    }
}
