package io.althing.raft.member;

import io.althing.registry.values.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The members' clocks at one comparison. A clock was read at some moment between question and answer, so each reading is a range (Cristian 1989): a
 * slow link widens it, and never makes a clock look wrong.
 *
 * @param readings of the members that answered, and of this node
 */
record ClockReadings(Map<NodeId, Reading> readings, Set<NodeId> voters) {
    static final long TOLERATED_MILLIS = 500;
    static final ClockReadings NONE = new ClockReadings(Map.of(), Set.of());

    /** How many milliseconds a clock is ahead of this node's, at least and at most. */
    record Reading(long least, long most) {
        static final Reading OWN = new Reading(0, 0);

        long middle() {
            return (least + most) / 2;
        }

        boolean farAheadOf(Reading other) {
            return least - other.most > TOLERATED_MILLIS;
        }
    }

    /** How far the node's clock is ahead (negative: behind) of a majority of voters that agree with each other; zero unless surely more than tolerated. */
    Duration ahead(NodeId node) {
        Reading its = readings.get(node);
        if (its == null) {
            return Duration.ZERO;
        }
        return majority(its::farAheadOf).or(() -> majority(other -> other.farAheadOf(its)))
                .map(theirs -> Duration.ofMillis(its.middle() - theirs.middle())).orElse(Duration.ZERO);
    }

    /** The most exact of such readings that a majority of the voters agree with. */
    private Optional<Reading> majority(Predicate<Reading> such) {
        List<Reading> all = voters.stream().map(readings::get).filter(Objects::nonNull).filter(such).toList();
        return all.stream()
                .filter(one -> 2 * all.stream().filter(other -> !one.farAheadOf(other) && !other.farAheadOf(one))
                        .count() > voters.size())
                .min(Comparator.comparingLong(one -> one.most - one.least));
    }

    /** Why the node should not lead, a clause; empty if its clock is not known to be wrong. */
    Optional<String> objection(NodeId node) {
        return Optional.of(ahead(node).toMillis()).filter(millis -> millis != 0)
                .map(millis -> "the clock of node '" + node + "' is " + Math.abs(millis) + " ms "
                        + (millis > 0 ? "ahead of" : "behind")
                        + " the majority's, and a leader's may differ by " + TOLERATED_MILLIS + " ms at most");
    }

    /** The voters that answered and may lead. */
    List<NodeId> fitToLead() {
        return voters.stream().filter(voter -> readings.containsKey(voter) && ahead(voter).isZero()).sorted().toList();
    }
}
