package io.althing.serving.upstream;

import io.althing.serving.oip.AnswerRoom;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.InferenceException.Fault;
import io.althing.serving.protocol.Inbound;
import io.althing.serving.protocol.Outbound;
import io.althing.serving.runtime.Endpoint;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** One version's server: sends it requests, and tells whose fault it is if there is no answer. Safe for use by several threads. */
public final class Upstream {
    /** What servers answer when the request is at fault. */
    private static final Set<Integer> CALLERS = Set.of(400, 413, 415, 422);
    /** What they answer to the headers or the query that a caller sent. */
    private static final Set<Integer> CALLERS_HEAD = Set.of(406, 412, 414, 431);
    /** What they answer to wrong or missing credentials; the redirects lead to a page to sign in. */
    static final Set<Integer> DENIED = Set.of(302, 303, 401, 403);
    /** What MLServer says with status 400 while it loads a version. */
    private static final Pattern NOT_READY = Pattern.compile("Model \\S+( with version \\S+)? is not ready yet\\.");

    private final Endpoint endpoint;
    private final Servers servers;
    private final Connections.Origin origin;
    private final String path;
    private final Absence absence;
    private final Absence refusal;
    private final Absence loading;

    /** The event loop of the agent's own questions, which begins with the first. */
    private static final class Own {
        static final Loop LOOP = loop();

        private static Loop loop() {
            Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true)
                    .setBlockedThreadCheckInterval(10_000));
            return new Loop(((VertxInternal) vertx).createEventLoopContext());
        }
    }

    public Upstream(Endpoint endpoint) {
        this(endpoint, Servers.OF_THIS_PROCESS);
    }

    Upstream(Endpoint endpoint, Servers servers) {
        URI url = endpoint.url();
        boolean tls = url.getScheme().equals("https");
        this.endpoint = endpoint;
        this.servers = servers;
        this.origin = new Connections.Origin(url.getHost(), url.getPort() >= 0 ? url.getPort() : tls ? 443 : 80, tls);
        this.path = url.getRawPath();
        this.absence = servers.absence(url);
        this.refusal = new Absence(now());
        this.loading = new Absence(now(), endpoint.loading());
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    Servers servers() {
        return servers;
    }

    /** The time by which {@link #heard} and {@link #unanswered} go. */
    public long now() {
        return servers.now();
    }

    /** The whole path of a request. */
    String path(Outbound request) {
        return request.http2() || path.isEmpty() ? request.path() : path + request.path();
    }

    /**
     * A caller's request, to be started on its event loop.
     *
     * @param patience for the whole answer, or until a stream {@linkplain Transfer#flows flows}
     * @param room for a whole answer
     */
    public Transfer transfer(Loop loop, Outbound request, Duration patience, AnswerRoom room,
            Transfer.Receiver receiver) {
        return new Transfer(loop, this, request, patience, room, receiver);
    }

    Connections.Origin origin() {
        return origin;
    }

    /**
     * Asks a question of the agent's own, and waits for the answer, whatever its status. Not on an event loop.
     *
     * @throws ConnectException if nothing was sent
     * @throws HttpTimeoutException if the answer is not whole in time
     */
    public Inbound ask(Outbound request, Duration patience) throws IOException {
        return ask(request, patience, AnswerRoom.alone());
    }

    Inbound ask(Outbound request, Duration patience, AnswerRoom room) throws IOException {
        Duration longest = patience.compareTo(endpoint.timeout()) < 0 ? patience : endpoint.timeout();
        var answer = new CompletableFuture<Inbound>();
        Own.LOOP.run(() -> transfer(Own.LOOP, request, longest, room, new Transfer.Receiver() {
            @Override
            public void ended(Inbound whole) {
                answer.complete(whole);
            }

            @Override
            public void failed(IOException why) {
                answer.completeExceptionally(why);
            }
        }).start(Optional.empty()));
        try {
            return answer.get(longest.plusMinutes(1).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw e.getCause() instanceof IOException why ? why : new IOException("the request was lost", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + endpoint.url(), e);
        }
    }

    /** It has answered a question about the version, so it is there. */
    void found() {
        absence.ends(now());
    }

    /** What it means that a request which was sent then has no answer. */
    public InferenceException unanswered(IOException why, long sent) {
        return switch (why) {
            case AnswerRoom.Full _ -> new InferenceException(Fault.BUSY, String.valueOf(why.getMessage()), why);
            case Transfer.TooLong _ -> new InferenceException(Fault.REQUEST,
                    "the body is longer than the model's server takes (413); send less at once", why);
            case Transfer.Expired _ -> new InferenceException(Fault.BUSY, "the caller's deadline has passed", why);
            case ConnectException _ -> new InferenceException(
                    endpoint.process().restarting() || absence.unreached(sent, now()) ? Fault.AWAY : Fault.UPSTREAM,
                    "the model's server cannot be reached", why);
            default -> new InferenceException(why instanceof HttpTimeoutException ? Fault.LATE : Fault.UPSTREAM,
                    "the model's server does not answer: " + why.getMessage(), why);
        };
    }

    /**
     * It has answered a request that was sent then.
     *
     * @param complaint what it says, unless the status is 200
     * @throws InferenceException unless the status is 200
     */
    public void heard(long sent, int status, String complaint) throws InferenceException {
        long now = now();
        absence.answered(sent, now);
        if (status != 503) {
            refusal.ends(now);
        }
        boolean unloaded = status == 404 || (status == 400 && NOT_READY.matcher(complaint).matches());
        if (!unloaded) {
            loading.ends(now);
        }
        if (status == 200) {
            return;
        }
        // one that does nothing else for long is not busy but out of order
        if (status == 429 || (status == 503 && refusal.lasts(now))) {
            throw new InferenceException(Fault.BUSY, "the model's server has too many requests: " + complaint);
        }
        if (unloaded && loading.lasts(now)) {
            throw new InferenceException(Fault.BUSY, "the model's server does not have the version now: " + complaint);
        }
        if (CALLERS.contains(status) && !unloaded) {
            throw new InferenceException(Fault.REQUEST, complaint);
        }
        boolean callers = CALLERS_HEAD.contains(status)
                || (DENIED.contains(status) && endpoint.credentials().headers().isEmpty());
        throw new InferenceException(callers ? Fault.REQUEST : Fault.UPSTREAM,
                "the model's server answers " + status + ": " + complaint);
    }
}
