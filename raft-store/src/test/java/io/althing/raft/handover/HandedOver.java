package io.althing.raft.handover;

import static io.althing.raft.RaftTestCluster.PATIENCE;
import static io.althing.raft.RaftTestCluster.await;
import static io.althing.raft.RaftTestCluster.get;
import static io.althing.raft.handover.ReleasedCluster.CODECS;
import static org.assertj.core.api.Assertions.assertThat;

import io.althing.audit.TreeReader;
import io.althing.raft.formation.Member;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.FeatureLevel;
import io.althing.registry.Table;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.ModelName;
import io.althing.store.Consistency;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What must hold of a {@link ReleasedCluster} after its hand-over. */
public final class HandedOver {
    private HandedOver() {}

    /** The members take a write and are equal. They have the release's rows and audit log, and one entry of the hand-over. */
    public static void assertWhole(ReleasedCluster cluster, List<Member> members) {
        Member first = members.getFirst();
        var write = new Proposal(UUID.randomUUID().toString(), Town.OPERATOR, first.node(), Optional.empty(),
                new Command.CreateModel(new ModelName("m-" + UUID.randomUUID()), "", "olga"));
        var receipt = get(cluster.store(first).propose(write, PATIENCE));
        assertThat(receipt.rejection()).isEmpty();
        for (Member member : members) {
            JraftStore store = cluster.store(member);
            var state = new Consistency.AtLeast(receipt.index(), PATIENCE);
            assertThat(get(store.read(state, FeatureLevel::agreed)).value()).isEqualTo(FeatureLevel.ofBuild());
            assertThat(get(store.read(state, rows -> rows.all(Table.VERSIONS, ""))).value()).hasSize(22);
            assertThat(new TreeReader(store.audit()).head(ReleasedCluster.AUDIT_SIZE).root().base64())
                    .isEqualTo(ReleasedCluster.AUDIT_ROOT);
            assertThat(store.audit().entries(ReleasedCluster.AUDIT_SIZE, 100))
                    .filteredOn(entry -> CODECS.entries().read(entry).action().equals("raise-feature-level"))
                    .hasSize(1);
        }
        await("equal replicas",
                () -> members.stream().map(m -> cluster.store(m).status().chainDigest()).distinct().count() == 1);
    }
}
