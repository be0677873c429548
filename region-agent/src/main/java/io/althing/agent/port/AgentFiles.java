package io.althing.agent.port;

import io.althing.files.DurableFiles;
import io.althing.files.GitWorkTree;
import io.althing.policy.PolicyFile;
import io.althing.registry.values.Blob;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What an agent finds beside it when it starts, besides its journal: the region's policy file, and its own memories of running
 * analyses. Calls may block on the disk; those that change a memory come one at a time, from any thread.
 */
public interface AgentFiles {
    /** The most finished rollouts kept on disk. */
    int TRACES = 500;
    /** The most that is read of them, in bytes: of one, and of all together. */
    long TRACE = 2 << 20;
    long ALL_TRACES = 32 << 20;

    /** The name of the policy file, for people. */
    String policyName();

    /** The policy file as it lies there now, read. */
    PolicyFile.Result policy();

    /** When the policy file was last written; empty if nobody knows. */
    default Optional<Instant> policyWritten() {
        return Optional.empty();
    }

    /** The commit that has the policy file with this content; empty if nobody knows. Any thread; may take ten seconds. */
    default Optional<GitCommit> policyCommit(Blob file) {
        return Optional.empty();
    }

    /** What was last kept of a rollout's analysis. */
    Optional<byte[]> analysis(RolloutId rollout) throws IOException;

    /**
     * Replaces what is kept of a rollout's analysis: after a crash or a loss of power the former or the new one is there, never a mixture.
     *
     * @param memory the same bytes whenever it is asked
     */
    void keepAnalysis(RolloutId rollout, Supplier<byte[]> memory) throws IOException;

    /** Forgets a rollout's analysis; does nothing if none is kept. */
    void forgetAnalysis(RolloutId rollout) throws IOException;

    /** What was last kept of the evidence of a model's probation. Nothing unless implemented. */
    default Optional<byte[]> probation(ModelName model) throws IOException {
        return Optional.empty();
    }

    /** Replaces that as {@link #keepAnalysis} does; empty forgets it. */
    default void keepProbation(ModelName model, Optional<byte[]> evidence) throws IOException {}

    /** Keeps the checks of a finished rollout to learn from. Keeps nothing unless implemented. */
    default void keepTrace(RolloutId rollout, byte[] trace) throws IOException {}

    /** The finished rollouts kept, oldest first: as many of the newest few hundred as fit in memory. Any thread. */
    default List<byte[]> traces() throws IOException {
        return List.of();
    }

    /** Files on disk: the policy file and a directory for the analyses, made when it is needed. */
    static AgentFiles onDisk(Path policyFile, Path memory) {
        Supplier<PolicyFile.Result> policy = PolicyFile.following(policyFile);
        return new AgentFiles() {
            @Override
            public String policyName() {
                return policyFile.toString();
            }

            @Override
            public PolicyFile.Result policy() {
                return policy.get();
            }

            @Override
            public Optional<Instant> policyWritten() {
                long at = policyFile.toFile().lastModified();
                return at == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(at));
            }

            @Override
            public Optional<GitCommit> policyCommit(Blob file) {
                return GitWorkTree.commitOf(policyFile, file.bytes()).map(GitCommit::new);
            }

            @Override
            public Optional<byte[]> analysis(RolloutId rollout) throws IOException {
                return read(file(rollout));
            }

            @Override
            public Optional<byte[]> probation(ModelName model) throws IOException {
                return read(file(model));
            }

            @Override
            public void keepProbation(ModelName model, Optional<byte[]> evidence) throws IOException {
                if (evidence.isPresent()) {
                    DurableFiles.replace(file(model), evidence.get());
                } else {
                    Files.deleteIfExists(file(model));
                }
            }

            @Override
            public void keepAnalysis(RolloutId rollout, Supplier<byte[]> bytes) throws IOException {
                DurableFiles.replace(file(rollout), bytes.get());
            }

            @Override
            public void forgetAnalysis(RolloutId rollout) throws IOException {
                Files.deleteIfExists(file(rollout));
            }

            @Override
            public void keepTrace(RolloutId rollout, byte[] trace) throws IOException {
                Files.createDirectories(memory);
                Path draft = memory.resolve("trace-" + rollout + ".new");
                Files.write(draft, trace);
                Files.move(draft, memory.resolve("trace-" + rollout + ".json"), StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
            }

            @Override
            public List<byte[]> traces() throws IOException {
                if (!Files.isDirectory(memory)) {
                    return List.of();
                }
                // a rollout's id is a hash, and says nothing of its time
                Comparator<Path> byAge = Comparator.<Path>comparingLong(file -> file.toFile().lastModified())
                        .thenComparing(Comparator.naturalOrder());
                List<Path> all;
                try (Stream<Path> files = Files.list(memory)) {
                    all = files.filter(f -> f.getFileName().toString().matches("trace-.*\\.json")).sorted(byAge)
                            .toList();
                }
                List<byte[]> traces = new ArrayList<>();
                long room = ALL_TRACES;
                for (Path file : all.subList(Math.max(0, all.size() - TRACES), all.size()).reversed()) {
                    long size = Files.size(file);
                    if (size <= Math.min(TRACE, room)) {
                        room -= size;
                        traces.addFirst(Files.readAllBytes(file));
                    }
                }
                for (Path old : all.subList(0, Math.max(0, all.size() - TRACES))) {
                    Files.deleteIfExists(old);
                }
                return traces;
            }

            private static Optional<byte[]> read(Path file) throws IOException {
                return Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
            }

            private Path file(ModelName model) {
                return memory.resolve("probation-" + model + ".json");
            }

            private Path file(RolloutId rollout) {
                return memory.resolve("analysis-" + rollout + ".json");
            }
        };
    }
}
