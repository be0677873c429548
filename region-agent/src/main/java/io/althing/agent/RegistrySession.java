package io.althing.agent;

import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.link.RegistryLink;
import io.althing.agent.link.RegistryLink.Freshness;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.LocalState;
import io.althing.agent.port.Inbox;
import io.althing.registry.Rollout;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.rules.RegionView;
import io.althing.web.LogThrottle;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the agent's view of the registry. News is read from the node's own state, so that a rollback waits for no quorum far away. Now and then,
 * and as long as no quorum is known to be there, the view is read linearizably, which shows that there is one. A view never replaces a newer one.
 * An agent that hears no node after its start goes by the view that it has kept, as it would by that of a node without a quorum.
 */
final class RegistrySession {
    private static final Logger LOG = LoggerFactory.getLogger(RegistrySession.class);
    /** After this long an answer is not waited for any more. */
    private static final Duration LOST = Duration.ofSeconds(20);

    /** How long the nodes have to answer at the start, before the kept view brings back a version that may have been rolled back since. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(3);

    private static final int AT_REST = 4;
    private static final int ASKED_WITHIN = 4;

    private final RegistryLink link;
    private final Inbox inbox;
    private final Duration refresh;
    private final LogThrottle warnings = new LogThrottle(System::nanoTime);
    private Optional<RegionView> view = Optional.empty();
    private final long started;
    private boolean unanswered;
    /** The kept view, until a node gives one. */
    private Optional<RegionView> kept = Optional.empty();
    private LocalState.Contact contact;
    /** When the questions were asked whose answers are due; one of each kind at a time. */
    private final Map<Freshness, Long> asked = new EnumMap<>(Freshness.class);
    private final Set<Freshness> wanted = EnumSet.allOf(Freshness.class);
    private long lastAsked;
    /** How often the quorum is asked. */
    private Duration pace;
    /** Whether the agent wrote something that a view on its way may show already. */
    private boolean written;
    private Optional<String> trouble = Optional.of("the registry was not heard yet");
    private boolean warned;

    RegistrySession(RegistryLink link, Inbox inbox, Duration refresh, AgentTime start) {
        this.link = link;
        this.inbox = inbox;
        this.refresh = refresh;
        this.pace = refresh;
        this.contact = new LocalState.Contact(start.nanos(), false, 0);
        this.lastAsked = start.nanos();
        this.started = start.nanos();
    }

    /** Something happened: read the view soon. */
    void want() {
        wanted.add(Freshness.LOCAL);
        if (!contact.linearizable()) {
            wanted.add(Freshness.LINEARIZABLE);
        }
    }

    /**
     * Asks if it is time to and no answer is due.
     *
     * @param atRest whether nothing is under way that an old view could hold up; events tell of what begins
     */
    void askIfDue(AgentTime now, boolean atRest) {
        if (unanswered && view().isEmpty() && now.since(started).compareTo(FIRST_ANSWER) >= 0) {
            withoutNode();
        }
        if (now.since(lastAsked).compareTo(atRest && unused() ? refresh.multipliedBy(AT_REST) : pace) >= 0) {
            wanted.add(Freshness.LINEARIZABLE);
        }
        if (written && free(Freshness.LOCAL, now)) {
            written = false;
            if (!contact.linearizable() || view.filter(seen -> seen.index() >= contact.written()).isEmpty()) {
                want();
            }
        }
        for (Freshness freshness : List.copyOf(wanted)) {
            if (free(freshness, now)) {
                wanted.remove(freshness);
                ask(freshness, now);
            }
        }
    }

    private void withoutNode() {
        unanswered = false;
        kept = link.lastView();
        if (kept.isPresent() || warnings.says("no view")) {
            LOG.warn("{} until a node answers ({}); start the node, or check api, authorities and token in the agent's"
                    + " configuration", kept.isPresent() ? "the last stable versions are served" : "no model is loaded",
                    trouble.orElse("no answer"));
        }
    }

    /** A region that has had a rollout keeps its view fresh, so that a rollback to another stable version need not wait for the quorum. */
    private boolean unused() {
        return view.filter(seen -> seen.rollouts().isEmpty()).isPresent();
    }

    /** Several times within the shortest time for which a canary may run without one. */
    private Duration pace() {
        return view.stream().flatMap(seen -> seen.rollouts().stream())
                .filter(part -> !part.rollout().state().ended() && part.rollout().state() != Rollout.State.ROLLED_BACK
                        && part.policy().partition().onPartition() == RegionPolicy.OnPartition.ROLLBACK)
                .map(part -> Duration.ofMillis(part.policy().partition().afterMillis() / ASKED_WITHIN))
                .reduce(refresh, (one, other) -> one.compareTo(other) <= 0 ? one : other);
    }

    private boolean free(Freshness freshness, AgentTime now) {
        Long at = asked.get(freshness);
        return at == null || now.since(at).compareTo(LOST) >= 0;
    }

    private void ask(Freshness freshness, AgentTime now) {
        asked.put(freshness, now.nanos());
        if (freshness == Freshness.LINEARIZABLE) {
            lastAsked = now.nanos();
        }
        inbox.when(link.view(freshness), answer -> {
            if (asked.remove(freshness, now.nanos())) {
                take(freshness, answer, now);
            }
        });
    }

    private void take(Freshness freshness, RegistryAnswer<RegionView> answer, AgentTime since) {
        boolean linearizable = freshness == Freshness.LINEARIZABLE;
        if (answer instanceof RegistryAnswer.Accepted<RegionView> accepted) {
            if (linearizable) {
                heard(since);
            }
            if (view.filter(v -> v.index() > accepted.value().index()).isEmpty()) {
                view = Optional.of(accepted.value());
                kept = Optional.empty();
                pace = pace();
            }
        } else if (linearizable) {
            lost(answer.words());
            if (answer instanceof RegistryAnswer.Rejected<RegionView>(String rule, _)
                    && rule.equals(RegistryAnswer.Rejected.HANDING_OVER)) {
                contact = new LocalState.Contact(since.nanos(), false, contact.written());
            }
            ask(Freshness.LOCAL, since);
        } else {
            unanswered = true;
        }
    }

    private void heard(AgentTime asked) {
        if (trouble.isPresent()) {
            LOG.info("the registry answers with a quorum");
        }
        trouble = Optional.empty();
        warned = false;
        contact = new LocalState.Contact(asked.nanos(), true, contact.written());
    }

    /** The registry could not be heard, or could not take something in. */
    void lost(String why) {
        if (view.isPresent() && !warned) {
            warned = true;
            LOG.warn("no quorum: the registry answers no linearizable reads ({}). Serving goes on; no canary "
                    + "gets more traffic", why);
        }
        trouble = Optional.of(why);
        contact = new LocalState.Contact(contact.freshAt(), false, contact.written());
    }

    /** The registry took a command of this agent at this index of its log. */
    void wrote(long index) {
        contact = new LocalState.Contact(contact.freshAt(), contact.linearizable(),
                Math.max(index, contact.written()));
        written = true;
    }

    Optional<RegionView> view() {
        return view.or(() -> kept);
    }

    LocalState.Contact contact() {
        return contact;
    }

    /** Why the registry is not heard, if it is not. */
    Optional<String> trouble() {
        return trouble;
    }
}
