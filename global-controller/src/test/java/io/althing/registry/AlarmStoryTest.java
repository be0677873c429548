package io.althing.registry;

import static io.althing.registry.Town.AP;
import static io.althing.registry.Town.DIGITS;
import static io.althing.registry.Town.EU;
import static io.althing.registry.Town.OPERATOR;
import static io.althing.registry.Town.V1;
import static io.althing.registry.Town.V2;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Alarm.Metric;
import io.althing.registry.command.AcceptAlarms;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An alarm about a stable version begins once, and ends in three ways. */
public class AlarmStoryTest {
    private final Town town = Town.serving();

    /** Both commands, accepted. */
    public static Town told() {
        Town town = Town.serving();
        town.does(Town.agent(EU), report(EU, V1, Metric.ACCURACY, true, 0));
        town.does(OPERATOR, accept(List.of(), Optional.empty()));
        return town;
    }

    private static ReportAlarm report(Region region, VersionId version, Metric metric, boolean open, long revision) {
        return new ReportAlarm(DIGITS, region, version, metric, open, revision, "the figures", Town.signed(region));
    }

    private static AcceptAlarms accept(List<Region> regions, Optional<Metric> metric) {
        return new AcceptAlarms(DIGITS, regions, metric, "new users");
    }

    private List<Event> raise(Region region, Metric metric) {
        return town.does(Town.agent(region), report(region, V1, metric, true, 0));
    }

    private List<Alarm> seenIn(Region region) {
        return RegionView.of(town.state(), region, 0).reports().watch().alarms();
    }

    @Test
    void an_alarm_moves_no_traffic_and_ends_when_its_region_says_so() {
        assertThat(raise(EU, Metric.ACCURACY)).singleElement().isInstanceOf(Event.AlarmRaised.class);
        assertThat(seenIn(AP)).isEmpty();

        town.does(Town.agent(EU), report(EU, V1, Metric.ACCURACY, false, seenIn(EU).getFirst().revision()));

        assertThat(Alarm.open(town.state())).isEmpty();
        assertThat(seenIn(EU).getFirst().accepted()).isZero();
    }

    @Test
    void a_person_accepts_only_what_they_name_and_no_report_from_before_undoes_that() {
        raise(EU, Metric.ACCURACY);
        raise(EU, Metric.DRIFT);
        raise(AP, Metric.ACCURACY);

        town.does(OPERATOR, accept(List.of(EU), Optional.of(Metric.ACCURACY)));

        assertThat(Alarm.open(town.state())).extracting(alarm -> alarm.region() + " " + alarm.metric().word())
                .containsExactly("ap-south accuracy", "eu-west drift");
        assertThat(seenIn(EU).getFirst().accepted()).isPositive();
        assertThat(town.refused(Town.agent(EU), report(EU, V1, Metric.ACCURACY, true, 0)))
                .isInstanceOf(Rejection.NotNow.class);
        assertThat(town.refused(OPERATOR, accept(List.of(EU), Optional.of(Metric.ACCURACY))))
                .isInstanceOf(Rejection.NotNow.class);
    }

    @Test
    void an_alarm_ends_in_the_entry_that_takes_its_version_away() {
        raise(EU, Metric.ERRORS);
        raise(AP, Metric.ERRORS);

        assertThat(town.does(OPERATOR, new Command.StopServing(DIGITS, List.of(EU), "retired")))
                .filteredOn(Event.AlarmEnded.class::isInstance).singleElement().isInstanceOfSatisfying(
                        Event.AlarmEnded.class, ended -> assertThat(ended.end()).isEqualTo(Alarm.End.REPLACED));
        assertThat(Alarm.open(town.state())).extracting(Alarm::region).containsExactly(AP);

        town.live(V2);
        assertThat(town.state().all(Table.ALARMS, "")).isEmpty();
    }

    private static Town serving(RegionPolicy.OnAlarm onAlarm) {
        Town town = Town.serving(policy -> policy.with(new RegionPolicy.Safeguards(0, onAlarm, true)),
                global -> global);
        town.live(V2);
        town.live(Town.V3);
        return town;
    }

    private static List<String> stable(Town town) {
        return Town.REGIONS.stream().map(region -> town.target(region).stable().orElseThrow().value()).toList();
    }

    @Test
    void a_policy_may_have_its_region_roll_back_but_only_once() {
        Town own = serving(RegionPolicy.OnAlarm.ROLLBACK);

        assertThat(own.does(Town.agent(EU), report(EU, Town.V3, Metric.ACCURACY, true, 0)))
                .hasAtLeastOneElementOfType(Event.AlarmEnded.class);
        assertThat(stable(own)).containsExactly("v3", "v2", "v3");
        assertThat(own.stored(Town.V3).quarantine()).isEmpty();

        own.confirmAll();
        own.does(Town.agent(EU), report(EU, V2, Metric.ACCURACY, true, 0));
        assertThat(stable(own)).containsExactly("v3", "v2", "v3");
        assertThat(Alarm.open(own.state())).hasSize(1);
    }

    @Test
    void in_a_vote_the_alarms_of_a_majority_roll_back_everywhere() {
        Town own = serving(RegionPolicy.OnAlarm.VOTE);

        own.does(Town.agent(EU), report(EU, Town.V3, Metric.ACCURACY, true, 0));
        own.does(Town.agent(EU), report(EU, Town.V3, Metric.DRIFT, true, 0));
        assertThat(stable(own)).containsOnly("v3");

        own.does(Town.agent(AP), report(AP, Town.V3, Metric.ERRORS, true, 0));
        assertThat(stable(own)).containsOnly("v2");
        assertThat(own.stored(Town.V3).quarantine()).isPresent();
        assertThat(Alarm.open(own.state())).isEmpty();
    }

    @Test
    void no_alarm_brings_back_a_version_that_left_with_one() {
        for (boolean accepted : List.of(false, true)) {
            Town own = Town.serving(
                    policy -> policy.with(new RegionPolicy.Safeguards(0, RegionPolicy.OnAlarm.ROLLBACK, true)),
                    global -> global);
            own.does(Town.agent(EU), report(EU, V1, Metric.ACCURACY, true, 0));
            if (accepted) {
                own.does(OPERATOR, accept(List.of(), Optional.empty()));
            }
            own.live(V2);

            own.does(Town.agent(EU), report(EU, V2, Metric.ACCURACY, true, 0));
            own.does(Town.agent(AP), report(AP, V2, Metric.ACCURACY, true, 0));

            assertThat(stable(own)).containsExactly("v1", "v2", "v2");
            assertThat(Alarm.open(own.state())).extracting(Alarm::region).containsExactly(EU);
        }
    }

    @Test
    void without_a_way_back_the_alarm_stays() {
        Town own = Town.serving(
                policy -> policy.with(new RegionPolicy.Safeguards(0, RegionPolicy.OnAlarm.ROLLBACK, true)),
                global -> global);

        assertThat(own.does(Town.agent(EU), report(EU, V1, Metric.ERRORS, true, 0))).hasSize(1);
        assertThat(stable(own)).containsOnly("v1");
    }

    @Test
    void a_region_reports_only_for_itself_and_only_of_its_stable_version() {
        assertThat(town.refused(Town.agent(AP), report(EU, V1, Metric.ERRORS, true, 0)))
                .isInstanceOf(Rejection.NotPermitted.class);
        assertThat(town.refused(Town.agent(EU),
                new ReportAlarm(DIGITS, EU, V1, Metric.ERRORS, true, 0, "the figures", Town.signed(AP))))
                .isInstanceOf(Rejection.BadSignature.class);
        assertThat(town.refused(Town.agent(EU), report(EU, V2, Metric.ERRORS, true, 0)))
                .isInstanceOf(Rejection.NotNow.class);
    }
}
