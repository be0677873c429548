package io.althing.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.RegionStatus;
import io.althing.answer.RolloutStatus;
import io.althing.answer.VersionStatus;
import io.althing.cli.view.Views;
import io.althing.client.Answers;
import io.althing.client.Answers.Decoded;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.files.GitWorkTree;
import io.althing.http.Ulids;
import io.althing.policy.PolicyFile;
import io.althing.policy.RequestedRollout;
import io.althing.registry.CanaryShare;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.Event;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The one rollout that a file of the kind {@code Rollout} starts. Its id follows from what the file asks for, so the same file never starts a
 * second one, whoever sends it and however often.
 *
 * @param after the rollout that it follows, where the file asks for the same as once before; else empty
 */
public record FileRollout(Path path, RequestedRollout asked, Blob file, String after) {

    private static final List<String> JOINS = List.of("region-added", "region-released", "region-returned");

    /** An item of the audit log's list. */
    private record Logged(Entry entry) {}

    private record Entry(List<Event> events) {}

    public FileRollout(Path path, RequestedRollout asked, Blob file) {
        this(path, asked, file, "");
    }

    /** @throws UserError if the file is faulty or asks for no rollout */
    static FileRollout read(Path path) {
        return switch (PolicyFile.read(path)) {
            case PolicyFile.Result.ForRollout rollout -> new FileRollout(path, rollout.rollout(), rollout.file());
            case PolicyFile.Result.Faulty faulty -> throw UserError.usage(faulty.text());
            case PolicyFile.Result.ForRegion region -> throw notOne(path);
            case PolicyFile.Result.ForAll all -> throw notOne(path);
        };
    }

    private static UserError notOne(Path path) {
        return UserError.usage(path + " is a policy; name a file of the kind Rollout");
    }

    private String id() {
        return Ulids.derived("rollout file\n" + asked.text() + (after.isEmpty() ? "" : "\nafter " + after));
    }

    private FileRollout following(String rollout) {
        return new FileRollout(path, asked, file, rollout);
    }

    /** The file's newest rollout; where the model had others since, the one that would follow them. */
    public FileRollout next(ApiClient client) {
        List<String> ids = rollouts(client).map(rollout -> rollout.id().value()).toList();
        if (!ids.contains(id()) || ids.get(0).equals(id())) {
            return this;
        }
        FileRollout newest = following(ids.get(1));
        return newest.id().equals(ids.get(0)) ? newest : following(ids.get(0));
    }

    /** Why the file may be left over: its version had a rollout, whoever started it, or one of its regions serves a younger version. */
    public Optional<String> outdated(ApiClient client) {
        return rolloutsOfVersion(client).findFirst()
                .map(rollout -> asked.version() + " had rollout " + rollout.value().id())
                .or(() -> registered(client, asked.version()).flatMap(own -> servedSince(client, own)));
    }

    private Optional<String> servedSince(ApiClient client, Instant time) {
        return targets(client).filter(target -> isFor(target.region()))
                .flatMap(target -> Stream
                        .concat(target.stable().stream(), target.canary().map(CanaryShare::version).stream())
                        .filter(version -> registered(client, version).filter(time::isBefore).isPresent())
                        .map(version -> target.region() + " serves " + version
                                + ", which was registered after " + asked.version()))
                .findFirst();
    }

    private boolean isFor(Region region) {
        return asked.regions().isEmpty() || asked.regions().contains(region);
    }

    private Stream<Decoded<Rollout>> rolloutsOfVersion(ApiClient client) {
        return listed(client).filter(rollout -> rollout.value().version().equals(asked.version()));
    }

    /** Whether the file says so, with a reason that no rollout of the version has had: the field may be left over from an earlier try. */
    public boolean overridesQuarantine(ApiClient client) {
        return asked.despiteQuarantine() && alike(client).findAny().isEmpty();
    }

    /**
     * The rollout that the file has started, also while its reason was broken into other lines. The name that the file had then is not recorded, so
     * any rollout with its version, reason and regions counts.
     */
    Optional<Decoded<Rollout>> startedInAnyLayout(ApiClient client) {
        return started(client)
                .or(() -> alike(client).map(rollout -> asked.because(rollout.value().reason())).distinct()
                        .flatMap(before -> new FileRollout(path, before, file).started(client).stream()).findFirst())
                .or(() -> alike(client).filter(rollout -> hasItsRegions(client, rollout.value())).findFirst());
    }

    /** The version's newest rollout, if it was for all of the file's regions, or for those that lacked the version. */
    Optional<Decoded<Rollout>> latestAttempt(ApiClient client) {
        return rolloutsOfVersion(client).findFirst().filter(rollout -> isServed(client, false)
                || (asked.regions().isEmpty()
                        ? hasItsRegions(client, rollout.value())
                        : rollout.value().scope().containsAll(asked.regions())));
    }

    /** No record says whether a rollout named its regions, so one that lacks only those that it may have had to leave out named none. */
    private boolean hasItsRegions(ApiClient client, Rollout rollout) {
        Set<Region> scope = Set.copyOf(rollout.scope());
        if (!asked.regions().isEmpty()) {
            return Set.copyOf(asked.regions()).equals(scope);
        }
        List<Region> lacking = regions(client).filter(region -> !scope.contains(region)).toList();
        return lacking.isEmpty() || joinedSince(client, rollout.requestedAt()).containsAll(lacking);
    }

    private static List<Region> joinedSince(ApiClient client, Instant time) {
        return JOINS.stream().flatMap(type -> events(client, type, "&since=" + time)).flatMap(event -> switch (event) {
            case Event.RegionAdded added -> Stream.of(added.region());
            case Event.RegionReleased released -> Stream.of(released.region());
            case Event.RegionReturned returned -> Stream.of(returned.region());
            default -> Stream.<Region>empty();
        }).toList();
    }

    /** Whether the file does not ask for the region now: it names none, and this one is on hold, absent or removed. */
    boolean spares(ApiClient client, Region region) {
        return asked.regions().isEmpty()
                && Answers.find(client, "/v1/regions/" + region + "?models=", RegionStatus.class)
                        .map(RegionStatus::idle).orElse(true);
    }

    /** A rollout that names no regions goes without those that are on hold or absent. */
    private boolean leavesOut(ApiClient client, Region region) {
        return asked.regions().isEmpty()
                && Answers.find(client, "/v1/regions/" + region + "?models=", RegionStatus.class)
                        .filter(RegionStatus::idle).isPresent();
    }

    /** The rollouts with the file's version and reason. */
    private Stream<Decoded<Rollout>> alike(ApiClient client) {
        return rolloutsOfVersion(client)
                .filter(rollout -> asked.because(rollout.value().reason()).gist().equals(asked.gist()));
    }

    /** What to say if a quarantine keeps the file from starting its rollout. */
    public String heldBy(String quarantine) {
        return "starts nothing, since " + asked.version() + " is quarantined now (" + quarantine
                + "); to start it all the same, give the file "
                + (asked.despiteQuarantine() ? "" : "`despiteQuarantine: true` and ") + "a new reason";
    }

    /** Those of the model, the newest first. */
    public Stream<Rollout> rollouts(ApiClient client) {
        return listed(client).map(Decoded::value);
    }

    private Stream<Decoded<Rollout>> listed(ApiClient client) {
        String path = "/v1/rollouts?consistency=linearizable&model=" + asked.model();
        return Answers.items(Listing.newestFirst(client, path, "requestedAt"))
                .map(item -> Answers.decoded(Rollout.class, item));
    }

    /** The regions in which a person has rolled the version back since then. Only the audit log tells of that once another rollout has followed. */
    public List<Region> rolledBackSince(ApiClient client, Instant time) {
        return eventsSince(client, "model-rolled-back", time)
                .flatMap(event -> event instanceof Event.ModelRolledBack back && back.version().equals(asked.version())
                        ? back.regions().stream()
                        : Stream.empty())
                .toList();
    }

    /** The events of the audit entries that speak of the model and have an event of this type. */
    public Stream<Event> eventsSince(ApiClient client, String type, Instant time) {
        return events(client, type, "&model=" + asked.model() + "&since=" + time);
    }

    private static Stream<Event> events(ApiClient client, String type, String filter) {
        String first = "/v1/audit/entries?consistency=linearizable&event=" + type + filter;
        List<Logged> entries = new ArrayList<>();
        Optional<String> next = Optional.of(first);
        while (next.isPresent()) {
            Optional<ApiResponse> page = client.send(ApiRequest.get(next.get())).found();
            page.ifPresent(answer -> entries.addAll(answer.items(Logged.class)));
            next = page.map(ApiResponse::json).flatMap(Listing::next).map(token -> first + "&pageToken=" + token);
        }
        return entries.stream().flatMap(logged -> logged.entry().events().stream());
    }

    /** The command that starts the same whatever was before. */
    public String command() {
        return "althing rollout start " + asked.model() + " " + asked.version() + (asked.regions().isEmpty()
                ? ""
                : " --regions " + String.join(",", asked.regions().stream().map(Region::value).toList()));
    }

    /** The rollout, if the file has started it. */
    public Optional<Decoded<Rollout>> started(ApiClient client) {
        return client.send(ApiRequest.get("/v1/rollouts/" + id())).found()
                .map(whole -> new Decoded<>(whole.as(RolloutStatus.class).rollout(), whole.json().get("rollout")));
    }

    /** Why the version is quarantined; empty if it is not. */
    public Optional<String> quarantine(ApiClient client) {
        return version(client, asked.version()).flatMap(VersionStatus::quarantine);
    }

    boolean isRegistered(ApiClient client) {
        return version(client, asked.version()).isPresent();
    }

    private Optional<VersionStatus> version(ApiClient client, VersionId version) {
        return Answers.find(client, "/v1/models/" + asked.model() + "/versions/" + version, VersionStatus.class);
    }

    /** The file's regions in which the model was stopped or had no way back, each with the index of the log at which that happened. */
    public Map<Region, Long> stopped(ApiClient client) {
        return stopped(client, target -> true);
    }

    /** Those of them that had not confirmed the stop when the version was registered: only for these may the file be older than the stop. */
    List<Region> stoppedSinceRegistration(ApiClient client) {
        return reached(client, stopped(client, target -> target.actual()
                .filter(actual -> actual.index() == target.index() && registeredAfter(client, actual.at())).isEmpty())
                .keySet());
    }

    private List<Region> reached(ApiClient client, Set<Region> regions) {
        return regions.stream().filter(region -> !leavesOut(client, region)).toList();
    }

    private boolean registeredAfter(ApiClient client, Instant time) {
        return registered(client, asked.version()).filter(time::isBefore).isPresent();
    }

    private Optional<Instant> registered(ApiClient client, VersionId version) {
        return version(client, version).map(found -> found.row().createdAt());
    }

    /** What each region is meant to serve of the model. */
    public Stream<ServingTarget> targets(ApiClient client) {
        return client
                .send(ApiRequest.get("/v1/models/" + asked.model() + "/serving?consistency=linearizable&pageSize=1000"))
                .found().stream()
                .flatMap(page -> page.items(ServingTarget.class).stream());
    }

    /** Whether each of the file's regions is meant to serve its version and no other, after a monitoring if there is one, and no rollout is about to change that. */
    public boolean isFulfilled(ApiClient client) {
        List<State> states = rollouts(client).map(Rollout::state).toList();
        return states.stream().noneMatch(State::active) && isServed(client, states.contains(State.MONITORING));
    }

    /** @param monitoring whether a canary has passed all its steps; otherwise it is being rolled back */
    private boolean isServed(ApiClient client, boolean monitoring) {
        List<Region> having = targets(client)
                .filter(target -> target.canary().map(canary -> monitoring && canary.version().equals(asked.version()))
                        .orElse(target.stable().equals(Optional.of(asked.version()))))
                .map(ServingTarget::region).toList();
        return !having.isEmpty() && regions(client).allMatch(having::contains);
    }

    private Stream<Region> regions(ApiClient client) {
        return asked.regions().isEmpty()
                ? Listing.of(client, "/v1/regions?models=", RegionStatus.class).stream()
                        .filter(region -> !region.idle())
                        .map(RegionStatus::region)
                : asked.regions().stream();
    }

    private Map<Region, Long> stopped(ApiClient client, Predicate<ServingTarget> which) {
        Map<Region, Long> stopped = new TreeMap<>();
        targets(client).filter(target -> target.stable().isEmpty() && target.canary().isEmpty()).filter(which)
                .forEach(target -> stopped.put(target.region(), target.index()));
        stopped.keySet().removeIf(region -> !isFor(region));
        return stopped;
    }

    /** What to say if the model was stopped anywhere but where it is known to be. */
    public Optional<String> heldByStop(ApiClient client, Map<Region, Long> known) {
        Map<Region, Long> stopped = stopped(client);
        stopped.entrySet().removeAll(known.entrySet());
        return Optional.of(reached(client, stopped.keySet())).filter(regions -> !regions.isEmpty())
                .map(regions -> heldByStop(regions, "give the file a new reason"));
    }

    String heldByStop(List<Region> regions, String remedy) {
        return "starts nothing, since " + asked.model() + " is no longer served in " + Views.join(regions)
                + ", where " + asked.version() + " would reach all users at once; to start it all the same, " + remedy;
    }

    /** Starts it; what the registry refuses may be tried again later. */
    public Decoded<Rollout> start(ApiClient operator) {
        ObjectNode body = JsonNodes.object().put("rollout", id()).put("model", asked.model().value())
                .put("version", asked.version().value()).put("reason", asked.reason());
        asked.regions().forEach(region -> body.withArray("regions").add(region.value()));
        if (asked.despiteQuarantine()) {
            body.put("despiteQuarantine", true);
        }
        GitWorkTree.commitOf(path, file.bytes()).ifPresent(commit -> body.put("commit", commit));
        return operator.need(ApiRequest.post("/v1/rollouts", body).withKey(UUID.randomUUID().toString()))
                .decoded(Rollout.class);
    }
}
