package io.althing.chaos.fuzz;

import io.althing.registry.command.Command;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.Signature;
import io.althing.registry.values.SignatureCheck;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Regions' signatures, made cheaply: a digest over key and statement. Nobody but {@link #signed} makes one, so that it is known which
 * command each was made for. One thread.
 */
final class Seals implements SignatureCheck {
    static final String CLUSTER = "fuzzed";

    private final Map<Signature, Command> made = new HashMap<>();

    /** The key by which the registry knows the region. */
    static String key(Region region) {
        return Base64.getEncoder().encodeToString(region.value().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean verifies(String publicKey, String statement, Signature signature) {
        return seal(publicKey, statement).equals(signature);
    }

    private static Signature seal(String key, String statement) {
        byte[] digest = Sha256.begin().digest((key + "\n" + statement).getBytes(StandardCharsets.UTF_8));
        return new Signature(Base64.getEncoder().encodeToString(digest));
    }

    /** The command as its region's own agent would sign it; others stay as they are. */
    Command signed(Command command) {
        Command signed = region(command)
                .map(region -> SignedStatement.signed(CLUSTER, command, statement -> seal(key(region), statement)))
                .orElse(command);
        SignedStatement.signature(signed).ifPresent(signature -> made.putIfAbsent(signature, signed));
        return signed;
    }

    /** What the command's signature was made for, if that was another command than this one. */
    Optional<Command> madeForAnother(Command command) {
        return SignedStatement.signature(command).flatMap(s -> Optional.ofNullable(made.get(s)))
                .filter(original -> !original.equals(command));
    }

    private static Optional<Region> region(Command command) {
        return switch (command) {
            case Command.ProposeRegionPolicy c -> Optional.of(c.policy().region());
            case Command.VoteOnCandidate c -> Optional.of(c.region());
            case Command.ReportStepPassed c -> Optional.of(c.region());
            case Command.OpenRollbackVote c -> Optional.of(c.region());
            case Command.ReportLocalRollback c -> Optional.of(c.region());
            case Command.CastVote c -> Optional.of(c.region());
            case Command.ReportActual c -> Optional.of(c.region());
            case Command.ReportRecovery c -> Optional.of(c.region());
            case Command.ReportFinding c -> Optional.of(c.region());
            case ReportAlarm c -> Optional.of(c.region());
            case Command.ReportUnservable c -> Optional.of(c.region());
            case Command.ConfirmArtifacts c -> Optional.of(c.region());
            default -> Optional.empty();
        };
    }
}
