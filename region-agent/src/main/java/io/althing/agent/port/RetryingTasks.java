package io.althing.agent.port;

import io.althing.agent.plan.AgentAction;
import io.althing.agent.plan.AgentTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a fault in one thing from ending the agent's pass. Each is logged once, stands in the status until it is over, and what failed is
 * tried again after pauses that grow up to ten seconds. Only on the agent's own thread.
 */
public final class RetryingTasks {
    private static final Logger LOG = LoggerFactory.getLogger(RetryingTasks.class);
    private static final long FIRST_PAUSE = Duration.ofMillis(250).toNanos();
    private static final long LONGEST_PAUSE = Duration.ofSeconds(10).toNanos();
    private static final int MOST_DOUBLINGS = 6;
    private static final String PLAN = "plan for ";

    private final Map<String, Trouble> open = new TreeMap<>();

    /** @param again monotonic nanoseconds of the next try */
    private record Trouble(String reason, Instant since, int times, long again) {}

    /** Does something unless it failed a moment ago. */
    public void attempt(String what, AgentTime now, Runnable work) {
        if (due(what, now)) {
            always(what, now, work);
        }
    }

    private boolean due(String what, AgentTime now) {
        @Nullable
        Trouble before = open.get(what);
        return before == null || now.nanos() - before.again() >= 0;
    }

    /** Does something unless it failed a moment ago; whether it succeeded is heard later. */
    public void begin(String what, AgentTime now, Runnable work) {
        if (due(what, now)) {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                note(what, e, now);
            }
        }
    }

    /** Does something that must not wait, or comes once. */
    public void always(String what, AgentTime now, Runnable work) {
        try {
            work.run();
            over(what);
        } catch (RuntimeException | Error e) {
            note(what, e, now);
        }
    }

    /** What was to be told and is not any more is over. */
    public void toTell(Set<String> subjects) {
        List<String> gone = open.keySet().stream()
                .filter(what -> what.startsWith(AgentAction.TELLING) && !subjects.contains(what)).toList();
        gone.forEach(this::over);
    }

    /** Takes note of what a plan had to leave out; what is not among it is over. */
    public void planned(Map<String, RuntimeException> faults, AgentTime now) {
        List<String> gone = open.keySet().stream()
                .filter(what -> what.startsWith(PLAN) && !faults.containsKey(what.substring(PLAN.length()))).toList();
        gone.forEach(this::over);
        faults.forEach((what, fault) -> note(PLAN + what, fault, now));
    }

    private void note(String what, Throwable fault, AgentTime now) {
        String reason = fault.getMessage() == null ? fault.getClass().getSimpleName() : fault.getMessage();
        if (note(what, reason, now)) {
            LOG.error("{} failed: {}; trying again, everything else goes on", what, reason, fault);
        }
    }

    /** Something failed without a fault of the agent's. */
    public void refused(String what, String reason, AgentTime now) {
        if (note(what, reason, now)) {
            LOG.error("{} failed: {}; trying again, everything else goes on", what, reason);
        }
    }

    /** Whether that is news. */
    private boolean note(String what, String reason, AgentTime now) {
        Trouble before = open.get(what);
        int times = before == null ? 1 : before.times() + 1;
        long pause = Math.min(LONGEST_PAUSE, FIRST_PAUSE << Math.min(times - 1, MOST_DOUBLINGS));
        open.put(what,
                new Trouble(reason, before == null ? now.wall() : before.since(), times, now.nanos() + pause));
        return before == null || !before.reason().equals(reason);
    }

    public boolean has(String what) {
        return open.containsKey(what);
    }

    public void over(String what) {
        Trouble before = open.remove(what);
        if (before != null) {
            LOG.info("{} works again after {} failures", what, before.times());
        }
    }

    /** What fails now, a sentence each. */
    public List<String> all() {
        return open.entrySet().stream().map(trouble -> trouble.getKey() + " fails since " + trouble.getValue().since()
                + ": " + trouble.getValue().reason()).toList();
    }
}
