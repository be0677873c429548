package io.althing.agent.plan;

import io.althing.registry.RegionEvidence;
import io.althing.registry.ServingTarget;
import io.althing.registry.region.AgentReport;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An agent among the others of its region.
 *
 * @param name empty if it acts alone
 */
public record Team(Optional<String> name, String journal, RegionAgents agents) {
    /** What an agent may do. */
    public enum Role {
        ALONE, LEADER, STANDBY, NO_LEASE
    }

    /** As the view has it. */
    public static Team of(RegionView view, Optional<String> name, String journal) {
        return new Team(name, journal,
                view.reports().agents().orElseGet(() -> RegionAgents.none(view.region())));
    }

    public Role role() {
        if (alone()) {
            return Role.ALONE;
        }
        return self().filter(member -> !member.silent())
                .map(member -> agents.leader().equals(self()) ? Role.LEADER : Role.STANDBY).orElse(Role.NO_LEASE);
    }

    /** The term that fences what the agent says; empty if it acts alone. */
    public Optional<Long> term() {
        return name.map(given -> agents.term());
    }

    /** Whether this is the policy file that the region proposes. */
    public boolean counts(Sha256 file) {
        return agents.policy().map(file::equals).orElse(alone());
    }

    /** Whether another agent of this name has answered the same roll call as this one, which one that was replaced does not. */
    public boolean hasNamesake() {
        return self().filter(self -> !self.silent() && self.call() == agents.call())
                .filter(self -> others().anyMatch(other -> !other.silent() && other.call() == self.call()
                        && other.report().name().equals(self.report().name())))
                .isPresent();
    }

    boolean alone() {
        return name.isEmpty();
    }

    public boolean leads() {
        return alone() || role() == Role.LEADER;
    }

    Optional<RegionAgents.Member> self() {
        return name.flatMap(given -> agents.find(given, journal));
    }

    public Stream<RegionAgents.Member> others() {
        return name.stream()
                .flatMap(given -> agents.members().stream().filter(member -> !member.report().of(given, journal)));
    }

    private Stream<AgentReport> living() {
        return others().filter(member -> !member.silent()).map(RegionAgents.Member::report);
    }

    boolean mayPass(RolloutId rollout) {
        return leads() && noneHoldsUp(rollout);
    }

    boolean noneHoldsUp(RolloutId rollout) {
        return living().noneMatch(other -> other.doubts().contains(rollout));
    }

    boolean mayConfirm(ServingTarget target) {
        return leads() && living()
                .allMatch(other -> other.serves().contains(new AgentReport.Target(target.model(), target.index())));
    }

    /** Whether another agent that rolled the canary back can still tell the registry why. */
    boolean livingRolledBack(RolloutId rollout) {
        return living().anyMatch(other -> other.rolledBack().contains(rollout));
    }

    /** The region's checks ascend, whichever agent took them. */
    RegionEvidence after(long lastCheck, RegionEvidence own) {
        return alone() ? own : above(lastCheck, own);
    }

    static RegionEvidence above(long lastCheck, RegionEvidence own) {
        return own.check() > lastCheck
                ? own
                : new RegionEvidence(lastCheck + 1, own.rollback(), own.promote(), own.metrics());
    }
}
