package io.althing.history;

import io.althing.page.Words;
import io.althing.registry.RegionEvidence;
import io.althing.registry.RollbackVote;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.evidence.LogWealth;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.PolicyRanges;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.policy.Policies;
import io.althing.registry.rules.policy.VoteCounting;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the policies could have done better in a rollout that did harm, from what was recorded alone. */
final class Suggestions {
    /** A first step up to this share is small already. */
    private static final int SMALL = 500;
    private static final int SMALLEST = 100;
    /** Standard deviations. */
    private static final double BEYOND_CHANCE = 3;
    private static final String ACCURACY = "accuracy";

    private final RolloutRows rows;
    private final VersionId version;
    private final List<LogEntry> story;

    private Suggestions(RolloutRows rows, List<LogEntry> story) {
        this.rows = rows;
        this.version = rows.rollout().version();
        this.story = story;
    }

    /**
     * All there are; none if there is nothing to say.
     *
     * @param failures the entries before the rollout that name its version and quarantine any, oldest first
     */
    static List<Suggestion> of(RolloutRows rows, List<LogEntry> story, List<LogEntry> failures) {
        var suggestions = new Suggestions(rows, story);
        var all = new ArrayList<Suggestion>();
        story.forEach(entry -> suggestions.found(entry).ifPresent(all::add));
        story.forEach(entry -> suggestions.silent(entry).ifPresent(all::add));
        if (events(story, Event.VersionQuarantined.class).findAny().isPresent()) {
            all.addAll(suggestions.blind());
            suggestions.unjudged().ifPresent(all::add);
            suggestions.again(failures).ifPresent(all::add);
        }
        return all.stream().distinct().toList();
    }

    private static <E extends Event> Stream<E> events(List<LogEntry> entries, Class<E> type) {
        return entries.stream().flatMap(entry -> entry.events(type));
    }

    /** A region found harm: at which step, and after how many users. */
    private Optional<Suggestion> found(LogEntry entry) {
        Optional<Vote> verdict = entry.events(Event.RollbackVoteOpened.class)
                .flatMap(opened -> opened.opener().stream())
                .flatMap(region -> entry.events(Event.VoteCast.class).map(Event.VoteCast::vote)
                        .filter(vote -> vote.region().equals(region)))
                .findFirst().or(() -> entry.events(Event.VoteCast.class).map(Event.VoteCast::vote)
                        .filter(this::provesHarm).findFirst());
        return verdict.filter(vote -> !byCopies(vote.region()) && rows.bandit(vote.region()).isEmpty())
                .flatMap(vote -> {
                    List<Event.RegionAdvanced> steps = events(story, Event.RegionAdvanced.class)
                            .filter(step -> step.region().equals(vote.region())).toList();
                    return bySlo(vote).or(() -> steps.size() == 1
                            ? first(vote, steps.getFirst().weightBasisPoints())
                            : later(vote, steps));
                });
    }

    /** The metric with the most evidence has an slo, and its counts do not blame the version alone. */
    private Optional<Suggestion> bySlo(Vote vote) {
        return vote.evidence().metrics().stream()
                .max(Comparator.comparingLong(
                        metric -> metric.components().stream().mapToLong(LogWealth::nanoNats).max().orElse(0)))
                .filter(metric -> metric.stable().trials() > 0 && !exceeds(metric.canary(), pooled(metric)))
                .flatMap(metric -> allowed(vote.region(), metric.name()).map(slo -> exceeds(metric.stable(), slo)
                        ? new Suggestion("In " + vote.region() + ", the stable version missed the slo too",
                                "Look for a cause that both versions share, or set an slo in spec.analysis.metrics that the stable version meets")
                        : new Suggestion(
                                "In " + vote.region() + ", the slo decided before " + version
                                        + " was shown to be worse than the stable version",
                                "See whether the stable version failed too at that time; if so, look for a cause that both share")));
    }

    /** The share of harmful outcomes that the metric's slo allows, if it has one. */
    private Optional<Double> allowed(Region region, String metric) {
        return Optional.ofNullable(rows.policies().get(region)).stream()
                .flatMap(policy -> policy.analysis().metrics().stream()).filter(rule -> rule.name().equals(metric))
                .findFirst().flatMap(rule -> rule.slo().map(
                        slo -> rule.bad() == MetricRule.Bad.INCREASE ? slo.doubleValue() : 1 - slo.doubleValue()));
    }

    private static double pooled(RegionEvidence.Metric metric) {
        return (double) (metric.canary().harmful() + metric.stable().harmful())
                / (metric.canary().trials() + metric.stable().trials());
    }

    /** Whether the arm has more harmful outcomes than chance explains at that share. */
    private static boolean exceeds(RegionEvidence.ArmCounts arm, double share) {
        double expected = share * arm.trials();
        return arm.harmful() > expected + BEYOND_CHANCE * Math.sqrt(expected * (1 - share) + 1);
    }

    /** Whether the region's own analysis failed, which needs more evidence than a vote does. */
    private boolean provesHarm(Vote vote) {
        return vote.choice() == Vote.Choice.ROLLBACK && users(vote.evidence()) > 0
                && Optional.ofNullable(rows.policies().get(vote.region()))
                        .filter(policy -> vote.evidence().rollback()
                                .atLeast(VoteCounting.bound(policy.analysis().alphaRollback())))
                        .isPresent();
    }

    /** Whether the region's last step or the one before sent copies of requests, whose share is none of users. */
    private boolean byCopies(Region region) {
        return events(story, Event.RegionAdvanced.class).filter(step -> step.region().equals(region)).toList()
                .reversed().stream().limit(2).anyMatch(step -> Optional.ofNullable(rows.policies().get(region))
                        .filter(policy -> policy.steps().get(step.step()) instanceof RegionPolicy.Step.Mirror)
                        .isPresent());
    }

    private Optional<Suggestion> first(Vote vote, int share) {
        long users = users(vote.evidence());
        long fewer = Math.max(1, users * SMALLEST / Math.max(1, share));
        String remedy = Optional.ofNullable(rows.policies().get(vote.region()))
                .filter(policy -> policy.strategy() == RegionPolicy.Strategy.CANARY).isPresent()
                        ? "a smaller spec.strategy.canary.steps[0].setWeight"
                        : "a small share, by spec.strategy.canary";
        return share <= SMALL || users == 0
                ? Optional.empty()
                : Optional.of(new Suggestion(
                        vote.region() + " found harm at its first step, " + Words.share(share) + " of its users: "
                                + users + " users had got " + version + " by then",
                        "Begin with " + remedy + ": at " + Words.share(SMALLEST)
                                + " about " + fewer + (fewer == 1 ? " user" : " users") + " would have got " + version
                                + " in the same time"));
    }

    private Optional<Suggestion> later(Vote vote, List<Event.RegionAdvanced> steps) {
        if (steps.isEmpty() || !confirmed(steps.getLast())) {
            return Optional.empty();
        }
        Event.RegionAdvanced smaller = steps.get(steps.size() - 2);
        Optional<Event.StepPassed> passed = events(story, Event.StepPassed.class)
                .filter(step -> step.region().equals(vote.region()) && step.step() == smaller.step())
                .reduce((before, last) -> last);
        long users = users(vote.evidence());
        return users == 0 || waited(smaller, steps.getLast())
                ? Optional.empty()
                : passed.map(step -> new Suggestion(
                        vote.region() + " found harm only at " + Words.share(steps.getLast().weightBasisPoints())
                                + " of its users, after "
                                + users + " users of " + version + "; the step before, "
                                + Words.share(smaller.weightBasisPoints()) + ", had passed after "
                                + users(step.evidence()),
                        "Stay longer at the smaller share: with a longer pause there"
                                + (users > PolicyRanges.MIN_SAMPLE_SIZE.most()
                                        ? ""
                                        : ", or with spec.analysis.minSampleSize: " + users)));
    }

    /** Whether the step lasted longer than its policy explains, as in a freeze. Staying longer there would not have helped then. */
    private boolean waited(Event.RegionAdvanced step, Event.RegionAdvanced next) {
        return Optional.ofNullable(rows.policies().get(step.region()))
                .filter(policy -> Duration.between(time(step), time(next))
                        .toMillis() > policy.analysis().maxDurationMillis()
                                + Policies.pauseAfter(policy, step.step()))
                .isPresent();
    }

    private Instant time(Event.RegionAdvanced step) {
        return story.stream().filter(entry -> entry.events(Event.RegionAdvanced.class).anyMatch(step::equals))
                .findFirst().orElseThrow().time();
    }

    /** A region may find harm while it is given its next step, and then never takes that. */
    private boolean confirmed(Event.RegionAdvanced step) {
        return events(story, Event.ActualReported.class).filter(report -> report.region().equals(step.region()))
                .anyMatch(report -> Periods.shares(report.actual()).getOrDefault(version, 0) >= step
                        .weightBasisPoints());
    }

    private static long users(RegionEvidence evidence) {
        return evidence.metrics().stream().mapToLong(metric -> metric.canary().trials()).max().orElse(0);
    }

    /** A rollback vote that lasted until its deadline because regions were silent. */
    private Optional<Suggestion> silent(LogEntry entry) {
        boolean late = entry.events(Event.DeadlinePassed.class).findAny().isPresent();
        return rows.vote().filter(vote -> late && entry.events(Event.RollbackVoteSettled.class)
                .anyMatch(settled -> settled.rollbackVote().equals(vote.id()))).flatMap(vote -> {
                    List<Region> silent = silent(vote);
                    return silent.isEmpty()
                            ? Optional.empty()
                            : Optional.of(new Suggestion("The rollback vote lasted "
                                    + Words.duration(Duration.between(vote.openedAt(), entry.time()))
                                    + ", until its deadline, because " + names(silent) + " did not vote",
                                    "Find out why; spec.rollbackVote.onSilence in global.yaml says how a silent region counts (now: "
                                            + Words.of(rows.global().rollbackVote().onSilence()) + ")"));
                });
    }

    private List<Region> silent(RollbackVote vote) {
        return vote.voters().stream()
                .filter(region -> rows.votes().stream().noneMatch(cast -> cast.region().equals(region))).toList();
    }

    /** Regions that served the version and found no harm, because nobody told them of wrong answers. A language model's answers have no labels. */
    private List<Suggestion> blind() {
        List<Region> openers = events(story, Event.RollbackVoteOpened.class)
                .flatMap(opened -> opened.opener().stream()).toList();
        Map<String, List<Region>> blind = judging().filter(this::served)
                .distinct().sorted().filter(region -> !openers.contains(region))
                .filter(region -> metrics(region).stream()
                        .noneMatch(name -> name.equals(ACCURACY) || MetricNames.MEASURED.contains(name)))
                .collect(Collectors.groupingBy(region -> names(metrics(region)), TreeMap::new, Collectors.toList()));
        return blind.entrySet().stream().map(group -> new Suggestion(
                ACCURACY + " was not among the metrics by which " + names(group.getValue()) + " judged " + version
                        + (group.getKey().isEmpty() ? "; there were none" : ": " + group.getKey()),
                "Add " + ACCURACY + " to spec.analysis.metrics and send labels, so that wrong answers count"))
                .toList();
    }

    private boolean served(Region region) {
        return events(story, Event.ActualReported.class).anyMatch(report -> report.region().equals(region)
                && (report.actual().canary().equals(Optional.of(version))
                        || report.actual().stable().equals(Optional.of(version))));
    }

    private Stream<Region> judging() {
        return events(story, Event.RegionAdvanced.class).filter(step -> !step.promoted())
                .map(Event.RegionAdvanced::region);
    }

    private Optional<Suggestion> unjudged() {
        return Optional
                .of(events(story, Event.RegionAdvanced.class).map(Event.RegionAdvanced::region).distinct().sorted()
                        .filter(region -> judging().noneMatch(region::equals)).toList())
                .filter(regions -> !regions.isEmpty())
                .map(regions -> new Suggestion("No analysis judged " + version + " in " + names(regions),
                        "Where it replaces another version, use canary steps or spec.monitoring; for a first version, spec.validation"));
    }

    private List<String> metrics(Region region) {
        return Optional.ofNullable(rows.policies().get(region)).stream()
                .flatMap(policy -> policy.analysis().metrics().stream())
                .filter(metric -> metric.mode() != MetricRule.Mode.DRY_RUN).map(MetricRule::name).toList();
    }

    private Optional<Suggestion> again(List<LogEntry> failures) {
        return failures.reversed().stream()
                .flatMap(entry -> entry.events(Event.VersionQuarantined.class)
                        .filter(failed -> failed.model().equals(rows.rollout().model())
                                && failed.version().equals(version))
                        .map(failed -> new Suggestion(
                                version + " had failed before, at " + Words.time(entry.time()) + " UTC: "
                                        + failed.why(),
                                "Register a mended version instead; spec.gates.approvals.count asks more people before a rollout starts")))
                .findFirst();
    }

    private static String names(List<?> things) {
        return things.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
