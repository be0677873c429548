package io.althing.agent.plan;

import io.althing.registry.values.Blob;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** Identities made from data, so that whoever does the same thing twice, or after a restart, gives it the same name. */
public final class Ids {
    private static final String CROCKFORD = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final int TIME_CHARS = 10;
    private static final int RANDOM_CHARS = 16;
    /** What the API takes as an {@code Idempotency-Key}. */
    private static final int REQUEST_CHARS = 128;

    private Ids() {}

    /** The rollback vote a region opens on a rollout after a check: the rollout's time, then a digest of all three. */
    public static RollbackVoteId rollbackVote(RolloutId rollout, Region region, long check) {
        String facts = rollout + "/" + region + "/" + check;
        String digest = Blob.of(facts.getBytes(StandardCharsets.UTF_8)).digest().value();
        var id = new StringBuilder(rollout.value().substring(0, TIME_CHARS));
        for (int i = 0; i < RANDOM_CHARS; i++) {
            id.append(CROCKFORD.charAt(Integer.parseInt(digest.substring(2 * i, 2 * i + 2), 16) % CROCKFORD.length()));
        }
        return new RollbackVoteId(id.toString());
    }

    /** A short name for what a request says in words: said otherwise, it is another request. */
    static String digest(String words) {
        return Blob.of(words.getBytes(StandardCharsets.UTF_8)).digest().value().substring(0, RANDOM_CHARS);
    }

    /** The id of what is said anew after the registry refused it for a cause that passes; it remembers what it answered to the first. */
    public static String anew(String requestId, Instant at) {
        return request("anew", requestId, at.toEpochMilli());
    }

    /** Each leader of the region's agents says things under ids of its own. */
    public static String inTerm(String requestId, long term) {
        return request("term", term, requestId);
    }

    /** A request id: facts joined by slashes; where names make it longer than a node takes, the first fact and a digest of all. */
    static String request(Object... facts) {
        var id = new StringBuilder();
        for (Object fact : facts) {
            id.append(id.isEmpty() ? "" : "/").append(fact);
        }
        return id.length() <= REQUEST_CHARS
                ? id.toString()
                : facts[0] + "/" + Blob.of(id.toString().getBytes(StandardCharsets.UTF_8)).digest().value();
    }
}
