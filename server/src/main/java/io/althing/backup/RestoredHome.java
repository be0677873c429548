package io.althing.backup;

import io.althing.audit.note.TrustPolicy;
import io.althing.certs.CertificateAuthority;
import io.althing.certs.NodeDirectory;
import io.althing.checkpoint.TrustVersions;
import io.althing.client.Tokens;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.files.DurableFiles;
import io.althing.local.AgentHost;
import io.althing.local.Gateways;
import io.althing.local.KeptTokens;
import io.althing.local.MachineFiles;
import io.althing.node.config.KeyFiles;
import io.althing.node.config.NodeConfig;
import io.althing.node.process.ConfigException;
import io.althing.node.trust.RestoredMark;
import io.althing.node.trust.TrustChange;
import io.althing.node.trust.TrustFiles;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegionRecord;
import io.althing.registry.Table;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keys, certificates, tokens, configurations and policy files of a restored cluster. */
record RestoredHome(Path path, VerifiedState state, Restore.Plan plan) {

    /** @return what is left for a person to do */
    List<String> write() throws IOException, ConfigException {
        DurableFiles.replace(path.resolve("genesis.json"), new RecordJson().write(Genesis.class, genesis()));
        List<String> notes = new ArrayList<>();
        if (plan.secrets().isPresent()) {
            copySecrets(plan.secrets().get());
            notes.addAll(replaceRetiredKeys());
        } else {
            drawSecrets();
        }
        notes.addAll(fitCosigners());
        boolean issues = CertificateAuthority.canBeOpened(path.resolve("ca"));
        if (issues) {
            var authority = CertificateAuthority.open(path.resolve("ca"), CertificateAuthority.Sources.system());
            if (plan.secrets().isPresent()) {
                requireCurrent(authority, plan.secrets().get());
            }
            for (Genesis.Member seed : plan.seeds()) {
                authority.issue(seed.node(), seed.region(), CertificateAuthority.NODE_LIFE,
                        new NodeDirectory(path.resolve("certs").resolve(seed.node().value())));
            }
        }
        Tokens common = Tokens.read(path.resolve("tokens.json"));
        Optional<OldMachines> old = plan.secrets().map(home -> new OldMachines(home, state));
        Gateways former = plan.secrets().isPresent() ? Gateways.in(plan.secrets().get()) : Gateways.local;
        Gateways gateways = plan.gateways().orElse(former).requireFit(AgentHost.in(path).apart());
        gateways.write(path);
        machines().write();
        KeptTokens.write(machines(), unrevoked(old.isPresent() ? old.get().withTheirs(common) : common, notes));
        for (Genesis.Member seed : plan.seeds()) {
            RestoredMark.write(machines().machine(seed));
            TrustFiles.in(machines().machine(seed)).write(TrustFiles.in(path).read(state.genesis().origin()));
        }
        policies();
        if (!issues) {
            notes.add("the old directory has no authority of its own: give each node tls/node.pem,"
                    + " node.key and authorities.pem from your PKI, for its new name"
                    + (gateways == Gateways.https ? ", and each agent tls/agent.pem and agent.key" : ""));
        }
        if (old.isPresent()) {
            notes.add("the tokens of tokens.json are valid on the new nodes. If you took one out of the old nodes'"
                    + " token-digests.json, or revoked it after the backup, revoke it");
            notes.addAll(old.get().notRestored(common));
        }
        return notes;
    }

    /** A revoked token gets a successor, or no admin or agent might be able to use the new cluster. */
    private Tokens unrevoked(Tokens kept, List<String> notes) {
        Map<String, String> good = kept.all();
        good.replaceAll((_, lines) -> lines.lines()
                .filter(token -> state.rows().get(Table.REVOKED_TOKENS, Sha256.of(token).value()).isEmpty())
                .collect(Collectors.joining("\n")));
        if (good.values().removeIf(String::isEmpty)) {
            notes.add("revoked tokens stay revoked; the new tokens.json and the machines' directories have others");
        }
        return new Tokens(good);
    }

    /** Makes the backup's regions the cosigners: with an empty memory they would wait for one that has no node. */
    private List<String> fitCosigners() throws IOException, ConfigException {
        TrustVersions before = TrustFiles.in(path).read(state.genesis().origin());
        List<Region> regions = genesis().regions();
        var trust = new TrustChange(path);
        List<String> notes = new ArrayList<>();
        for (Region region : regions) {
            if (before.cosigner(region).isEmpty()) {
                trust.write(new TrustChange.Step.Add(region, Optional.empty()));
                notes.add(region + " cosigns with a new key, since the trust policy had none for it");
            }
        }
        for (var member : before.active().members().entrySet()) {
            if (member.getValue() instanceof TrustPolicy.Witness witness
                    && witness.key().name().equals(before.origin() + "/" + member.getKey())
                    && !regions.contains(new Region(member.getKey()))) {
                trust.write(new TrustChange.Step.Remove(new Region(member.getKey())));
                notes.add(member.getKey() + " no longer cosigns, since the backup has no such region");
            }
        }
        if (!notes.isEmpty()) {
            notes.add("give the new files in " + plan.directory().resolve("trust")
                    + " to whoever verifies the audit log");
        }
        return notes;
    }

    /** The first genesis with the new seeds. */
    private Genesis genesis() {
        Genesis first = state.genesis();
        SortedMap<Region, String> keys = new TreeMap<>();
        state.rows().all(Table.REGIONS, "")
                .forEach(region -> keys.put(region.region(), region.publicKeys().getFirst()));
        return new Genesis(first.clusterId(), first.origin(), plan.seeds(), keys, first.logKey());
    }

    private MachineFiles machines() {
        return new MachineFiles(path, genesis());
    }

    private void copySecrets(Path old) throws IOException, ConfigException {
        require(old, "trust", "tokens.json", "keys/log.key");
        state.requireTrusted(old.resolve("trust"));
        TrustVersions trust = TrustFiles.in(old).read(state.genesis().origin());
        if (trust.newest() < state.trust().newest()) {
            throw UserError.usage("--secrets: " + old + " is older than the backup, whose trust policy is at version "
                    + state.trust().newest()
                    + ", so replaced keys would count again. Name a current copy, or use --new-secrets");
        }
        genesis().regions().stream().filter(region -> trust.cosigner(region).isPresent())
                .forEach(region -> require(old, "keys/" + region + ".key", "keys/" + region + ".cosigner.key"));
        requireUsableKeys(old);
        for (String name : List.of("trust", "tokens.json", "keys", "ca", AgentHost.FILE)) {
            if (Files.exists(old.resolve(name))) {
                try (Stream<Path> files = Files.walk(old.resolve(name), FileVisitOption.FOLLOW_LINKS)) {
                    for (Path file : files.toList()) {
                        copyAsOwn(file, path.resolve(old.relativize(file)));
                    }
                }
            }
        }
    }

    /** Checks the originals, since an error about a copy would name a file that is deleted by then. */
    private void requireUsableKeys(Path old) throws ConfigException {
        Stream<String> ofRegions = genesis().regions().stream()
                .flatMap(region -> Stream.of(region.value(), region + ".cosigner"));
        for (Path key : Stream.concat(Stream.of("log"), ofRegions).map(name -> old.resolve("keys/" + name + ".key"))
                .filter(Files::exists).toList()) {
            var _ = KeyFiles.publicKey(key);
        }
    }

    /** The original may be write-protected, or a key that root shares with a group. */
    private static void copyAsOwn(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
        Set<PosixFilePermission> mode = EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
        if (!to.toString().endsWith(".key")) {
            mode.addAll(Files.getPosixFilePermissions(to));
        }
        Files.setPosixFilePermissions(to, mode);
    }

    /** A backup does not say which authority counts; the old machines' directories may. */
    private static void requireCurrent(CertificateAuthority authority, Path old) throws IOException {
        if (Files.isDirectory(old.resolve("machines"))) {
            try (Stream<Path> machines = Files.list(old.resolve("machines"))) {
                machines.flatMap(
                        machine -> authority.outdatedToIssueFor(new NodeDirectory(machine.resolve("tls"))).stream())
                        .findFirst().ifPresent(why -> {
                            throw UserError.usage("--secrets: " + old.resolve("ca") + " is outdated: " + why
                                    + ". Or use --new-secrets");
                        });
            }
        }
    }

    private static void require(Path old, String... names) {
        for (String name : names) {
            if (!Files.exists(old.resolve(name))) {
                throw UserError.usage("--secrets: there is no " + old.resolve(name) + ". Name the directory that"
                        + " `althing cluster init` wrote; if it is lost, use --new-secrets");
            }
        }
    }

    /** A key that was rotated out may have leaked, and must not count again. One that the backup never knew is newer, and the agents have it. */
    private List<String> replaceRetiredKeys() throws IOException, ConfigException {
        List<String> notes = new ArrayList<>();
        for (RegionRecord region : state.rows().all(Table.REGIONS, "")) {
            Path file = key(region.region());
            if (!Files.exists(file) || isRetired(KeyFiles.publicKey(file), region)) {
                Files.deleteIfExists(file);
                KeyFiles.create(file);
                notes.add("--secrets lacks the key that " + region.region() + " had at the backup, so its new"
                        + " directory has a new one");
            }
        }
        return notes;
    }

    private boolean isRetired(String key, RegionRecord region) {
        return !region.publicKeys().contains(key) && state.everHadRegionKey(key);
    }

    private void drawSecrets() throws IOException, ConfigException {
        TrustFiles.in(path).write(state.trust());
        var trust = new TrustChange(path);
        trust.write(new TrustChange.Step.ReplaceLog());
        for (Region region : genesis().regions()) {
            trust.write(state.trust().cosigner(region).isPresent()
                    ? new TrustChange.Step.ReplaceCosigner(region)
                    : new TrustChange.Step.Add(region, Optional.empty()));
            KeyFiles.create(key(region));
        }
        CertificateAuthority.create(path.resolve("ca"), state.genesis().clusterId(),
                CertificateAuthority.AUTHORITY_LIFE,
                CertificateAuthority.Sources.system());
    }

    /** An agent proposes the file that it finds, so that must be the one that the registry has. */
    private void policies() throws IOException {
        replace(path.resolve("global.yaml"),
                state.rows().all(Table.GLOBAL_POLICIES, "").stream().findFirst().map(GlobalPolicyFile::file));
        for (Genesis.Member seed : plan.seeds()) {
            replace(machines().machine(seed).resolve("policy.yaml"),
                    state.rows().get(Table.REGION_POLICIES, seed.region().value()).map(RegionPolicyFile::file));
        }
    }

    private void replace(Path file, Optional<Sha256> content) throws IOException {
        Optional<Blob> text = content.flatMap(digest -> state.rows().get(Table.BLOBS, digest.value()));
        if (text.isPresent() && Files.exists(file)) {
            DurableFiles.replace(file, text.get().bytes());
        }
    }

    Map<Region, String> regionKeys() throws ConfigException {
        Map<Region, String> keys = new TreeMap<>();
        for (Region region : genesis().regions()) {
            keys.put(region, KeyFiles.publicKey(key(region)));
        }
        return keys;
    }

    private Path key(Region region) {
        return path.resolve("keys/" + region + ".key");
    }

    Path data(Genesis.Member seed) throws ConfigException {
        return NodeConfig.read(machines().machine(seed).resolve("node.json")).data();
    }
}
