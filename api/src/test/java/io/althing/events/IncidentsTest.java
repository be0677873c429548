package io.althing.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.entry.RolloutSubjects;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Cause;
import io.althing.registry.Papers;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.EntryLinks;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.region.Applied;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.store.ColdStoreFault;
import io.althing.web.SharedSecret;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What PagerDuty is told of a town's stories. */
class IncidentsTest {
    private static final Sha256 ANY = new Sha256("ab".repeat(32));
    private static final Webhook PAGER = new Webhook("ops", URI.create("https://ops.example.com/x"), Format.PAGERDUTY,
            List.of(), Optional.of(SharedSecret.of("key")), false);

    private final AuditEntryCodec codec = new AuditEntryCodec();
    private final Town town = Town.serving();
    private final List<byte[]> log = new ArrayList<>();
    private final List<JsonObject> told = new ArrayList<>();
    private WebhookMessages messages = leaderOf("town");
    private int away;

    private Optional<byte[]> entry(long at) {
        if (at < away) {
            throw new ColdStoreFault("tile/entries/000 is not there");
        }
        return Optional.of(log.get((int) at));
    }

    private WebhookMessages leaderOf(String cluster) {
        return new WebhookMessages(() -> cluster, this::entry, codec,
                rollout -> Optional.of(new RolloutSubjects.Subject("digits", town.state().get(Table.ROLLOUTS, rollout)
                        .map(Rollout::version).orElse(Town.V2).value())),
                new Present(rollout -> town.rollout(rollout).ended(town.state()), (model, index) -> false,
                        (model, version) -> Town.REGIONS.stream().map(town::target)
                                .anyMatch(target -> target.names(version) || target.lingering().contains(version)),
                        model -> Town.REGIONS.stream().map(town::target).toList(),
                        rollout -> false));
    }

    private void listen() {
        Town.WITNESS.set((command, events) -> {
            if (!(command instanceof Command.Tick)) {
                tell(events);
            }
        });
    }

    @AfterEach
    void listenNoMore() {
        Town.WITNESS.remove();
    }

    private void tell(List<Event> events) {
        codec.entry(town.asked().getLast(), new Applied(town.asked().size(), Town.NOON, Town.NOON),
                new Outcome.Accepted(events),
                () -> new AuditEntryCodec.Change(ANY, ANY, new EntryLinks(List.of(), List.of()))).ifPresent(entry -> {
                    log.add(entry);
                    messages.of(PAGER, log.size() - 1, entry)
                            .forEach(letter -> told.add(new JsonObject(Buffer.buffer(letter.body()))));
                });
    }

    private Stream<String> actions() {
        return told.stream().map(event -> event.getString("event_action") + " " + event.getString("dedup_key"));
    }

    private RolloutId endedWithoutEu() {
        RolloutId rollout = town.rollout(Town.V2);
        town.promote(rollout, Town.AP);
        town.promote(rollout, Town.US);
        town.passes(1_000);
        town.advance(rollout, Town.EU);
        town.confirm(Town.EU);
        town.absent(Town.EU);
        return rollout;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void harm_that_a_region_found_while_it_was_cut_off_calls_people_until_no_region_serves_the_version(
            boolean elected) {
        RolloutId rollout = endedWithoutEu();
        listen();
        town.does(Town.agent(Town.EU), Papers.alone(Town.EU, rollout, 1, true));
        town.confirmAll();
        assertThat(actions()).containsExactly("trigger town/digits/v2");

        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "enough"));
        town.confirm(Town.AP);
        messages = elected ? leaderOf("town") : messages;
        town.confirmAll();
        assertThat(actions()).containsExactly("trigger town/digits/v2", "resolve town/digits/v2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void harm_that_ends_a_second_rollout_calls_people_while_other_regions_serve_the_version(boolean elected) {
        RolloutId first = town.rollout(Town.V2);
        town.promote(first, Town.AP);
        town.promote(first, Town.US);
        town.passes(1_000);
        town.advance(first, Town.EU);
        town.confirm(Town.EU);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.EU));
        town.confirmAll();
        RolloutId second = town.rollout(Town.V2, Town.EU);
        listen();
        town.does(Town.agent(Town.EU), Papers.alone(Town.EU, first, 1, true));
        assertThat(actions()).containsExactly("resolve town/" + second, "trigger town/digits/v2");
        told.clear();

        messages = elected ? leaderOf("town") : messages;
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "enough"));
        town.confirmAll();
        assertThat(actions()).containsExactly("resolve town/digits/v2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_version_that_is_quarantined_as_another_is_rolled_back_calls_people_while_it_is_served(boolean elected) {
        town.live(Town.V2);
        RolloutId newer = town.rollout(Town.V3, Town.AP, Town.US);
        town.promote(newer, Town.AP);
        town.promote(newer, Town.US);
        RolloutId again = town.rollout(Town.V2, Town.AP, Town.US);
        town.advance(again, Town.AP);
        town.confirmAll();
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), again, Town.AP));
        town.confirmAll();
        town.passes(31_000);
        listen();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        town.confirmAll();
        assertThat(actions()).contains("trigger town/digits/v2", "resolve town/digits/v3")
                .doesNotContain("resolve town/digits/v2");

        messages = elected ? leaderOf("town") : messages;
        town.does(Town.OPERATOR, new Command.StopServing(Town.DIGITS, List.of(), "enough"));
        town.confirmAll();
        assertThat(actions()).contains("resolve town/digits/v2");
    }

    @Test
    void a_new_leader_calls_people_about_a_rollback_while_the_cold_store_is_away() {
        listen();
        town.live(Town.V2);
        away = log.size();
        messages = leaderOf("town");
        town.live(Town.V3);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V3)));
        town.confirmAll();
        assertThat(actions()).containsExactly("trigger town/digits/v3", "resolve town/digits/v3");
    }

    @Test
    void a_version_that_only_lingers_after_its_rollout_went_back_has_the_rollouts_incident_alone() {
        RolloutId rollout = town.rollout(Town.V2, Town.AP);
        town.advance(rollout, Town.AP);
        town.confirm(Town.AP);
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        tell(List.of(new Event.RolloutMoved(rollout, Rollout.State.ROLLING_BACK, new Cause.Text("harm")),
                new Event.VersionQuarantined(Town.DIGITS, Town.V2, new Cause.Text("harm"))));
        assertThat(actions()).containsExactly("trigger town/" + rollout);
    }

    @Test
    void nobody_is_called_about_harm_of_a_version_that_no_region_serves_any_more() {
        RolloutId rollout = endedWithoutEu();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2), Town.AP, Town.US));
        town.confirmAll();
        listen();
        town.does(Town.agent(Town.EU), Papers.alone(Town.EU, rollout, 1, true));
        assertThat(town.stored(Town.V2).quarantine()).isPresent();
        assertThat(told).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_rollback_calls_people_until_an_absent_region_has_confirmed_that_its_canary_is_gone(boolean elected) {
        endedWithoutEu();
        listen();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        town.confirm(Town.AP);
        town.confirm(Town.US);
        assertThat(actions()).containsExactly("trigger town/digits/v2");

        messages = elected ? leaderOf("town") : messages;
        town.confirm(Town.EU);
        assertThat(actions()).containsExactly("trigger town/digits/v2", "resolve town/digits/v2");
    }

    @Test
    void a_rollback_that_changes_no_target_calls_people_until_the_region_has_confirmed_the_next_version() {
        RolloutId rollout = town.rollout(Town.V2, Town.AP);
        town.advance(rollout, Town.AP);
        while (town.part(rollout, Town.AP).open()) {
            town.confirm(Town.AP);
            town.passes(2_000);
            town.passed(rollout, Town.AP, true);
            town.advance(rollout, Town.AP);
        }
        listen();
        assertThat(town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V1), Town.AP)))
                .noneMatch(Event.TargetChanged.class::isInstance);
        assertThat(actions()).containsExactly("trigger town/digits/v1");

        town.confirm(Town.AP);
        assertThat(actions()).containsExactly("trigger town/digits/v1", "resolve town/digits/v1");
    }

    @Test
    void nobody_is_called_about_the_canary_that_a_rollback_gives_all_users() {
        town.live(Town.V2);
        town.advance(town.rollout(Town.V1, Town.AP), Town.AP);
        town.confirmAll();
        listen();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(actions()).containsExactly("trigger town/digits/v2");
    }

    @Test
    void nobody_is_called_about_the_canary_that_gets_all_users_because_the_stable_version_did_harm() {
        RolloutId ended = town.live(Town.V2);
        town.advance(town.rollout(Town.V1, Town.AP), Town.AP);
        town.confirmAll();
        listen();
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), ended, Town.AP));
        assertThat(town.target(Town.AP).words()).isEqualTo("v1");
        assertThat(actions()).containsExactly("trigger town/digits/v2");
    }

    @Test
    void people_are_called_about_a_rollout_that_a_rollback_takes_from_one_region_although_another_gets_its_version() {
        var rollout = new RolloutId(town.ulid());
        tell(List.of(new Event.ModelRolledBack(Town.DIGITS, Town.V3, List.of(Town.AP, Town.EU), new Cause.Text("harm")),
                new Event.RegionRolledBack(rollout, Town.AP, false, false, 0, new Cause.Text("harm")),
                new Event.RegionRolledBack(rollout, Town.EU, false, false, 0, new Cause.Text("harm")),
                new Event.RolloutMoved(rollout, Rollout.State.ROLLING_BACK, new Cause.Text("harm")),
                new Event.TargetChanged(Town.DIGITS, Town.AP, Optional.of(Town.V2), Optional.empty(),
                        new Cause.Text("harm")),
                new Event.TargetChanged(Town.DIGITS, Town.EU, Optional.of(Town.V1), Optional.empty(),
                        new Cause.Text("harm"))));
        assertThat(actions()).containsExactly("trigger town/" + rollout, "trigger town/digits/v3");
    }

    @Test
    void people_are_called_about_a_canary_that_is_quarantined_as_a_rollback_gives_it_all_users() {
        var rollout = new RolloutId(town.ulid());
        tell(List.of(new Event.ModelRolledBack(Town.DIGITS, Town.V3, List.of(Town.AP), new Cause.Text("harm")),
                new Event.RegionRolledBack(rollout, Town.AP, false, false, 0, new Cause.Text("harm")),
                new Event.TargetChanged(Town.DIGITS, Town.AP, Optional.of(Town.V2), Optional.empty(),
                        new Cause.Text("harm")),
                new Event.RolloutMoved(rollout, Rollout.State.ROLLING_BACK, new Cause.Text("harm")),
                new Event.VersionQuarantined(Town.DIGITS, Town.V2, new Cause.Text("failed in eu-west"))));
        assertThat(actions()).contains("trigger town/" + rollout);
    }

    @Test
    void nobody_is_called_when_a_person_rolls_back_a_version_that_every_region_has_left() {
        town.live(Town.V2);
        town.live(Town.V3);
        listen();
        town.does(Town.OPERATOR, town.rollback(Optional.of(Town.V2)));
        assertThat(told).isEmpty();
    }

    @Test
    void an_incident_about_harm_ends_when_a_new_rollout_has_cleared_the_version() {
        RolloutId ended = town.live(Town.V2);
        listen();
        town.does(Town.agent(Town.AP), Papers.failedAnalysis(town, new RollbackVoteId(town.ulid()), ended, Town.AP));
        town.confirmAll();
        town.live(Town.V2);
        assertThat(actions()).containsExactly("trigger town/digits/v2", "resolve town/digits/v2");
    }

    @Test
    void the_longest_names_give_keys_that_PagerDuty_takes_and_that_differ() {
        messages = leaderOf("c".repeat(64));
        var model = new ModelName("m".repeat(128));
        for (String last : List.of("1", "2")) {
            tell(List.of(
                    new Event.ModelRolledBack(model, new VersionId("v".repeat(63) + last), List.of(),
                            new Cause.Text("harm")),
                    new Event.TargetChanged(model, Town.EU, Optional.of(Town.V1), Optional.empty(),
                            new Cause.Text("back"))));
        }
        assertThat(told).extracting(event -> event.getString("dedup_key")).hasSize(2).doesNotHaveDuplicates()
                .allMatch(key -> key.length() <= 255);
    }

    @Test
    void each_model_whose_version_fails_in_one_entry_calls_people_although_the_versions_have_one_name() {
        var rollout = new RolloutId(town.ulid());
        var fraud = new ModelName("fraud");
        tell(List.of(new Event.RolloutMoved(rollout, Rollout.State.ROLLING_BACK, new Cause.Text("harm")),
                new Event.VersionQuarantined(Town.DIGITS, Town.V2, new Cause.Text("harm")),
                new Event.VersionQuarantined(fraud, Town.V2, new Cause.Text("harm")),
                new Event.TargetChanged(fraud, Town.EU, Optional.of(Town.V1), Optional.empty(),
                        new Cause.Text("harm"))));
        assertThat(actions()).containsExactly("trigger town/" + rollout, "trigger town/fraud/v2");
    }

    @Test
    void a_quarantine_of_another_model_does_not_keep_a_rollout_from_calling_people() {
        var rollout = new RolloutId(town.ulid());
        tell(List.of(new Event.RegionRolledBack(rollout, Town.AP, false, false, 0, new Cause.Text("harm")),
                new Event.TargetChanged(Town.DIGITS, Town.AP, Optional.of(Town.V2), Optional.empty(),
                        new Cause.Text("harm")),
                new Event.RolloutMoved(rollout, Rollout.State.ROLLING_BACK, new Cause.Text("harm")),
                new Event.VersionQuarantined(new ModelName("fraud"), Town.V3, new Cause.Text("harm"))));
        assertThat(actions()).contains("trigger town/" + rollout);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x"})
    void a_long_summary_is_cut_between_characters_and_keeps_its_end(String odd) {
        tell(List.of(new Event.RolloutMoved(new RolloutId(town.ulid()), Rollout.State.ROLLING_BACK,
                new Cause.Text(odd + Character.toString(0x1F525).repeat(499) + odd + "; ap-south serves nothing"))));
        assertThat(told.getFirst().getJsonObject("payload").getString("summary"))
                .matches("digits v2 is rolled back: x?\\x{1F525}+…\\x{1F525}+x?; ap-south serves nothing")
                .hasSizeLessThanOrEqualTo(1_024);
    }
}
