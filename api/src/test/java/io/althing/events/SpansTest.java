package io.althing.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.entry.RolloutSubjects;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Town;
import io.althing.registry.command.EntryLinks;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.region.Applied;
import io.althing.registry.values.Sha256;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpansTest {
    private static final Sha256 ANY = new Sha256("ab".repeat(32));

    @Test
    void the_span_of_a_rollback_is_about_the_version_that_goes_and_not_the_one_that_returns() {
        Town town = Town.serving();
        town.live(Town.V2);
        List<Event> events = town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        var codec = new AuditEntryCodec();
        byte[] entry = codec.entry(town.asked().getLast(), new Applied(1, Town.NOON, Town.NOON),
                new Outcome.Accepted(events),
                () -> new AuditEntryCodec.Change(ANY, ANY, new EntryLinks(List.of(), List.of()))).orElseThrow();
        var messages = new WebhookMessages(() -> "town", at -> Optional.empty(), codec, RolloutSubjects.NONE,
                new Present(rollout -> false, (model, index) -> false, (model, version) -> false, model -> List.of(),
                        rollout -> false));
        var collector = new Webhook("traces", URI.create("https://ops.example.com/x"), Format.OPENTELEMETRY,
                List.of(), Optional.empty(), false);

        assertThat(new String(messages.of(collector, 0, entry).getFirst().body(), StandardCharsets.UTF_8))
                .contains("\"digits v2\"");
    }
}
