package io.althing.registry.rules;

import io.althing.registry.Command;
import io.althing.registry.Event;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Outcome;
import io.althing.registry.Region;
import io.althing.registry.RegionRecord;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Regions join, are put on hold, become absent, return and leave. */
final class RegionDecisions {
    private static final int MOST_REGIONS = 32;
    /** An audit entry names so many at most. */
    private static final int MOST_CONFLICTS = 100;
    static final Duration SECOND_PERSON = Duration.ofHours(1);

    private RegionDecisions() {}

    static Outcome decide(DecisionContext asked, Command.OfPresence command) {
        Optional<RegionRecord> known = asked.state().get(Table.REGIONS, command.region().value());
        if (known.isEmpty()) {
            return command instanceof Command.AddRegion add
                    ? add(asked, add)
                    : DecisionContext.noSuch("region", command.region());
        }
        RegionRecord region = known.get();
        return switch (command) {
            case Command.AddRegion c -> DecisionContext.refuse(new Rejection.AlreadyExists("region", c.region().value(),
                    c.region() + " is a region of this cluster already"));
            case Command.RemoveRegion c -> remove(asked, region, c.reason());
            case Command.DeclareRegionAbsent c -> declare(asked, region, c.reason());
            case Command.GiveUpRegion c ->
                Departure.remaining(asked.state(), region) ? leaveMore(asked, region) : giveUp(asked, c.region());
            case Command.ReturnRegion c -> bringBack(asked, region, c.reason());
            case Command.HoldRegion c -> hold(asked, region, c.reason());
            case Command.ReleaseRegion c -> release(asked, region, c.reason());
            case Command.ReportAgent c -> AgentLeases.report(asked, c);
            case Command.ForgetAgent c -> AgentLeases.forget(asked, c);
            case Command.SendHeartbeat c -> region.absent() && region.declaration().isEmpty()
                    ? returned(asked, c.region(), "it was absent, and its agent reports now")
                    : DecisionContext.accept(new Event.RegionHeard(c.region()));
        };
    }

    private static Outcome add(DecisionContext asked, Command.AddRegion command) {
        if (command.publicKey().isBlank()) {
            return DecisionContext.invalid("publicKey", "", "give the key with which the region's agent signs");
        }
        if (command.region().value().equals("global")) {
            return DecisionContext.invalid("region", "global", "is the name of the global policy; choose another");
        }
        if (asked.regions().size() >= MOST_REGIONS) {
            return DecisionContext.notNow("too-many-regions", "a cluster has at most " + MOST_REGIONS + " regions");
        }
        return DecisionContext.accept(new Event.RegionAdded(command.region(), command.publicKey(),
                "it is new, and its agent has not reported yet; added " + by(asked, command.reason())));
    }

    private static Outcome remove(DecisionContext asked, RegionRecord record, String reason) {
        Region region = record.region();
        boolean drained = record.paused()
                && Regions.targets(asked.state(), region).stream().allMatch(t -> t.stable().isEmpty());
        if (!record.absent() && !drained) {
            return DecisionContext.notNow("in-service", region + " is in service. First: althing region drain " + region
                    + " --reason TEXT; if its machines are gone: althing region absent " + region + " --reason TEXT");
        }
        Optional<Outcome> member = asked.state().all(Table.MEMBERS, "").stream().filter(m -> m.region().equals(region))
                .findFirst()
                .map(m -> DecisionContext.notNow("has-nodes",
                        region + " has a node. First: althing cluster remove " + m.node()));
        return last(asked, region).or(() -> member).orElseGet(
                () -> gone(asked, region, new Event.RegionRemoved(region, by(asked, reason)), region + " was removed"));
    }

    private static Optional<Outcome> last(DecisionContext asked, Region region) {
        return asked.presentRegions().equals(List.of(region))
                ? Optional.of(DecisionContext.notNow("last-region", region + " is the only region that is not absent"))
                : Optional.empty();
    }

    private static Outcome declare(DecisionContext asked, RegionRecord record, String reason) {
        if (record.absent()) {
            return notNow("absent", asked, record);
        }
        Region region = record.region();
        Optional<RegionRecord.Declaration> first = record.declaration()
                .filter(d -> asked.at().time().isBefore(d.at().plus(SECOND_PERSON)));
        return EmergencyRollback.unfit(asked, List.of(), reason).or(() -> last(asked, region))
                .or(() -> first.map(declaration -> confirm(asked, region, declaration, reason)))
                .orElseGet(() -> DecisionContext.accept(new Event.AbsenceRequested(region,
                        Optional.of(new RegionRecord.Declaration(asked.actor().id(), asked.actor().people(), reason,
                                asked.at().time())))));
    }

    private static Outcome confirm(DecisionContext asked, Region region, RegionRecord.Declaration first,
            String reason) {
        if (Approvals.sameHand(asked, first.by(), first.people())) {
            return DecisionContext.notNow("second-person",
                    first.by() + " has asked for this already; another operator must confirm it: althing region absent "
                            + region + " --reason TEXT");
        }
        String why = first.reason() + " (by " + first.by() + "), confirmed " + by(asked, reason);
        return gone(asked, region, new Event.RegionAbsent(region, false, why), region + " was declared absent");
    }

    /** The last region that is present only leaves its rollouts: a quorum of no regions could decide nothing. */
    private static Outcome giveUp(DecisionContext asked, Region region) {
        if (!Silence.tooLong(asked.state(), region) || !Silence.awaited(asked.state()).contains(region)) {
            return DecisionContext.notNow("not-silent", "no rollout has waited too long for " + region);
        }
        String silent = " was silent for " + PolicyRanges.duration(Silence.limit(asked.state()));
        if (last(asked, region).isEmpty()) {
            return gone(asked, region, new Event.RegionAbsent(region, true, "its agent" + silent),
                    region + silent + " and is absent");
        }
        var story = new Unfolding(asked);
        Departure.fromRollouts(story, region, true, region + silent);
        return story.accepted();
    }

    private static Outcome leaveMore(DecisionContext asked, RegionRecord record) {
        var story = new Unfolding(asked);
        Departure.fromRollouts(story, record.region(), record.absent(),
                record.region() + (record.absent() ? " is absent" : " is on hold"));
        return story.accepted();
    }

    private static Outcome gone(DecisionContext asked, Region region, Event event, String why) {
        var story = new Unfolding(asked);
        story.add(event);
        Departure.fromRollouts(story, region, true, why);
        Departure.fromQuorums(story, asked, region);
        return story.accepted();
    }

    private static Outcome bringBack(DecisionContext asked, RegionRecord record, String reason) {
        if (record.absent()) {
            return returned(asked, record.region(), "it was absent, and is brought back " + by(asked, reason));
        }
        return record.declaration().isPresent()
                ? DecisionContext.accept(new Event.AbsenceRequested(record.region(), Optional.empty()))
                : notNow("not-absent", asked, record);
    }

    private static Outcome returned(DecisionContext asked, Region region, String why) {
        var story = new Unfolding(asked);
        story.add(new Event.RegionReturned(region,
                Regions.behind(asked.state(), region).stream().limit(MOST_CONFLICTS).toList(), why));
        if (asked.follows(FeatureLevel.REACH)) {
            Departure.recountHolders(story, asked.in(story.state()));
        }
        return story.accepted();
    }

    private static Outcome hold(DecisionContext asked, RegionRecord record, String reason) {
        if (record.paused()) {
            return notNow("on-hold", asked, record);
        }
        return EmergencyRollback.unfit(asked, List.of(), reason).orElseGet(() -> {
            var story = new Unfolding(asked);
            story.add(new Event.RegionHeld(record.region(), RolloutSteps.why(asked, reason)));
            Departure.fromRollouts(story, record.region(), false,
                    record.region() + " was put on hold by " + asked.actor().id());
            return story.accepted();
        });
    }

    /** Without an agreed policy the region would take each version at once and unapproved. */
    private static Outcome release(DecisionContext asked, RegionRecord record, String reason) {
        if (record.absent() || !record.paused()) {
            return notNow(record.absent() ? "absent" : "not-on-hold", asked, record);
        }
        Region region = record.region();
        // one that was removed and added again may be in the active set and missing from the next
        boolean lacking = Stream.of(asked.policyState().active(), asked.policyState().candidate())
                .flatMap(number -> asked.state().get(Table.POLICY_SETS, Table.ordinal(number)).stream())
                .anyMatch(set -> !set.files().containsKey(region));
        return lacking
                ? DecisionContext.notNow("no-policy",
                        "the regions have not agreed on a policy for " + region
                                + " yet; `althing policy show` tells why")
                : DecisionContext.accept(new Event.RegionReleased(region, by(asked, reason)));
    }

    private static Outcome notNow(String rule, DecisionContext asked, RegionRecord record) {
        return DecisionContext.notNow(rule, Regions.advice(asked.state(), record).filter(advice -> record.paused())
                .orElse(record.region() + " is neither absent nor on hold"));
    }

    private static String by(DecisionContext asked, String reason) {
        return "by " + asked.actor().id() + (reason.isBlank() ? "" : ": " + reason);
    }
}
