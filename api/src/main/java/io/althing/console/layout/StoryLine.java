package io.althing.console.layout;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.RolloutSubjects;
import io.althing.history.Happened;
import io.althing.history.LogEntry;
import io.althing.registry.Segment;
import io.althing.registry.VersionRef;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** An entry of the audit log in words, with links to the models, versions, rollouts, votes and policy sets that it speaks of. */
public record StoryLine(Happened entry, List<Link> links) {
    /** A region's return may name hundreds. */
    private static final int MOST = 3;

    public StoryLine {
        links = List.copyOf(links);
    }

    /** A link to another page of the console. */
    public record Link(String words, String address) {}

    public static List<StoryLine> bare(List<Happened> entries) {
        return entries.stream().map(entry -> new StoryLine(entry, List.of())).toList();
    }

    /** For a page that names the entry's rollout and version anyway. */
    public static StoryLine within(Happened words, LogEntry entry, RolloutSubjects subjects) {
        return new StoryLine(words, votes(entry, subjects).toList());
    }

    /** @param fields what the entry is found by */
    public static StoryLine of(LogEntry entry, Map<EntryField, Set<String>> fields, RolloutSubjects subjects) {
        Set<String> models = fields.getOrDefault(EntryField.MODEL, Set.of());
        Stream<Link> versions = models.stream().flatMap(model -> (models.size() == 1
                ? fields.getOrDefault(EntryField.VERSION, Set.of()).stream()
                : entry.events().stream().flatMap(StoryLine::named)
                        .filter(ref -> ref.model().value().equals(model)).map(ref -> ref.version().value()).distinct())
                .map(version -> new Link((models.size() == 1 ? "version" : model) + " " + version,
                        "/console/models/" + model + "/versions/" + version)))
                .limit(MOST);
        Stream<Link> rollouts = fields.getOrDefault(EntryField.ROLLOUT, Set.of()).stream().limit(MOST)
                .flatMap(id -> subjects.of(id).stream().map(subject -> new Link(
                        "rollout of " + (models.size() > 1 ? subject.model() + " " : "") + subject.version(),
                        "/console/rollouts/" + id)));
        // each of a node's activities names its own model
        boolean ofNode = entry.events(Event.OfNode.class).findAny().isPresent();
        return new StoryLine(words(entry, models, subjects).about(ofNode || ofRegion(entry) ? Set.of() : models),
                Stream.of(models.stream().limit(MOST).map(model -> new Link(model, "/console/models/" + model)),
                        versions, segments(entry), rollouts, votes(entry, subjects), policies(entry))
                        .flatMap(each -> each).toList());
    }

    /** A rollout's sentences name its version if the entry speaks of another one, too, or of a whole region. */
    public static Happened words(LogEntry entry, Set<String> models, RolloutSubjects subjects) {
        Function<Event, Optional<VersionRef>> subject = event -> rollout(event).flatMap(id -> subjects.of(id.value()))
                .map(own -> new VersionRef(new ModelName(own.model()), new VersionId(own.version())));
        long versions = entry.events().stream().flatMap(event -> switch (event) {
            case Event.ModelRolledBack e -> Stream.of(new VersionRef(e.model(), e.version()));
            case Event.RolloutRequested e -> Stream.of(new VersionRef(e.model(), e.version()));
            case Event.ActualReported e ->
                e.actual().stable().stream().map(stable -> new VersionRef(e.model(), stable));
            default -> subject.apply(event).stream();
        }).distinct().count();
        return versions > 1 || models.size() > 1 || ofRegion(entry) ? Happened.of(entry, subject) : Happened.of(entry);
    }

    /** Whether the entry changes a region for all models, and their rollouts only in consequence. */
    private static boolean ofRegion(LogEntry entry) {
        return entry.events().stream()
                .anyMatch(event -> event instanceof Event.RegionHeld || event instanceof Event.RegionReleased
                        || event instanceof Event.RegionAbsent || event instanceof Event.RegionReturned
                        || event instanceof Event.RegionAdded || event instanceof Event.RegionRemoved);
    }

    /** The rollout of an event that may share its entry with another rollout's. */
    private static Optional<RolloutId> rollout(Event event) {
        return switch (event) {
            case Event.RolloutApproved e -> Optional.of(e.rollout());
            case Event.UrgencyRequested e -> Optional.of(e.rollout());
            case Event.UrgencyApproved e -> Optional.of(e.rollout());
            case Event.UrgencySettled e -> Optional.of(e.rollout());
            case Event.RolloutMoved e -> Optional.of(e.rollout());
            case Event.RegionAdvanced e -> Optional.of(e.rollout());
            case Event.RegionRolledBack e -> Optional.of(e.rollout());
            case Event.RegionRecovery e -> Optional.of(e.rollout());
            case Event.RegionExcused e -> Optional.of(e.rollout());
            default -> Optional.empty();
        };
    }

    /** For entries about several models, whose fields do not tell which version is whose. */
    private static Stream<VersionRef> named(Event event) {
        return switch (event) {
            case Event.ModelRolledBack e -> Stream.of(new VersionRef(e.model(), e.version()));
            case Event.VersionQuarantined e -> Stream.of(new VersionRef(e.model(), e.version()));
            case Event.VersionRegistered e -> Stream.of(new VersionRef(e.model(), e.version()));
            case Event.TargetChanged e -> e.stable().stream().map(version -> new VersionRef(e.model(), version));
            case Event.RegionReturned e ->
                e.conflicts().stream().map(missed -> new VersionRef(missed.model(), missed.promoted()));
            default -> Stream.empty();
        };
    }

    /** The rollback votes that the entry opens, adds to or ends. */
    public static Stream<RollbackVoteId> votes(LogEntry entry) {
        return entry.events().stream().flatMap(event -> switch (event) {
            case Event.RollbackVoteOpened e -> Stream.of(e.rollbackVote());
            case Event.VoteCast e -> Stream.of(e.vote().rollbackVote());
            case Event.VoterExcused e -> Stream.of(e.rollbackVote());
            case Event.RollbackVoteSettled e -> Stream.of(e.rollbackVote());
            default -> Stream.<RollbackVoteId>empty();
        }).distinct();
    }

    private static Stream<Link> votes(LogEntry entry, RolloutSubjects subjects) {
        return votes(entry).limit(MOST).flatMap(vote -> subjects.rolloutOf(vote.value()).stream()
                .map(rollout -> new Link("rollback vote", "/console/rollouts/" + rollout + "#vote-" + vote)));
    }

    private static Stream<Link> segments(LogEntry entry) {
        return entry.events(Event.SegmentCreated.class).map(event -> Segment.modelOf(event.model(), event.name()))
                .map(model -> new Link(model.value(), "/console/models/" + model));
    }

    private static Stream<Link> policies(LogEntry entry) {
        return entry.events().stream().flatMap(event -> switch (event) {
            case Event.PolicySetActivated e ->
                Stream.of(new Link("policy set " + e.policySet(), "/console/policies/compare?b=" + e.policySet()));
            case Event.RegionPolicyProposed e -> Stream.of(new Link("policies", "/console/policies"));
            case Event.GlobalPolicyProposed e -> Stream.of(new Link("policies", "/console/policies"));
            case Event.CandidateAssembled e -> Stream.of(new Link("policies", "/console/policies"));
            case Event.CandidateVoted e -> Stream.of(new Link("policies", "/console/policies"));
            case Event.CandidateRejected e -> Stream.of(new Link("policies", "/console/policies"));
            default -> Stream.<Link>empty();
        }).distinct();
    }
}
