package io.althing.chaos.users;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One request of a user as the gateway gets it, and the answer as the user does. */
final class Call {
    private static final Class<? extends Asked> ASKED = Stand.in(Asked.class);
    private static final Class<? extends Answering> ANSWERING = Stand.in(Answering.class);

    private Call() {}

    /**
     * What the user got.
     *
     * @param digit what the model answered; -1 where it did not
     */
    record Answer(int status, Optional<String> version, Optional<String> arm, Optional<String> fallback,
            Optional<String> requestId, int digit) {
        boolean good() {
            return status == 200;
        }

        boolean canary() {
            return arm.equals(Optional.of("canary"));
        }

        /** Whether too many requests waited for the version that it was meant for. */
        boolean turnedAway() {
            return status == 503 || fallback.equals(Optional.of("overloaded"));
        }
    }

    /** A request to be handed to a gateway. */
    static Asked post(String path, MultiMap headers, Buffer body, Consumer<Answer> then) {
        Asked asked = Stand.one(ASKED);
        asked.path = path;
        asked.headers = headers;
        asked.answering = Stand.one(ANSWERING);
        asked.answering.then = then;
        asked.body = body;
        return asked;
    }

    /** The request. */
    abstract static class Asked implements HttpServerRequest {
        private String path = "";
        private MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        private Buffer body = Buffer.buffer();
        @SuppressWarnings("NullAway.Init") // set by whoever makes the call
        private Answering answering;
        private Handler<Buffer> taker = chunk -> {};
        private Handler<Void> end = nothing -> {};

        /** Sends the body, once the gateway has seen the head. */
        void send() {
            taker.handle(body);
            end.handle(null);
        }

        @Override
        public HttpServerRequest exceptionHandler(Handler<Throwable> handler) {
            return this;
        }

        @Override
        public HttpServerRequest handler(Handler<Buffer> handler) {
            taker = handler;
            return this;
        }

        @Override
        public HttpServerRequest endHandler(Handler<Void> handler) {
            end = handler;
            return this;
        }

        @Override
        public @Nullable String getHeader(String name) {
            return headers.get(name);
        }

        @Override
        public @Nullable String getHeader(CharSequence name) {
            return headers.get(name);
        }

        @Override
        public MultiMap headers() {
            return headers;
        }

        @Override
        public String path() {
            return path;
        }

        @Override
        public @Nullable String query() {
            return null;
        }

        @Override
        public HttpMethod method() {
            return HttpMethod.POST;
        }

        @Override
        public HttpServerResponse response() {
            return answering;
        }
    }

    /** The answer under way. */
    abstract static class Answering implements HttpServerResponse {
        private final List<CharSequence> names = new ArrayList<>(12);
        private final List<CharSequence> values = new ArrayList<>(12);
        private Consumer<Answer> then = answer -> {};
        private Handler<Void> sent = nothing -> {};
        private int status = 200;
        private boolean ended;

        @Override
        public HttpServerResponse setStatusCode(int code) {
            status = code;
            return this;
        }

        @Override
        public HttpServerResponse putHeader(String name, String value) {
            return putHeader((CharSequence) name, value);
        }

        @Override
        public HttpServerResponse putHeader(CharSequence name, CharSequence value) {
            names.add(name);
            values.add(value);
            return this;
        }

        @Override
        public HttpServerResponse putHeader(String name, Iterable<String> values) {
            return this;
        }

        @Override
        public HttpServerResponse endHandler(Handler<Void> handler) {
            sent = handler;
            return this;
        }

        @Override
        public HttpServerResponse closeHandler(Handler<Void> handler) {
            return this;
        }

        @Override
        public boolean ended() {
            return ended;
        }

        @Override
        public boolean closed() {
            return false;
        }

        @Override
        public Future<Void> end(Buffer body) {
            ended = true;
            sent.handle(null);
            then.accept(new Answer(status, header("althing-version"), header("althing-arm"),
                    header("althing-fallback"), header("althing-request-id"), status == 200 ? digit(body) : -1));
            return Future.succeededFuture();
        }

        private Optional<String> header(String name) {
            for (int i = 0; i < names.size(); i++) {
                if (name.contentEquals(names.get(i))) {
                    return Optional.of(values.get(i).toString());
                }
            }
            return Optional.empty();
        }

        /** The answer is one digit, the last of the body. */
        private static int digit(Buffer body) {
            for (int i = body.length() - 1; i >= 0; i--) {
                if (Character.isDigit(body.getByte(i))) {
                    return body.getByte(i) - '0';
                }
            }
            return -1;
        }
    }
}
