package io.althing.artifacts;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** What an audit entry tells of that a node may have to fetch or confirm. */
sealed interface Mention {
    record OfVersion(ModelName model, VersionId version) implements Mention {}

    /** All versions of a renamed model. */
    record OfModel(ModelName model) implements Mention {}

    record OfFile(String path, Sha256 digest) implements Mention {}

    static Stream<Mention> in(byte[] entry, Region region) {
        String text = new String(entry, StandardCharsets.ISO_8859_1);
        boolean worthParsing = (text.contains("version-registered") && text.contains("\"artifacts\":[{"))
                || Stream.of("artifacts-forgotten", "alias-moved", "stage-declared", "-renamed", "file-stored")
                        .anyMatch(text::contains);
        return worthParsing && CanonicalJson.parse(entry) instanceof Json.JObject object
                && object.fields().get("events") instanceof Json.JArray events
                        ? events.items().stream().flatMap(event -> of(event, region))
                        : Stream.empty();
    }

    private static Stream<Mention> of(Json event, Region region) {
        return switch (text(event, "type")) {
            case "version-registered", "alias-moved", "stage-declared" -> version(event, "version");
            // a node reports a loss for its whole region; until another one that has the files corrects that, nothing guards its copy
            case "artifacts-forgotten" ->
                text(event, "region").equals(region.value()) ? version(event, "version") : Stream.empty();
            case "version-renamed" -> version(event, "to");
            case "model-renamed" -> Stream.of(new OfModel(new ModelName(text(event, "to"))));
            case "file-stored" -> Stream.of(new OfFile(text(event, "path"), new Sha256(text(event, "digest"))));
            default -> Stream.empty();
        };
    }

    private static Stream<Mention> version(Json event, String field) {
        return Stream.of(new OfVersion(new ModelName(text(event, "model")), new VersionId(text(event, field))));
    }

    private static String text(Json event, String field) {
        return event instanceof Json.JObject object && object.fields().get(field) instanceof Json.JString text
                ? text.value()
                : "";
    }
}
