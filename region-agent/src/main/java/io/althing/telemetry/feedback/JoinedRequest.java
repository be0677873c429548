package io.althing.telemetry.feedback;

import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.oip.LabelMatch;
import io.althing.telemetry.count.LabelCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request that {@link FeedbackJoin} remembers, and what came of it and of later requests of its unit. */
public final class JoinedRequest {
    /** When a request came: its number, monotonic nanoseconds, and under which traffic split. */
    record Moment(long number, long nanos, int split) {}

    /**
     * What has come of it so far.
     *
     * @param labelAfter how many requests after it the one came that its label is of
     */
    record Told(@Nullable LabelMatch own, @Nullable LabelMatch label, long labelAfter, Map<String, Double> values,
            Map<String, Double> doubted, boolean withdrawn, boolean excused, boolean refused) {}

    public final FeedbackJoin.Prediction prediction;
    final FeedbackJoin.Part part;
    final long number;
    public final long assignedAt;
    /** Changes with the traffic split, so that requests of two splits are never added up. */
    final int split;
    /** The first request of the same unit in the step before, if that is not decided. */
    final @Nullable JoinedRequest before;
    private @Nullable LabelMatch own;
    private @Nullable LabelMatch label;
    private long labelOf;
    private Map<String, Double> values = Map.of();
    /** Values that may be of the unit's request before; any other goes first. */
    private Map<String, Double> doubted = Map.of();
    private boolean decided;
    private boolean dropped;
    private boolean withdrawn;
    private boolean excused;
    private boolean refused;

    JoinedRequest(FeedbackJoin.Prediction prediction, FeedbackJoin.Part part, Moment moment,
            @Nullable JoinedRequest before) {
        this.prediction = prediction;
        this.part = part;
        this.number = moment.number();
        this.assignedAt = moment.nanos();
        this.split = moment.split();
        this.before = before;
    }

    Told told() {
        return new Told(own, label, label == null ? 0 : labelOf - number, values, doubted, withdrawn, excused, refused);
    }

    void resume(Told told) {
        own = told.own();
        label = told.label();
        labelOf = number + told.labelAfter();
        values = told.values();
        doubted = told.doubted();
        withdrawn = told.withdrawn();
        excused = told.excused();
        refused = told.refused();
    }

    /** Callers may give many requests one id, such as their session's: it is then no more than a name. */
    static FeedbackJoin.Prediction renamed(FeedbackJoin.Prediction prediction, long number) {
        return new FeedbackJoin.Prediction(prediction.requestId() + "\n" + number, prediction.unit(),
                prediction.rollout(), prediction.arm(), prediction.value(), prediction.name(), prediction.known(),
                prediction.answered());
    }

    /** Its id, unless it was renamed. */
    public Optional<String> ownId() {
        return Optional.of(prediction.requestId()).filter(id -> id.indexOf('\n') < 0);
    }

    /** Visits its name, and the id that it had before it was renamed. */
    void forEachName(Consumer<String> visitor) {
        prediction.name().ifPresent(visitor);
        int end = prediction.requestId().lastIndexOf('\n');
        if (end >= 0) {
            visitor.accept(prediction.requestId().substring(0, end));
        }
    }

    /** Whether a later request of the same id adds nothing. One by which its unit is judged is no repeat of one that did not count. */
    boolean standsFor(FeedbackJoin.Prediction later, FeedbackJoin.Part as) {
        return (part.first() || !as.first()) && prediction.unit().equals(later.unit())
                && prediction.name().equals(later.name()) && prediction.value().equals(later.value())
                && prediction.known().equals(later.known());
    }

    /**
     * The undecided requests by which its unit is judged.
     *
     * @param latest the unit's first request in the latest step that it came in
     */
    List<JoinedRequest> judgedBy(@Nullable JoinedRequest latest) {
        if (prediction.rollout().isEmpty()) {
            return decided ? List.of() : List.of(this);
        }
        List<JoinedRequest> all = new ArrayList<>();
        for (JoinedRequest first = latest; first != null && !first.decided; first = first.before) {
            if (first.number <= number && first.prediction.rollout().equals(prediction.rollout())) {
                all.add(first);
            }
        }
        return all;
    }

    boolean decided() {
        return decided;
    }

    void decide() {
        decided = true;
    }

    /** Its rollout ended, or its version is not the stable one any more. */
    void drop() {
        dropped = true;
    }

    /** Its unit gets the other version from now on, or is evidence in a later step. */
    void withdraw() {
        withdrawn = true;
    }

    /** Its caller gave up in a queue, which is not held against its version. */
    void excuse() {
        excused = true;
    }

    /** Whether it is evidence, and its unit got the answer of its own arm. */
    boolean live() {
        return part == FeedbackJoin.Part.EVIDENCE || part == FeedbackJoin.Part.RESUMED;
    }

    /** Whether its business metrics say nothing of its version. */
    boolean labelOnly() {
        return part == FeedbackJoin.Part.MIRRORED || part == FeedbackJoin.Part.RESUMED;
    }

    /** Whether it counts for the size of a step alone. */
    boolean provesNothing() {
        return withdrawn || part == FeedbackJoin.Part.RETURNED;
    }

    /** Whether a label of that request of its unit speaks of the same version; after a mirrored step users are placed and judged anew, and an own router may draw for each request. */
    boolean borrowsFrom(JoinedRequest later) {
        return part == FeedbackJoin.Part.MIRRORED
                ? later.split == split
                : later.split != split || !later.prediction.rollout().equals(prediction.rollout())
                        || later.prediction.arm() == prediction.arm();
    }

    /** Whether it is of a running rollout. */
    boolean comparing() {
        return !dropped && prediction.rollout().isPresent();
    }

    boolean counts() {
        return !dropped && !excused && part.first();
    }

    /** Takes a label given for this very request. */
    Fate tell(LabelMatch given) {
        if (own != null && own != LabelMatch.INCOMPARABLE) {
            return Fate.DUPLICATE;
        }
        own = given;
        return given == LabelMatch.INCOMPARABLE ? Fate.INCOMPARABLE : decided ? Fate.LATE : Fate.JOINED;
    }

    /** Takes a label of a request of the unit; that of the earliest request holds, whichever came first. */
    void lend(LabelMatch given, long request) {
        boolean better = label == null || label == LabelMatch.INCOMPARABLE
                || (given != LabelMatch.INCOMPARABLE && request < labelOf);
        if (better) {
            label = given;
            labelOf = request;
        }
    }

    /** A label came for a request of the unit to which its version gave no prediction. */
    void labelRefused() {
        refused = true;
    }

    /** Whether its unit sent labels, but only for such requests. */
    boolean onlyRefused() {
        return refused && label == null && prediction.answered();
    }

    /** Takes values, and says whether any is new. */
    boolean take(Map<String, Double> given, boolean doubtful) {
        boolean news = !values.keySet().containsAll(given.keySet());
        if (news && doubtful) {
            doubted = filled(doubted, given);
        } else if (news) {
            values = filled(values, given);
        }
        return news;
    }

    private static Map<String, Double> filled(Map<String, Double> first, Map<String, Double> rest) {
        if (first.isEmpty()) {
            return Map.copyOf(rest);
        }
        Map<String, Double> both = new TreeMap<>(rest);
        both.putAll(first);
        return both;
    }

    Map<String, Double> values() {
        return doubted.isEmpty() ? values : filled(values, doubted);
    }

    /** Whether the metric's value came later than the request itself. */
    boolean later(String metric) {
        return !prediction.known().containsKey(metric);
    }

    /** None after a failure: users who ask again then are not like those who had an answer. */
    LabelCounts labels() {
        if (!prediction.answered()) {
            return LabelCounts.NONE;
        }
        boolean compared = label == LabelMatch.RIGHT || label == LabelMatch.WRONG;
        return new LabelCounts(1, compared ? 1 : 0, label == LabelMatch.RIGHT ? 1 : 0,
                label == LabelMatch.INCOMPARABLE ? 1 : 0);
    }

    Optional<String> predicted() {
        return prediction.value();
    }
}
