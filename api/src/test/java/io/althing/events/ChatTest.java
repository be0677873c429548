package io.althing.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.entry.RolloutSubjects;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Cause;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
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
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What Slack is told of an entry. */
class ChatTest {
    private static final RolloutId DIGITS = new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAV");
    private static final RolloutId FRAUD = new RolloutId("01ARZ3NDEKTSV4RRFFQ69G5FAW");
    private static final Sha256 ANY = Sha256.of("");
    private static final Webhook CHAT = new Webhook("ops", URI.create("https://ops.example.com/x"), Format.SLACK,
            List.of(), Optional.empty(), false);

    private static List<String> lines(Event... events) {
        return lines(List.of(), 1, List.of(events));
    }

    private static List<String> lines(List<ServingTarget> targets, long index, List<Event> events) {
        var codec = new AuditEntryCodec();
        var proposal = new Proposal("request", Town.OPERATOR, new NodeId("eu-west-1"), Optional.empty(),
                new Command.HoldRegion(Town.AP, ""));
        byte[] entry = codec
                .entry(proposal, new Applied(index, Town.NOON, Town.NOON), new Outcome.Accepted(events),
                        () -> new AuditEntryCodec.Change(ANY, ANY, new EntryLinks(List.of(), List.of())))
                .orElseThrow();
        var messages = new WebhookMessages(() -> "town", at -> Optional.empty(), codec,
                id -> Optional.of(new RolloutSubjects.Subject(id.equals(FRAUD.value()) ? "fraud" : "digits", "v3")),
                new Present(id -> false, (model, at) -> false, (model, version) -> false, model -> targets,
                        id -> false));
        return new JsonObject(Buffer.buffer(messages.of(CHAT, 0, entry).getFirst().body())).getString("text").lines()
                .toList();
    }

    @Test
    void people_read_whose_rollout_goes_back_when_a_region_leaves_two_at_once() {
        assertThat(lines(new Event.RegionRolledBack(DIGITS, Town.AP, false, false, 0, new Cause.Text("on hold")),
                new Event.RegionRolledBack(FRAUD, Town.AP, false, false, 0, new Cause.Text("on hold")),
                new Event.RolloutMoved(FRAUD, Rollout.State.ROLLING_BACK, new Cause.Text("on hold"))))
                .containsExactly("digits v3: ap-south rolled back: on hold", "fraud v3: ap-south rolled back",
                        "rollout rolling back");
    }

    @Test
    void people_read_whose_rollout_is_paused_for_the_harm_of_another_version() {
        assertThat(lines(new Event.VersionQuarantined(Town.DIGITS, Town.V2, new Cause.Text("harm")),
                new Event.RolloutMoved(DIGITS, Rollout.State.PAUSED, new Cause.Text("harm"))))
                .containsExactly("digits v2 quarantined: harm", "digits v3: rollout paused");
    }

    @Test
    void people_read_that_a_rollout_needs_approval() {
        var request = new Command.RequestRollout(DIGITS, Town.DIGITS, Town.V2, List.of(), "better");
        assertThat(lines(List.of(), 1, Town.serving(1).does(Town.OPERATOR, request)))
                .containsExactly("rollout of digits v2 requested by olga; it needs approval; reason: better");
        assertThat(lines(List.of(), 1, Town.serving(0).does(Town.OPERATOR, request)))
                .containsExactly("rollout of digits v2 requested by olga; reason: better");
    }

    @Test
    void a_reason_calls_no_whole_channel() {
        assertThat(lines(
                new Event.RolloutMoved(DIGITS, Rollout.State.PAUSED, new Cause.Text("as @channel and @allan asked"))))
                .singleElement().asString().doesNotContain("@channel").contains("channel and @allan asked");
    }

    @Test
    void people_read_which_region_has_to_keep_a_version_that_was_rolled_back_everywhere() {
        Town town = Town.serving();
        town.live(Town.V2);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.EU));
        List<Event> events = town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(lines(Town.REGIONS.stream().map(town::target).toList(), town.asked().size(), events))
                .contains("digits v2 rolled back by a person in ap-south, us-east, but still served in eu-west: harm");
    }
}
