package io.althing.events;

import io.althing.audit.entry.RolloutSubjects;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.EntryLinks;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.Applied;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.web.SharedSecret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

abstract class MessagesSetUp {
    static final RolloutId ROLLOUT = new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAV");
    static final RolloutId NEXT = new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAW");
    static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");
    private static final Sha256 ANY = new Sha256("ab".repeat(32));

    final AuditEntryCodec codec = new AuditEntryCodec();
    final List<byte[]> log = new ArrayList<>();
    boolean watched = true;
    boolean served = true;
    boolean lingers;
    Duration elapsed = Duration.ZERO;
    WebhookMessages messages = newLeader();

    WebhookMessages newLeader() {
        return leaderOf("staging");
    }

    WebhookMessages leaderOf(String cluster) {
        return new WebhookMessages(() -> cluster,
                at -> at < log.size() ? Optional.of(log.get((int) at)) : Optional.empty(),
                codec,
                rollout -> Optional
                        .of(new RolloutSubjects.Subject("digits", rollout.equals(NEXT.value()) ? "v4" : "v3")),
                new Present(rollout -> !watched, (model, index) -> !served, (model, version) -> served,
                        model -> List.of(), rollout -> lingers));
    }

    static Webhook webhook(Format format, String... events) {
        return new Webhook("ops", URI.create("https://ops.example.com/x"), format, List.of(events),
                Optional.of(SharedSecret.of("key")), false);
    }

    List<String> told(Webhook webhook, String requestId, Event... events) {
        var proposal = new Proposal(requestId, Town.OPERATOR, new NodeId("eu-west-1"), Optional.empty(),
                new Command.CreateModel(Town.DIGITS, "", "olga"));
        Instant at = NOON.plus(elapsed).plusMillis(log.size() * 40L);
        log.add(codec.entry(proposal, new Applied(10 + 3 * log.size(), at, at), new Outcome.Accepted(List.of(events)),
                () -> new AuditEntryCodec.Change(ANY, ANY, new EntryLinks(List.of(), List.of()))).orElseThrow());
        return messages.of(webhook, log.size() - 1, log.getLast()).stream()
                .map(letter -> new String(letter.body(), StandardCharsets.UTF_8)).toList();
    }
}
