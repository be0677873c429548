package io.althing.cli.rollout;

import io.althing.answer.RolloutStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.RolloutShares;
import io.althing.cli.view.Views;
import io.althing.client.Answers.Decoded;
import io.althing.client.EventStream;
import io.althing.client.Narration;
import io.althing.client.TerminalWriter;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Prints a watched rollout, its events and its waits. */
final class WatchOutput {
    private final ClusterOptions cluster;
    private final SortedMap<Region, Integer> shares = new TreeMap<>();
    private final Set<Region> notBegun = new HashSet<>();
    /** The event of their rollback does not tell what they serve, so they lose their bar. */
    private final Set<Region> mayKeep = new HashSet<>();

    WatchOutput(ClusterOptions cluster) {
        this.cluster = cluster;
    }

    void whole(Decoded<RolloutStatus> now, RolloutShares served) {
        now.value().parts().forEach(part -> {
            shares.put(part.region(), served.live(part));
            if (part.gradual()) {
                shares.remove(part.region());
            }
            if (part.step() < 0) {
                notBegun.add(part.region());
            }
            if (served.mayKeep(part)) {
                mayKeep.add(part.region());
            }
        });
        if (cluster.json()) {
            cluster.writeNext(now.json());
            cluster.out().flush();
        } else {
            cluster.print(now, (whole, out) -> Views.rollout(whole, served, out));
        }
    }

    /** Any thread. */
    void waiting(String wait) {
        cluster.progress(Instant.now().truncatedTo(ChronoUnit.MILLIS) + "  " + Views.oneLine(wait));
    }

    void event(EventStream.Occurred event) {
        PrintWriter out = cluster.out();
        if (cluster.json()) {
            cluster.writeNext(event.json());
        } else {
            Optional<Event> known = event.event();
            known.flatMap(this::beforeFirstStep).or(() -> Narration.of(event))
                    .ifPresent(line -> out.println(event.time() + "  " + line));
            known.flatMap(Lanes::share).ifPresent(share -> {
                shares.put(share.region(), share.basisPoints());
                // no event tells of the steps of a gradual rollback
                if (known.orElseThrow() instanceof Event.RegionRolledBack back
                        && (back.gradual() || mayKeep.contains(back.region()))) {
                    shares.remove(share.region());
                } else {
                    out.println(Lanes.bars(shares, TerminalWriter.columns(out)));
                }
            });
        }
        out.flush();
    }

    /** Words for a region that leaves before its first step. */
    private Optional<String> beforeFirstStep(Event event) {
        if (event instanceof Event.RegionAdvanced step) {
            notBegun.remove(step.region());
        }
        return event instanceof Event.RegionRolledBack back && notBegun.contains(back.region())
                ? Optional.of(back.region() + " left before its first step: " + back.why())
                : Optional.empty();
    }
}
