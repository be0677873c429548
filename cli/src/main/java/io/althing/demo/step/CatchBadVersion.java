package io.althing.demo.step;

import io.althing.answer.VoteStatus;
import io.althing.client.Answers;
import io.althing.demo.traffic.Sample;
import io.althing.demo.traffic.TrafficLog;
import io.althing.registry.RollbackVote;
import io.althing.registry.Rollout.State;
import io.althing.registry.Vote;
import io.althing.registry.command.Event;
import io.althing.registry.values.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** v3's own validation calls it the best yet; live traffic shows the harm; its analysis fails in one region, and a vote rolls it back everywhere. */
public final class CatchBadVersion implements DemoStep {
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @Override
    public String name() {
        return "Roll out v3: its analysis fails, it is rolled back at once, the regions vote, users recover";
    }

    @Override
    public Figures run(DemoContext context) throws Exception {
        String rollout = Rollouts.start(context, "v3", "the best by its own validation");
        context.story().badRollout(rollout);
        var opened = context.timeline().await(Event.RollbackVoteOpened.class, e -> e.rollout().value().equals(rollout),
                PATIENCE);
        var settled = context.timeline().await(Event.RollbackVoteSettled.class,
                e -> e.rollbackVote().equals(opened.event().rollbackVote()),
                PATIENCE);
        Figures.require(settled.event().result() == RollbackVote.Result.ROLLBACK,
                "the rollback vote decides to roll back");
        for (Region region : context.cluster().regions()) {
            Rollouts.awaitEffective(context, region, "v2");
        }
        State end = Rollouts.awaitEnd(context, rollout);
        Figures.require(end == State.RECOVERED, "users recover; the rollout ended " + end);
        return figures(context, rollout, opened, settled);
    }

    private static Figures figures(DemoContext context, String rollout, Timeline.Seen<Event.RollbackVoteOpened> opened,
            Timeline.Seen<Event.RollbackVoteSettled> settled) {
        TrafficLog log = context.traffic().log();
        Instant failed = opened.at();
        Instant last = log.lastAnswerBy("v3").orElse(failed);
        Figures figures = new Figures().put("analysis failed in", opened.event().opener().map(Region::value).orElse(""))
                .put("rule that decided", settled.event().counts().rule())
                .put("milliseconds from there to the regions' decision",
                        Duration.between(failed, settled.at()).toMillis())
                .put("milliseconds from there to the last answer by v3",
                        Math.max(0, Duration.between(failed, last).toMillis()));
        for (Region region : context.cluster().regions()) {
            figures.put(region + " weights in percent", Rollouts.weights(context, rollout, region));
        }
        log.accuracy("v3").ifPresent(a -> figures.put("v3 accuracy on live traffic", RollOutGoodVersion.rounded(a)));
        reach(log, figures);
        for (Vote vote : Answers
                .get(context.as(""), "/v1/rollback-votes/" + opened.event().rollbackVote(), VoteStatus.class).votes()) {
            figures.put(vote.region() + " votes",
                    vote.choice().name().toLowerCase(Locale.ROOT) + " (" + vote.basis() + ")");
        }
        figures.put("requests failed so far", log.failed());
        return figures;
    }

    private static void reach(TrafficLog log, Figures figures) {
        List<Sample> bad = log.by("v3").toList();
        if (bad.isEmpty()) {
            return;
        }
        Instant first = bad.stream().map(Sample::answeredAt).min(Comparator.naturalOrder()).orElseThrow();
        Instant last = bad.stream().map(Sample::answeredAt).max(Comparator.naturalOrder()).orElseThrow();
        long met = users(bad);
        long all = users(log.all().stream()
                .filter(s -> !s.answeredAt().isBefore(first) && !s.answeredAt().isAfter(last)).toList());
        figures.put("share of users who met v3, in percent", Math.round(1000.0 * met / all) / 10.0)
                .put("seconds v3 answered anybody", Duration.between(first, last).toMillis() / 1000.0);
    }

    private static long users(List<Sample> samples) {
        return samples.stream().map(s -> s.region() + "/" + s.user()).collect(Collectors.toSet()).size();
    }
}
