package io.althing.router.envoy;

import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One kind of resource, served to any number of Envoys by xDS over REST. A poll is held until there is something new; the next poll names the version
 * that its Envoy has accepted. Any thread.
 */
final class Discovery {
    /** Below the {@code request_timeout} in the guide. */
    private static final long HELD = Duration.ofSeconds(20).toNanos();
    /** An Envoy that refuses a version asks again at once, and gives no reason. */
    private static final long AGAIN = Duration.ofSeconds(1).toNanos();
    private static final long GONE = Duration.ofSeconds(5).toNanos();

    private final Map<String, Envoy> envoys = new TreeMap<>();
    private final List<Poll> polls = new ArrayList<>();
    private String version = "";
    private String answer = "";
    private boolean blank;

    private static final class Envoy {
        String accepted = "";
        String sent = "";
        long sentAt;
        long heardAt;
    }

    private record Poll(Envoy envoy, String has, HttpServerResponse response, long since) {}

    /**
     * The version is a digest, so a restarted agent sends nothing that an Envoy has.
     *
     * @param knowsNothing keeps it from an Envoy that has resources: an agent that lost its disk must not take them away
     */
    synchronized void publish(List<JsonObject> resources, boolean knowsNothing) {
        var list = new JsonArray(resources);
        version = UUID.nameUUIDFromBytes(list.encode().getBytes(StandardCharsets.UTF_8)).toString();
        answer = JsonObject.of("version_info", version, "resources", list).encode();
        blank = knowsNothing;
        serve();
    }

    synchronized void poll(String name, String has, HttpServerResponse response) {
        Envoy envoy = envoys.computeIfAbsent(name, _ -> new Envoy());
        envoy.accepted = has;
        polls.add(new Poll(envoy, has, response, System.nanoTime()));
        serve();
    }

    /** Answers the polls that are due. Call it several times a second. */
    synchronized void serve() {
        long now = System.nanoTime();
        polls.removeIf(poll -> poll.response().closed() || answered(poll, now));
        envoys.values().removeIf(envoy -> now - envoy.heardAt > GONE);
    }

    private boolean answered(Poll poll, long now) {
        Envoy envoy = poll.envoy();
        envoy.heardAt = now;
        boolean news = !poll.has().equals(version) && (!blank || poll.has().isEmpty());
        if (news && (!envoy.sent.equals(version) || now - envoy.sentAt > AGAIN)) {
            envoy.sent = version;
            envoy.sentAt = now;
            var _ = poll.response().putHeader("Content-Type", "application/json").end(answer);
            return true;
        }
        if (now - poll.since() > HELD) {
            var _ = poll.response().setStatusCode(304).end();
            return true;
        }
        return false;
    }

    synchronized boolean anyAsks() {
        return !envoys.isEmpty();
    }

    /** The Envoys that have not accepted the latest version. */
    synchronized List<String> behind() {
        return envoys.entrySet().stream().filter(envoy -> !envoy.getValue().accepted.equals(version))
                .map(Map.Entry::getKey).toList();
    }
}
