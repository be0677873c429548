package io.althing.registry.rules.core;

import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.Wait;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.policy.PolicyState;
import io.althing.registry.refusal.Refusal;
import io.althing.registry.refusal.RequestRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import io.althing.registry.values.SignatureCheck;
import java.util.List;
import java.util.Optional;

/** One proposal before the registry: what was asked, by whom, when, and the state to judge it by. */
public record DecisionContext(RegistryState state, Proposal proposal, Applied at, SignatureCheck signatures,
        Evolver evolver) {
    /** Turns an event into changed rows. */
    public interface Evolver {
        void apply(Draft draft, Event event, Applied at);
    }

    /** This proposal before a later state. */
    public DecisionContext in(RegistryState later) {
        return new DecisionContext(later, proposal, at, signatures, evolver);
    }

    public static Outcome accept(Event... events) {
        return new Outcome.Accepted(List.of(events));
    }

    public static Outcome accept(List<Event> events) {
        return new Outcome.Accepted(events);
    }

    public static Outcome refuse(Rejection why) {
        return new Outcome.Rejected(why);
    }

    public static Outcome notNow(String rule, Refusal kind, Object... facts) {
        return notNow(rule, Cause.Refused.of(kind, facts));
    }

    public static Outcome notNow(String rule, Cause why) {
        return refuse(new Rejection.NotNow(rule, why));
    }

    public static Outcome invalid(String field, Object value, Refusal kind, Object... facts) {
        return invalid(field, value, Cause.Refused.of(kind, facts));
    }

    public static Outcome invalid(String field, Object value, Cause why) {
        return refuse(new Rejection.InvalidField(field, brief(value.toString(), 200), why));
    }

    public static Outcome exists(String noun, Object id, Refusal kind, Object... facts) {
        return refuse(new Rejection.AlreadyExists(noun, id.toString(), Cause.Refused.of(kind, facts)));
    }

    /** The field names something that does not exist. */
    public static Outcome unknownName(String field, Object value, Refusal kind, Object... facts) {
        return refuse(new Rejection.InvalidField(field, brief(value.toString(), 200), Cause.Refused.of(kind, facts),
                Optional.of(Rejection.Flaw.UNKNOWN_NAME)));
    }

    /** The beginning of a text that may have been put together from many others, so that it fits into an entry. */
    public static String brief(String text, int most) {
        if (text.length() <= most) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(most - 1)) ? most - 1 : most;
        return text.substring(0, end) + "…";
    }

    public Actor actor() {
        return proposal.actor();
    }

    /** The caller's act, with the reason that the caller gave. */
    public Cause.ByPerson byCaller(String reason) {
        return new Cause.ByPerson(actor().id(), reason);
    }

    public long agreed() {
        return Clock.of(state).agreedMillis();
    }

    String cluster() {
        return state.get(Table.GENESIS, Table.ONLY).map(Genesis::clusterId).orElse("");
    }

    public List<RegionRecord> regions() {
        return state.all(Table.REGIONS, "");
    }

    public List<Region> presentRegions() {
        return regions().stream().filter(r -> !r.absent()).map(RegionRecord::region).toList();
    }

    public PolicyState policyState() {
        return state.get(Table.POLICY_STATE, Table.ONLY).orElseGet(PolicyState::initial);
    }

    /** Whether the region itself made the command's signature, over this very command for this cluster. */
    public boolean signedBy(Region region, Command command) {
        return SignedStatement.signature(command).isPresent() && state.get(Table.REGIONS, region.value())
                .filter(r -> r.publicKeys().stream().anyMatch(key -> signatures.verifies(key,
                        SignedStatement.of(cluster(), command), SignedStatement.signature(command).orElseThrow())))
                .isPresent();
    }

    public static Outcome badSignature(Region region, String what) {
        return refuse(new Rejection.BadSignature(region, Cause.Refused.of(RequestRefusal.BAD_SIGNATURE, what, region)));
    }

    public static Outcome noSuch(String noun, Object id) {
        return refuse(new Rejection.NotFound(noun, id.toString(), Cause.Refused.of(RequestRefusal.NO_SUCH, noun, id)));
    }

    public static Optional<Outcome> withoutReason(String reason) {
        return Optional.of(invalid("reason", "", RequestRefusal.NO_REASON)).filter(_ -> reason.isBlank());
    }

    /** Refuses the first of the regions that the cluster lacks. */
    public Optional<Outcome> unknown(List<Region> regions) {
        return regions.stream().filter(region -> state.get(Table.REGIONS, region.value()).isEmpty()).findFirst()
                .map(region -> noSuch("region", region));
    }

    /** Compares the revision the caller saw with the present one; empty means go on. */
    public Optional<Outcome> stale(String noun, Object id, long actual) {
        return proposal.expectedRevision().filter(expected -> expected != actual)
                .map(expected -> refuse(new Rejection.StaleRevision(noun, id.toString(), expected, actual,
                        Cause.Refused.of(RequestRefusal.STALE_REVISION, noun, id, actual, expected))));
    }

    /** Like {@link #stale}, for acts that could do harm if they took effect late: a revision must be given. */
    public Optional<Outcome> staleOrBlind(String noun, Object id, long actual) {
        if (proposal.expectedRevision().isEmpty()) {
            return Optional.of(refuse(new Rejection.RevisionRequired(noun, id.toString(),
                    Cause.Refused.of(RequestRefusal.REVISION_REQUIRED, noun, id, actual))));
        }
        return stale(noun, id, actual);
    }

    public static Outcome notNow(Wait wait) {
        return notNow(wait.rule(), new Cause.Waits(wait));
    }
}
