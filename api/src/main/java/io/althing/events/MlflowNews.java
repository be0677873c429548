package io.althing.events;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.catalog.Prompts;
import io.althing.registry.ModelDetails;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An event as MLflow's webhooks have it.
 *
 * @param kind the entity and the action, such as {@code model_version.created}
 */
record MlflowNews(String kind, ObjectNode data) {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    /** Python reads no {@code Z} before 3.11. */
    private static final DateTimeFormatter TIME = DateTimeFormatter
            .ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSxxx", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** What the events of one entry amount to. Titles and numbers are the present ones. */
    static List<MlflowNews> of(List<Event> events, RegistryState state) {
        Map<String, String> tags = new TreeMap<>();
        Optional<String> source = Optional.empty();
        for (Event event : events) {
            if (event instanceof Event.TagSet e) {
                tags.put(e.key(), e.value());
            } else if (event instanceof Event.VersionTagged e) {
                e.tags().forEach(tag -> tags.put(tag.key(), tag.text(state)));
            } else if (event instanceof Event.OriginRecorded e) {
                // a path in this registry is of no use without a host
                source = e.origin().source().filter(address -> !address.startsWith("/api/"));
            }
        }
        boolean prompt = Prompts.marked(tags);
        if (events.getFirst() instanceof Event.ModelCreated e) {
            return List.of(
                    created(prompt ? "prompt" : "registered_model", about(state, e.model()), e.description(), tags));
        }
        if (events.getFirst() instanceof Event.VersionRegistered e) {
            ObjectNode data = about(state, e.model(), e.version());
            String own = "models:/" + data.path("name").asText() + "/" + data.path("version").asText();
            return List.of(prompt
                    ? created("prompt_version", data.put("template", tags.remove(Prompts.TEXT)), e.description(), tags)
                    : created("model_version",
                            data.put("source", source.orElse(own)).put("run_id", e.lineage().run().orElse(null)),
                            e.description(), tags));
        }
        return events.stream().flatMap(event -> changes(event, state)).toList();
    }

    private static MlflowNews created(String entity, ObjectNode data, String description, Map<String, String> tags) {
        ObjectNode shown = data
                .put("description", description.isEmpty() && entity.endsWith("version") ? null : description)
                .putObject("tags");
        tags.forEach(shown::put);
        shown.remove(List.of(Prompts.MARK, Prompts.TYPE));
        return new MlflowNews(entity + ".created", data);
    }

    private static Stream<MlflowNews> changes(Event event, RegistryState state) {
        if (event instanceof Event.VersionTagged e) {
            String entity = Prompts.is(state, e.model()) ? "prompt_version_tag" : "model_version_tag";
            ObjectNode version = about(state, e.model(), e.version());
            return Stream.concat(
                    e.tags().stream()
                            .map(tag -> new MlflowNews(entity + ".set",
                                    version.deepCopy().put("key", tag.key()).put("value", tag.text(state)))),
                    e.deleted().stream()
                            .map(key -> new MlflowNews(entity + ".deleted", version.deepCopy().put("key", key))));
        }
        if (event instanceof Event.AliasMoved e) {
            return Stream.of(new MlflowNews(alias(state, e.model()) + ".created",
                    about(state, e.model(), e.version()).put("alias", e.alias().value())));
        }
        if (event instanceof Event.AliasDeleted e) {
            return Stream.of(new MlflowNews(alias(state, e.model()) + ".deleted",
                    about(state, e.model()).put("alias", e.alias().value())));
        }
        if (event instanceof Event.TagSet e && Prompts.is(state, e.model())) {
            return Stream.of(new MlflowNews("prompt_tag.set",
                    about(state, e.model()).put("key", e.key()).put("value", e.value())));
        }
        return event instanceof Event.TagDeleted e && Prompts.is(state, e.model())
                ? Stream.of(new MlflowNews("prompt_tag.deleted", about(state, e.model()).put("key", e.key())))
                : Stream.empty();
    }

    private static String alias(RegistryState state, ModelName model) {
        return Prompts.is(state, model) ? "prompt_alias" : "model_version_alias";
    }

    private static ObjectNode about(RegistryState state, ModelName model) {
        return JSON.createObjectNode().put("name",
                state.get(Table.MODEL_DETAILS, model.value()).map(ModelDetails::called).orElse(model.value()));
    }

    private static ObjectNode about(RegistryState state, ModelName model, VersionId version) {
        return about(state, model).put("version",
                state.get(Table.VERSION_DETAILS, Table.key(model, version))
                        .map(details -> Long.toString(details.number())).orElse(version.value()));
    }

    /** Invented news with every field of its kind. */
    static MlflowNews example(String kind) {
        ObjectNode data = JSON.createObjectNode().put("name",
                kind.startsWith("prompt") ? "example_prompt" : "example_model");
        if (kind.contains("alias") ? kind.endsWith("created") : kind.contains("version")) {
            data.put("version", "1");
        }
        if (kind.contains("alias")) {
            return new MlflowNews(kind, data.put("alias", "example_alias"));
        }
        if (kind.contains("tag")) {
            data.put("key", "example_key");
            return new MlflowNews(kind, kind.endsWith("set") ? data.put("value", "example_value") : data);
        }
        if (kind.startsWith("model_version")) {
            data.put("source", "models:/123").put("run_id", "abcd1234abcd5678");
        } else if (kind.startsWith("prompt_version")) {
            data.put("template", "Hello {{name}}!");
        }
        String entity = kind.substring(0, kind.indexOf('.'));
        return created(entity, data, "An example " + entity.replace('_', ' '),
                Map.of("example_key", "example_value"));
    }

    WebhookMessages.Letter letter(String id, Instant at) {
        String[] parts = kind.split("\\.", 2);
        ObjectNode body = JSON.createObjectNode().put("entity", parts[0]).put("action", parts[1])
                .put("timestamp", TIME.format(at)).set("data", data);
        return new WebhookMessages.Letter(id, "application/json", body.toString().getBytes(StandardCharsets.UTF_8));
    }
}
