package io.althing.backup;

import io.althing.artifacts.ArtifactStore;
import io.althing.client.UserError;
import io.althing.codec.RecordJson;
import io.althing.files.OwnerOnly;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The backups of one cluster in one place: {@code backups/NAME.json}, {@code states/NAME.gz}, and {@code artifacts/SHA256}, which all share.
 *
 * @param progress told a line for each long step
 */
public record Backups(Storage storage, Consumer<String> progress) {
    static final String ARTIFACTS = "artifacts";
    static final String MANIFESTS = "backups";
    static final String STATES = "states";
    static final String JSON = ".json";
    private static final Pattern TIME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z");

    /** A manifest that was read and makes no sense. */
    public static final class DamagedManifest extends IOException {
        private DamagedManifest(String name, Exception cause) {
            super(MANIFESTS + "/" + name + JSON + " is damaged (" + cause.getMessage()
                    + "); delete it. No other backup needs it", cause);
        }
    }

    static String stateFile(String name) {
        return STATES + "/" + name + ".gz";
    }

    /** The oldest first. */
    public List<String> names() throws IOException {
        Map<String, String> times = new TreeMap<>();
        for (String file : storage.list(MANIFESTS).keySet()) {
            if (file.endsWith(JSON) && !file.startsWith(".")) {
                String name = file.substring(0, file.length() - JSON.length());
                times.put(name, TIME.matcher(name).matches() ? name : firstName(name));
            }
        }
        return times.entrySet().stream().sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey).toList();
    }

    /** What a manifest was called before somebody copied or renamed it. */
    private String firstName(String name) throws IOException {
        try {
            return read(name).name();
        } catch (RecordJson.Problem | IllegalArgumentException damaged) {
            return name;
        }
    }

    /** The named backup, or else the newest. A file that it lacked does not count as missing once a later backup has stored it. */
    public Manifest chosen(Optional<String> name) throws IOException {
        List<String> names = names();
        if (names.isEmpty()) {
            throw UserError.usage("there is no backup in " + storage
                    + "; `althing backup` with this place and the same options makes one");
        }
        if (!names.contains(name.orElse(names.getLast()))) {
            throw UserError.usage(
                    "there is no backup '" + name.orElseThrow() + "' in " + storage + "; the newest is '"
                            + names.getLast() + "', and `althing backup list` shows all");
        }
        return manifest(name.orElse(names.getLast())).having(artifacts());
    }

    /** The sizes of the stored artifacts in bytes, by their digests. */
    public Map<String, Long> artifacts() throws IOException {
        return storage.list(ARTIFACTS);
    }

    public Manifest manifest(String name) throws IOException {
        try {
            return read(name);
        } catch (RecordJson.Problem | IllegalArgumentException e) {
            throw new DamagedManifest(name, e);
        }
    }

    private Manifest read(String name) throws IOException {
        try (InputStream in = storage.open(MANIFESTS + "/" + name + JSON)) {
            return new RecordJson().read(Manifest.class, in.readAllBytes(), RecordJson.Reading.TOLERANT);
        }
    }

    /** Unpacks and verifies the backup's registry. */
    public VerifiedState state(Manifest backup, Scratch work) throws IOException {
        progress.accept("verifying the " + backup.entries() + " audit entries of backup " + backup.name());
        Path file = work.path().resolve("state.gz");
        if (!download(stateFile(backup.name()), file).equals(backup.state())) {
            throw new IOException(stateFile(backup.name()) + " is damaged; name an earlier backup with --backup");
        }
        VerifiedState state = VerifiedState.read(file, work.path());
        if (!state.head().root().base64().equals(backup.root()) || state.head().size() != backup.entries()
                || state.cosigned() != backup.cosigned() || state.index() != backup.index()) {
            state.close();
            throw new IOException("the manifest of backup " + backup.name() + " describes another state than it names");
        }
        return state;
    }

    /** Reads every artifact; a line for each that is missing or damaged. */
    public List<String> faults(Manifest backup, VerifiedState state) throws IOException {
        Set<String> stored = artifacts().keySet();
        List<String> faults = new ArrayList<>();
        for (NamedFile file : files(backup, state, stored)) {
            progress.accept("verifying " + file.use());
            if (!stored.contains(file.digest().value())) {
                faults.add(file.name() + " (" + file.use() + ") is missing");
            } else if (!digest(storage.open(file.name()), OutputStream.nullOutputStream()).equals(file.digest())) {
                faults.add(file.name() + " (" + file.use() + ") is damaged");
            }
        }
        return faults;
    }

    /**
     * Reads stored artifacts, whichever backup names them.
     *
     * @return the digests of those that cannot be read, or have other bytes
     */
    List<String> damaged(List<String> digests) {
        if (!digests.isEmpty()) {
            progress.accept("checking " + digests.size() + " stored files");
        }
        return digests.stream().filter(digest -> !isWhole(digest)).toList();
    }

    private boolean isWhole(String digest) {
        try {
            return digest(storage.open(ARTIFACTS + "/" + digest), OutputStream.nullOutputStream()).value()
                    .equals(digest);
        } catch (IOException e) {
            progress.accept("  " + e.getMessage());
            return false;
        }
    }

    /** Like {@link #fill}, with the artifacts that the node's region kept at the time of the backup. */
    public List<String> seed(Path data, Region region, Manifest backup, VerifiedState state) throws IOException {
        return fill(data, backup, state, NamedFile.retained(state.rows(), region, backup.at())::contains);
    }

    /**
     * Puts the wanted artifacts that a node's data directory lacks, or has damaged, there. One that is missing or damaged does not keep the others out.
     *
     * @return a line for each of those
     */
    List<String> fill(Path data, Manifest backup, VerifiedState state, Predicate<Sha256> wanted) throws IOException {
        Set<String> stored = artifacts().keySet();
        List<String> faults = new ArrayList<>();
        var node = new DirectoryStorage(data);
        OwnerOnly.directory(data);
        try (Scratch staging = Scratch.in(data.resolve(ARTIFACTS).resolve(ArtifactStore.INCOMING))) {
            Path part = staging.path().resolve("part");
            for (NamedFile file : files(backup, state, stored)) {
                if (!wanted.test(file.digest()) || (Files.exists(data.resolve(file.name()))
                        && digest(node.open(file.name()), OutputStream.nullOutputStream()).equals(file.digest()))) {
                    continue;
                }
                progress.accept("copying " + file.use());
                if (stored.contains(file.digest().value()) && download(file.name(), part).equals(file.digest())) {
                    node.move(part, file.name());
                } else {
                    faults.add(file.use() + " is missing or damaged in the backup");
                }
            }
        }
        return faults;
    }

    /** Also those that the backup lacked and a later one has stored, or that are needed only since a restore's rollback. */
    private static List<NamedFile> files(Manifest backup, VerifiedState state, Set<String> stored) {
        Map<Sha256, NamedFile> missing = new HashMap<>();
        backup.missing().stream().filter(file -> !stored.contains(file.digest().value()))
                .forEach(file -> missing.put(file.digest(), file));
        return NamedFile.in(state.rows()).stream().filter(file -> {
            NamedFile then = missing.get(file.digest());
            return then == null || (file.kept() && !then.kept());
        }).toList();
    }

    private Sha256 download(String name, Path to) throws IOException {
        try (OutputStream out = Files.newOutputStream(to)) {
            return digest(storage.open(name), out);
        }
    }

    /** Closes the input. */
    static Sha256 digest(InputStream in, OutputStream copy) throws IOException {
        MessageDigest digest = Sha256.begin();
        byte[] buffer = new byte[1 << 18];
        try (in) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                digest.update(buffer, 0, n);
                copy.write(buffer, 0, n);
            }
        }
        return Sha256.of(digest);
    }
}
