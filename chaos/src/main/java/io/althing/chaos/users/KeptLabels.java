package io.althing.chaos.users;

import io.althing.agent.port.AgentStatus;
import io.althing.chaos.sim.promise.Breaches;
import io.althing.chaos.sim.time.Agenda;
import io.althing.serving.gateway.FeedbackSink.Fate;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** After a restart, sends a label again whose request the agent had stored and still awaited: it must know that request. */
final class KeptLabels {
    private static final long SECOND = 1_000_000_000L;
    /** Within every policy's label window. */
    private static final long YOUNG = 9 * SECOND;
    private static final long RESUMED = 6 * SECOND;

    private final Agenda agenda;
    private final Town town;
    private final Breaches breaches;
    private final Deque<Joined> lately = new ArrayDeque<>();

    /** @param check the last that the status showed when it was joined */
    private record Joined(Feedback label, long askedAt, long check) {}

    KeptLabels(Agenda agenda, Town town, Breaches breaches) {
        this.agenda = agenda;
        this.town = town;
        this.breaches = breaches;
    }

    private Optional<AgentStatus.Analysis> analysis() {
        return town.agent().status().flatMap(status -> status.analyses().stream().findFirst());
    }

    private long check() {
        return analysis().map(found -> found.state().evidence().check()).orElse(0L);
    }

    void joined(Account.Visit visit, Feedback feedback) {
        lately.removeIf(old -> agenda.now() - old.askedAt() > YOUNG);
        if (feedback.label().isPresent() && visit.share().isPresent() && visit.user().compared() && check() > 1) {
            lately.add(new Joined(feedback, visit.at(), check()));
        }
    }

    /** Just before the agent crashes. The status may lag by a check, so two must have followed. */
    void crashes() {
        long stored = check();
        Optional<Integer> step = analysis().map(found -> found.state().step());
        lately.stream().filter(each -> each.check() + 1 < stored && agenda.now() - each.askedAt() < YOUNG).findFirst()
                .ifPresent(kept -> agenda.after(RESUMED, "label again", () -> {
                    if (check() >= stored && analysis().map(found -> found.state().step()).equals(step)) {
                        town.served().flatMap(served -> served.tell(kept.label())).filter(Fate.UNKNOWN::equals)
                                .ifPresent(_ -> breaches.report("a-restart-loses-no-awaited-label",
                                        "the agent does not know " + kept.label().key() + " any more"));
                    }
                }));
        lately.clear();
    }
}
