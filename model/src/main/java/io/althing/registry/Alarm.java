package io.althing.registry;

import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A region's finding that its stable version has got worse than its own past. The row stays for as long as the version does.
 *
 * @param open whether it needs a person
 * @param basis the figures, for people
 * @param since when it was raised last
 * @param accepted log index at which a person last accepted the new normal; 0 if nobody has
 * @param revision log index of the last change
 */
public record Alarm(ModelName model, Region region, VersionId version, Metric metric, boolean open, String basis,
        Instant since, long accepted, long revision) {
    /** What is watched. */
    public enum Metric {
        ERRORS, LATENCY, ACCURACY, DRIFT;

        /** As documents and meters name it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Why an alarm is over. */
    public enum End {
        RECOVERED, REPLACED, ACCEPTED
    }

    /** The version that alarms are about: the stable one, or a canary that has most users, as while it is monitored. */
    public static Optional<VersionId> watched(Optional<VersionId> stable, Optional<CanaryShare> canary) {
        return canary.filter(share -> share.live() > BasisPoints.FULL / 2).map(CanaryShare::version).or(() -> stable);
    }

    /** The alarms that need a person. */
    public static List<Alarm> open(RegistryState state) {
        return state.all(Table.ALARMS, "").stream().filter(Alarm::open).toList();
    }

    /** For people: "digits v2 has degraded in eu-west: …". */
    public String words() {
        return words(model, version, region, basis);
    }

    public static String words(ModelName model, VersionId version, Region region, String basis) {
        return model + " " + version + " has degraded in " + region + ": " + basis;
    }
}
