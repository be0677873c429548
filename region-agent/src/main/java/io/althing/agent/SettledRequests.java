package io.althing.agent;

import io.althing.agent.port.Remembered;
import java.util.Set;

/**
 * The ids of what need not be said or tried again. A restored registry lacks what came after its backup and asks for it under the same ids, as
 * for a vote on the next policy set, so they are forgotten when the log's index leaps. To forget them at another time costs only repeated requests.
 */
final class SettledRequests {
    /** Several for each of thousands of models that roll out at once. */
    static final int MOST = 16_384;
    /** A restore continues at 100,000 times the Unix time. */
    private static final long LEAP = 100_000;

    private final Remembered<String, Boolean> ids = new Remembered<>(MOST);
    private long index;

    void add(String id) {
        ids.put(id, true);
    }

    /** Those that still count beside a view of this index. */
    Set<String> at(long viewIndex) {
        if (viewIndex - index >= LEAP) {
            ids.clear();
        }
        index = viewIndex;
        return ids.keySet();
    }
}
