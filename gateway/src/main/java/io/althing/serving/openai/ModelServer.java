package io.althing.serving.openai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.registry.values.Texts;
import io.althing.serving.oip.UpstreamErrors;
import io.althing.serving.protocol.Inbound;
import io.althing.serving.protocol.Outbound;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.ServerProcess;
import io.althing.serving.runtime.WantedVersion;
import io.althing.serving.upstream.Upstream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a version's server is asked before the version gets traffic. All methods block. */
record ModelServer(Upstream upstream, WantedVersion wanted) {
    private static final Duration LISTING = Duration.ofSeconds(10);
    private static final Map<String, List<String>> JSON = Map.of("content-type", List.of("application/json"));
    /** The fewest tokens that every server agrees to. */
    private static final int TRIAL_TOKENS = 16;
    private static final int LONGEST_COMPLAINT = 500;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int LOADING = 503;

    /**
     * The server's name for the version's model. A name that the server does not list is refused: llama.cpp would answer with whatever model it has.
     *
     * @param given empty if neither the version nor its backend names one
     */
    String name(Optional<String> given) throws ModelLoadException {
        Inbound answer = ask(Outbound.get("/models"), LISTING);
        if (answer.status() == NOT_FOUND && given.isPresent()) {
            return given.get();
        }
        if (answer.status() != OK) {
            throw refusal("GET /models", answer, false);
        }
        JsonNode models = json(answer).path("data");
        List<String> listed = models.valueStream()
                .flatMap(model -> Stream.concat(Stream.of(model.path("id")), model.path("aliases").valueStream()))
                .map(JsonNode::asText).distinct().toList();
        boolean own = upstream.endpoint().dedicated() || !upstream.endpoint().process().equals(ServerProcess.FOREIGN);
        return given.filter(name -> listed.stream().anyMatch(other -> same(name, other)))
                .or(() -> listed.stream().findFirst()
                        .filter(_ -> models.size() == 1 && (own || (given.isEmpty() && !hasWeights()))))
                .orElseThrow(() -> ModelLoadException.forNow(wanted.model(), wanted.version(),
                        given.map(name -> "its server has no model '" + name + "'")
                                .orElse("it does not say which of its server's models it is; name one in "
                                        + Preset.FILE + ", or as the backend's servedAs")
                                + ". The server has: " + Texts.beginning(String.join(", ", listed), LONGEST_COMPLAINT),
                        null));
    }

    /** Ollama lists a name with its tag, and others with a path before it. */
    private static boolean same(String name, String listed) {
        return listed.equals(name) || listed.equals(name + ":latest") || listed.endsWith("/" + name);
    }

    private boolean hasWeights() {
        return wanted.file().filter(file -> !file.endsWith(Preset.FILE)).isPresent();
    }

    /** Asks for a few tokens or an embedding, and gives the first operation that works. */
    Operation trial(Preset preset) throws ModelLoadException {
        Preset tried = preset.prompt().hasVariables() ? preset.withPrompt(Prompt.NONE) : preset;
        Inbound chat = ask(Operation.CHAT, tried);
        if (answers(Operation.CHAT, chat)) {
            return Operation.CHAT;
        }
        for (Operation other : List.of(Operation.EMBEDDINGS, Operation.COMPLETIONS, Operation.RESPONSES)) {
            if (tried.prompt().examples().isEmpty() && answers(other, ask(other, tried))) {
                return other;
            }
        }
        throw refusal("a first chat completion", chat, chat.status() == ApiError.BAD_REQUEST || chat.status() == 422);
    }

    private Inbound ask(Operation operation, Preset preset) throws ModelLoadException {
        ObjectNode body = Json.object().put(ApiRequest.MODEL, preset.model());
        switch (operation) {
            case CHAT -> body.put("max_completion_tokens", TRIAL_TOKENS).putArray(operation.input).addObject()
                    .put("role", "user").put("content", "Hello");
            case COMPLETIONS -> body.put("max_tokens", TRIAL_TOKENS).put(operation.input, "Hello");
            case RESPONSES -> body.put("max_output_tokens", TRIAL_TOKENS).put(operation.input, "Hello");
            case EMBEDDINGS -> body.put(operation.input, "Hello");
        }
        try {
            Inbound answer = ask(Outbound.post(operation.path, JSON,
                    Rewriter.rewrite(ApiRequest.read(operation, Json.bytes(body)), preset)),
                    upstream.endpoint().timeout());
            if (answer.status() == LOADING || answer.status() == 429) {
                throw refusal("POST " + operation.path, answer, false);
            }
            return answer;
        } catch (InvalidRequest e) {
            throw new ModelLoadException(wanted.model(), wanted.version(), String.valueOf(e.getMessage()), e);
        }
    }

    private static boolean answers(Operation operation, Inbound answer) {
        var scan = new AnswerScan(operation, false);
        try {
            scan.read(answer.body());
            return answer.status() == OK && scan.finished() && scan.error().isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    private Inbound ask(Outbound request, Duration patience) throws ModelLoadException {
        try {
            return upstream.ask(request, patience);
        } catch (IOException e) {
            throw ModelLoadException.forNow(wanted.model(), wanted.version(),
                    "its server at " + upstream.endpoint().url() + " does not answer: " + e, e);
        }
    }

    private ModelLoadException refusal(String asked, Inbound answer, boolean lasting) {
        String remedy = switch (answer.status()) {
            case 401, 403 -> "; check the backend's credentials";
            case NOT_FOUND -> "; check the model's name, and that upstream ends as the API's base does, usually in /v1";
            default -> "";
        };
        String why = "its server at " + upstream.endpoint().url() + " answers " + answer.status() + " to " + asked
                + ": "
                + complaint(answer) + remedy;
        if (answer.status() == LOADING) {
            return ModelLoadException.loading(wanted.model(), wanted.version(), why);
        }
        return lasting
                ? new ModelLoadException(wanted.model(), wanted.version(), why)
                : ModelLoadException.forNow(wanted.model(), wanted.version(), why, null);
    }

    /** The sentence in an error's body. */
    static String complaint(Inbound answer) {
        JsonNode body = json(answer);
        JsonNode message = (body.has("error") ? body.path("error") : body).path("message");
        return message.isTextual()
                ? Texts.beginning(message.asText(), LONGEST_COMPLAINT)
                : UpstreamErrors.in(answer.body());
    }

    /** The missing node if the body is no JSON. */
    static JsonNode json(Inbound answer) {
        try {
            return Json.tree(new String(answer.body(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }
}
