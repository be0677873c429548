package io.althing.chaos.sim;

import io.althing.chaos.sim.part.SimPeople;
import io.althing.registry.command.Command;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import java.util.Optional;

/** What people ask for when a region comes or goes. Its replica stays in the simulated log, whatever the registry says of its node. */
final class RegionActs {
    private RegionActs() {}

    static void take(SimArena.Cluster cluster, Step.OnRegion step) {
        Region region = Library.REGIONS.get(step.region());
        cluster.people().ask(switch (step.verb()) {
            case HOLD -> SimPeople.Wish.of(SimPeople.OLGA, new Command.HoldRegion(region, "moving"));
            case RELEASE -> SimPeople.Wish.of(SimPeople.OLGA, new Command.ReleaseRegion(region, ""));
            case ABSENT -> SimPeople.Wish.of(SimPeople.OLGA, new Command.DeclareRegionAbsent(region, "flooded"));
            case ABSENT_TOO -> SimPeople.Wish.of(SimPeople.ADAM, new Command.DeclareRegionAbsent(region, "seen it"));
            case RETURN -> SimPeople.Wish.of(SimPeople.ADAM, new Command.ReturnRegion(region, ""));
            case ADD -> SimPeople.Wish.of(SimPeople.ADAM,
                    new Command.AddRegion(region, cluster.library().keys(region).open(), ""));
            case REMOVE -> new SimPeople.Wish(SimPeople.ADAM, Optional.empty(),
                    new Command.RecordMembership(new NodeId("node-" + region), region, "simulated:1",
                            Command.MembershipChange.REMOVED, ""),
                    receipt -> cluster.people()
                            .ask(SimPeople.Wish.of(SimPeople.ADAM, new Command.RemoveRegion(region, ""))));
        });
    }
}
