package io.althing.registry;

import io.althing.registry.values.Region;
import io.althing.registry.values.Told;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the registry knows of a region.
 *
 * @param publicKeys Ed25519, raw 32 bytes in base64, the newest first; whatever the region says must be signed with one of them. There are two
 *        while one follows the other
 * @param absent the region counts in no quorum, and no rollout waits for it
 * @param paused the region is on hold: it keeps its stable versions and takes part in no rollout. Absent regions are on hold, too
 * @param cause why it is absent or on hold
 * @param declaration a person's statement that it is absent. If it is, a second person agreed, and only a person brings it back
 */
public record RegionRecord(Region region, List<String> publicKeys, boolean absent, boolean paused,
        @Told Optional<Cause> cause,
        Optional<Declaration> declaration, long revision) {
    public RegionRecord {
        publicKeys = List.copyOf(publicKeys);
    }

    /** @param people who stand behind it, see {@link Actor#people} */
    public record Declaration(String by, List<String> people, String reason, Instant at) {
        public Declaration {
            people = List.copyOf(people);
        }
    }

    /** A region that takes part in everything. */
    public static RegionRecord active(Region region, List<String> publicKeys, long index) {
        return new RegionRecord(region, publicKeys, false, false, Optional.empty(), Optional.empty(), index);
    }

    /** Its cause in words. */
    public Optional<String> why() {
        return cause.map(Sentences::of);
    }

    public RegionRecord withKeys(List<String> keys, long index) {
        return new RegionRecord(region, keys, absent, paused, cause, declaration, index);
    }

    public RegionRecord declared(Optional<Declaration> statement, long index) {
        return new RegionRecord(region, publicKeys, absent, paused, cause, statement, index);
    }

    public RegionRecord onHold(boolean nowAbsent, Cause because, long index) {
        return new RegionRecord(region, publicKeys, nowAbsent, true, Optional.of(because), declaration, index);
    }
}
