package io.althing.chaos.sim.promise;

import io.althing.registry.command.Command;
import io.althing.registry.command.SignedStatement;
import io.althing.registry.values.Region;
import io.althing.registry.values.Signature;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Only a region's own key and token speak for it. */
final class SpeakerCheck {
    private final Breaches breaches;
    private final Set<String> genuine = new HashSet<>();

    SpeakerCheck(Breaches breaches) {
        this.breaches = breaches;
    }

    /** A region's own agent made this signature. */
    void signed(Signature signature) {
        genuine.add(signature.value());
    }

    void on(Happened happened) {
        if (happened.events().isEmpty()) {
            return;
        }
        SignedStatement.signature(happened.command())
                .ifPresent(signature -> breaches.unless(genuine.contains(signature.value()),
                        "only-a-region-speaks-for-itself", happened + " was not signed by its region"));
        spokenFor(happened.command()).ifPresent(region -> breaches.unless(
                happened.proposal().actor().region().equals(Optional.of(region)), "only-a-region-speaks-for-itself",
                happened + " of " + happened.proposal().actor().id() + " is the business of " + region));
    }

    private static Optional<Region> spokenFor(Command command) {
        return switch (command) {
            case Command.ReportActual c -> Optional.of(c.region());
            case Command.ReportUnservable c -> Optional.of(c.region());
            case Command.ReportRecovery c -> Optional.of(c.region());
            case Command.ConfirmArtifacts c -> Optional.of(c.region());
            case Command.SendHeartbeat c -> Optional.of(c.region());
            case Command.CastVote c -> Optional.of(c.region());
            case Command.OpenRollbackVote c -> Optional.of(c.region());
            default -> Optional.empty();
        };
    }
}
