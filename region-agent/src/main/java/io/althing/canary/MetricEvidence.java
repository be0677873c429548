package io.althing.canary;

import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.LogWealth;
import java.util.Optional;

/**
 * The evidence of one metric.
 *
 * @param metric
 *            its name
 * @param rollback
 *            components betting on harm beyond {@code rollbackBeyond}
 * @param promote
 *            components betting on harm below {@code promoteWithin}, if that is set
 * @param peak
 *            the largest evidence so far
 * @param effect
 *            the difference seen, if both arms were
 * @param bySlo
 *            whether the slo gives more evidence of harm than the comparison with stable
 * @param distortion
 *            why the effect is wrong, if it is
 */
public record MetricEvidence(String metric, ComponentWealth rollback, Optional<ComponentWealth> promote, Peak peak,
        Optional<Effect> effect, boolean bySlo, Optional<Distortion> distortion) {

    /**
     * Running maxima of the two mixtures; a running p-value is their inverse.
     *
     * @param rollback
     *            largest rollback evidence at any check
     * @param promote
     *            largest promotion evidence at any check
     */
    public record Peak(LogWealth rollback, LogWealth promote) {}
}
