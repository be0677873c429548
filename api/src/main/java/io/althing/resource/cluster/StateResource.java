package io.althing.resource.cluster;

import io.althing.audit.Hash;
import io.althing.audit.TreeReader;
import io.althing.audit.note.SignedNote;
import io.althing.checkpoint.CheckpointService;
import io.althing.codec.RecordJson;
import io.althing.http.ApiContext;
import io.althing.http.IssuedToken;
import io.althing.http.Problem;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.command.Activity;
import io.althing.registry.values.Actor;
import io.althing.store.ActivityLog;
import io.althing.store.ColdStoreFault;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import io.althing.store.StateImage;
import io.althing.store.kv.KeyValue;
import io.althing.time.Poll;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This replica at one moment, for a backup: a {@link StateImage}, then its {@link StateSeal} as one more part, compressed by gzip. */
public final class StateResource implements Resource {
    public static final String PATH = "/v1/cluster/state";
    private static final Logger LOG = LoggerFactory.getLogger(StateResource.class);
    private static final Duration QUORUM = Duration.ofSeconds(5);
    private static final Duration COSIGNING = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int CHUNK = 1 << 16;

    private final RegistryStore store;
    private final ActivityLog activity;
    private final CheckpointService checkpoints;

    /**
     * What ties a state to the signatures of the log.
     *
     * @param checkpoint the newest signed note; it has fewer entries than the state if the regions do not cosign now
     * @param proof that the smaller of the two trees is the beginning of the larger, hashes in base64
     * @param policies the trust policy's versions, from the first on
     */
    public record StateSeal(String checkpoint, List<String> proof, List<String> policies) {}

    public StateResource(ApiContext api, CheckpointService checkpoints) {
        this.store = api.store();
        this.activity = api.activity();
        this.checkpoints = checkpoints;
    }

    @Override
    public void bind(Routes routes) {
        routes.stream(HttpMethod.GET, PATH, context -> routes.actor(context)
                .filter(actor -> routes.admits(context, actor)).ifPresent(actor -> begin(routes, context, actor)));
    }

    private void begin(Routes routes, RoutingContext context, Actor actor) {
        String consistency = context.request().getParam("consistency", "linearizable");
        if (!actor.has(Actor.Role.ADMIN) || actor.limits().isPresent()) {
            routes.send(context, Problems.notPermitted(actor, "an admin of the whole cluster"));
        } else if (!List.of("local", "linearizable").contains(consistency)) {
            routes.send(context, Problems.invalidField("consistency", "must be linearizable or local"));
        } else {
            var sent = CompletableFuture.runAsync(() -> send(context, actor, consistency.equals("local")),
                    Thread.ofPlatform().daemon().name("backup")::start);
            Future.fromCompletionStage(sent, context.vertx().getOrCreateContext())
                    .onComplete(done -> context.response().end(), failure -> routes.fail(context, failure));
        }
    }

    private void send(RoutingContext context, Actor actor, boolean local) {
        Consistency consistency = local ? new Consistency.Local() : new Consistency.Linearizable(QUORUM);
        if (store.read(consistency, IssuedToken.of(context)::revokedIn).join().value()) {
            throw IssuedToken.of(context).refusal();
        }
        try (KeyValue.Snapshot moment = store.snapshot()) {
            StateSeal seal = seal(StateImage.head(moment).size(), local ? Duration.ZERO : COSIGNING);
            boolean download = context.request().method().equals(HttpMethod.GET);
            if (download) {
                activity.record(Activity.Kind.STATE_EXPORTED, Optional.of(actor.id()),
                        "with " + StateImage.head(moment).size() + " audit entries");
            }
            HttpServerResponse response = context.response().setChunked(true)
                    .putHeader("Content-Type", "application/gzip").putHeader("Cache-Control", "no-store");
            if (download) {
                try (var out = new DataOutputStream(
                        new BufferedOutputStream(new GZIPOutputStream(new Body(response), CHUNK), CHUNK))) {
                    StateImage.write(moment, store.audit(), out);
                    StateImage.writePart(out, new RecordJson().write(StateSeal.class, seal));
                }
            }
        } catch (ColdStoreFault e) {
            // the answer has begun, so the caller only sees it break off
            LOG.warn("the state for a backup was not sent: {}", e.getMessage());
            throw e;
        } catch (IOException | InterruptedException e) {
            throw Problem.of("unavailable", 503, "the state was not sent: " + e.getMessage()).asException();
        }
    }

    private StateSeal seal(long size, Duration patience) throws InterruptedException {
        var _ = Poll.every(POLL).atMost(patience)
                .until(() -> checkpoints.published().map(StateResource::size).orElse(0L) >= size);
        SignedNote note = checkpoints.published().orElseThrow(() -> Problem.of("unavailable", 503,
                "this node has no checkpoint that enough regions cosigned; `althing audit verify` tells why")
                .asException());
        List<Hash> proof = new TreeReader(store.audit()).consistency(Math.min(size, size(note)),
                Math.max(size, size(note)));
        return new StateSeal(new String(note.bytes(), StandardCharsets.UTF_8),
                proof.stream().map(Hash::base64).toList(),
                List.copyOf(checkpoints.trust().texts().values()));
    }

    private static long size(SignedNote note) {
        return note.unverifiedCheckpoint().head().size();
    }

    /** Waits for each chunk to leave, so that a slow reader costs no memory. */
    private static final class Body extends OutputStream {
        private final HttpServerResponse response;

        Body(HttpServerResponse response) {
            this.response = response;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[]{(byte) one});
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                response.write(Buffer.buffer(length).appendBytes(bytes, from, length)).toCompletionStage()
                        .toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
            } catch (CompletionException e) {
                throw new IOException("the caller reads no more", e);
            }
        }
    }
}
