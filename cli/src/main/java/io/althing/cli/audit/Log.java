package io.althing.cli.audit;

import io.althing.audit.TileSource;
import io.althing.audit.json.MalformedException;
import io.althing.audit.note.CheckpointReader;
import io.althing.audit.note.Trust;
import io.althing.audit.note.TrustCheck;
import io.althing.audit.note.TrustPolicy;
import io.althing.audit.verify.AuditVerifier;
import io.althing.audit.verify.DirectoryTiles;
import io.althing.audit.verify.Finding;
import io.althing.audit.verify.VerificationReport;
import io.althing.client.ExitCode;
import io.althing.client.UserError;
import io.althing.files.Trees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A log to look at.
 *
 * @param name where it is, for people
 * @param tiles its files
 * @param local whether they are on this machine, so that they stay what they are while one looks
 * @param policy whose signatures are demanded; empty to believe any checkpoint
 * @param vouched whether the policy came from elsewhere than the log: who forges a log forges the policy beside it, too
 */
record Log(String name, TileSource tiles, boolean local, Optional<TrustPolicy> policy, boolean vouched) {
    Log(String name, TileSource tiles, boolean local, Optional<TrustPolicy> policy) {
        this(name, tiles, local, policy, true);
    }

    /** This log, with its own trust policy believed. */
    Log asItSays() {
        return new Log(name, tiles, local, policy);
    }

    private void requireVouched() {
        if (!vouched) {
            throw UserError
                    .usage("all that vouches for " + name + " is the trust policy in it, which whoever forged the rest"
                            + " would forge too; give --policy FILE, got from people you trust");
        }
    }

    /** For commands that go on with such a log. */
    void warnIfUnvouched(PrintWriter err) {
        if (!vouched) {
            err.println("warning: " + name + " is NOT vouched for: only the policy in it says whose signatures count."
                    + " Give --policy FILE, got from people you trust");
            err.flush();
        }
    }

    /** Decides which checkpoint to believe. */
    CheckpointReader reader() {
        return policy.<CheckpointReader>map(TrustCheck::new).orElseGet(CheckpointReader::unsigned);
    }

    /** Recomputes everything. */
    VerificationReport verify() {
        return Failing.at(name, () -> new AuditVerifier(reader()).verify(tiles));
    }

    /** Who vouches for the checkpoint; fails if the policy does not believe it or there is none. */
    Trust.Trusted trusted() {
        TrustPolicy demanded = demanded();
        byte[] checkpoint = checkpoint();
        return switch (new TrustCheck(demanded).evaluate(checkpoint)) {
            case Trust.Trusted trusted -> trusted;
            case Trust.Untrusted untrusted -> throw new UserError(ExitCode.REFUSED,
                    name + ": the checkpoint is not believed: " + untrusted.reason()).about(name);
        };
    }

    TrustPolicy demanded() {
        requireVouched();
        return policy.orElseThrow(() -> UserError.usage(
                "this needs a trust policy: receipts and reports are worth what the signatures below them are; give --policy FILE"));
    }

    byte[] checkpoint() {
        return Failing.at(name, tiles::checkpoint).orElseThrow(this::noCheckpoint);
    }

    /** This log under the checkpoint that it has now; fails if there is none. */
    Log asOfNow() {
        return new Log(name, SeenTiles.under(checkpoint(), tiles), local, policy, vouched);
    }

    /** Why there is no checkpoint, and when there will be one. */
    UserError noCheckpoint() {
        UserError none = local
                ? new UserError(ExitCode.REFUSED, name + ": there is no checkpoint among these files, so nothing can be"
                        + " verified; `althing audit fetch` copies a log with its checkpoint")
                : new UserError(ExitCode.UNREACHABLE,
                        name + ": no checkpoint yet, so nothing can be verified. The first"
                                + " comes about a second after the first entry, once "
                                + policy.flatMap(Log::quorum).orElse("enough witnesses")
                                + " cosign it: ask again then. If none comes, `althing status` names nodes that are down or differ");
        return none.about(name);
    }

    private static Optional<String> quorum(TrustPolicy policy) {
        return policy.quorum().map(policy.members()::get).filter(TrustPolicy.Group.class::isInstance)
                .map(TrustPolicy.Group.class::cast)
                .map(group -> group.needed() + " of " + String.join(", ", group.names()));
    }

    /** How many entries its checkpoint claims, unverified; -1 if no checkpoint can be read now. */
    long claimedSize() {
        try {
            return tiles.checkpoint().map(bytes -> CheckpointReader.unsigned().read(bytes).head().size()).orElse(-1L);
        } catch (IOException | MalformedException e) {
            return -1;
        }
    }

    /** What is done with a verified log. */
    @FunctionalInterface
    interface Use<T> {
        T of(Log verified) throws IOException;
    }

    /**
     * Verifies the log and hands it over. A log behind HTTP is copied first, so that what is used is what was verified.
     *
     * @throws UserError if anything in it is wrong
     */
    <T> T whenVerified(Use<T> use) {
        requireVouched();
        if (local) {
            requireWhole(verify());
            return Failing.at(name, () -> use.of(this));
        }
        return Failing.at(name, () -> {
            Path copy = Files.createTempDirectory("althing-audit");
            try {
                DirectoryTiles.copy(tiles, reader(), copy);
                Log kept = new Log(name, new DirectoryTiles(copy), true, policy);
                kept.requireWhole(kept.verify());
                return use.of(kept);
            } finally {
                Trees.delete(copy);
            }
        });
    }

    private void requireWhole(VerificationReport report) {
        if (report instanceof VerificationReport.Damaged damaged) {
            throw new UserError(ExitCode.REFUSED, name + " is NOT what its checkpoint says:\n  "
                    + damaged.findings().stream().limit(5).map(Finding::describe).collect(Collectors.joining("\n  "))
                    + "\n  `althing audit verify` lists all").about(name);
        }
    }
}
