package io.althing.events;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryRecord;
import io.althing.audit.entry.RolloutSubjects;
import io.althing.codec.AuditEntryCodec;
import io.althing.events.OpenRollbacks.TakenBack;
import io.althing.page.Words;
import io.althing.registry.Cause;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout;
import io.althing.registry.Sentences;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.store.ColdStoreFault;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What receivers are sent for an entry of the audit log. One for each receiver, on one thread. */
final class WebhookMessages {
    /** An alert that nobody ends ends then. */
    static final Duration LONGEST = Duration.ofDays(7);
    /** An end that lies ahead by Alertmanager's clock does not end an alert: the later of two ends counts then. */
    static final Duration CLOCKS_APART = Duration.ofMinutes(1);
    /** PagerDuty refuses more than 1024 characters. */
    static final int LONGEST_SUMMARY = 1_000;
    private static final int KEPT_END = 300;
    /** Of PagerDuty's {@code dedup_key}. */
    private static final int LONGEST_KEY = 255;
    /** Mattermost calls a whole channel for these words, unless a space without width parts them from their sign. */
    private static final Pattern EVERYBODY = Pattern.compile("(?i)@(?=(all|channel|here)\\b)");
    private static final String OF_ROLLOUT = "rollout";
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final CloudEvents cloudEvents;
    private final Spans spans;
    private final AuditEntryCodec codec;
    private final RolloutSubjects subjects;
    private final Supplier<String> cluster;
    private final Present present;
    private final OpenRollbacks rollbacks;

    /**
     * @param cluster the cluster's id
     * @param log the bytes of the entry at a place, if there is one
     */
    WebhookMessages(Supplier<String> cluster, LongFunction<Optional<byte[]>> log, AuditEntryCodec codec,
            RolloutSubjects subjects, Present present) {
        this.cluster = cluster;
        this.cloudEvents = new CloudEvents(cluster);
        this.spans = new Spans(cluster, at -> earlier(log, at), codec);
        this.codec = codec;
        this.subjects = subjects;
        this.present = present;
        this.rollbacks = new OpenRollbacks(at -> earlier(log, at).map(codec::read), this::takenBack, present);
    }

    /** Earlier entries only end old incidents and link spans; news of a rollback must not wait for a cold store. */
    private static Optional<byte[]> earlier(LongFunction<Optional<byte[]>> log, long place) {
        try {
            return log.apply(place);
        } catch (ColdStoreFault away) {
            return Optional.empty();
        }
    }

    /**
     * One message.
     *
     * @param id the same when it is sent again, and that of no other letter of any cluster
     */
    record Letter(String id, String type, byte[] body) {}

    /** What an entry or an event is about, as far as it is one version of a model. */
    private record About(Optional<String> model, Optional<String> version) {
        private String words() {
            return String.join(" ", model.orElse(""), version.orElse("")).strip();
        }

        private String before(String sentence) {
            List<String> beforeReason = List.of(sentence.split(": ", 2)[0].split(" ", -1));
            return model.filter(name -> !beforeReason.contains(name)).map(name -> words() + ": " + sentence)
                    .orElse(sentence);
        }
    }

    List<Letter> of(Webhook webhook, long auditIndex, byte[] entry) {
        if (webhook.format() == Format.CLOUDEVENTS) {
            return cloudEvents.each(auditIndex, entry).stream().filter(event -> webhook.wants(event.kind()))
                    .map(event -> new Letter(id(event.id()), "application/cloudevents+json", event.json())).toList();
        }
        List<JsonNode> bodies = switch (webhook.format()) {
            case CLOUDEVENTS, MLFLOW -> List.of();
            case SLACK -> chat(webhook, auditIndex, entry).stream().toList();
            case PAGERDUTY -> Stream.concat(troubles(auditIndex, entry).flatMap(found -> incidents(found).stream()),
                    AlarmMessages.incidents(cluster.get(), codec.read(entry))).toList();
            case ALERTMANAGER -> Stream.concat(troubles(auditIndex, entry).map(this::alerts),
                    AlarmMessages.alerts(cluster.get(), codec.read(entry))).toList();
            case OPENTELEMETRY -> List.of(spans.of(auditIndex, entry, subject(auditIndex, entry).words()));
        };
        return IntStream.range(0, bodies.size()).mapToObj(i -> new Letter(id(auditIndex + "." + i), "application/json",
                bytes(bodies.get(i)))).toList();
    }

    private String id(String place) {
        return cluster.get() + "." + place;
    }

    private static byte[] bytes(JsonNode json) {
        try {
            return JSON.writeValueAsBytes(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree can always be written", e);
        }
    }

    /** A rollback also names the versions that return. */
    private About subject(long auditIndex, byte[] entry) {
        return takenBack(codec.read(entry)).stream().findFirst().map(WebhookMessages::about)
                .orElseGet(() -> about(auditIndex, entry));
    }

    /** @param json an entry, or one of its events */
    private About about(long auditIndex, byte[] json) {
        Map<EntryField, Set<String>> fields = EntryRecord.of(auditIndex, json).fields(subjects);
        return fields.getOrDefault(EntryField.ROLLOUT, Set.of()).stream().findFirst().flatMap(this::about)
                .orElseGet(() -> new About(fields.getOrDefault(EntryField.MODEL, Set.of()).stream().findFirst(),
                        fields.getOrDefault(EntryField.VERSION, Set.of()).stream().findFirst()));
    }

    private Optional<About> about(String rollout) {
        return subjects.of(rollout)
                .map(tried -> new About(Optional.of(tried.model()), Optional.of(tried.version())));
    }

    /** A line names its version unless the line before is about the same: one entry may concern several models and rollouts. */
    private Optional<JsonNode> chat(Webhook webhook, long auditIndex, byte[] entry) {
        List<CloudEvents.Single> kinds = cloudEvents.each(auditIndex, entry);
        AuditEntryCodec.Entry read = codec.read(entry);
        List<Event> events = read.events().stream()
                .map(event -> Words.withoutSpared(withKept(event, read), read.events())).toList();
        List<Integer> told = IntStream.range(0, events.size())
                .filter(i -> webhook.wants(kinds.get(i).kind()) && Words.of(events.get(i)).isPresent()).boxed()
                .toList();
        List<String> lines = Words.of(told.stream().map(events::get).toList());
        List<About> abouts = told.stream().map(i -> about(auditIndex, kinds.get(i).json())).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (i == 0 || !abouts.get(i).equals(abouts.get(i - 1))) {
                lines.set(i, abouts.get(i).before(lines.get(i)));
            }
        }
        if (lines.isEmpty()) {
            kinds.stream().map(CloudEvents.Single::kind).filter(webhook::wants).distinct()
                    .forEach(kind -> lines.add(kind.replace('-', ' ')));
            if (lines.isEmpty()) {
                return Optional.empty();
            }
            lines.set(0, about(auditIndex, entry).before(lines.getFirst()));
        }
        String text = String.join("\n", lines).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return Optional.of(JSON.createObjectNode().put("text", EVERYBODY.matcher(text).replaceAll("@\u200B")));
    }

    /** In entries of earlier releases, a rollback in all regions, which is one with a quarantine, does not name those without a way back. */
    private Event withKept(Event event, AuditEntryCodec.Entry entry) {
        if (event instanceof Event.ModelRolledBack back && back.kept().isEmpty() && entry.events().stream()
                .anyMatch(each -> each instanceof Event.VersionQuarantined e && e.version().equals(back.version()))) {
            return new Event.ModelRolledBack(back.model(), back.version(), back.regions(), back.cause(),
                    Optional.of(present.keeping(back.model(), back.version(), entry.at().index()))
                            .filter(regions -> !regions.isEmpty()));
        }
        return event;
    }

    /**
     * Users of a version suffer, or suffer no more.
     *
     * @param label what the incident is named by: its rollout, or the version if no rollout of it goes back
     * @param severity empty once it is over
     */
    private record Trouble(String label, String incident, Optional<String> severity, Cause cause, Instant at,
            About about) {
        String why() {
            return Sentences.of(cause);
        }

        boolean escalated() {
            return severity.equals(Optional.of("critical"));
        }
    }

    /** What the entry comes to for each rollout that it moves, and for a version that is taken back without one. */
    private Stream<Trouble> troubles(long auditIndex, byte[] entry) {
        AuditEntryCodec.Entry read = codec.read(entry);
        List<TakenBack> ended = rollbacks.endedBy(auditIndex, read);
        var last = new LinkedHashMap<RolloutId, Event.RolloutMoved>();
        unrecovered(read.events()).forEach(moved -> last.put(moved.rollout(), moved));
        moves(read.events()).filter(this::matters).filter(moved -> !becomesWayBack(moved, read))
                .forEach(moved -> last.put(moved.rollout(), moved));
        rollbacks.abortsConfirmedBy(read).forEach(abort -> last.put(abort.rollout(), abort));
        Stream<Trouble> moved = last.values().stream().map(move -> new Trouble(OF_ROLLOUT, move.rollout().value(),
                severity(move.state()), move.cause(), read.at().time(),
                about(move.rollout().value()).orElseGet(() -> new About(Optional.empty(), Optional.empty()))));
        Stream<Trouble> begun = takenBack(read).stream().filter(back -> calls(back, read))
                .map(back -> trouble(back, Optional.of("warning"), read));
        Stream<Trouble> over = Stream.concat(ended.stream(), endedLate(auditIndex, read))
                .map(back -> trouble(back, Optional.empty(), read));
        return Stream.of(moved, begun, over).flatMap(each -> each);
    }

    /**
     * A region's own report that its users did not recover calls people as an escalation does: a rollout that went back in some regions only never
     * escalates.
     */
    private static Stream<Event.RolloutMoved> unrecovered(List<Event> events) {
        return events.stream().filter(Event.RegionRecovery.class::isInstance).map(Event.RegionRecovery.class::cast)
                .filter(report -> !report.recovered() && report.signature().isPresent())
                .map(report -> new Event.RolloutMoved(report.rollout(), Rollout.State.ESCALATED,
                        new Cause.Text("users did not recover in " + report.region() + "; " + report.why())));
    }

    /** Rollbacks from before what {@link OpenRollbacks} knows are found by a report that names their entry. */
    private Stream<TakenBack> endedLate(long auditIndex, AuditEntryCodec.Entry entry) {
        return entry.events().stream().filter(Event.ActualReported.class::isInstance)
                .map(Event.ActualReported.class::cast)
                .filter(report -> !rollbacks.covers(report.actual().index())
                        && present.followed().test(report.model(), report.actual().index()))
                .flatMap(report -> spans.cause(report.actual().index(), auditIndex).stream())
                .flatMap(cause -> takenBack(cause).stream()).filter(TakenBack::byPerson);
    }

    private static Optional<String> severity(Rollout.State state) {
        return switch (state) {
            case ROLLING_BACK -> Optional.of("warning");
            case ESCALATED -> Optional.of("critical");
            default -> Optional.empty();
        };
    }

    private Trouble trouble(TakenBack back, Optional<String> severity, AuditEntryCodec.Entry entry) {
        return new Trouble("incident", cluster.get() + "/" + back.model() + "/" + back.version(), severity,
                back.cause(),
                entry.at().time(), about(back));
    }

    private static About about(TakenBack back) {
        return new About(Optional.of(back.model().value()), Optional.of(back.version().value()));
    }

    private static List<Region> unmoved(Event.ModelRolledBack back, AuditEntryCodec.Entry entry) {
        return back.regions().stream().filter(region -> entry.events().stream()
                .noneMatch(event -> event instanceof Event.TargetChanged e && e.region().equals(region)
                        && e.model().equals(back.model())))
                .toList();
    }

    /**
     * Each version that regions are to serve no more, unless a person or a vote has its rollout go back with that. Harm counts even if no target
     * changes: the region that found it may have been sent back while it was cut off.
     */
    private List<TakenBack> takenBack(AuditEntryCodec.Entry entry) {
        Stream<TakenBack> named = entry.events().stream().filter(Event.ModelRolledBack.class::isInstance)
                .map(Event.ModelRolledBack.class::cast)
                .map(back -> new TakenBack(back.model(), back.version(), back.cause(), true, unmoved(back, entry)));
        Stream<TakenBack> failed = entry.events().stream().filter(Event.VersionQuarantined.class::isInstance)
                .map(Event.VersionQuarantined.class::cast)
                .map(back -> new TakenBack(back.model(), back.version(), back.cause(), false, List.of()));
        boolean voted = entry.events().stream().anyMatch(event -> event instanceof Event.RollbackVoteSettled vote
                && vote.result() == RollbackVote.Result.ROLLBACK);
        var first = new LinkedHashMap<About, TakenBack>();
        Stream.concat(named, failed).forEach(back -> first.putIfAbsent(about(back), back));
        return first.values().stream().filter(back -> !((back.byPerson() || voted) && withRollout(back, entry)))
                .toList();
    }

    /** A rollout that goes back has an incident of its own, but leaves the version to regions that have it from an earlier one. */
    private boolean calls(TakenBack back, AuditEntryCodec.Entry entry) {
        if (withRollout(back, entry)) {
            return present.wanted(back.model(), back.version());
        }
        boolean moves = entry.events().stream()
                .anyMatch(event -> event instanceof Event.TargetChanged e && e.model().equals(back.model()));
        return moves || (back.byPerson()
                ? present.lingersIn(back.model(), back.version(), back.unmoved())
                : present.served().test(back.model(), back.version()));
    }

    private boolean withRollout(TakenBack back, AuditEntryCodec.Entry entry) {
        return moves(entry.events()).filter(moved -> moved.state() == Rollout.State.ROLLING_BACK)
                .flatMap(moved -> about(moved.rollout().value()).stream())
                .anyMatch(about(back)::equals);
    }

    /** Whether the rollout ends without harm, since the rollback of another version, which has its own incident, makes its version the way back. */
    private boolean becomesWayBack(Event.RolloutMoved moved, AuditEntryCodec.Entry entry) {
        Set<Region> leaving = entry.events().stream().filter(Event.RegionRolledBack.class::isInstance)
                .map(Event.RegionRolledBack.class::cast).filter(left -> left.rollout().equals(moved.rollout()))
                .map(Event.RegionRolledBack::region).collect(Collectors.toSet());
        return moved.state() == Rollout.State.ROLLING_BACK && about(moved.rollout().value()).filter(tried -> {
            Predicate<ModelName> own = model -> tried.model().equals(Optional.of(model.value()));
            List<Optional<String>> goals = entry.events().stream().filter(Event.TargetChanged.class::isInstance)
                    .map(Event.TargetChanged.class::cast)
                    .filter(target -> own.test(target.model()) && leaving.contains(target.region()))
                    .map(target -> target.stable().map(VersionId::value)).distinct().toList();
            List<Optional<String>> failed = entry.events().stream().filter(Event.VersionQuarantined.class::isInstance)
                    .map(Event.VersionQuarantined.class::cast).filter(e -> own.test(e.model()))
                    .map(e -> Optional.of(e.version().value())).toList();
            return goals.equals(List.of(tried.version())) && !failed.contains(tried.version())
                    && (!failed.isEmpty() || entry.events().stream().anyMatch(Event.ModelRolledBack.class::isInstance));
        }).isPresent();
    }

    private static Stream<Event.RolloutMoved> moves(List<Event> events) {
        return events.stream().filter(Event.RolloutMoved.class::isInstance).map(Event.RolloutMoved.class::cast);
    }

    private boolean matters(Event.RolloutMoved moved) {
        return switch (moved.state()) {
            case ROLLING_BACK, ESCALATED, RECOVERED -> true;
            case ROLLED_BACK -> present.unwatched().test(moved.rollout());
            case AWAITING_APPROVAL, RUNNING, PAUSED, MONITORING, SUCCEEDED, SUCCEEDED_PARTLY, ABORTED -> false;
        };
    }

    /** A long one loses its middle: after the figures, a reason may say that a region serves nothing. */
    private static String summary(Trouble trouble) {
        String whole = trouble.about().words() + (trouble.escalated()
                ? " needs a person: " + trouble.why()
                : " is rolled back: " + Sentences.afterRollback(trouble.cause()));
        return whole.length() <= LONGEST_SUMMARY
                ? whole
                : whole.substring(0, whole.offsetByCodePoints(LONGEST_SUMMARY - KEPT_END, -1)) + "…"
                        + whole.substring(whole.offsetByCodePoints(whole.length() - KEPT_END, 1));
    }

    /**
     * PagerDuty's Events API 2. Nobody is called about an incident that someone acknowledged, whatever becomes of it; so users who do not recover
     * are an incident of their own, which ends the first.
     */
    private List<JsonNode> incidents(Trouble trouble) {
        // a rollout that a file starts has the same id in every cluster
        String incident = trouble.label().equals(OF_ROLLOUT)
                ? cluster.get() + "/" + trouble.incident()
                : trouble.incident();
        ObjectNode resolved = event("resolve", incident);
        if (trouble.severity().isEmpty()) {
            return List.of(resolved);
        }
        boolean escalated = trouble.escalated();
        ObjectNode begun = event("trigger", escalated ? incident + "/escalated" : incident);
        begun.putObject("payload").put("summary", summary(trouble)).put("source", "Althing " + cluster.get())
                .put("severity", trouble.severity().get()).put("component", trouble.about().words())
                .put("timestamp", trouble.at().toString());
        return escalated ? List.of(begun, resolved) : List.of(begun);
    }

    static ObjectNode event(String action, String incident) {
        String digest = Sha256.of(incident).value();
        return JSON.createObjectNode().put("event_action", action).put("dedup_key", incident.length() <= LONGEST_KEY
                ? incident
                : incident.substring(0, LONGEST_KEY - digest.length()) + digest);
    }

    /** Alertmanager's API 2: alerts are the same if their labels are, so a critical one ends the warning. Nothing here ends a critical one. */
    private JsonNode alerts(Trouble trouble) {
        ArrayNode alerts = JSON.createArrayNode();
        for (String severity : trouble.escalated() ? List.of("critical", "warning") : List.of("warning")) {
            boolean begins = trouble.severity().equals(Optional.of(severity));
            ObjectNode alert = alerts.addObject();
            alert.putObject("labels").put("alertname", "AlthingRollback").put("severity", severity)
                    .put("althing_cluster", cluster.get())
                    .put("model", trouble.about().model().orElse(""))
                    .put("version", trouble.about().version().orElse(""))
                    .put(trouble.label(), trouble.incident());
            alert.putObject("annotations").put("summary", summary(trouble));
            if (begins) {
                alert.put("startsAt", trouble.at().toString());
            }
            alert.put("endsAt", (begins ? trouble.at().plus(LONGEST) : trouble.at().minus(CLOCKS_APART)).toString());
        }
        return alerts;
    }
}
