package io.althing.registry.region;

import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The named agents of a region. Each keeps its lease by answering the others' roll calls.
 *
 * @param term the log index at which the leader last changed
 * @param policy the digest of the policy file that counts: the one that changed last
 * @param members the first leads, unless it is silent; then all are
 */
public record RegionAgents(Region region, long term, Optional<Sha256> policy, List<Member> members) {
    public RegionAgents {
        members = List.copyOf(members);
    }

    /**
     * @param call the last roll call that it made or answered
     * @param revision the log index of its last report, and {@code at} its time
     * @param silent whether it has lost its lease
     */
    public record Member(AgentReport report, long call, long revision, Instant at, boolean silent) {}

    /** Of a region without named agents. */
    public static RegionAgents none(Region region) {
        return new RegionAgents(region, 0, Optional.empty(), List.of());
    }

    /** Those that hold a lease, the leader first. */
    public List<Member> living() {
        return members.stream().filter(member -> !member.silent()).toList();
    }

    public Optional<Member> leader() {
        return living().stream().findFirst();
    }

    public Optional<Member> find(String name, String journal) {
        return members.stream().filter(member -> member.report().of(name, journal)).findFirst();
    }

    /** The newest roll call. */
    public long call() {
        return members.stream().mapToLong(Member::call).max().orElse(0);
    }

    /** Those that hold a lease and have not answered the newest roll call. */
    public List<Member> awaited() {
        return living().stream().filter(member -> member.call() < call()).toList();
    }

    /** What a person should do, a sentence for each silent agent. */
    public List<String> advice() {
        return members.stream().filter(Member::silent).map(member -> member.report().name()).map(name -> "agent " + name
                + " of " + region
                + " is silent, and may still serve versions that were rolled back. Start it, or take it out of the load"
                + " balancer and run: althing region forget-agent " + region + " " + name).toList();
    }

    /** For people: leader, standby or silent. */
    public String role(Member member) {
        return member.silent() ? "silent" : member.equals(members.getFirst()) ? "leader" : "standby";
    }
}
