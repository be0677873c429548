package io.althing.registry.rules.region;

import io.althing.registry.Cause;
import io.althing.registry.RegionRecord;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.refusal.RegionRefusal;
import io.althing.registry.rules.core.DecisionContext;
import io.althing.registry.rules.core.PendingEvents;
import io.althing.registry.rules.core.Presence;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.rules.rollout.Approvals;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Regions join, are put on hold, become absent, return and leave. */
public final class RegionDecisions {
    private static final int MOST_REGIONS = 32;
    /** An audit entry names so many at most. */
    private static final int MOST_CONFLICTS = 100;
    static final Duration SECOND_PERSON = Duration.ofHours(1);

    private RegionDecisions() {}

    public static Outcome decide(DecisionContext context, Command.OfPresence command) {
        Optional<RegionRecord> known = context.state().get(Table.REGIONS, command.region().value());
        if (known.isEmpty()) {
            return command instanceof Command.AddRegion add
                    ? add(context, add)
                    : DecisionContext.noSuch("region", command.region());
        }
        RegionRecord region = known.get();
        return switch (command) {
            case Command.AddRegion c -> DecisionContext.refuse(new Rejection.AlreadyExists("region", c.region().value(),
                    Cause.Refused.of(RegionRefusal.REGION_EXISTS, c.region())));
            case Command.RemoveRegion c -> remove(context, region, c.reason());
            case Command.DeclareRegionAbsent c -> declare(context, region, c.reason());
            case Command.GiveUpRegion c ->
                RegionExit.remaining(context.state(), region)
                        ? leaveMore(context, region)
                        : giveUp(context, c.region());
            case Command.ReturnRegion c -> bringBack(context, region, c.reason());
            case Command.HoldRegion c -> hold(context, region, c.reason());
            case Command.ReleaseRegion c -> release(context, region, c.reason());
            case Command.ReportAgent c -> AgentLeases.report(context, c);
            case Command.ForgetAgent c -> AgentLeases.forget(context, c);
            case Command.SendHeartbeat c -> region.absent() && region.declaration().isEmpty()
                    ? returned(context, c.region(), new Cause.AgentReports())
                    : DecisionContext.accept(new Event.RegionHeard(c.region()));
        };
    }

    private static Outcome add(DecisionContext context, Command.AddRegion command) {
        if (command.publicKey().isBlank()) {
            return DecisionContext.invalid("publicKey", "", RegionRefusal.NO_PUBLIC_KEY);
        }
        if (command.region().value().equals("global")) {
            return DecisionContext.invalid("region", "global", RegionRefusal.REGION_NAMED_GLOBAL);
        }
        if (context.regions().size() >= MOST_REGIONS) {
            return DecisionContext.notNow("too-many-regions", RegionRefusal.TOO_MANY_REGIONS, MOST_REGIONS);
        }
        return DecisionContext.accept(new Event.RegionAdded(command.region(), command.publicKey(),
                new Cause.Added(context.actor().id(), command.reason())));
    }

    private static Outcome remove(DecisionContext context, RegionRecord record, String reason) {
        Region region = record.region();
        boolean drained = record.paused()
                && Targets.of(context.state(), region).stream().allMatch(t -> t.stable().isEmpty());
        if (!record.absent() && !drained) {
            return DecisionContext.notNow("in-service", RegionRefusal.IN_SERVICE, region);
        }
        Optional<Outcome> member = context.state().all(Table.MEMBERS, "").stream()
                .filter(m -> m.region().equals(region))
                .findFirst()
                .map(m -> DecisionContext.notNow("has-nodes",
                        RegionRefusal.HAS_NODES, region, m.node()));
        return last(context, region).or(() -> member).orElseGet(
                () -> gone(context, region,
                        new Event.RegionRemoved(region, new Cause.Ordered(context.actor().id(), reason)),
                        new Cause.RegionGone(region, Cause.Gone.REMOVED)));
    }

    private static Optional<Outcome> last(DecisionContext context, Region region) {
        return context.presentRegions().equals(List.of(region))
                ? Optional.of(DecisionContext.notNow("last-region", RegionRefusal.LAST_REGION, region))
                : Optional.empty();
    }

    private static Outcome declare(DecisionContext context, RegionRecord record, String reason) {
        if (record.absent()) {
            return notNow("absent", context, record);
        }
        Region region = record.region();
        Optional<RegionRecord.Declaration> first = record.declaration()
                .filter(d -> context.at().time().isBefore(d.at().plus(SECOND_PERSON)));
        return DecisionContext.withoutReason(reason).or(() -> last(context, region))
                .or(() -> first.map(declaration -> confirm(context, region, declaration, reason)))
                .orElseGet(() -> DecisionContext.accept(new Event.AbsenceRequested(region,
                        Optional.of(new RegionRecord.Declaration(context.actor().id(), context.actor().people(), reason,
                                context.at().time())))));
    }

    private static Outcome confirm(DecisionContext context, Region region, RegionRecord.Declaration first,
            String reason) {
        if (Approvals.sameHand(context, first.by(), first.people())) {
            return DecisionContext.notNow("second-person",
                    RegionRefusal.SECOND_PERSON, first.by(), region);
        }
        var cause = new Cause.DeclaredAbsent(new Cause.ByPerson(first.by(), first.reason()), context.byCaller(reason));
        return gone(context, region, new Event.RegionAbsent(region, false, cause),
                new Cause.RegionGone(region, Cause.Gone.DECLARED_ABSENT));
    }

    /** The last region that is present only leaves its rollouts: a quorum of no regions could decide nothing. */
    private static Outcome giveUp(DecisionContext context, Region region) {
        if (!Silence.tooLong(context.state(), region) || !Silence.needed(context.state()).contains(region)) {
            return DecisionContext.notNow("not-silent", RegionRefusal.NOT_SILENT, region);
        }
        long silent = Silence.limit(context.state());
        if (last(context, region).isEmpty()) {
            return gone(context, region, new Event.RegionAbsent(region, true, new Cause.AgentSilent(silent)),
                    new Cause.RegionSilent(region, silent, true));
        }
        var story = new PendingEvents(context);
        RegionExit.fromRollouts(story, region, true, new Cause.RegionSilent(region, silent, false));
        return story.accepted();
    }

    private static Outcome leaveMore(DecisionContext context, RegionRecord record) {
        var story = new PendingEvents(context);
        RegionExit.fromRollouts(story, record.region(), record.absent(),
                new Cause.RegionGone(record.region(), record.absent() ? Cause.Gone.ABSENT : Cause.Gone.ON_HOLD));
        return story.accepted();
    }

    private static Outcome gone(DecisionContext context, Region region, Event event, Cause cause) {
        var story = new PendingEvents(context);
        story.add(event);
        RegionExit.fromRollouts(story, region, true, cause);
        RegionExit.fromQuorums(story, context, region);
        return story.accepted();
    }

    private static Outcome bringBack(DecisionContext context, RegionRecord record, String reason) {
        if (record.absent()) {
            return returned(context, record.region(), new Cause.BroughtBack(context.actor().id(), reason));
        }
        return record.declaration().isPresent()
                ? DecisionContext.accept(new Event.AbsenceRequested(record.region(), Optional.empty()))
                : notNow("not-absent", context, record);
    }

    private static Outcome returned(DecisionContext context, Region region, Cause cause) {
        var story = new PendingEvents(context);
        story.add(new Event.RegionReturned(region,
                Regions.behind(context.state(), region).stream().limit(MOST_CONFLICTS).toList(), cause));
        RegionExit.recountHolders(story, context.in(story.state()));
        return story.accepted();
    }

    private static Outcome hold(DecisionContext context, RegionRecord record, String reason) {
        if (record.paused()) {
            return notNow("on-hold", context, record);
        }
        return DecisionContext.withoutReason(reason).orElseGet(() -> {
            var story = new PendingEvents(context);
            story.add(new Event.RegionHeld(record.region(), context.byCaller(reason)));
            RegionExit.fromRollouts(story, record.region(), false,
                    new Cause.RegionPutOnHold(record.region(), context.actor().id()));
            return story.accepted();
        });
    }

    /** Without an agreed policy the region would take each version at once and unapproved. */
    private static Outcome release(DecisionContext context, RegionRecord record, String reason) {
        if (record.absent() || !record.paused()) {
            return notNow(record.absent() ? "absent" : "not-on-hold", context, record);
        }
        Region region = record.region();
        // one that was removed and added again may be in the active set and missing from the next
        boolean lacking = Stream.of(context.policyState().active(), context.policyState().candidate())
                .flatMap(number -> context.state().get(Table.POLICY_SETS, Table.ordinal(number)).stream())
                .anyMatch(set -> !set.files().containsKey(region));
        return lacking
                ? DecisionContext.notNow("no-policy",
                        RegionRefusal.NO_POLICY_FOR_REGION, region)
                : DecisionContext
                        .accept(new Event.RegionReleased(region, new Cause.Ordered(context.actor().id(), reason)));
    }

    private static Outcome notNow(String rule, DecisionContext context, RegionRecord record) {
        return DecisionContext.notNow(rule, Presence.held(context.state(), record)
                .orElseGet(() -> Cause.Refused.of(RegionRefusal.TAKES_PART, record.region())));
    }
}
