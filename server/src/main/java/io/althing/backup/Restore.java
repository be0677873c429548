package io.althing.backup;

import io.althing.client.UserError;
import io.althing.files.OwnerOnly;
import io.althing.files.Trees;
import io.althing.local.Gateways;
import io.althing.node.process.ConfigException;
import io.althing.raft.FirstSnapshot;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.registry.RegionRecord;
import io.althing.registry.Table;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.FenceStore;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a new cluster's directory from a backup, laid out as by {@code althing cluster init}, with data for each node. It is moved to its
 * {@link Destination} when it is whole; artifacts that a failed run has copied are not copied again.
 */
public record Restore(Backups backups, InstantSource clock) {
    /**
     * @param secrets the old cluster's directory; empty to make new keys, certificates and tokens
     * @param fences what surviving agents remember
     * @param rolledBack versions that people know were rolled back after the backup
     * @param gateways empty for those of the old cluster's directory, or for local ones without it
     */
    public record Plan(Path directory, List<Genesis.Member> seeds, Optional<Path> secrets,
            Map<Region, List<FenceStore.Fence>> fences, List<Version> rolledBack, String reason,
            Optional<Gateways> gateways) {
        public Plan(Path directory, List<Genesis.Member> seeds, Optional<Path> secrets,
                Map<Region, List<FenceStore.Fence>> fences, List<Version> rolledBack, String reason) {
            this(directory, seeds, secrets, fences, rolledBack, reason, Optional.empty());
        }
    }

    public record Version(ModelName model, VersionId id) {
        @Override
        public String toString() {
            return model + " " + id;
        }
    }

    /**
     * @param serving what the regions will serve
     * @param notes what the restore changed, and what a person has to look at
     * @param faults artifacts that the backup should have and has not
     */
    public record Restored(Manifest backup, List<Serving> serving, List<String> notes, List<String> faults) {}

    public record Serving(ModelName model, Region region, Optional<VersionId> version) {}

    public Restored run(Manifest backup, Plan plan) throws IOException, ConfigException {
        Destination destination = Destination.of(plan.directory());
        Path unfinished = destination.unfinished();
        OwnerOnly.directory(unfinished);
        Trees.delete(unfinished.resolve("work"));
        Restored restored;
        try (Scratch work = Scratch.in(unfinished.resolve("work")); VerifiedState state = backups.state(backup, work)) {
            state.migrate();
            check(plan, state);
            var home = new RestoredHome(Files.createDirectory(work.path().resolve("home")), state, plan);
            List<String> notes = new ArrayList<>(home.write());
            // the amendments remove the old members, and with them the record of what each region holds
            Map<Genesis.Member, Set<Sha256>> retained = plan.seeds().stream().collect(
                    Collectors.toMap(seed -> seed,
                            seed -> new HashSet<>(NamedFile.retained(state.rows(), seed.region(), backup.at()))));
            notes.addAll(new Amendments(state, backup, plan, clock.instant().truncatedTo(ChronoUnit.MILLIS))
                    .apply(home.regionKeys()));
            // their rollbacks may need versions that retention had deleted
            retained.forEach(
                    (seed, files) -> files.addAll(NamedFile.retained(state.rows(), seed.region(), backup.at())));
            List<String> faults = backups.fill(unfinished, backup, state,
                    digest -> retained.values().stream().anyMatch(files -> files.contains(digest)));
            List<Member> voters = plan.seeds().stream()
                    .map(seed -> new Member(seed.node(), seed.region(), HostPort.parse(seed.peer()))).toList();
            for (Genesis.Member seed : plan.seeds()) {
                OwnerOnly.directory(home.data(seed));
                FirstSnapshot.write(home.data(seed), state.values(), voters);
                link(unfinished, home.data(seed), Objects.requireNonNull(retained.get(seed)));
            }
            destination.publish(home.path());
            restored = new Restored(backup, state.rows().all(Table.TARGETS, "").stream()
                    .map(target -> new Serving(target.model(), target.region(), target.stable())).toList(), notes,
                    faults);
        }
        Trees.delete(unfinished);
        return restored;
    }

    private static void check(Plan plan, VerifiedState state) {
        Set<NodeId> used = state.allNodes();
        for (Genesis.Member seed : plan.seeds()) {
            if (used.contains(seed.node()) || plan.secrets()
                    .filter(old -> Files.exists(old.resolve("machines").resolve(seed.node().value()))).isPresent()) {
                throw UserError.usage("--seed: the old cluster had a node '" + seed.node()
                        + "'. Give each node a new name, so that an old one that returns is no member");
            }
        }
        List<RegionRecord> regions = state.rows().all(Table.REGIONS, "");
        List<Region> names = regions.stream().map(RegionRecord::region).toList();
        List<Region> seeded = plan.seeds().stream().map(Genesis.Member::region).toList();
        Stream.concat(seeded.stream(), plan.fences().keySet().stream()).filter(region -> !names.contains(region))
                .findFirst().ifPresent(region -> {
                    throw UserError.usage("the backup has no region '" + region + "'; it has " + names);
                });
        List<Region> lacking = names.stream().filter(region -> !seeded.contains(region)).toList();
        if (!lacking.isEmpty()) {
            throw UserError.usage("name a --seed for " + lacking + " too: checkpoints need the regions' cosigners."
                    + " A node may run on another region's machine until its own is there");
        }
    }

    private static void link(Path from, Path data, Set<Sha256> wanted) throws IOException {
        Path artifacts = Files.createDirectories(data.resolve(Backups.ARTIFACTS));
        Set<String> copied = new DirectoryStorage(from).list(Backups.ARTIFACTS).keySet();
        for (String name : wanted.stream().map(Sha256::value).filter(copied::contains).toList()) {
            Path file = from.resolve(Backups.ARTIFACTS).resolve(name);
            try {
                Files.createLink(artifacts.resolve(name), file);
            } catch (FileSystemException | UnsupportedOperationException noLinks) {
                Files.copy(file, artifacts.resolve(name));
            }
        }
    }
}
