package io.althing.chaos.users;

import io.althing.chaos.sim.promise.Breaches;
import io.althing.chaos.sim.time.Agenda;
import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.serving.route.ActualWeights;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * What the users of one model saw, by their own account, and whether that is what they were promised. It knows what the region says it serves, and the
 * answers' headers; nothing else of the product.
 */
final class Account {
    private static final double SIGMAS = 6;
    /** Within so many standard deviations a split is plainly the declared one. */
    private static final double PLAIN = 2.5;
    /** By then a gateway knows a rollout's testers. */
    private static final long PLACED = 5_000_000_000L;

    private final Agenda agenda;
    private final ModelName model;
    private final Breaches breaches;
    private final Ejections ejections;
    private final Supplier<Optional<ActualWeights>> declared;
    private final Map<String, Split> splits = new TreeMap<>();
    private Optional<CanaryShare> latestShare = Optional.empty();
    private Split latest = new Split("", 0);
    private Optional<VersionId> unwanted = Optional.empty();
    private long unwantedSince;
    private Optional<CanaryShare> share = Optional.empty();
    private long shareSince;
    private long requests;
    private long met;
    private long tried;
    private boolean flooded;
    private long labelled;
    private long bought;
    private BiConsumer<Visit, Feedback> joined = (_, _) -> {};

    /** A request under way. */
    record Visit(User user, long at, Optional<CanaryShare> share) {}

    /**
     * Users of the new version, each once.
     *
     * @param now those whose requests it took under the present weight, less those who wait for stable's
     * @param labelled those of all weights for whom a label was answered "joined" under the first weight they met: after that a user is evidence
     * only where chance decides anew
     * @param bought the same for what they bought
     * @param tried those of all weights whose requests it took; without a name each request is a user
     */
    record Seen(long now, long labelled, long bought, long tried) {}

    /** Users met under one weight of one rollout. */
    static final class Split {
        private final String name;
        private final double share;
        private long users;
        private long canary;
        private long counted;
        private long turnedAwayByStable;

        Split(String name, double share) {
            this.name = name;
            this.share = share;
        }

        /** The share of users that stable turned away waits to be counted on the canary's side, too (docs/explain/statistics.md). */
        private long due() {
            return counted - counted * turnedAwayByStable / Math.max(1, users - canary);
        }

        private boolean asDeclared() {
            return Math.abs(canary - users * share) <= PLAIN * StrictMath.sqrt(users * share * (1 - share));
        }
    }

    /** @param declared what the region says it serves */
    Account(Agenda agenda, ModelName model, Breaches breaches, Supplier<Optional<ActualWeights>> declared) {
        this.agenda = agenda;
        this.model = model;
        this.breaches = breaches;
        this.ejections = new Ejections(agenda, breaches);
        this.declared = declared;
    }

    Visit begins(User user) {
        requests++;
        Optional<CanaryShare> now = declared.get().flatMap(ActualWeights::canary);
        if (!now.map(CanaryShare::rollout).equals(share.map(CanaryShare::rollout))) {
            shareSince = agenda.now();
        }
        share = now;
        return new Visit(user, agenda.now(), now);
    }

    void ended(Visit visit, Call.Answer answer) {
        User user = visit.user();
        boolean canary = answer.canary();
        if (canary) {
            meets(user, answer);
        }
        flooded |= answer.turnedAway();
        ejections.ended(visit, answer);
        unwanted.filter(version -> answer.version().equals(Optional.of(version.value())) && visit.at() > unwantedSince)
                .ifPresent(version -> breaches.report("a-version-that-was-rolled-back-answers-nobody",
                        model + " " + version + " answered " + user.name + " "
                                + (visit.at() - unwantedSince) / 1_000_000 + " ms after it should have been gone"));
        visit.share().filter(share -> user.tester && answer.good() && share.weightBasisPoints() > 0
                && answer.fallback().isEmpty() && !canary && visit.at() - shareSince > PLACED)
                .ifPresent(share -> breaches.report("testers-get-the-version-they-ask-for",
                        user.name + " asked for " + share.version() + " and was answered by " + answer.version()));
        visit.share().filter(share -> user.compared() && !share.mirrored()).ifPresent(share -> {
            boolean first = user.split != split(share);
            Split split = placed(user, share, canary);
            split.turnedAwayByStable += first && !canary && answer.turnedAway() ? 1 : 0;
            if (!answer.turnedAway() && user.counted != split) {
                user.returned = user.counted != null;
                user.counted = split;
                split.counted += canary ? 1 : 0;
            }
        });
    }

    private void meets(User user, Call.Answer answer) {
        if (!user.met) {
            user.met = true;
            met++;
        }
        if (!user.tester && !answer.turnedAway() && !(user.named && user.tried)) {
            user.tried = true;
            tried++;
        }
    }

    private Split placed(User user, CanaryShare share, boolean canary) {
        Split split = split(share);
        if (user.split != split) {
            user.split = split;
            user.canary = canary;
            split.users++;
            split.canary += canary ? 1 : 0;
        } else if (user.canary != canary) {
            breaches.report("a-user-keeps-their-side", user.name + " was on the side of "
                    + (canary ? "stable" : "the canary") + " of " + split.name + ", and then on the other");
        }
        return split;
    }

    private Split split(CanaryShare share) {
        if (!latestShare.equals(Optional.of(share))) {
            latestShare = Optional.of(share);
            latest = splits.computeIfAbsent(share.rollout() + " at " + share.weightBasisPoints(),
                    name -> new Split(name, share.weightBasisPoints() / 10_000.0));
        }
        return latest;
    }

    /** Tells the listener of all feedback that is joined. */
    void onJoined(BiConsumer<Visit, Feedback> listener) {
        joined = listener;
    }

    /** Feedback was answered. */
    void told(Visit visit, Feedback feedback, Fate fate) {
        User user = visit.user();
        if (fate == Fate.JOINED) {
            joined.accept(visit, feedback);
        }
        if (fate == Fate.JOINED && user.compared() && user.canary && !user.returned) {
            if (feedback.label().isPresent() && !user.labelled) {
                user.labelled = true;
                labelled++;
            } else if (feedback.label().isEmpty() && !user.bought) {
                user.bought = true;
                bought++;
            }
        }
    }

    /** What an analysis has to know of. */
    Seen seen(CanaryShare share) {
        return new Seen(split(share).due(), labelled, bought, tried);
    }

    /** The agent calls its comparison invalid. Users who were turned away arrived all the same. */
    void invalid(String reason) {
        if (flooded && latest.asDeclared()) {
            breaches.report("who-is-turned-away-has-arrived", latest.name + ": " + latest.canary + " of "
                    + latest.users + " users were sent to the canary, and the agent says: " + reason);
        }
    }

    /** From then on no user may get the version. */
    void unwanted(VersionId version, long since) {
        if (unwanted.isEmpty()) {
            unwanted = Optional.of(version);
            unwantedSince = since;
        }
    }

    /** Whether the version got as many users as was declared; for the end of a life. */
    void close() {
        splits.forEach((key, split) -> {
            double expected = split.users * split.share;
            double spread = SIGMAS * StrictMath.sqrt(expected * (1 - split.share)) + SIGMAS;
            if (split.canary > expected + spread) {
                breaches.report("nobody-gets-a-version-above-its-weight",
                        key + ": " + split.canary + " of " + split.users + " users got it");
            }
        });
    }

    long requests() {
        return requests;
    }

    /** Users who were given to the new version. */
    long met() {
        return met;
    }
}
