package io.althing.http;

import io.althing.artifacts.ArtifactFailure;
import io.althing.store.ColdStoreFault;
import io.althing.store.StoreFailure;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.StreamResetException;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an exception means to the caller. Never tells of classes or stacks. */
final class Failures {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    static void log(RoutingContext context, Throwable failure) {
        if (isGone(context, cause(failure))) {
            LOG.debug("{} {} ended early: the caller went away", context.request().method(), context.request().path());
        } else if (cause(failure) instanceof AccessDeniedException denied) {
            LOG.error("{} {} failed: this user may not use {}; correct its owner", context.request().method(),
                    context.request().path(), denied.getFile());
        } else if (problem(failure).status() == 500) {
            LOG.atError().setCause(failure).addKeyValue("request", context.request().getHeader("Idempotency-Key"))
                    .log("{} {} failed because of a bug; please report it", context.request().method(),
                            context.request().path());
        }
    }

    /** Whether it only says that the caller broke the connection off. */
    private static boolean isGone(RoutingContext context, Throwable failure) {
        return failure instanceof HttpClosedException || failure instanceof StreamResetException
                || failure instanceof ClosedChannelException
                || (failure instanceof IOException && (context.response().closed() || tellsOfCaller(failure)));
    }

    /** A file that is being sent fails in the system's words, for its disk as for its reader, before the response is marked as closed. */
    private static boolean tellsOfCaller(Throwable failure) {
        String words = String.valueOf(failure.getMessage());
        return words.contains("Broken pipe") || words.contains("Connection reset")
                || words.contains("SSLEngine closed");
    }

    /** The failure itself, taken out of what other threads wrapped it in. */
    static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    static Problem problem(RoutingContext context) {
        if (context.request().authority() == null) {
            return Problem.of("bad-request", 400, "the request names no host that can be; send a Host header");
        }
        Optional<Throwable> failure = Optional.ofNullable(context.failure());
        failure.ifPresent(f -> log(context, f));
        return failure.map(f -> problem(context, f)).orElseGet(() -> status(context.statusCode(), context.request()));
    }

    /** A caller who has gone reads no answer, but its status is counted. */
    static Problem problem(RoutingContext context, Throwable failure) {
        boolean closed = context.response().closed() || cause(failure) instanceof HttpClosedException;
        return closed && isGone(context, cause(failure))
                ? Problem.of("bad-request", 400, "the connection broke off")
                : problem(failure);
    }

    static Problem problem(Throwable failure) {
        return switch (failure) {
            case ProblemException e -> e.problem();
            case StoreFailure e -> Problems.of(e, "");
            case ArtifactFailure e -> Problems.of(e);
            case ColdStoreFault e -> Problem.of("cold-store", 503, String.valueOf(e.getMessage()));
            case RejectedExecutionException e -> Problem.of("stopped", 503, "this node is stopping; ask another node");
            case AccessDeniedException e -> Problem.of("internal-error", 500,
                    "this node may not use one of its own files; its log names the file, whose owner must be corrected");
            case CompletionException e when e.getCause() != null -> problem(e.getCause());
            case HttpException e when e.getCause() != null -> problem(e.getCause());
            case HttpException e -> Problem.of("bad-request", e.getStatusCode(), String.valueOf(e.getPayload()));
            default -> Problem.of("internal-error", 500, "this is a bug of the server; its log has the details");
        };
    }

    private static Problem status(int status, HttpServerRequest request) {
        return switch (status) {
            case 404 -> Problems.noSuchPath(request.path());
            case 413 -> Problem.of("too-large", 413, "the body is larger than this node takes");
            case 415 -> Problems.notJson();
            default -> Problem.of(status < 500 ? "bad-request" : "internal-error", status,
                    status < 500 ? "the request cannot be understood" : "this is a bug of the server");
        };
    }
}
