package io.althing.registry.rules.policy;

import io.althing.registry.Cause;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RollbackVote;
import io.althing.registry.Vote;
import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.Dependence;
import io.althing.registry.evidence.EvidenceCombination;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Region;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Counts a rollback vote. Pure and public, so that anybody can recompute an outcome from the votes in the audit log.
 *
 * <p>Rollback wins by the quorum of votes, or by the regions' combined evidence reaching {@code 1/alpha}, once every region with
 * a veto has voted and, if it abstained by checks of its own, has made up its mind; after the deadline none is waited for. Where each region goes
 * back by its own vote, every one is asked before anything is settled. Keep wins by the quorum once the other votes cannot decide a rollback any more, or by the vote of a region with a veto; silence
 * is never a veto. Where {@code untrustedRegions} is f, a quorum needs the votes of more than f regions, whatever they weigh
 * and whatever silence counts as, and evidence must suffice without any f regions: f regions never decide alone, unless one
 * of them has a veto. The combination follows {@link EvidenceCombination}: per metric over the regions that judge it with the
 * same kind and boundary, then over metrics by the opener's shares, or the first region's if a person called the vote or the opener has lost its vote.
 */
public final class VoteCounting {
    private VoteCounting() {}

    /** Result and count; {@link RollbackVote.Result#OPEN} if the votes do not settle it. */
    public record Count(RollbackVote.Result result, RollbackVote.Counts counts) {}

    /** Counts the votes in hand while the rollback vote is open. */
    public static Count count(GlobalPolicy.RollbackVoteRules rules, RollbackVote rollbackVote,
            List<Vote> votes) {
        return count(rules, rollbackVote, votes, GlobalPolicy.OnSilence.ABSTAIN, false);
    }

    /** Counts at the deadline: the silent vote as the policy says, and what is not decided is undecided. */
    public static Count atDeadline(GlobalPolicy.RollbackVoteRules rules, RollbackVote rollbackVote,
            List<Vote> votes) {
        return count(rules, rollbackVote, votes, rules.onSilence(), true);
    }

    private static Count count(GlobalPolicy.RollbackVoteRules rules, RollbackVote rollbackVote,
            List<Vote> cast, GlobalPolicy.OnSilence silence, boolean last) {
        List<Vote> votes = cast.stream()
                .filter(v -> rollbackVote.voters().contains(v.region())).toList();
        List<Region> silent = rollbackVote.voters().stream()
                .filter(r -> votes.stream().noneMatch(v -> v.region().equals(r))).toList();
        int silentVotes = weight(rules, silent);
        int rollback = weight(rules, regions(votes, Vote.Choice.ROLLBACK))
                + (silence == GlobalPolicy.OnSilence.ROLLBACK ? silentVotes : 0);
        int keep = weight(rules, regions(votes, Vote.Choice.KEEP))
                + (silence == GlobalPolicy.OnSilence.KEEP ? silentVotes : 0);
        int abstain = weight(rules, regions(votes, Vote.Choice.ABSTAIN));
        int total = weight(rules, rollbackVote.voters());
        int needed = needed(rules, total);
        Optional<LogWealth> combined = combined(rules, rollbackVote, votes);
        var tooFew = new Cause.TooFewVotes(rollback, total, needed, last);
        Optional<Region> veto = rules.veto().stream()
                .filter(regions(votes, Vote.Choice.KEEP)::contains).findFirst();
        List<Region> awaited = !last ? awaited(rules, rollbackVote, votes) : List.of();
        RollbackVote.Result result;
        Cause rule;
        if (veto.isPresent()) {
            result = RollbackVote.Result.KEEP;
            rule = new Cause.Veto(veto.get());
        } else if (!awaited.isEmpty()) {
            result = RollbackVote.Result.OPEN;
            rule = tooFew.and(new Cause.VotersAwaited(awaited));
        } else if (rollback >= needed && enough(rules, votes, Vote.Choice.ROLLBACK)) {
            result = RollbackVote.Result.ROLLBACK;
            rule = new Cause.VotesForRollback(rollback, total, needed,
                    Optional.of(rules.quorum()).filter(_ -> rules.needed().isEmpty()));
        } else if (combined.filter(c -> c.atLeast(bound(rules.alpha()))).isPresent()) {
            result = RollbackVote.Result.ROLLBACK;
            rule = new Cause.CombinedEvidence(rules.alpha());
        } else if (keep >= needed && enough(rules, votes, Vote.Choice.KEEP)
                && (last || total - keep < needed)) {
            result = RollbackVote.Result.KEEP;
            rule = new Cause.VotesToKeep(keep, total, needed);
        } else {
            result = last ? RollbackVote.Result.UNDECIDED : RollbackVote.Result.OPEN;
            rule = rollback >= needed
                    ? tooFew.and(new Cause.TooFewVoters(regions(votes, Vote.Choice.ROLLBACK).size(),
                            rules.untrustedRegions() + 1))
                    : tooFew;
        }
        return new Count(result, new RollbackVote.Counts(rollback, keep, abstain, silentVotes, needed, combined, rule));
    }

    /**
     * The regions without which nothing is settled before the deadline: those with a veto that said nothing, or whose own checks show neither harm
     * nor safety yet, and where only those go back that vote for it, all that said nothing.
     */
    public static List<Region> awaited(GlobalPolicy.RollbackVoteRules rules, RollbackVote rollbackVote,
            List<Vote> votes) {
        boolean each = rules.abortScope() == GlobalPolicy.AbortScope.REGION;
        return rollbackVote.voters().stream().filter(region -> {
            Optional<Vote> vote = votes.stream().filter(v -> v.region().equals(region)).findFirst();
            return rules.veto().contains(region)
                    ? vote.filter(v -> v.choice() != Vote.Choice.ABSTAIN || v.evidence().metrics().isEmpty()).isEmpty()
                    : each && vote.isEmpty();
        }).toList();
    }

    /** Whether critical metrics alone show the harm for which the region votes, however much the others show. */
    public static boolean critical(GlobalPolicy.RollbackVoteRules rules, RegionPolicy policy, Vote vote) {
        List<String> critical = policy.analysis().metrics().stream()
                .filter(m -> m.mode() == MetricRule.Mode.CRITICAL).map(MetricRule::name).toList();
        List<RegionEvidence.Metric> metrics = vote.evidence().metrics();
        LogWealth harm = EvidenceCombination.weighted(
                metrics.stream().map(m -> critical.contains(m.name())
                        ? new ComponentWealth(m.components()).mixture()
                        : LogWealth.ONE).toList(),
                metrics.stream().map(VoteCounting::share).toList());
        return vote.choice() == Vote.Choice.ROLLBACK
                && harm.atLeast(bound(policy.analysis().alphaRollback().max(rules.alphaVote())));
    }

    /** ln(1/alpha): what log-wealth must reach to act at error probability alpha. */
    public static LogWealth bound(BigDecimal alpha) {
        return LogWealth.of(-StrictMath.log(alpha.doubleValue()));
    }

    private static List<Region> regions(List<Vote> votes, Vote.Choice choice) {
        return votes.stream().filter(v -> v.choice() == choice).map(Vote::region).toList();
    }

    private static boolean enough(GlobalPolicy.RollbackVoteRules rules, List<Vote> votes, Vote.Choice choice) {
        return regions(votes, choice).size() > rules.untrustedRegions() || rules.untrustedRegions() == 0;
    }

    /** Whether the votes of these regions decide for a rollback, if the other voters are against it. */
    public static boolean carried(GlobalPolicy.RollbackVoteRules rules, List<Region> voters, List<Region> inFavour) {
        return weight(rules, inFavour) >= needed(rules, weight(rules, voters))
                && inFavour.size() > rules.untrustedRegions()
                && rules.veto().stream().filter(voters::contains).allMatch(inFavour::contains);
    }

    private static int needed(GlobalPolicy.RollbackVoteRules rules, int total) {
        return Math.max(1, rules.needed().map(n -> Math.min(n, total)).orElseGet(() -> switch (rules.quorum()) {
            case ALL -> total;
            case MAJORITY -> total / 2 + 1;
            case ANY -> 1;
        }));
    }

    private static int weight(GlobalPolicy.RollbackVoteRules rules, List<Region> regions) {
        return regions.stream().mapToInt(rules::votesOf).sum();
    }

    private static Optional<LogWealth> combined(GlobalPolicy.RollbackVoteRules rules,
            RollbackVote rollbackVote,
            List<Vote> votes) {
        List<Vote> withChecks = votes.stream().filter(v -> !v.evidence().metrics().isEmpty())
                .sorted(Comparator.comparing(Vote::region)).toList();
        boolean absent = rollbackVote.opener().filter(region -> !rollbackVote.voters().contains(region)).isPresent();
        Optional<Vote> opener = withChecks.stream()
                .filter(v -> rollbackVote.opener().filter(v.region()::equals).isPresent()
                        || rollbackVote.calledBy().isPresent() || absent)
                .findFirst();
        if (opener.isEmpty()) {
            return Optional.empty();
        }
        var evidences = new ArrayList<LogWealth>();
        var shares = new ArrayList<Long>();
        for (RegionEvidence.Metric metric : opener.get().evidence().metrics()) {
            List<ComponentWealth> same = withChecks.stream()
                    .flatMap(v -> v.evidence().metrics().stream().filter(m -> comparable(m, metric)))
                    .map(m -> new ComponentWealth(m.components())).toList();
            evidences.add(EvidenceCombination.rollback(same, Dependence.INDEPENDENT, rules.untrustedRegions()));
            shares.add(share(metric));
        }
        return Optional.of(EvidenceCombination.weighted(evidences, shares));
    }

    private static long share(RegionEvidence.Metric metric) {
        return metric.share().movePointRight(6).longValue();
    }

    private static boolean comparable(RegionEvidence.Metric one, RegionEvidence.Metric other) {
        return one.name().equals(other.name()) && one.kind() == other.kind()
                && one.boundary().equals(other.boundary());
    }
}
