package io.althing.router.verdict;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a controller may do with a model's versions. Pure.
 *
 * @param lowered the versions whose weight has fallen and not risen since, newest first
 */
record Grants(Optional<VersionId> stable, Optional<CanaryShare> canary, List<VersionId> lowered) {
    static final Grants NONE = new Grants(Optional.empty(), Optional.empty(), List.of());
    private static final int REMEMBERED = 100;

    Grants then(ActualWeights split) {
        var next = new Grants(split.stable(), split.canary(), List.of());
        return new Grants(split.stable(), split.canary(), Stream
                .concat(Stream.concat(canary.map(CanaryShare::version).stream(), stable.stream())
                        .filter(version -> next.most(version) < most(version)),
                        lowered.stream().filter(version -> next.most(version) <= most(version)))
                .distinct().limit(REMEMBERED).toList());
    }

    /** The highest weight that the version may have, in basis points. */
    private int most(VersionId version) {
        return stable.equals(Optional.of(version))
                ? BasisPoints.FULL
                : canary.filter(share -> share.version().equals(version)).map(CanaryShare::live).orElse(0);
    }

    /** Empty if the version has had no traffic here. */
    Optional<Verdict> verdict(VersionId version, int basisPoints) {
        if (lowered.contains(version)) {
            return Optional.of(new Verdict(Verdict.Kind.FAIL, version + " was rolled back or replaced"));
        }
        if (canary.isPresent() && stable.equals(Optional.of(version))) {
            // a manifest with a new image may still name the former version
            return Optional.of(new Verdict(Verdict.Kind.WAIT,
                    version + " is the stable version; the canary is " + canary.get().version()));
        }
        int most = most(version);
        return Optional.of(new Verdict(basisPoints <= most ? Verdict.Kind.PASS : Verdict.Kind.WAIT,
                version + " may have up to " + BasisPoints.percent(most))).filter(_ -> most > 0);
    }
}
