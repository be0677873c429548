package io.althing.agent;

import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.LocalState;
import io.althing.agent.plan.RollCallPlan;
import io.althing.agent.plan.Team;
import io.althing.agent.port.AgentStatus;
import io.althing.agent.port.OtherGateways;
import io.althing.policy.PolicyFile;
import io.althing.registry.region.RegionAgents;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.RolloutId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Times roll calls and tells people the agent's role. Only on the agent's own thread. */
final class Lease {
    private static final Logger LOG = LoggerFactory.getLogger(Lease.class);

    private final Optional<String> name;
    private final String journal;
    private final OtherGateways gateways;
    private final Map<RolloutId, String> rolledBackBy = new HashMap<>();
    private Optional<Team> team = Optional.empty();
    /** The role when the quorum last answered. */
    private Optional<Team.Role> confirmed = Optional.empty();
    private long call = -1;
    private long since;
    private long heard;

    Lease(Optional<String> name, String journal, OtherGateways gateways) {
        this.name = name;
        this.journal = journal;
        this.gateways = gateways;
    }

    /** Time in which this agent slept or had no quorum counts against no other. */
    void watch(RegionView view, LocalState.Contact contact, AgentTime now) {
        Team seen = Team.of(view, name, journal);
        if (seen.agents().call() != call || !contact.linearizable()
                || contact.freshAt() - heard > LocalState.FRESH.toNanos()) {
            since = now.nanos();
        }
        call = seen.agents().call();
        heard = contact.freshAt();
        seen.others().map(RegionAgents.Member::report).forEach(
                other -> other.rolledBack().forEach(rollout -> rolledBackBy.putIfAbsent(rollout, other.name())));
        rolledBackBy.keySet().retainAll(view.rollouts().stream().map(part -> part.rollout().id()).toList());
        if (name.isPresent() && contact.linearizable() && !confirmed.equals(Optional.of(seen.role()))) {
            confirmed = Optional.of(seen.role());
            LOG.info("agent {} {}", name.get(), switch (seen.role()) {
                case LEADER -> "leads in term " + seen.agents().term();
                case STANDBY -> "stands by";
                case NO_LEASE -> "has no lease, and raises no weight until it has one";
                case ALONE -> "acts alone until every node runs this build";
            });
        }
        team = Optional.of(seen);
        Map<String, String> addresses = new HashMap<>();
        seen.others().map(RegionAgents.Member::report)
                .forEach(other -> other.address().ifPresent(address -> addresses.put(other.journal(), address)));
        gateways.follow(addresses);
    }

    LocalState.RollCall rollCall() {
        return new LocalState.RollCall(name, journal, Duration.ofNanos(heard - since), rolledBackBy,
                gateways.address(), team.flatMap(seen -> seen.agents().leader())
                        .map(leader -> gateways.weights(leader.report().journal())).orElse(Map.of()));
    }

    boolean named() {
        return name.isPresent();
    }

    Optional<Long> term() {
        return team.flatMap(Team::term);
    }

    /** A sentence for each agent with a lease whose users do not count here. */
    private Stream<String> unheard() {
        return team.stream().flatMap(Team::others).filter(other -> !other.silent()).map(RegionAgents.Member::report)
                .flatMap(other -> gateways.unheard(other.journal()).stream()
                        .map(why -> "the users and labels of agent " + other.name() + " do not count here (" + why
                                + "); if it runs, let this agent reach its gateway's port, or set its `gateway.advertise`"));
    }

    /** How many agents share the policy's error probabilities. A named agent expects another. */
    int agents() {
        return named() ? Math.max(2, team.map(seen -> seen.agents().members().size()).orElse(0)) : 1;
    }

    /** An agent that has not heard the quorum since its start, or for as long as a lease lasts, claims none. */
    Optional<AgentStatus.Member> shown(AgentTime now) {
        return name.map(given -> new AgentStatus.Member(given,
                team.filter(seen -> confirmed.isPresent() && now.since(heard).compareTo(RollCallPlan.LEASE) < 0)
                        .map(Team::role)
                        .orElse(Team.Role.NO_LEASE)));
    }

    /** What a person should put right. */
    Stream<String> troubles(Optional<PolicyFile.Result.ForRegion> policy) {
        Optional<String> namesake = team.filter(Team::hasNamesake).flatMap(Team::name)
                .map(given -> "another agent is named "
                        + given + ", too: if one of them falls silent, nobody is told. Give each its own `name`");
        return Stream.of(namesake.stream(), trouble(policy).stream(),
                unheard().filter(_ -> gateways.address().isPresent())).flatMap(sentences -> sentences);
    }

    private Optional<String> trouble(Optional<PolicyFile.Result.ForRegion> policy) {
        return team.filter(seen -> !seen.agents().members().isEmpty()).flatMap(seen -> {
            Optional<String> ignored = policy.filter(own -> !seen.counts(own.file().digest()))
                    .map(own -> "its policy file is not proposed, since another agent's counts");
            return named()
                    ? ignored.map(why -> why + "; give all agents the same file")
                    : Optional.of("this agent has no name beside named ones, so it holds no lease"
                            + ignored.map(why -> ", and " + why).orElse("")
                            + "; add `name` to its configuration, or run `althing region forget-agent` for those that are gone");
        });
    }

    boolean leads(RegionView view) {
        return Team.of(view, name, journal).leads();
    }
}
