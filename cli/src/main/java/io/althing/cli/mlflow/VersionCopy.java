package io.althing.cli.mlflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.catalog.Prompts;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.registry.catalog.PromptTags;
import io.althing.registry.rules.catalog.VersionNumbers;
import io.althing.registry.values.ModelName;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates a version at another server under the same number, with its files if its server's artifact proxy has them. */
record VersionCopy(Server from, Server to, boolean importing, Consumer<String> progress) {
    private static final String EXPERIMENT = "althing-export";
    /** Regions may still be fetching the files of a younger version. */
    private static final Duration COPYING = Duration.ofMinutes(10);
    private static final int MOST_FILES = 400;
    private static final long LARGE = 16 << 20;
    private static final Pattern LOGGED = Pattern.compile("(?<=/)m-[0-9a-f]{32}(?=/|$)");
    private static final Pattern RUN = Pattern.compile("runs:/+([^/]+)(.*)");

    /**
     * @param request the version's fields for {@code model-versions/create}, without a source
     * @return the new version, and whether it has the files
     */
    Map.Entry<JsonNode, Boolean> create(JsonNode version, ObjectNode request) {
        String name = version.path("name").asText();
        long number = version.path("version").asLong();
        String location = Prompts.marked(Registered.tags(version))
                ? version.path("source").asText()
                : location(name, number, Instant.ofEpochMilli(version.path("creation_timestamp").asLong()));
        if (!importing) {
            return exported(version, request, location);
        }
        // the registry takes no time from the future, and the next run would not know the copy
        if (version.path("creation_timestamp").asLong() > Instant.now().toEpochMilli()) {
            dated(request, version);
        }
        String folder = "althing-copies/" + ModelName.of(name) + "/" + number + "-"
                + version.path("creation_timestamp").asLong();
        Optional<String> copied = proxied(location).flatMap(path -> copy(path, folder));
        try {
            return Map.entry(post(request.put("source", version.path("source").asText())
                    .put("althing_files", copied.map(to::address).orElse(location))
                    .put("althing_number", number)), copied.isPresent());
        } finally {
            copied.ifPresent(path -> to.delete(folder));
        }
    }

    /** MLflow's server takes files as a source only within a run or a logged model. The latter leaves the version its own run. */
    private Map.Entry<JsonNode, Boolean> exported(JsonNode version, ObjectNode request, String location) {
        if (to.find("registered-models/get?name=" + Server.encoded(version.path("name").asText()))
                .map(model -> Registered.tags(model.path("registered_model")).get(Registered.PASSED))
                .filter(last -> last.matches("[0-9]{1,18}"))
                .filter(last -> Long.parseLong(last) >= version.path("version").asLong()).isPresent()) {
            throw passed();
        }
        dated(request.put("source", location), version);
        Optional<String> inPath = LOGGED.matcher(location).results().map(MatchResult::group).findFirst();
        Optional<String> known = inPath.or(() -> Optional.of(version.path("model_id").asText("")))
                .filter(id -> id.matches("m-\\w+") && to.find("logged-models/" + id).isPresent());
        known.ifPresent(id -> request.put("model_id", id));
        if (location.startsWith("models:/m-")) {
            request.put("model_id", location.substring("models:/".length()));
        }
        // the server keeps a deleted logged model's files, but takes them as no source
        var within = new VersionCopy(to, to, true, progress);
        VersionCopy holder = inPath.isPresent() && known.isEmpty()
                && within.proxied(location).filter(path -> !to.files(path).isEmpty()).isPresent() ? within : this;
        Optional<String> files = holder.proxied(location);
        if (files.isPresent()) {
            JsonNode logged = to.write("POST", "logged-models", JsonNodes.object().put("experiment_id", experiment()))
                    .at("/model/info");
            String id = logged.path("model_id").asText();
            String place = logged.path("artifact_uri").asText();
            String copied = holder
                    .copy(files.get(), within.proxied(place).orElseThrow(() -> new UserError(ExitCode.REFUSED,
                            to.base() + " keeps the experiment " + EXPERIMENT + " at " + place
                                    + ", not behind its artifact proxy")))
                    .orElseThrow(() -> new UserError(ExitCode.REFUSED, "its files are gone"));
            to.write("PATCH", "logged-models/" + id,
                    JsonNodes.object().put("model_id", id).put("status", "LOGGED_MODEL_READY"));
            request.put("source", "mlflow-artifacts:/" + copied).put("model_id", id);
        }
        return Map.entry(numbered(request, version.path("version").asLong()), files.isPresent());
    }

    private static void dated(ObjectNode request, JsonNode version) {
        request.withArray("tags").addObject().put("key", Registered.CREATED).put("value",
                version.path("creation_timestamp").asText());
    }

    static LeftOut passed() {
        return new LeftOut(
                "the destination has passed this number; to export the version, copy it to a new one with copy_model_version");
    }

    private String experiment() {
        return to.find("experiments/get-by-name?experiment_name=" + EXPERIMENT).map(found -> found.path("experiment"))
                .orElseGet(this::newExperiment).path("experiment_id").asText();
    }

    /** A server with workspaces chooses the location itself. */
    private JsonNode newExperiment() {
        ObjectNode request = JsonNodes.object().put("name", EXPERIMENT);
        try {
            return to.write("POST", "experiments/create",
                    request.deepCopy().put("artifact_location", "mlflow-artifacts:/" + EXPERIMENT));
        } catch (UserError refused) {
            if (refused.exitCode() != ExitCode.REFUSED) {
                throw refused;
            }
            return to.write("POST", "experiments/create", request);
        }
    }

    private JsonNode post(ObjectNode request) {
        return create("model-versions", request).path("model_version");
    }

    /**
     * Creates a model or version. If Althing refuses it, the request loses the tags that only describe: they are set one by one afterwards,
     * so that an unfit one costs only itself.
     */
    JsonNode create(String noun, ObjectNode request) {
        try {
            return to.write("POST", noun + "/create", request);
        } catch (UserError refused) {
            if (!importing || refused.exitCode() != ExitCode.REFUSED) {
                throw refused;
            }
            request.withArray("tags").removeIf(tag -> !tag.path("key").asText().startsWith("althing.")
                    && !PromptTags.ALL.contains(tag.path("key").asText()));
            return to.write("POST", noun + "/create", request);
        }
    }

    /** MLflow's server chooses numbers itself, so a gap is made by versions that are deleted again. */
    private JsonNode numbered(ObjectNode request, long number) {
        while (true) {
            if (to.find(
                    "model-versions/get?name=" + Server.encoded(request.path("name").asText()) + "&version=" + number)
                    .isPresent()) {
                throw new UserError(ExitCode.USAGE,
                        "somebody else registers versions of " + request.path("name").asText() + " at " + to.base()
                                + ", perhaps another export; end that, and run this again");
            }
            JsonNode created = post(request);
            long given = created.path("version").asLong();
            if (given == number) {
                return created;
            }
            to.write("DELETE", "model-versions/delete", Mirror.key(created));
            if (given > number) {
                to.write("POST", "registered-models/set-tag",
                        JsonNodes.object().put("name", request.path("name").asText()).put("key", Registered.PASSED)
                                .put("value", Long.toString(given)));
                throw passed();
            }
            if (number - given > VersionNumbers.LONGEST_GAP) {
                throw new UserError(ExitCode.REFUSED,
                        to.base() + " has reached number " + given + ", and cannot give this one");
            }
        }
    }

    private String location(String name, long number, Instant created) {
        JsonNode found = from
                .find("model-versions/get-download-uri?name=" + Server.encoded(name) + "&version=" + number)
                .orElseThrow(() -> new UserError(ExitCode.REFUSED, "it was deleted meanwhile"));
        if (!importing && found.path("althing_unconfirmed").asBoolean()
                && created.plus(COPYING).isBefore(Instant.now())) {
            throw new LeftOut("no region keeps its files");
        }
        String location = found.path("artifact_uri").asText();
        Matcher run = RUN.matcher(location);
        return importing && run.matches()
                ? from.find("runs/get?run_id=" + Server.encoded(run.group(1)))
                        .map(known -> known.at("/run/info/artifact_uri").asText() + run.group(2))
                        .filter(resolved -> proxied(resolved)
                                .filter(path -> !from.files(path).isEmpty() || isFile(path)).isPresent())
                        .orElse(location)
                : location;
    }

    /** The path at the server's own artifact proxy. No other address is followed: whoever registers a version chooses it. */
    private Optional<String> proxied(String location) {
        String own = from.base() + Server.FILES + "/";
        return (location.startsWith(own)
                ? Optional.of(URLDecoder.decode(
                        location.substring(own.length()).replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"),
                        StandardCharsets.UTF_8))
                : Optional.of(location).filter(text -> importing && text.matches("mlflow-artifacts:(//)?/[^/].*"))
                        .map(text -> text.replaceFirst("[^/]*/+", "")))
                .map(path -> path.replaceFirst("/+$", ""));
    }

    /** Gives the copy's path; empty if the server has no files there any more. */
    private Optional<String> copy(String path, String folder) {
        var files = new TreeMap<String, Long>();
        list(path, "", files);
        try {
            Path temporary = Files.createTempFile("althing-", ".part");
            try {
                if (files.isEmpty()) {
                    return single(path, folder, temporary);
                }
                for (Map.Entry<String, Long> file : files.entrySet()) {
                    if (file.getValue() >= LARGE) {
                        progress.accept("copying " + path + file.getKey() + ", " + (file.getValue() >> 20) + " MiB");
                    }
                    if (!from.download(path + file.getKey(), temporary) || Files.size(temporary) < file.getValue()) {
                        throw new UserError(ExitCode.REFUSED, path + file.getKey() + " did not arrive whole");
                    }
                    to.upload(folder + file.getKey(), temporary);
                }
                return Optional.of(folder);
            } finally {
                Files.delete(temporary);
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.REFUSED, "the temporary directory cannot hold a file: " + e.getMessage(), e);
        }
    }

    /** The proxy lists nothing for a file and for a missing folder alike; only the parent's list tells them apart. */
    private boolean isFile(String path) {
        int slash = path.lastIndexOf('/');
        return from.files(path.substring(0, Math.max(0, slash))).valueStream()
                .anyMatch(file -> file.path("path").asText().equals(path.substring(slash + 1))
                        && !file.path("is_dir").asBoolean());
    }

    private Optional<String> single(String path, String folder, Path temporary) throws IOException {
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (!isFile(path) || !from.download(path, temporary)) {
            return Optional.empty();
        }
        to.upload(folder + "/" + name, temporary);
        return Optional.of(folder + "/" + name);
    }

    private void list(String root, String within, Map<String, Long> sizes) {
        for (JsonNode file : from.files(root + within)) {
            String name = file.path("path").asText();
            if (name.matches("(?s)\\.{0,2}|.*/.*") || within.length() > 1024 || sizes.size() >= MOST_FILES) {
                throw new UserError(ExitCode.REFUSED,
                        root + " has more than " + MOST_FILES + " files, or a path that cannot be stored");
            }
            if (file.path("is_dir").asBoolean()) {
                list(root, within + "/" + name, sizes);
            } else {
                sizes.put(within + "/" + name, file.path("file_size").asLong());
            }
        }
    }
}
