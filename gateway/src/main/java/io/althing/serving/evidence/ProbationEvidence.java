package io.althing.serving.evidence;

import io.althing.registry.evidence.ComponentWealth;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.Boundary;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Evidence that a version with all users fails more often than the previous one and a margin: an e-process, valid at any time. Pure; not thread-safe.
 *
 * <p>After the previous version has answered a request that the new one failed, one request each of the next other users is drawn and asked of both. As in
 * McNemar's test, the two results of a request are a pair, so trouble of both versions makes as many pairs for the new one as against it. The bets begin anew
 * at every pair with a share of the stake, so that a long good time hides no later harm.
 *
 * <p>The user of a pair against the version counts no more, so a few who return often decide nothing.
 */
public final class ProbationEvidence {
    /** From one draw to the next while the first is open or against the version, so that one moment's trouble is one pair. */
    public static final Duration REST = Duration.ofSeconds(1);
    /** So many users are drawn after a failure. */
    public static final int DRAWS = 30;
    /** In the order of {@link ComponentWealth#WEIGHTS}. */
    private static final double[] BETS = {0.99, 0.95, 0.9, 0.8, 0.6, 0.3, 0.1};
    private static final double MOST_WEALTH = 1e15;
    private static final int MOST_KEPT = 8_192;
    private static final char AGAINST = '+';
    private static final char FOR = '-';
    private static final char NEITHER = '0';
    private static final char BOTH = '=';

    /** What became of a request to the version on probation. */
    public enum Result {
        /** It answered. If the request was drawn, so did the previous version. */
        ANSWERED,
        /** It answered a drawn request that the previous version failed. */
        ANSWERED_ALONE,
        /** It failed, and the previous version answered. */
        RESCUED,
        /** Both failed. */
        LOST,
        /** It says nothing of a version: the caller's mistake, too much load for either, a restart. */
        NONE
    }

    /**
     * The latest pairs, from which anybody can compute the evidence under another margin.
     *
     * @param earlier how many came before them
     * @param pairs who failed each: {@code +} only the version, {@code -} only the previous one, {@code =} both, {@code 0} neither
     */
    public record Pairs(long earlier, String pairs) {
        public static final Pairs NONE = new Pairs(0, "");

        /** @throws IllegalArgumentException if these are no pairs */
        public Pairs {
            if (earlier < 0 || !pairs.matches("[-+=0]*+")) {
                throw new IllegalArgumentException("pairs are written as +, -, = and 0, and counted from 0");
            }
        }

        public long failures() {
            return pairs.chars().filter(pair -> pair == AGAINST || pair == BOTH).count();
        }

        public long previousFailures() {
            return pairs.chars().filter(pair -> pair == FOR || pair == BOTH).count();
        }
    }

    private final Margin margin;
    private final double[] wealth = new double[BETS.length];
    private final StringBuilder pairs = new StringBuilder();
    private final Set<Long> spent = new HashSet<>();
    /** The user of the latest failure, and those drawn since. */
    private final Set<Long> round = new HashSet<>();
    private long earlier;
    private Optional<Long> restsSince = Optional.empty();
    /** The drawn users in their order, which is that of the bets: failures may be quicker than answers. */
    private final SequencedMap<Long, Optional<Result>> open = new LinkedHashMap<>();

    /** Without any evidence yet. */
    public ProbationEvidence(Boundary margin) {
        this(margin, Pairs.NONE, List.of());
    }

    /** Goes on from {@link #pairs} and {@link #spent}. */
    public ProbationEvidence(Boundary margin, Pairs before, List<Long> spent) {
        this.margin = Margin.ofFailures(margin);
        this.earlier = before.earlier();
        this.spent.addAll(spent);
        before.pairs().chars().forEach(pair -> bet((char) pair));
    }

    /** Whether {@link #begins} may draw somebody now. */
    public boolean draws() {
        return !round.isEmpty() && round.size() <= DRAWS;
    }

    /**
     * A request comes. It is drawn before its result is known, since failures may be quicker than answers.
     *
     * @param nanos monotonic time
     * @return whether both versions are to be asked; then {@link #ends} must follow
     */
    public boolean begins(long user, long nanos) {
        if (!draws() || spent.contains(user) || open.containsKey(user)
                || restsSince.filter(since -> nanos - since < REST.toNanos()).isPresent() || !round.add(user)) {
            return false;
        }
        open.put(user, Optional.empty());
        restsSince = Optional.of(nanos);
        return true;
    }

    /** @param wasDrawn what {@link #begins} said of the request */
    public void ends(long user, boolean wasDrawn, Result result) {
        if (result == Result.RESCUED && !spent.contains(user)) {
            round.clear();
            round.add(user);
        }
        if (!wasDrawn) {
            return;
        }
        if (result != Result.RESCUED && open.lastEntry().getKey() == user) {
            restsSince = Optional.empty();
        }
        open.put(user, Optional.of(result));
        while (!open.isEmpty() && open.firstEntry().getValue().isPresent()) {
            var first = open.pollFirstEntry();
            switch (first.getValue().orElseThrow()) {
                case ANSWERED -> bet(NEITHER);
                case ANSWERED_ALONE -> bet(FOR);
                case RESCUED -> against(first.getKey());
                case LOST -> bet(BOTH);
                case NONE -> {
                }
            }
        }
    }

    /** Whether a drawn request has no result yet. */
    public boolean waits() {
        return !open.isEmpty();
    }

    private void against(long user) {
        if (spent.size() >= MOST_KEPT) {
            spent.clear();
        }
        spent.add(user);
        bet(AGAINST);
    }

    private void bet(char pair) {
        double before = unstaked();
        pairs.append(pair);
        double stake = before - unstaked();
        double excess = (pair == AGAINST || pair == BOTH ? 1 : 0) - (pair == FOR || pair == BOTH ? margin.ratio() : 0)
                - margin.shift();
        for (int i = 0; i < BETS.length; i++) {
            wealth[i] = Math.min(MOST_WEALTH,
                    (wealth[i] + stake) * (1 + BETS[i] * excess / (margin.ratio() + margin.shift())));
        }
        if (pairs.length() > MOST_KEPT) {
            pairs.deleteCharAt(0);
            earlier++;
        }
    }

    /** The part of the first wealth that is kept for later pairs. */
    private double unstaked() {
        return 1 / Math.sqrt(1.0 + earlier + pairs.length());
    }

    /** The evidence of each bet; harm is proven once their mixture reaches 1/alpha. */
    public ComponentWealth wealth() {
        return new ComponentWealth(
                Arrays.stream(wealth).mapToObj(own -> LogWealth.of(StrictMath.log(own + unstaked()))).toList());
    }

    public Pairs pairs() {
        return new Pairs(earlier, pairs.toString());
    }

    /** The users who count no more. */
    public List<Long> spent() {
        return spent.stream().sorted().toList();
    }
}
