package io.althing.serving.grpc;

import io.althing.registry.values.Texts;
import io.althing.serving.protocol.Failure;
import io.althing.serving.protocol.Inbound;
import io.vertx.grpc.common.GrpcHeaderNames;
import io.vertx.grpc.common.GrpcStatus;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** gRPC's status codes in the terms of HTTP, in which the relay judges answers, and back. */
final class Statuses {
    private static final int LONGEST = 500;

    private Statuses() {}

    /** Empty if the answer has none, as that of a server that does not speak gRPC. */
    static Optional<GrpcStatus> of(Inbound answer) {
        return field(answer, GrpcHeaderNames.GRPC_STATUS).map(code -> Arrays.stream(GrpcStatus.values())
                .filter(status -> status.toString().equals(code)).findFirst().orElse(GrpcStatus.UNKNOWN));
    }

    /** An answer without a message has its trailers among its headers. */
    private static Optional<String> field(Inbound answer, CharSequence name) {
        return Optional.ofNullable(answer.trailers().get(name))
                .or(() -> Optional.ofNullable(answer.headers().get(name)));
    }

    /** What the server says beside its status, shortened. */
    static String message(Inbound answer) {
        return field(answer, GrpcHeaderNames.GRPC_MESSAGE).map(Statuses::decoded).filter(text -> !text.isBlank())
                .map(text -> Texts.beginning(text, LONGEST))
                .orElseGet(() -> of(answer).map(GrpcStatus::name).orElse("the answer has no status of gRPC"));
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return text;
        }
    }

    /** A server has a deadline only where the caller set one, so its end says as little of the version as a full queue does. */
    static int http(Inbound answer) {
        if (answer.status() != 200) {
            return answer.status();
        }
        return of(answer).map(status -> switch (status) {
            case OK -> 200;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case RESOURCE_EXHAUSTED -> message(answer).contains("larger than max") ? 413 : 429;
            case DEADLINE_EXCEEDED -> 429;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case CANCELLED, UNKNOWN, ALREADY_EXISTS, ABORTED, INTERNAL, DATA_LOSS -> 500;
        }).orElse(502);
    }

    /** For a failure that is not the status of a gRPC server. */
    static GrpcStatus grpc(Failure failure) {
        int server = failure.refusal().map(Inbound::status).orElse(0);
        return switch (server == 401 || server == 403 || server == 413 ? server : failure.status()) {
            case 400, 415 -> GrpcStatus.INVALID_ARGUMENT;
            case 401 -> GrpcStatus.UNAUTHENTICATED;
            case 403 -> GrpcStatus.PERMISSION_DENIED;
            case 404 -> GrpcStatus.NOT_FOUND;
            case 408, 504 -> GrpcStatus.DEADLINE_EXCEEDED;
            case 413 -> GrpcStatus.RESOURCE_EXHAUSTED;
            case 501 -> GrpcStatus.UNIMPLEMENTED;
            case 502 -> server == 0 ? GrpcStatus.UNAVAILABLE : GrpcStatus.INTERNAL;
            case 503 -> GrpcStatus.UNAVAILABLE;
            default -> GrpcStatus.INTERNAL;
        };
    }
}
