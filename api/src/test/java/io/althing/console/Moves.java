package io.althing.console;

import io.althing.registry.CanaryShare;
import io.althing.registry.Papers;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.resource.TestRegion;
import io.althing.store.Consistency;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What people, the controller and the regions' agents do in a cluster. */
public final class Moves {
    private Moves() {}

    public static void register(TestRegion region, VersionId version) {
        region.propose(Town.OPERATOR, Town.version(version));
        for (var place : List.of(Town.AP, Town.EU)) {
            region.propose(Town.node(place), new Command.ConfirmArtifacts(Town.DIGITS, version, place));
        }
    }

    public static void agreeOnPoliciesThatAskForApproval(TestRegion region) {
        region.propose(Town.ADMIN, Papers.global());
        Town.REGIONS.forEach(place -> region.propose(Town.agent(place), Papers.policy(place)));
        region.propose(Town.CONTROLLER, new Command.AssembleCandidate(1, 600_000));
        Town.REGIONS.forEach(place -> region.propose(Town.agent(place), Papers.accept(place, 1, 1)));
    }

    static void promoteEverywhere(TestRegion region, String rollout) {
        for (Region place : Town.REGIONS.stream().sorted(Comparator.comparing(Town.EU::equals)).toList()) {
            region.propose(Town.CONTROLLER, new Command.Tick(2_000));
            moved(region, rollout, place, 4);
        }
    }

    /** Takes the version through all steps in a region that serves another. */
    static void replace(TestRegion region, VersionId version, Region place) {
        String id = rollOut(region, version, "[\"" + place + "\"]", place, 0).replaceFirst(".*/", "");
        for (int step : List.of(0, 2)) {
            Collections.nCopies(4, new Command.Tick(500)).forEach(tick -> region.propose(Town.CONTROLLER, tick));
            region.propose(Town.agent(place), new Command.ReportStepPassed(new RolloutId(id), place, step,
                    Papers.evidence(step + 1, 0), true, Town.signed(place)));
            moved(region, id, place, step + 2);
        }
    }

    /** Registers the version, makes it a canary in the region, and rolls it back there alone, which quarantines nothing. */
    static void takeBackInOneRegion(TestRegion region, VersionId version, Region place) {
        register(region, version);
        rollOut(region, version, "[\"" + place + "\"]", place, 0);
        region.propose(Town.OPERATOR,
                new Command.RollbackModel(Town.DIGITS, Optional.of(version), Optional.empty(), List.of(place), "harm"));
        confirm(region, place);
    }

    static void moved(TestRegion region, String rollout, Region place, int step) {
        region.propose(Town.CONTROLLER,
                new Command.AdvanceRegion(new RolloutId(rollout.replaceFirst(".*/", "")), place, step));
        confirm(region, place);
    }

    static void confirm(TestRegion region, Region place) {
        ServingTarget target = region.store().read(new Consistency.Local(),
                state -> state.get(Table.TARGETS, Table.key(Town.DIGITS, place))).join().value().orElseThrow();
        region.propose(Town.agent(place), new Command.ReportActual(Town.DIGITS, place, new ServingTarget.Actual(
                target.index(), target.stable(), target.canary().map(CanaryShare::version),
                target.canary().map(CanaryShare::weightBasisPoints).orElse(0), Instant.now()), "",
                Town.signed(place)));
    }

    /**
     * Brings a rollout to a step in one region, and returns the address of its page.
     *
     * @param scope its regions, as JSON
     */
    public static String rollOut(TestRegion region, VersionId version, String scope, Region place, int step) {
        String id = region.as(Town.OPERATOR).post("/v1/rollouts",
                "{\"model\":\"digits\",\"version\":\"" + version + "\",\"regions\":" + scope + "}").json()
                .getString("id");
        region.as(Town.APPROVER).with("If-Match", "*").post("/v1/rollouts/" + id + "/approve", "{\"comment\":\"go\"}");
        moved(region, id, place, step);
        return "/console/rollouts/" + id;
    }
}
