package io.althing.console.action;

import io.althing.console.layout.PageLayout;
import io.althing.registry.CanaryShare;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the buttons that roll a model back do for the reader.
 *
 * @param regions those of the cluster to which the reader's roles are limited; empty for all
 * @param main the model of which this one is a segment
 * @param segments whether it has any
 * @param served the stable versions and canaries of all regions
 * @param effects what a rollback of each of them would do now, and one that names no version
 * @param bases  of the micro-versions that are stable somewhere
 * @param onStop what else a stop would end now
 */
public record RollbackButtons(boolean allowed, List<Region> regions, Optional<ModelName> main, boolean segments,
        List<VersionId> served,
        Map<Optional<VersionId>, Effect> effects, List<VersionId> bases, Effect onStop, Emergency emergency) {
    public RollbackButtons {
        regions = List.copyOf(regions);
        served = List.copyOf(served);
        effects = Map.copyOf(effects);
        bases = List.copyOf(bases);
    }

    /**
     * What "Emergency rollback" is about.
     *
     * @param version the newest that users got, or else the only one that is served; empty if the reader has to choose
     * @param choice whether its dialog offers the button of each served version
     */
    public record Emergency(Optional<VersionId> version, Effect effect, boolean choice) {
        /** @param targets of the reader's regions */
        private static Emergency of(Preview preview, ModelName model, List<ServingTarget> targets,
                Map<Optional<VersionId>, Effect> effects) {
            Effect unnamed = effects.getOrDefault(Optional.<VersionId>empty(), Effect.of(""));
            List<VersionId> served = RollbackButtons.served(targets);
            Optional<Rejection.Unmoved> unclear = unnamed.unmoved().filter(why -> why.stop().isEmpty());
            if (unclear.isPresent() && served.size() == 1) {
                Optional<VersionId> only = Optional.of(served.getFirst());
                Effect effect = effects.getOrDefault(only, unnamed);
                return new Emergency(
                        only, effect.and((effect.refused() ? "." : "") + " Note that " + unclear.get().facts() + "."
                                + unnamed.unquarantined().map(left -> " " + preview.toQuarantine(model, left))
                                        .orElse("")),
                        false);
            }
            boolean canary = targets.stream().anyMatch(target -> target.canary().isPresent());
            return new Emergency(unnamed.move().map(Effect.Move::version), unnamed, unnamed.move()
                    .map(move -> !served.contains(move.version())).orElse(unnamed.stop().isEmpty() || canary));
        }
    }

    private static List<VersionId> served(List<ServingTarget> targets) {
        return targets.stream().flatMap(target -> Stream.concat(target.stable().stream(),
                target.canary().map(CanaryShare::version).stream())).distinct().toList();
    }

    public boolean stopped() {
        return served.isEmpty();
    }

    /** Those for which the effects are known. */
    public Stream<VersionId> versions() {
        return effects.keySet().stream().flatMap(Optional::stream);
    }

    public String servedNames() {
        return served.stream().map(VersionId::value).collect(Collectors.joining(", "));
    }

    public static RollbackButtons of(RegistryState state, ModelName model, PageLayout layout) {
        Optional<Actor.Limits> limits = layout.actor().limits();
        List<Region> named = limits.map(Actor.Limits::regions).orElse(List.of());
        // a token outlives a region, and a rollback that names a removed one is refused
        List<Region> present = named.stream().filter(region -> state.get(Table.REGIONS, region.value()).isPresent())
                .toList();
        List<ServingTarget> targets = state.all(Table.TARGETS, model + "/");
        List<VersionId> served = served(targets);
        var preview = new Preview(state, layout.actor());
        Effect unnamed = served.isEmpty() && !preview.takesBack(model, present)
                ? Effect.refused("no region is to serve this model."
                        + (targets.isEmpty() || !named.isEmpty() ? "" : howToName(state, model, targets)),
                        Optional.empty())
                : preview.rollback(model, Optional.empty(), present);
        Map<Optional<VersionId>, Effect> effects = new HashMap<>(Map.of(Optional.empty(), unnamed));
        Stream.of(served.stream(), targets.stream().flatMap(target -> Targets.lingering(state, target).stream()),
                unnamed.unquarantined().stream()).flatMap(each -> each).distinct()
                .forEach(version -> effects.put(Optional.of(version),
                        preview.rollback(model, Optional.of(version), present).and(
                                preview.wayBack(model, served, version, present) + beyond(present, targets, version))));
        List<VersionId> bases = targets.stream().flatMap(target -> target.stable().stream())
                .flatMap(version -> state.get(Table.VERSIONS, Table.key(model, version))
                        .flatMap(row -> row.lineage().base()).stream())
                .toList();
        return new RollbackButtons(
                layout.has(Actor.Role.OPERATOR)
                        && limits.stream()
                                .allMatch(own -> own.include(model) && own.include(Segment.mainModel(state, model)))
                        && (named.isEmpty() || !present.isEmpty()),
                present, Segment.heldBy(state, model).map(Segment::model),
                !Segment.of(state, model).isEmpty(), served, effects, bases, preview.stop(model, present),
                Emergency.of(preview, model, Targets.in(targets, present), effects));
    }

    private static String howToName(RegistryState state, ModelName model, List<ServingTarget> targets) {
        // the targets of a deleted model stay under its name
        if (state.range(Table.VERSIONS, model + "/", Optional.empty(), 1).isEmpty()) {
            return "";
        }
        return targets.stream().allMatch(target -> Targets.lingering(state, target).isEmpty())
                ? " To name a version, press \"Quarantine\" beside it, unless it is quarantined already."
                : " To name a version that a region may still serve, press \"Roll back\" beside it.";
    }

    /** Who can take the version from the regions outside the reader's roles; empty if none has it. */
    private static String beyond(List<Region> own, List<ServingTarget> targets, VersionId version) {
        String others = targets.stream().filter(target -> target.names(version) && !own.contains(target.region()))
                .map(target -> target.region().value()).collect(Collectors.joining(", "));
        return own.isEmpty() || others.isEmpty()
                ? ""
                : " (A rollback of " + version + " in " + others + " needs the role operator there.)";
    }

    /** A copy for one region, which knows no effects of rollbacks yet. */
    RollbackButtons only(Preview preview, ModelName model, Region region) {
        return new RollbackButtons(allowed, List.of(region), main, segments, served, Map.of(), bases,
                preview.stop(model, List.of(region)), emergency);
    }

    /** A copy that also knows what a rollback of this version would do, if no region serves it. */
    public RollbackButtons with(Preview preview, ModelName model, VersionId version) {
        Map<Optional<VersionId>, Effect> more = new HashMap<>(effects);
        more.computeIfAbsent(Optional.of(version),
                named -> preview.rollback(model, named, regions).and(preview.wayBack(model, served, version, regions)));
        return new RollbackButtons(allowed, regions, main, segments, served, more, bases, onStop, emergency);
    }

    /** What a rollback of the newest version is asked for with. */
    public String body() {
        return json(Stream.empty());
    }

    /** What a rollback of the version is asked for with. */
    public String body(VersionId version) {
        return json(Stream.of("\"version\":\"" + version + "\""));
    }

    private String json(Stream<String> fields) {
        Stream<String> where = regions.isEmpty()
                ? Stream.empty()
                : Stream.of("\"regions\":[\"" + names("\",\"") + "\"]");
        return Stream.concat(fields, where).collect(Collectors.joining(",", "{", "}"));
    }

    /** What a person is told who has pressed "Emergency rollback". */
    public String words() {
        Effect effect = emergency.effect();
        String goals = effect.move().stream().flatMap(move -> move.goals().stream()).map(VersionId::value)
                .collect(Collectors.joining(" or "));
        return emergency.version().filter(served::contains)
                .map(version -> version + " is served. "
                        + (effect.refused() ? "" : "Roll it back" + (goals.isEmpty() ? "" : " to " + goals) + "? "))
                .orElse("")
                + takenBack(emergency.version().map(VersionId::value)
                        .orElse("The newest version that this model's users got"), effect)
                + ofSegments() + effect.words();
    }

    /** For the dialog of "Emergency rollback", as JSON: the version that it means, and the buttons that it offers besides. */
    public String offers() {
        JsonObject offers = offers(emergency.effect()).put("choose", emergency.choice()).put("served",
                served.stream().map(VersionId::value).toList());
        emergency.effect().move().ifPresent(move -> offers.put("means", move.version().value()));
        effects.getOrDefault(Optional.<VersionId>empty(), Effect.of("")).unquarantined()
                .ifPresent(version -> offers.put("quarantine", version.value()));
        return offers.encode();
    }

    /** The same for the rollback of this version. */
    public String offers(VersionId version) {
        return offers(effects.getOrDefault(Optional.of(version), Effect.of(""))).encode();
    }

    private static JsonObject offers(Effect effect) {
        var offers = new JsonObject();
        effect.stop().ifPresent(regions -> offers.put("stop", regions.stream().map(Region::value).toList()));
        return offers;
    }

    /** What a person is told who is about to roll the version back. */
    public String words(VersionId version) {
        Effect effect = effects.getOrDefault(Optional.of(version), Effect.of(" As of now, no region is to serve it."));
        return takenBack(version.value(), effect)
                + ofSegments()
                + (bases.contains(version)
                        ? " Regions keep its micro-versions; roll those back on the model's page."
                        : "")
                + effect.words();
    }

    /** Like {@link #words(VersionId)}, and names what regions serve, unless the version is among that. */
    public String wordsElsewhere(VersionId version) {
        return stopped() || served.contains(version)
                ? words(version)
                : words(version).replaceFirst("\\.?$", ".") + " To roll back what is served (" + servedNames()
                        + "), open the model's page.";
    }

    /** What a person is told who is about to roll back a version that no region serves. */
    public String quarantineWords(VersionId version) {
        return "No rollback will return to " + version + ", and a new rollout of it"
                + " must say \"Despite its quarantine\". If one was requested or it is served by now, it is rolled back."
                + (segments ? ofSegments() : "") + effects.getOrDefault(Optional.of(version), Effect.of("")).words();
    }

    /** What a person whose roles are limited to regions is told in place of the button "Quarantine". */
    public String withoutQuarantine(ModelName model, VersionId version) {
        Effect effect = effects.getOrDefault(Optional.of(version), Effect.refused("", Optional.empty()));
        return "A quarantine needs the role operator in all regions." + (allowed && !effect.refused()
                ? " To keep your regions from returning to " + version + ": althing rollback " + model + " " + version
                        + " --regions " + names(",") + " --reason TEXT. That closes a way back"
                        + (served.isEmpty()
                                ? "."
                                : ", and does not roll back what " + model + " serves (" + servedNames() + ").")
                        + (segments ? ofSegments() : "")
                        + effect.words()
                : "");
    }

    /** What a person is told who is about to lift the version's quarantine. */
    public String liftWords(VersionId version) {
        return version + " may be rolled out again" + main
                .map(model -> ", unless " + model + " has its files in quarantine: lift that there, too.").orElse(".")
                + " In a region that has served it, a later rollback may give it to all users without a rollout, also in place of an older version.";
    }

    /** What a person is told who is about to stop serving the model. */
    public String stopWords() {
        return "No version of this model is served any more in " + (regions.isEmpty() ? "any region" : names(", "))
                + main.map(model -> ", and its users return to their next segment or to " + model)
                        .orElse(", and requests for it fail")
                + (segments ? ". Its segments are stopped too" : "")
                + ". Its open rollouts end there, and only a new one serves it again."
                + (onStop.quarantines() ? "" : " A stop is not a quarantine.")
                + onStop.words();
    }

    private String ofSegments() {
        return main.map(model -> " Without an earlier version, users return to their next segment or to " + model + ".")
                .orElse(segments ? " Segments with the same files are rolled back too." : "");
    }

    private String takenBack(String what, Effect effect) {
        String where = effect.keeps() ? " where another good version can serve" : "";
        String verb = effect.refused() ? " would be taken back" : " is taken back";
        if (!regions.isEmpty()) {
            return what + verb + " at once" + where + ", but only in " + names(", ")
                    + (effect.quarantines() ? "." : ". This quarantines nothing.");
        }
        return what + verb + (where.isEmpty() ? " from all users at once" : " only" + where + ",")
                + " and quarantined.";
    }

    private String names(String between) {
        return regions.stream().map(Region::value).collect(Collectors.joining(between));
    }
}
