package io.althing.backup;

import io.althing.audit.Hash;
import io.althing.audit.MerkleTree;
import io.althing.audit.ProofCheck;
import io.althing.audit.TreeHead;
import io.althing.audit.note.SignedNote;
import io.althing.audit.note.Trust;
import io.althing.audit.note.TrustCheck;
import io.althing.audit.note.TrustPolicy;
import io.althing.checkpoint.TrustVersions;
import io.althing.codec.Codecs;
import io.althing.codec.RecordJson;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.TrustFiles;
import io.althing.registry.FeatureLevel;
import io.althing.registry.RegistryState;
import io.althing.registry.Rejection;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.command.Proposal;
import io.althing.registry.region.Genesis;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.NodeId;
import io.althing.resource.cluster.StateResource.StateSeal;
import io.althing.rocks.RocksKeyValue;
import io.althing.store.Applier;
import io.althing.store.Ed25519Check;
import io.althing.store.LogRecord;
import io.althing.store.StateImage;
import io.althing.store.StateMigration;
import io.althing.store.StoredAudit;
import io.althing.store.kv.KeyValue;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** A backup's registry, unpacked on disk. Its audit log agrees with a cosigned checkpoint. Its rows follow from that log, unless they have older rules. */
public final class VerifiedState implements AutoCloseable {
    private final Codecs codecs = Codecs.create();
    private final KeyValue values;
    private final TrustVersions trust;
    private final byte[] checkpoint;
    private Applier applier;

    private VerifiedState(KeyValue values, KeyValue replayed, DataInputStream in) throws IOException {
        this.values = values;
        StateImage.read(in, values, replayed, codecs);
        StateSeal seal = codecs.json().read(StateSeal.class, StateImage.readPart(in), RecordJson.Reading.TOLERANT);
        if (in.read() >= 0) {
            throw new IOException("it goes on after its end");
        }
        applier = new Applier(values, new Registry(new Ed25519Check()), codecs);
        SortedMap<Integer, String> policies = new TreeMap<>();
        seal.policies().forEach(text -> policies.put(policies.size() + 1, text));
        trust = new TrustVersions(genesis().origin(), policies);
        checkpoint = seal.checkpoint().getBytes(StandardCharsets.UTF_8);
        requireTrusted(trust, "its own trust policy");
        List<Hash> proof = seal.proof().stream().map(Hash::fromBase64).toList();
        ProofCheck check = signed().size() < head().size()
                ? MerkleTree.verifyConsistency(signed(), head(), proof)
                : MerkleTree.verifyConsistency(head(), signed(), proof);
        if (check instanceof ProofCheck.Invalid invalid) {
            throw new IOException("its audit log is not the one that the checkpoint signs: " + invalid.reason());
        }
    }

    /**
     * @param work an empty directory that outlives the result
     * @throws IOException if anything does not agree
     */
    static VerifiedState read(Path file, Path work) throws IOException {
        KeyValue values = RocksKeyValue.open(work.resolve("state"));
        try (KeyValue replayed = RocksKeyValue.open(work.resolve("replayed"));
                InputStream packed = Files.newInputStream(file);
                var in = new DataInputStream(new BufferedInputStream(new GZIPInputStream(packed, 1 << 16)))) {
            return new VerifiedState(values, replayed, in);
        } catch (IOException | RuntimeException e) {
            values.close();
            throw new IOException(
                    "the state does not verify: " + (e instanceof EOFException ? "it ends early" : e.getMessage()), e);
        }
    }

    /** @throws IOException unless a version of the trust policy in the directory accepts the checkpoint */
    public void requireTrusted(Path policies) throws IOException, ConfigException {
        requireTrusted(new TrustFiles(policies).read(genesis().origin()), "the trust policy in " + policies);
    }

    private void requireTrusted(TrustVersions versions, String whose) throws IOException {
        if (versions.texts().values().stream().map(text -> TrustPolicy.parse(text.getBytes(StandardCharsets.UTF_8)))
                .noneMatch(policy -> new TrustCheck(policy).evaluate(checkpoint) instanceof Trust.Trusted)) {
            throw new IOException("the backup's checkpoint is not signed as " + whose
                    + " demands: it is another cluster's, or a newer version of the policy is missing");
        }
    }

    /** Whether a build with older rules made the backup. Only that build can replay its log. */
    public boolean hasOlderRules() {
        return FeatureLevel.agreed(rows()) < FeatureLevel.ofBuild();
    }

    /** Converts the unpacked copy to this build's rules, as a hand-over does. */
    void migrate() {
        if (hasOlderRules()) {
            StateMigration.run(values, codecs);
            applier = new Applier(values, new Registry(new Ed25519Check()), codecs);
        }
    }

    /** Changes the unpacked copy as if the log had the proposal at that index; empty if the registry accepts it. */
    Optional<Rejection> apply(Proposal proposal, long index, Instant at) {
        return applier.apply(List.of(new LogRecord(index, at, codecs.proposals().encode(proposal)))).getFirst()
                .orElseThrow().receipt().rejection();
    }

    RegistryState rows() {
        return applier.state(values);
    }

    Genesis genesis() {
        return rows().get(Table.GENESIS, Table.ONLY).orElseThrow();
    }

    /** May read the whole audit log. */
    boolean everHadRegionKey(String key) {
        return genesis().regionKeys().containsValue(key) || events()
                .anyMatch(event -> (event instanceof Event.RegionKeysSet set && set.publicKeys().contains(key))
                        || (event instanceof Event.RegionAdded added && added.publicKey().equals(key)));
    }

    /** The nodes that are members or ever were. Reads the whole audit log. */
    Set<NodeId> allNodes() {
        Stream<NodeId> changed = events().flatMap(
                event -> event instanceof Event.MembershipChanged change ? Stream.of(change.node()) : Stream.empty());
        Stream<Genesis.Member> members = Stream.concat(genesis().seeds().stream(),
                rows().all(Table.MEMBERS, "").stream());
        return Stream.concat(members.map(Genesis.Member::node), changed).collect(Collectors.toSet());
    }

    private Stream<Event> events() {
        var audit = new StoredAudit(() -> applier);
        return LongStream.range(0, audit.size()).boxed()
                .flatMap(index -> codecs.entries().read(audit.entries(index, 1).getFirst()).events().stream());
    }

    /** When the last log entry in it was written. */
    Instant lastWritten() {
        return rows().get(Table.CLOCK, Table.ONLY).orElseThrow().time();
    }

    TreeHead head() {
        return applier.auditHead();
    }

    private TreeHead signed() {
        return SignedNote.parse(checkpoint).unverifiedCheckpoint().head();
    }

    long cosigned() {
        return Math.min(signed().size(), head().size());
    }

    long index() {
        return applier.appliedIndex();
    }

    TrustVersions trust() {
        return trust;
    }

    KeyValue values() {
        return values;
    }

    @Override
    public void close() {
        values.close();
    }
}
