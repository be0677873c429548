package io.althing.resource.artifact;

import io.althing.artifacts.ArtifactFailure;
import io.althing.artifacts.ArtifactStore;
import io.althing.artifacts.Upload;
import io.althing.http.Problem;
import io.althing.http.Problems;
import io.althing.registry.values.Sha256;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.ContextInternal;
import io.vertx.ext.web.RoutingContext;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;

/** Carries the body of a paused request into the artifact store, one chunk at a time on worker threads. */
final class Intake {
    /** Whoever sends less in the time given has vanished, or might as well have: a minute allows a line of 9 kbit/s. */
    private static final int LEAST = 64 << 10;

    private final HttpServerRequest request;
    private final Vertx vertx;
    private final ArtifactStore store;
    private final Optional<Sha256> expected;
    /** Where the body begins in the file, if the upload may be resumed. */
    private final Optional<Long> offset;
    private final Duration patience;
    private final Promise<Stored> done = ContextInternal.current().promise();
    private long came;
    private long before;
    private boolean writing;

    /** @param fresh false if the artifact was known to be there already, undamaged */
    record Stored(Sha256 digest, long bytes, boolean fresh) {}

    /** @param patience in which the upload must get on */
    Intake(RoutingContext context, ArtifactStore store, Optional<Sha256> expected, Duration patience) {
        this.patience = patience;
        this.request = context.request();
        this.vertx = context.vertx();
        this.store = store;
        this.expected = expected;
        this.offset = expected.map(known -> context.queryParams().get("offset"))
                .map(text -> Problems.parse("offset", text, Transfers::count));
    }

    Future<Stored> run() {
        request.exceptionHandler(cause -> done.tryFail(cause instanceof HttpClosedException
                ? cause
                : Problem.of("malformed-body", 400, "the file broke off; send it again").asException()));
        return vertx.executeBlocking(this::begin, false).compose(upload -> {
            long timer = vertx.setPeriodic(patience.toMillis(), id -> requireProgress());
            return upload.map(this::take).orElseGet(this::known).onComplete(over -> vertx.cancelTimer(timer));
        });
    }

    private void requireProgress() {
        if (!writing && came - before < LEAST) {
            done.tryFail(Problem.of("body-too-slow", 408, "less than " + LEAST + " bytes of the file came in "
                    + patience.toSeconds() + " s; "
                    + (offset.isPresent() ? "resume the upload" : "nothing was kept, send it again")).asException());
        }
        before = came;
    }

    private Optional<Upload> begin() throws java.io.IOException {
        long announced = Optional.ofNullable(request.getHeader("Content-Length")).map(Long::valueOf).orElse(0L);
        if (offset.isPresent()) {
            return Optional.of(store.resume(expected.orElseThrow(), offset.get(), announced));
        }
        if (expected.isPresent() && store.holdsWhole(expected.get())) {
            return Optional.empty();
        }
        return Optional.of(store.begin(expected, announced));
    }

    /** What is stored stays; but bytes that are not it are refused all the same. */
    private Future<Stored> known() {
        Sha256 digest = expected.orElseThrow();
        MessageDigest sent = Sha256.begin();
        request.handler(chunk -> {
            came += chunk.length();
            sent.update(chunk.getBytes());
        });
        request.endHandler(end -> {
            Sha256 actual = new Sha256(HexFormat.of().formatHex(sent.digest()));
            if (actual.equals(digest)) {
                done.tryComplete(new Stored(digest, came, false));
            } else {
                done.tryFail(new ArtifactFailure(ArtifactFailure.Reason.WRONG_DIGEST,
                        "the bytes that came have the SHA-256 " + actual + ", not " + digest
                                + "; what is stored under that name is unchanged"));
            }
        });
        request.resume();
        return done.future();
    }

    private Future<Stored> take(Upload upload) {
        request.handler(chunk -> {
            request.pause();
            came += chunk.length();
            writing = true;
            write(upload, chunk).onComplete(written -> {
                writing = false;
                request.resume();
            }, done::tryFail);
        });
        request.endHandler(end -> {
            writing = true;
            vertx.executeBlocking(() -> new Stored(upload.commit(), came, true), false).onComplete(done::tryComplete,
                    done::tryFail);
        });
        request.resume();
        return done.future().eventually(() -> vertx.executeBlocking(() -> {
            upload.close();
            return true;
        }, false));
    }

    private Future<Boolean> write(Upload upload, Buffer chunk) {
        return vertx.executeBlocking(() -> {
            upload.write(ByteBuffer.wrap(chunk.getBytes()));
            return true;
        }, false);
    }

    /** Reads what is still coming and drops it, so that the answer reaches a client that sends first and reads later. */
    void discardRest() {
        if (!request.isEnded()) {
            request.handler(chunk -> {});
            request.endHandler(end -> {});
            request.resume();
        }
    }
}
