package io.althing.chaos.users;

import io.althing.agent.plan.AnalysisState;
import io.althing.agent.port.AgentStatus;
import io.althing.chaos.sim.Library;
import io.althing.chaos.sim.promise.Breach;
import io.althing.chaos.sim.promise.Breaches;
import io.althing.chaos.sim.time.Agenda;
import io.althing.chaos.sim.time.Dice;
import io.althing.registry.CanaryShare;
import io.althing.registry.Rollout;
import io.althing.registry.command.Command;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.serving.route.ActualWeights;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One rollout from a seed, as its users live it. */
final class UserLife {
    private static final ModelName MODEL = new ModelName("digits");
    private static final long SECOND = 1_000_000_000L;
    /** An analysis has two hours for a result unless its policy says otherwise; approvals, pauses and restarts come on top. */
    private static final long LONGEST = (2 * 3600 + 600) * SECOND;
    private static final long GRACE = 5 * SECOND;
    /** After a rollback users are watched for ten seconds. */
    private static final long WATCHED = 60 * SECOND;

    /** The reason of a pause that a person asks for. */
    private static final String LUNCH = "lunch";

    private final Agenda agenda = new Agenda();
    private final Breaches breaches = new Breaches(agenda);
    private final Plan plan;
    private final Town town;
    private final Account account;
    private final Crowd crowd;
    private final Evidence evidence;
    private final KeptLabels labels;
    private long restarts;
    private long outageUntil;
    private double failing;
    private long backSince = Long.MAX_VALUE;
    private boolean over;
    private String found = "";
    private Optional<String> asked = Optional.empty();

    /**
     * What became of a life.
     *
     * @param end the rollout's last state
     * @param why in the product's words
     * @param met users who were given to the new version
     * @param asked why the product first paused the rollout for a person, if it did
     * @param story what an operator read, and when
     */
    record Outcome(long seed, Plan plan, Rollout.State end, String why, long seconds, long requests, long met,
            Optional<String> asked, List<String> story, String fingerprint, Optional<Breach> breach) {
        /** Whether the product took the version back by itself. */
        boolean rolledBack() {
            return back(end) && end != Rollout.State.ABORTED;
        }
    }

    private UserLife(long seed, Plan plan, Library library) {
        var dice = new Dice(seed);
        this.plan = plan;
        this.restarts = plan.mishaps().stream().filter(Mishap.Restart.class::isInstance).count();
        Dice luck = dice.of("brownout");
        this.town = new Town(agenda, dice, library, plan.policy(), new Served.World(
                Map.of(Town.STABLE, Nature.GOOD, Town.NEXT, plan.next()),
                () -> agenda.now() < outageUntil || (failing > 0 && luck.chance(failing)),
                () -> restarts > 0));
        this.account = new Account(agenda, MODEL, breaches, this::actual);
        this.crowd = new Crowd(agenda, dice.of("users"), MODEL, plan, town::served, account);
        this.evidence = new Evidence(agenda, breaches);
        this.labels = new KeptLabels(agenda, town, breaches);
        account.onJoined(labels::joined);
        if (plan.strategy() == Policies.Strategy.BANDIT) {
            // whoever a new weight moves is left out, and it moves them at every check
            evidence.forgot();
        }
    }

    /** The life of a seed. */
    static Outcome of(long seed, Library library) {
        return new UserLife(seed, Plan.drawn(new Dice(seed).of("plan")), library).live(seed);
    }

    /** The same life with a brownout or a flood besides. */
    static Outcome rough(long seed, Library library) {
        Plan plan = Plan.drawn(new Dice(seed).of("plan")).with(Mishap.rough(new Dice(seed).of("rough")));
        return new UserLife(seed, plan, library).live(seed);
    }

    private Optional<ActualWeights> actual() {
        return town.served().map(served -> served.actual(MODEL));
    }

    private Outcome live(long seed) {
        town.found(List.of(MODEL)).ifPresent(why -> breaches.report("a-region-comes-into-service", why));
        crowd.come();
        town.until(3 * SECOND, () -> false);
        long begun = agenda.now();
        RolloutId id = town.rollOut(MODEL, Town.NEXT);
        var operator = new Operator(town, id, 3 * SECOND);
        operator.begin();
        watch(operator);
        plan.mishaps().forEach(mishap -> agenda.after(Duration.ofSeconds(mishap.second()), "mishap",
                () -> befalls(mishap, operator, id)));
        if (!town.until(LONGEST, () -> over) && first().isEmpty()) {
            breaches.report("a-rollout-never-waits-for-nobody",
                    operator.rollout().map(Rollout::state) + ", " + operator.waits());
        }
        account.close();
        crowd.leave();
        Optional<Rollout> last = operator.rollout();
        if (plan.next().equals(Nature.CONSTANT) && last.filter(r -> r.state() == Rollout.State.SUCCEEDED).isPresent()) {
            breaches.report("wrong-answers-ask-a-person", "a version that answers 0 to everybody has succeeded");
        }
        return new Outcome(seed, plan, last.map(Rollout::state).orElse(Rollout.State.ABORTED),
                last.map(Rollout::why).orElse("never began") + "; last finding " + found,
                (agenda.now() - begun) / SECOND, account.requests(),
                account.met(), asked, operator.story(), agenda.fingerprint(), first());
    }

    private Optional<Breach> first() {
        return breaches.first().or(() -> town.promises().first());
    }

    private void befalls(Mishap mishap, Operator operator, RolloutId id) {
        switch (mishap) {
            case Mishap.Restart restart -> {
                restarts--;
                evidence.forgot();
                labels.crashes();
                town.agent().crash();
                agenda.after(2 * SECOND, "restart", town.agent()::restart);
            }
            case Mishap.Outage outage -> outageUntil = agenda.now() + outage.millis() * 1_000_000L;
            case Mishap.Brownout brownout -> {
                failing = brownout.share();
                agenda.after(brownout.seconds() * SECOND, "mended", () -> failing = 0);
            }
            case Mishap.Surge surge -> {
                crowd.surge(surge.times());
                agenda.after(surge.seconds() * SECOND, "calm", () -> crowd.surge(1));
            }
            case Mishap.Pause pause -> {
                operator.types(new Command.PauseRollout(id, LUNCH));
                agenda.after(pause.seconds() * SECOND, "resume",
                        () -> operator.types(new Command.ResumeRollout(id, "after lunch")));
            }
            case Mishap.Abort abort -> operator.types(new Command.AbortRollout(id, "enough"));
        }
    }

    private static boolean back(Rollout.State state) {
        return switch (state) {
            case ROLLING_BACK, ROLLED_BACK, RECOVERED, ESCALATED, ABORTED -> true;
            case AWAITING_APPROVAL, RUNNING, PAUSED, MONITORING, SUCCEEDED, SUCCEEDED_PARTLY -> false;
        };
    }

    /** Looks at what people could see: the rollout, and the agent's status. */
    private void watch(Operator operator) {
        agenda.after(SECOND, "watch", () -> {
            Optional<Rollout> rollout = operator.rollout();
            asked = asked.or(() -> rollout.filter(r -> r.state() == Rollout.State.PAUSED).map(Rollout::why)
                    .filter(why -> !why.contains(LUNCH)));
            over = first().isPresent() || rollout.filter(r -> r.state().ended()).isPresent()
                    || agenda.now() - backSince > WATCHED;
            if (rollout.filter(r -> back(r.state())).isPresent()) {
                // once the registry says that the version goes, users may not get it for longer than a moment
                backSince = Math.min(backSince, agenda.now());
                account.unwanted(Town.NEXT, backSince + GRACE);
            }
            Optional<CanaryShare> share = actual().flatMap(ActualWeights::canary);
            for (AgentStatus.Analysis analysis : town.agent().status().map(AgentStatus::analyses).orElse(List.of())) {
                found = analysis.state().result() + ": " + analysis.state().words();
                if (analysis.state().result() == AnalysisState.AnalysisResult.INVALID) {
                    account.invalid(analysis.state().words());
                }
                share.filter(now -> now.rollout().equals(analysis.state().rollout()))
                        .ifPresent(now -> evidence.compare(now, account.seen(now), analysis));
            }
            if (!over) {
                watch(operator);
            }
        });
    }
}
