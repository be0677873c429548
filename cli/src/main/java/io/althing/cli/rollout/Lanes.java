package io.althing.cli.rollout;

import io.althing.cli.view.Views;
import io.althing.registry.CanaryShare;
import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The regions' shares of a watched rollout, in basis points. */
final class Lanes {
    private static final int TENTH = 1_000;

    private Lanes() {}

    record Share(Region region, int basisPoints) {}

    /** The share of users who get the version's answers from now on, if the event changes it. */
    static Optional<Share> share(Event event) {
        return switch (event) {
            case Event.RegionRolledBack back -> Optional.of(new Share(back.region(), 0));
            case Event.RegionAdvanced step when step.phase() == Phase.PROMOTED ->
                Optional.of(new Share(step.region(), step.weightBasisPoints()));
            case Event.TargetChanged target -> Optional.of(new Share(target.region(), target.canary()
                    .filter(canary -> !canary.mirrored()).map(CanaryShare::weightBasisPoints).orElse(0)));
            default -> Optional.empty();
        };
    }

    /** What share of its traffic each region gives the version, as bars of ten. */
    static String bars(SortedMap<Region, Integer> shares, int room) {
        List<String> lanes = shares.entrySet().stream().map(region -> {
            int tenths = (region.getValue() + TENTH - 1) / TENTH;
            return region.getKey() + " " + "■".repeat(tenths) + "□".repeat(10 - tenths) + " "
                    + Views.percent(region.getValue());
        }).toList();
        String line = "    " + String.join("   ", lanes);
        return line.length() <= room ? line : "    " + String.join("\n    ", lanes);
    }
}
