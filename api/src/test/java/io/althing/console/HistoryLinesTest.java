package io.althing.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.RolloutSubjects;
import io.althing.codec.AuditEntryCodec;
import io.althing.console.layout.StoryLine;
import io.althing.history.LogEntry;
import io.althing.page.Words;
import io.althing.registry.Cause;
import io.althing.registry.Conflict;
import io.althing.registry.Town;
import io.althing.registry.VersionRef;
import io.althing.registry.command.Activity;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.region.Applied;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HistoryLinesTest {
    private static Event refused(String what) {
        return new Activity(Activity.Kind.ATTEMPTS_REFUSED, Optional.of("ann"), Optional.empty(), what + ": 403", 1,
                Town.NOON, Town.NOON).event();
    }

    @Test
    void an_entry_about_two_versions_says_which_one_was_promoted() {
        Town town = Town.serving(policy -> policy.with(new RegionPolicy.Monitoring(200, 86_400_000)), global -> global);
        town.live(Town.V2);
        town.rollout(Town.V3);

        assertThat(lastLine(town)).contains("digits v2: us-east promoted");
    }

    private static List<String> lastLine(Town town) {
        Sha256 none = Sha256.of("");
        var entry = new LogEntry(0, new AuditEntryCodec.Entry(new Applied(0, Town.NOON, Town.NOON), "", Town.OPERATOR,
                "", town.last(), List.of(), none, none));
        return StoryLine.words(entry, Set.of("digits"), id -> Optional.of(
                new RolloutSubjects.Subject("digits", town.rollout(new RolloutId(id)).version().value()))).what();
    }

    @Test
    void the_confirmation_of_a_rollback_names_the_version_that_was_rolled_back() {
        Town town = Town.serving();
        town.advance(town.rollout(Town.V2), Town.AP);
        town.confirmAll();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirmAll();

        assertThat(lastLine(town)).anyMatch(sentence -> sentence.startsWith("digits v2: rollout rolled back"));
    }

    @Test
    void a_region_is_not_said_to_roll_back_a_version_that_it_never_had() {
        Town town = Town.serving();
        town.live(Town.V2);
        town.advance(town.rollout(Town.V3), Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));

        assertThat(lastLine(town)).anyMatch(sentence -> sentence.startsWith("digits v3: eu-west leaves the rollout"));
    }

    @Test
    void a_regions_hold_is_not_told_as_that_of_the_model_whose_rollout_it_leaves() {
        Town town = Town.serving();
        RolloutId id = town.rollout(Town.V2);
        town.advance(id, Town.AP);
        town.does(Town.OPERATOR, new Command.HoldRegion(Town.AP, "maintenance"));
        Sha256 none = Sha256.of("");
        var entry = new LogEntry(0, new AuditEntryCodec.Entry(new Applied(0, Town.NOON, Town.NOON), "", Town.OPERATOR,
                "", town.last(), List.of(), none, none));

        List<String> words = StoryLine.of(entry, Map.of(EntryField.MODEL, Set.of("digits")),
                any -> Optional.of(new RolloutSubjects.Subject("digits", "v2"))).entry().what();

        assertThat(words.getFirst()).startsWith("ap-south is on hold");
        assertThat(words).anyMatch(sentence -> sentence.startsWith("digits v2: ap-south"));
    }

    @Test
    void a_change_of_another_model_in_the_region_makes_no_rollback_of_a_request() {
        var left = new Event.RegionRolledBack(new RolloutId("0".repeat(26)), Town.EU, false, false, 0,
                new Cause.Text(""));
        var other = new Event.TargetChanged(new ModelName("fraud"), Town.EU, Optional.of(Town.V1), Optional.empty(),
                new Cause.Text(""));

        assertThat(Words.ofEntry(List.of(left, other), event -> Optional.of(new VersionRef(Town.DIGITS, Town.V2))))
                .contains("digits v2: eu-west leaves the rollout");
    }

    @Test
    void the_return_of_a_region_links_to_the_missed_version_of_each_model() {
        Sha256 none = Sha256.of("");
        var missed = List.of(new Conflict(Town.DIGITS, Optional.empty(), Town.V2, List.of(Town.US)),
                new Conflict(new ModelName("fraud"), Optional.empty(), Town.V1, List.of(Town.US)));
        var entry = new LogEntry(0, new AuditEntryCodec.Entry(new Applied(0, Town.NOON, Town.NOON), "", Town.OPERATOR,
                "", List.of(new Event.RegionReturned(Town.EU, missed, new Cause.Text(""))), List.of(), none, none));

        assertThat(StoryLine.of(entry, Map.of(EntryField.MODEL, Set.of("digits", "fraud")), id -> Optional.empty())
                .links()).contains(new StoryLine.Link("digits v2", "/console/models/digits/versions/v2"),
                        new StoryLine.Link("fraud v1", "/console/models/fraud/versions/v1"));
    }

    @Test
    void the_line_of_a_new_segment_links_to_its_model() {
        Sha256 none = Sha256.of("");
        var entry = new LogEntry(0, new AuditEntryCodec.Entry(new Applied(0, Town.NOON, Town.NOON), "", Town.OPERATOR,
                "", List.of(new Event.SegmentCreated(Town.DIGITS, "pro", "plan", List.of("pro"))), List.of(), none,
                none));

        assertThat(StoryLine.of(entry, Map.of(), id -> Optional.empty()).links())
                .contains(new StoryLine.Link("digits.pro", "/console/models/digits.pro"));
    }

    @Test
    void each_refusal_names_its_caller() {
        assertThat(Words.ofEntry(List.of(refused("abort A"), refused("abort B")))).hasSize(2)
                .allMatch(line -> line.endsWith("asked by ann"));
    }

    @Test
    void the_quarantine_of_a_version_without_users_is_no_rollback_in_any_region() {
        assertThat(Words.ofEntry(List.of(
                new Event.VersionQuarantined(Town.DIGITS, Town.V1,
                        new Cause.RolledBack("olga", new Cause.Text("leaks"))),
                new Event.ModelRolledBack(Town.DIGITS, Town.V1, List.of(Town.AP, Town.EU), new Cause.Text("leaks")))))
                .last().asString().contains("without a change of traffic").doesNotContain("ap-south");
    }

    @Test
    void a_rollback_names_only_the_regions_whose_users_got_the_version() {
        var id = new RolloutId("0".repeat(26));

        assertThat(
                Words.ofEntry(List.of(
                        new Event.ModelRolledBack(Town.DIGITS, Town.V2, List.of(Town.AP, Town.EU),
                                new Cause.Text("bad")),
                        new Event.RegionRolledBack(id, Town.AP, false, false, 0, new Cause.Text("bad")),
                        new Event.TargetChanged(Town.DIGITS, Town.AP, Optional.of(Town.V1), Optional.empty(),
                                new Cause.Text("bad")),
                        new Event.RegionRolledBack(id, Town.EU, false, false, 0, new Cause.Text("bad")))))
                .contains("digits v2 rolled back by a person in ap-south: bad", "eu-west leaves the rollout");
    }
}
