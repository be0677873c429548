package io.althing.console;

import io.althing.page.Words;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Genesis;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.store.StoreStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The nodes, as this one sees them.
 *
 * @param own what this node's figures say of its disk and certificate
 */
public record ClusterPage(PageLayout layout, String clusterId, StoreStatus status, List<Genesis.Member> members,
        int level,
        Own own) {
    public ClusterPage {
        members = List.copyOf(members);
    }

    /** A node's own needs, in words; empty where it keeps no such figure. */
    public record Own(String disk, String certificate) {}

    ClusterPage with(MeterRegistry figures) {
        return new ClusterPage(layout, clusterId, status, members, level, new Own(
                figure(figures, "althing.disk.low").map(low -> low > 0 ? "nearly full" : "has room").orElse(""),
                figure(figures, "althing.certificate.expiry")
                        .map(second -> Words.time(Instant.ofEpochSecond(second.longValue())) + " UTC").orElse("")));
    }

    private static Optional<Double> figure(MeterRegistry figures, String name) {
        return Optional.ofNullable(figures.find(name).gauge()).map(Gauge::value);
    }

    static ClusterPage of(RegistryState state, StoreStatus status, PageLayout layout) {
        return new ClusterPage(layout, state.get(Table.GENESIS, Table.ONLY).map(Genesis::clusterId).orElse(""), status,
                state.all(Table.MEMBERS, ""), FeatureLevel.agreed(state), new Own("", ""));
    }

    /** What a member does: leads, votes or learns. */
    public String part(Genesis.Member member) {
        if (status.leader().filter(member.node()::equals).isPresent()) {
            return "leader";
        }
        return status.members().stream().filter(one -> one.node().equals(member.node())).findFirst()
                .map(one -> one.voter() ? "voter" : "learner").orElse("not a member now");
    }
}
