package io.althing.agent;

import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentTime;
import io.althing.agent.plan.LocalState;
import io.althing.agent.port.AgentParts;
import io.althing.agent.port.Inbox;
import io.althing.agent.port.Remembered;
import io.althing.registry.ModelVersion;
import io.althing.registry.values.RolloutId;
import io.althing.serving.gateway.Rehearsal;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tries versions with recorded requests before their traffic. Only on the agent's own thread; the trial runs in the background. */
final class Rehearsals {
    private static final Logger LOG = LoggerFactory.getLogger(Rehearsals.class);
    private static final int MOST = 64;

    private final AgentParts parts;
    private final Inbox inbox;
    private final Set<String> lanes;
    private final Remembered<RolloutId, LocalState.Rehearsed> results = new Remembered<>(MOST);
    private final Remembered<RolloutId, Attempts> unrehearsed = new Remembered<>(MOST);
    private final Installations installations;

    /** @param lanes takes the names of what is on the way */
    Rehearsals(AgentParts parts, Inbox inbox, Set<String> lanes, Installations installations) {
        this.installations = installations;
        this.parts = parts;
        this.inbox = inbox;
        this.lanes = lanes;
    }

    /** Has the version answer them, unless that failed a moment ago. */
    void rehearse(AgentAction.Rehearse rehearse, AgentTime now) {
        Attempts failed = unrehearsed.get(rehearse.rollout());
        if ((failed != null && failed.justFailed(now))
                || installations.busy(new LocalState.Hosted(rehearse.model(), rehearse.version()))) {
            return;
        }
        if (failed != null && failed.outdated(now)) {
            unrehearsed.remove(rehearse.rollout());
        }
        String lane = "rehearse/" + rehearse.rollout();
        lanes.add(lane);
        inbox.when(parts.link().version(rehearse.model(), rehearse.version()),
                answer -> answer.held().ifPresentOrElse(
                        version -> parts.background().execute(() -> rehearsed(version, rehearse, lane)),
                        () -> lanes.remove(lane)));
    }

    private void rehearsed(ModelVersion version, AgentAction.Rehearse rehearse, String lane) {
        try {
            parts.host().installCanary(version);
            inbox.post(() -> installations.loaded(new LocalState.Hosted(version.model(), version.version())));
            Rehearsal seen = parts.host().rehearse(version, rehearse.validation().dataset());
            inbox
                    .post(() -> rehearsed(rehearse, lane, Requirements.check(rehearse.validation().require(), seen)));
        } catch (ModelLoadException e) {
            inbox.post(() -> rehearsed(rehearse, lane, new LocalState.Rehearsed(false, e.why())));
        } catch (IOException e) {
            inbox.post(() -> unrehearsed(rehearse, lane, String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            inbox.post(
                    () -> rehearsed(rehearse, lane, new LocalState.Rehearsed(false, String.valueOf(e.getMessage()))));
        } catch (Error e) {
            inbox.post(() -> unrehearsed(rehearse, lane, e.toString()));
        }
    }

    private void rehearsed(AgentAction.Rehearse rehearse, String lane, LocalState.Rehearsed result) {
        lanes.remove(lane);
        unrehearsed.remove(rehearse.rollout());
        results.put(rehearse.rollout(), result);
    }

    /** The recorded requests may still be on their way; after a while the rollout is told that they do not come. */
    private void unrehearsed(AgentAction.Rehearse rehearse, String lane, String why) {
        AgentTime now = parts.clock().now();
        Attempts attempts = Attempts.failed(Optional.ofNullable(unrehearsed.get(rehearse.rollout())), now);
        if (attempts.lasting(now, parts.host().loading(rehearse.model()))) {
            rehearsed(rehearse, lane, new LocalState.Rehearsed(false, why));
            return;
        }
        lanes.remove(lane);
        unrehearsed.put(rehearse.rollout(), attempts);
        LOG.warn("{} {} cannot be tried with recorded requests: {}; trying again every {} s", rehearse.model(),
                rehearse.version(), why, Attempts.AGAIN.toSeconds());
    }

    /** How versions answered, by rollout. */
    Map<RolloutId, LocalState.Rehearsed> results() {
        return results;
    }
}
