package io.althing.console.model;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.answer.AgentPage;
import io.althing.console.layout.AgentReports;
import io.althing.console.rollout.CanaryWords;
import io.althing.page.Words;
import io.althing.registry.Alarm;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.rules.gate.StepGates;
import io.althing.registry.rules.policy.ActivePolicies;
import io.althing.registry.rules.policy.ModelPolicies;
import io.althing.registry.values.Region;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a model stands in a region that serves it.
 *
 * @param serves what it is to serve
 * @param safeguards its probation, if one runs, and its lasting watch, if an agent keeps one
 * @param routers how its split stands; empty if no agent of the region reports
 */
public record RegionState(Region region, String serves, List<String> safeguards, List<String> routers) {
    public RegionState {
        safeguards = List.copyOf(safeguards);
        routers = List.copyOf(routers);
    }

    static RegionState of(RegistryState state, ServingTarget target, AgentReports agents) {
        List<String> splits = AgentReports.splits(agents.items(target.region(), "splits", target.model())).stream()
                .map(AgentPage.Split::words).distinct().toList();
        return new RegionState(target.region(), CanaryWords.target(state, target),
                Stream.concat(probation(state, target, agents).stream(),
                        watch(state, target).filter(_ -> target.actual().isPresent() && !agents.silent(target.region()))
                                .stream())
                        .toList(),
                splits.isEmpty() && agents.items(target.region(), "serving", target.model()).findAny().isPresent()
                        ? List.of("the gateway")
                        : splits);
    }

    private static Optional<String> probation(RegistryState state, ServingTarget target, AgentReports agents) {
        Instant now = StepGates.clock(state, Instant.now()).time();
        List<JsonNode> told = agents.items(target.region(), "probations", target.model()).toList();
        return target.probation().filter(probation -> probation.runs(now))
                .map(probation -> probation.version() + " is on probation"
                        + probation.until().map(end -> " until " + end.truncatedTo(ChronoUnit.SECONDS)).orElse("")
                        + told.stream().findFirst()
                                .map(first -> "; failed requests that " + first.path("previous").asText()
                                        + " has answered in its place: "
                                        + told.stream().mapToLong(agent -> agent.path("rescued").asLong()).sum())
                                .orElse(""));
    }

    private static Optional<String> watch(RegistryState state, ServingTarget target) {
        String alarms = state.all(Table.ALARMS, target.model() + "/").stream()
                .filter(alarm -> alarm.open() && alarm.region().equals(target.region()))
                .map(alarm -> alarm.metric().word()).collect(Collectors.joining(", "));
        String follows = Words.of(ModelPolicies
                .of(state, ActivePolicies.of(state).policySet(), target.region(), target.model()).onAlarm());
        return Alarm.watched(target.stable(), target.canary())
                .map(version -> version + " is compared with its own past: "
                        + (alarms.isEmpty() ? "no alarm" : "alarm about " + alarms) + " (onAlarm: " + follows + ")");
    }
}
