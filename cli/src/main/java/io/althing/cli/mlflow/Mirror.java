package io.althing.cli.mlflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.rules.catalog.GovernedAlias;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Texts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Brings one registry's models to another. The destination is the only record of progress. Nothing is deleted but what an earlier pass of this
 * mirror saw at the source. One thread.
 */
final class Mirror {
    private static final String MODELS = "registered-models/";
    private static final String VERSIONS = "model-versions/";
    private static final String STAGE = "current_stage";
    private static final List<String> TIMES = List.of("creation_timestamp", "last_updated_timestamp");
    /** Each try of a refused version copies its files again. */
    private static final int PASSES_BETWEEN_TRIES = 60;
    private static final List<String> OWN_TAGS = List.of(Registered.FROM, Registered.CREATED, Registered.PASSED,
            Registered.QUARANTINE);

    private final VersionCopy copy;
    private final String source;
    private final String destination;
    private final boolean dryRun;
    private final Map<String, Registered> seen = new TreeMap<>();
    /** The problems of each model, when it was last tried. */
    private final Map<String, List<String>> unfinished = new HashMap<>();
    /** All that the source had since a model was last copied without a problem. What it lacks of that now is to be deleted. */
    private final Map<String, Registered> had = new HashMap<>();
    private long passes;
    private final List<String> problems = new ArrayList<>();
    private int models;
    private int versions;
    private int withFiles;
    private int changes;

    /**
     * What a pass added, or would add.
     *
     * @param changes of descriptions, tags, stages and aliases, and deletions
     */
    record Result(int models, int versions, int withFiles, int changes, List<String> problems) {
        boolean nothing() {
            return models + versions + changes == 0;
        }
    }

    /** Source and destination are the registries' names in the tag {@link Registered#FROM}. */
    Mirror(VersionCopy copy, String source, String destination, boolean dryRun) {
        this.copy = copy;
        this.source = source;
        this.destination = destination;
        this.dryRun = dryRun;
    }

    Result pass() {
        models = 0;
        versions = 0;
        withFiles = 0;
        changes = 0;
        problems.clear();
        passes++;
        SortedSet<String> names = Registered.names(copy.from());
        names.addAll(seen.keySet());
        if (passes == 1) {
            warnOfOthers("models", Registered.all(copy.to())
                    .filter(model -> !copy.importing() || source.equals(Registered.tags(model).get(Registered.FROM)))
                    .map(model -> model.path("name").asText()).filter(name -> !names.contains(name)));
        }
        Map<String, Registered> ensembles = new TreeMap<>();
        for (String name : names) {
            attempt(name, () -> Registered.read(copy.from(), name).ifPresentOrElse(now -> {
                if (now.hasComponents()) {
                    ensembles.put(name, now);
                } else {
                    model(name, now);
                }
            }, () -> vanished(name)));
        }
        ensembles.forEach((name, now) -> attempt(name, () -> model(name, now)));
        return new Result(models, versions, withFiles, changes, List.copyOf(problems));
    }

    /** A refusal is noted, and the pass goes on. False if another try may succeed. */
    private boolean attempt(String subject, Runnable work) {
        try {
            work.run();
            return true;
        } catch (UserError e) {
            if (e.exitCode() != ExitCode.REFUSED) {
                throw e;
            }
            problems.add(subject + ": " + e.text());
            return e instanceof LeftOut;
        }
    }

    /** A source that has lost its data looks the same, so a person decides. */
    private void vanished(String name) {
        had.remove(name);
        if (seen.remove(name) != null) {
            problems.add(name + ": deleted or renamed at the source; to delete the copy: althing model delete "
                    + ModelName.of(name));
        }
    }

    private void model(String name, Registered now) {
        if (now.equals(seen.get(name)) && (!unfinished.containsKey(name) || passes % PASSES_BETWEEN_TRIES != 0)) {
            problems.addAll(unfinished.getOrDefault(name, List.of()));
            return;
        }
        if (differs(TIMES.getFirst(), seen.getOrDefault(name, now).model(), now.model())) {
            throw anotherModel();
        }
        int known = problems.size();
        int done = models + versions + changes;
        Registered there = Registered.read(copy.to(), name).orElseGet(() -> created(now.model()));
        if (!there.isFrom(source) && !now.isFrom(destination)) {
            throw new UserError(ExitCode.REFUSED,
                    "the destination has another model of this name. Rename one, or to join them give that one the tag "
                            + Registered.FROM + "=" + source);
        }
        if (!there.isCopyOf(now, source) && !now.isCopyOf(there, destination)) {
            throw anotherModel();
        }
        Registered before = had.merge(name, now, Registered::and);
        describe(MODELS, before.model(), now.model(), there.model());
        Set<Long> copied = versions(name, before, now, there);
        aliases(name, before, now, there, copied);
        warnOfOthers(name, before, there);
        // a base can go only after its micro-versions
        before.versions().reversed().forEach((number, version) -> attempt(name + " " + number, () -> {
            // a page of MLflow's search leaves a version out if another is deleted meanwhile
            if (!now.versions().containsKey(number) && there.versions().containsKey(number)
                    && Registered.same(version, there.versions().get(number))
                    && copy.from().find(VERSIONS + "get?name=" + Server.encoded(name) + "&version=" + number)
                            .isEmpty()) {
                change("DELETE", VERSIONS + "delete", key(version));
            }
        }));
        if (there.isCopyOf(now, source) && (models + versions + changes > done
                || !now.model().path(TIMES.getFirst()).equals(there.model().path(TIMES.getFirst())))) {
            backdate(now.model());
        }
        seen.put(name, now);
        unfinished.remove(name);
        if (problems.size() > known) {
            unfinished.put(name, List.copyOf(problems.subList(known, problems.size())));
        } else {
            had.put(name, now);
        }
    }

    private static LeftOut anotherModel() {
        return new LeftOut("the source has another model of this name now; rename one of the two, and start again");
    }

    private Registered created(JsonNode model) {
        ObjectNode request = described(model);
        request.withArray("tags").addObject().put("key", Registered.FROM).put("value", source);
        request.withArray("tags").addObject().put("key", Registered.CREATED).put("value",
                model.path(TIMES.getFirst()).asText());
        if (!dryRun) {
            copy.create("registered-models", request);
        }
        models++;
        return new Registered(request, Collections.emptySortedMap());
    }

    /** Gives the numbers under which the destination has the source's versions. */
    private Set<Long> versions(String name, Registered before, Registered now, Registered there) {
        long missing = now.versions().keySet().stream().filter(number -> !there.versions().containsKey(number)).count();
        if (missing > 0 && !unfinished.containsKey(name)) {
            copy.progress().accept(name + ": " + missing + " of " + now.versions().size() + " versions to copy");
        }
        Set<Long> copied = new HashSet<>();
        List<Map.Entry<JsonNode, JsonNode>> leaving = new ArrayList<>();
        for (Map.Entry<Long, JsonNode> each : now.versions().entrySet()) {
            long number = each.getKey();
            boolean settled = attempt(name + " " + number, () -> {
                JsonNode version = each.getValue();
                JsonNode present = Optional.ofNullable(there.versions().get(number))
                        .orElseGet(() -> created(version, now, there));
                if (!Registered.same(version, present)) {
                    throw new UserError(ExitCode.REFUSED, "the destination has another version under this number");
                }
                copied.add(number);
                if (inUse(present) && differs(STAGE, version, present)) {
                    leaving.add(Map.entry(version, present));
                } else {
                    update(before.versions().getOrDefault(number, JsonNodes.object()), version, present);
                }
            });
            if (!settled && !copy.importing() && !copied.contains(number) && !there.versions().containsKey(number)) {
                problems.add(name + ": later versions wait, since the destination cannot go back to number " + number);
                break;
            }
        }
        // readers find the former version in a stage until its successor is there
        leaving.sort(Comparator.comparing(pair -> !pair.getKey().path(STAGE).asText().equals("Production")));
        leaving.forEach(pair -> {
            long number = pair.getKey().path("version").asLong();
            List<Long> successors = now.versions().entrySet().stream()
                    .filter(each -> !differs(STAGE, each.getValue(), pair.getValue())).map(Map.Entry::getKey).toList();
            if (!pair.getKey().path(STAGE).asText().equals("Production") && !successors.isEmpty()
                    && !copied.contains(successors.getLast())) {
                problems.add(name + " " + number + ": it stays in " + pair.getValue().path(STAGE).asText()
                        + " until version " + successors.getLast() + " is copied");
                return;
            }
            attempt(name + " " + number, () -> update(before.versions().getOrDefault(number, JsonNodes.object()),
                    pair.getKey(), pair.getValue()));
        });
        return copied;
    }

    /** The source may have deleted them while nothing followed it. */
    private void warnOfOthers(String name, Registered before, Registered there) {
        Stream<String> ofVersions = there.versions().entrySet().stream().flatMap(each -> Optional
                .ofNullable(before.versions().get(each.getKey()))
                .map(known -> otherTags(known, each.getValue()).map(tag -> tag + " of version " + each.getKey()))
                .orElseGet(() -> Stream.of("version " + each.getKey()
                        + (inUse(each.getValue()) ? " in " + each.getValue().path(STAGE).asText() : ""))));
        Stream<String> aliases = there.aliases().keySet().stream().filter(alias -> !before.aliases().containsKey(alias))
                .map(alias -> "alias " + alias);
        warnOfOthers("of " + name,
                Stream.of(ofVersions, aliases, otherTags(before.model(), there.model())).flatMap(each -> each));
    }

    private void warnOfOthers(String which, Stream<String> items) {
        String others = items.collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            copy.progress().accept("warning: only the destination has these " + which + ": " + others
                    + ". Delete what clients are not to load");
        }
    }

    private static Stream<String> otherTags(JsonNode known, JsonNode there) {
        return tags(there).keySet().stream().filter(Predicate.not(tags(known)::containsKey)).map(key -> "tag " + key);
    }

    private static boolean inUse(JsonNode version) {
        return List.of("Staging", "Production").contains(version.path(STAGE).asText());
    }

    private JsonNode created(JsonNode version, Registered now, Registered there) {
        if (!copy.importing() && !there.versions().tailMap(version.path("version").asLong()).isEmpty()) {
            throw VersionCopy.passed();
        }
        JsonNode created = version;
        if (!dryRun) {
            // an export that was broken off in a gap has left such a version
            there.versions().entrySet().stream()
                    .filter(other -> !copy.importing() && !now.versions().containsKey(other.getKey())
                            && Registered.isExportOf(other.getValue(), version))
                    .forEach(other -> change("DELETE", VERSIONS + "delete", key(other.getValue())));
            ObjectNode request = described(version);
            Stream.of("run_id", "run_link").filter(field -> !version.path(field).asText("").isEmpty())
                    .forEach(field -> request.set(field, version.get(field)));
            Map.Entry<JsonNode, Boolean> made = copy.create(version, request);
            created = made.getKey();
            withFiles += made.getValue() ? 1 : 0;
        }
        if (++versions % 100 == 0 && !dryRun) {
            copy.progress().accept(versions + " versions copied");
        }
        return created;
    }

    private void update(JsonNode before, JsonNode version, JsonNode present) {
        int done = changes;
        describe(VERSIONS, before, version, present);
        if (differs(STAGE, version, present)) {
            change("POST", VERSIONS + "transition-stage",
                    key(version).put("stage", version.path(STAGE).asText()));
        }
        if (!Registered.isExportOf(version, present)
                && (changes > done || differs(TIMES.getFirst(), version, present))) {
            backdate(version);
        }
    }

    private static boolean differs(String field, JsonNode one, JsonNode other) {
        return !one.path(field).asText("").equals(other.path(field).asText(""));
    }

    private void describe(String noun, JsonNode before, JsonNode now, JsonNode there) {
        String subject = subject(now);
        // an export leaves the server a description of which the import has the beginning
        if (!beginning(now).equals(beginning(there))) {
            attempt(subject, () -> change("PATCH", noun + "update",
                    key(now).put("description", description(now))));
        }
        follow(tags(before), tags(now), tags(there),
                (tag, value) -> attempt(subject,
                        () -> change("POST", noun + "set-tag", key(now).put("key", tag).put("value", value))),
                tag -> attempt(subject, () -> change("DELETE", noun + "delete-tag", key(now).put("key", tag))));
    }

    /** A copy starts no rollout, so it leaves a governed alias alone. */
    private void aliases(String name, Registered before, Registered now, Registered there, Set<Long> copied) {
        Predicate<String> free = alias -> !copy.importing()
                || Stream.of(now, there).noneMatch(side -> alias.equals(tags(side.model()).get(GovernedAlias.TAG)));
        follow(before.aliases(), now.aliases(), there.aliases(), (alias, version) -> attempt(name + "@" + alias, () -> {
            if (!free.test(alias) || !copied.contains(Long.valueOf(version))) {
                throw new UserError(ExitCode.REFUSED,
                        free.test(alias)
                                ? "its version " + version + " was not copied"
                                : "it is governed; roll version " + version + " out to move it");
            }
            change("POST", MODELS + "alias", key(now.model()).put("alias", alias).put("version", version));
        }), alias -> attempt(name + "@" + alias,
                () -> change("DELETE", MODELS + "alias", key(now.model()).put("alias", alias))));
    }

    private static void follow(Map<String, String> before, Map<String, String> now, Map<String, String> there,
            BiConsumer<String, String> set, Consumer<String> delete) {
        now.entrySet().stream().filter(each -> !each.getValue().equals(there.get(each.getKey())))
                .forEach(each -> set.accept(each.getKey(), each.getValue()));
        before.keySet().stream().filter(key -> !now.containsKey(key) && there.containsKey(key)).forEach(delete);
    }

    private void change(String method, String path, ObjectNode request) {
        if (!dryRun) {
            copy.to().write(method, path, request);
        }
        changes++;
    }

    private void backdate(JsonNode item) {
        if (copy.importing() && !dryRun) {
            ObjectNode request = key(item);
            TIMES.forEach(time -> request.put(time, item.path(time).asLong()));
            copy.to().write("POST", "althing/backdate", request);
        }
    }

    /** The fields that name a model or version. */
    static ObjectNode key(JsonNode item) {
        ObjectNode key = JsonNodes.object().put("name", item.path("name").asText());
        return item.has("version") ? key.put("version", item.path("version").asText()) : key;
    }

    private static String subject(JsonNode item) {
        return (item.path("name").asText() + " " + item.path("version").asText()).strip();
    }

    /** As much of the description as Althing keeps. */
    private static String beginning(JsonNode item) {
        String text = item.path("description").asText("");
        return text.substring(0, text.offsetByCodePoints(0, Math.min(CatalogCommand.TEXT, Texts.length(text))));
    }

    private String description(JsonNode item) {
        String kept = beginning(item);
        if (kept.length() < item.path("description").asText("").length()) {
            copy.progress().accept(
                    "warning: " + subject(item) + ": the description is cut to " + CatalogCommand.TEXT + " characters");
        }
        return kept;
    }

    private ObjectNode described(JsonNode item) {
        ObjectNode request = JsonNodes.object().put("name", item.path("name").asText()).put("description",
                description(item));
        Map<String, String> tags = tags(item);
        Optional.ofNullable(Registered.tags(item).get(Registered.QUARANTINE))
                .ifPresent(why -> tags.put(Registered.QUARANTINE, why));
        tags.forEach((key, value) -> request.withArray("tags").addObject().put("key", key).put("value", value));
        return request;
    }

    private static Map<String, String> tags(JsonNode item) {
        Map<String, String> tags = Registered.tags(item);
        OWN_TAGS.forEach(tags::remove);
        return tags;
    }
}
