package io.althing.cli.view;

import io.althing.answer.RegionStatus;
import io.althing.registry.region.RegionAgents;
import java.io.PrintWriter;
import java.time.temporal.ChronoUnit;

/** A region's named agents, for people. */
public final class AgentViews {
    private AgentViews() {}

    public static void agents(RegionStatus region, PrintWriter out) {
        RegionAgents agents = region.agents();
        if (agents.members().isEmpty()) {
            out.println(
                    agents.region() + " has no named agents; to run several, give each a `name` in its configuration");
        }
        for (RegionAgents.Member member : agents.members()) {
            out.println(member.report().name() + ": " + agents.role(member) + ", last report "
                    + member.at().truncatedTo(ChronoUnit.SECONDS)
                    + (member.report().policy().equals(agents.policy())
                            ? ""
                            : "; its policy file differs and is not proposed"));
        }
        agents.advice().forEach(out::println);
    }
}
