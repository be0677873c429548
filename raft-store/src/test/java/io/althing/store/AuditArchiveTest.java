package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.audit.ColdRefill;
import io.althing.audit.ColdStore;
import io.althing.audit.DirectoryColdStore;
import io.althing.audit.EntryBundle;
import io.althing.audit.MerkleTree;
import io.althing.audit.Tile;
import io.althing.audit.TreeReader;
import io.althing.audit.TreeTiles;
import io.althing.audit.note.Checkpoint;
import io.althing.audit.verify.AuditVerifier;
import io.althing.audit.verify.VerificationReport;
import io.althing.codec.Codecs;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Sha256;
import io.althing.store.kv.KeyLayout;
import io.althing.store.kv.KeyValue;
import io.althing.store.kv.MemoryKeyValue;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditArchiveTest {
    private static final Codecs CODECS = Codecs.create();

    private final Path directory;
    private final DirectoryColdStore cold;
    private final MemoryKeyValue values = new MemoryKeyValue();
    private final List<byte[]> ends = new ArrayList<>();
    private Runnable written = () -> {};
    private final Applier applier = new Applier(telling(values), new Registry((key, statement, signature) -> true),
            CODECS);
    private final StoredAudit audit;
    private final AuditArchive archive;
    private long index;

    AuditArchiveTest(@TempDir Path directory) {
        this.directory = directory;
        this.cold = new DirectoryColdStore(directory);
        this.audit = new StoredAudit(() -> applier, Optional.of(cold));
        this.archive = new AuditArchive(() -> applier, audit, cold);
        does("form", Town.node(Town.AP), new Command.FormCluster(Town.genesis()));
        does("create", Town.OPERATOR, new Command.CreateModel(Town.DIGITS, "", "olga"));
        for (int i = 0; i < 1800; i++) {
            tag(i);
        }
    }

    /** The store, which says when a batch was written. */
    private KeyValue telling(KeyValue store) {
        return (KeyValue) Proxy.newProxyInstance(KeyValue.class.getClassLoader(), new Class<?>[]{KeyValue.class},
                (proxy, method, arguments) -> {
                    Object answer = method.invoke(store, arguments);
                    if (method.getName().equals("write")) {
                        written.run();
                    } else if (method.getName().equals("range")) {
                        ends.add((byte[]) arguments[1]);
                    }
                    return answer;
                });
    }

    private void tag(int i) {
        does("tag-" + i, Town.OPERATOR, new Command.SetTag(Town.DIGITS, "k" + i % 10, "v" + i));
    }

    private Receipt does(String id, Actor actor, Command command) {
        index++;
        var proposal = new Proposal(id, actor, new NodeId("node-a"), Optional.empty(), command);
        return applier.apply(List.of(new LogRecord(index, Instant.parse("2026-01-01T00:00:00Z").plusMillis(index),
                CODECS.proposals().encode(proposal)))).getFirst().orElseThrow().receipt();
    }

    private void requireWhole() throws IOException {
        var tiles = new TreeTiles(Optional::empty, audit, i -> audit.entries(i, 1).getFirst());
        VerificationReport report = AuditVerifier.verify(tiles,
                new Checkpoint("town.example/audit", applier.auditHead()));
        assertThat(report).isInstanceOf(VerificationReport.Verified.class);
    }

    @Test
    @Tag("long")
    void what_was_moved_is_still_served_and_leads_to_the_same_root() throws IOException {
        List<byte[]> before = audit.entries(0, 2000);
        Sha256 chain = applier.chainDigest();
        assertThat(archive.move(500, 3)).isEqualTo(new AuditArchive.Moved(3, AuditArchive.End.AS_ASKED));
        assertThat(archive.move(600, 100)).isEqualTo(new AuditArchive.Moved(1, AuditArchive.End.KEPT));
        assertThat(applier.coldEntries()).isEqualTo(1024);
        assertThat(values.get(KeyLayout.entry(1023))).isEmpty();
        assertThat(values.get(KeyLayout.entry(1024))).isPresent();
        assertThat(directory.resolve("tile/entries/003")).exists();
        assertThat(audit.entries(0, 2000)).containsExactlyElementsOf(before);
        assertThat(audit.entries(1000, 50)).containsExactlyElementsOf(before.subList(1000, 1050));
        assertThat(new TreeReader(audit).inclusion(3, audit.size())).isNotEmpty();
        assertThat(applier.chainDigest()).isEqualTo(chain);
        requireWhole();
        tag(7777);
        requireWhole();
        assertThat(new Applier(values, new Registry((k, s, g) -> true), CODECS).coldEntries()).isEqualTo(1024);
    }

    @Test
    void a_tile_that_was_moved_is_read_from_the_cold_store_once() throws IOException {
        var tile = new Tile(0, 1, Tile.FULL);
        byte[] before = new TreeReader(audit).tile(tile);
        archive.move(500, 3);
        var reads = new AtomicInteger();
        var counting = (ColdStore) Proxy.newProxyInstance(ColdStore.class.getClassLoader(),
                new Class<?>[]{ColdStore.class}, (proxy, method, arguments) -> {
                    reads.incrementAndGet();
                    return method.invoke(cold, arguments);
                });
        var reader = new TreeReader(new StoredAudit(() -> applier, Optional.of(counting)));
        assertThat(reader.tile(tile)).isEqualTo(before);
        assertThat(reads).hasValue(1);
        assertThat(reader.tile(new Tile(0, 1, 5))).isEqualTo(Arrays.copyOf(before, 5 * 32));
    }

    @Test
    void whoever_reads_while_entries_are_moved_gets_those_asked_for() throws IOException {
        List<byte[]> before = audit.entries(0, 3);
        var meanwhile = new ArrayList<byte[]>();
        written = () -> meanwhile.addAll(audit.entries(0, 3));
        archive.move(500, 1);
        assertThat(meanwhile).containsExactlyElementsOf(before);
    }

    @Test
    void a_repeated_request_is_answered_though_its_entry_was_moved() throws IOException {
        archive.move(0, 100);
        Receipt again = does("tag-3", Town.OPERATOR, new Command.SetTag(Town.DIGITS, "k3", "v3"));
        assertThat(again).isEqualTo(new Receipt(6, Optional.of(5L), Optional.empty(), true));
    }

    @Test
    void a_store_that_holds_something_else_stops_the_move_before_anything_is_removed() throws IOException {
        Files.createDirectories(directory.resolve("tile/entries"));
        Files.writeString(directory.resolve("tile/entries/000"), "something else");
        assertThatThrownBy(() -> archive.move(0, 1)).isInstanceOf(IOException.class)
                .hasMessageContaining("holds other bytes");
        assertThat(values.get(KeyLayout.entry(0))).isPresent();
    }

    @Test
    void nothing_moves_by_itself_into_a_bare_mount_point(@TempDir Path share) throws IOException {
        archive.moveOn(0, 2);
        Files.move(directory.resolve("tile"), share.resolve("tile"));

        assertThatThrownBy(() -> archive.moveOn(0, 1)).isInstanceOf(IOException.class).hasMessageContaining("mount");
        assertThat(directory).isEmptyDirectory();
        Files.move(share.resolve("tile"), directory.resolve("tile"));
        assertThat(archive.moveOn(0, 1).bundles()).isEqualTo(1);
        requireWhole();
    }

    @Test
    void moves_go_on_by_themselves_in_a_new_store_once_a_person_has_begun(@TempDir Path lost) throws IOException {
        archive.moveOn(0, 2);
        Files.move(directory.resolve("tile"), lost.resolve("tile"));

        archive.move(0, 1);
        assertThat(archive.moveOn(0, 1).bundles()).isEqualTo(1);
    }

    @Test
    void a_missing_cold_store_is_said_and_never_an_empty_log() throws IOException {
        archive.move(500, 1);
        assertThatThrownBy(() -> new StoredAudit(() -> applier).entries(0, 1))
                .isInstanceOf(ColdStoreFault.class).hasMessageContaining("audit.cold");
        Files.delete(directory.resolve("tile/entries/000"));
        assertThatThrownBy(() -> audit.entries(0, 1)).isInstanceOf(ColdStoreFault.class)
                .hasMessageContaining("not there");
        var tiles = new TreeTiles(Optional::empty, audit, i -> audit.entries(i, 1).getFirst());
        assertThatThrownBy(() -> tiles.bundle(new EntryBundle(0, Tile.FULL))).isInstanceOf(ColdStoreFault.class);
    }

    @Test
    void a_flipped_bit_in_the_cold_store_reaches_verifiers_and_nobody_else() throws IOException {
        archive.move(500, 2);
        Path file = directory.resolve("tile/entries/000");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 2] ^= 1;
        Files.delete(file);
        Files.write(file, bytes);

        assertThatThrownBy(() -> audit.entries(255, 1)).isInstanceOf(ColdStoreFault.class)
                .hasMessageContaining("damaged: tile/entries/000")
                .hasMessageContaining("althing audit archive refill DIR --via REGION");
        assertThat(EntryBundle.encode(audit.unverified(new EntryBundle(0, Tile.FULL)))).isEqualTo(bytes);
        assertThat(audit.entries(256, 1)).hasSize(1);
    }

    @Test
    void a_flipped_bit_in_a_moved_tile_of_hashes_spoils_no_proof_and_reaches_verifiers() throws IOException {
        var tree = new TreeReader(audit);
        var proof = tree.inclusion(2, audit.size());
        var head = tree.head(100);
        archive.move(500, 2);
        Path file = directory.resolve("tile/0/000");
        byte[] bytes = Files.readAllBytes(file);
        bytes[3 * 32] ^= 1;
        Files.delete(file);
        Files.write(file, bytes);

        assertThat(tree.inclusion(2, audit.size())).isEqualTo(proof);
        assertThat(tree.head(100)).isEqualTo(head);
        assertThat(tree.tile(new Tile(0, 0, Tile.FULL))).isEqualTo(bytes);
    }

    @Test
    void a_moved_tile_of_hashes_that_is_cut_short_spoils_no_proof_and_is_named_to_verifiers() throws IOException {
        var tree = new TreeReader(audit);
        var proof = tree.inclusion(2, audit.size());
        archive.move(500, 2);
        Files.write(directory.resolve("tile/0/000"), new byte[4096]);

        assertThat(tree.inclusion(2, audit.size())).isEqualTo(proof);
        assertThatThrownBy(() -> tree.tile(new Tile(0, 0, Tile.FULL))).hasMessageContaining("damaged: tile/0/000");
    }

    @Test
    void a_store_that_lacks_a_tile_of_hashes_is_refilled_by_a_node_that_reads_from_it() throws IOException {
        archive.move(500, 2);
        Path file = directory.resolve("tile/0/001");
        byte[] bytes = Files.readAllBytes(file);
        Files.delete(file);

        var served = new TreeTiles(Optional::empty, audit, i -> audit.entries(i, 1).getFirst());
        assertThat(ColdRefill.fill(served, 2, cold)).isEqualTo(1);
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void a_moved_entry_and_its_hash_are_read_without_a_walk_through_those_moved_after_it() throws IOException {
        archive.move(0, 100);
        ends.clear();

        assertThat(audit.entries(3, 1)).hasSize(1);
        assertThat(audit.hash(0, 3)).isEqualTo(MerkleTree.leafHash(audit.entries(3, 1).getFirst()));
        assertThat(ends).allMatch(end -> Arrays.compareUnsigned(end, KeyLayout.entry(4)) <= 0);
    }
}
