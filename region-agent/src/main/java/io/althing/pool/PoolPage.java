package io.althing.pool;

import io.althing.serving.protocol.Protocol;
import io.althing.serving.protocol.Relay;
import io.althing.serving.protocol.Reply;
import io.althing.serving.rest.OipProtocol;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * {@code POST /althing/pool}: another agent reads this gateway's backlog. It is on the users' port, which every machine of the region can reach. The
 * question is sealed for this agent, and the answer for that question, so neither is of use to anybody else or a second time.
 *
 * @param journal the id by which the registry knows this agent
 */
public record PoolPage(Pool pool, Seal seal, String journal, Vertx vertx) implements Protocol {
    static final String PATH = "/althing/pool";
    private static final int LONGEST_QUESTION = 256;

    @Override
    public boolean serve(HttpServerRequest request, String path, Relay relay) {
        if (!path.equals(PATH) || !request.method().equals(HttpMethod.POST)) {
            return false;
        }
        relay.receive(request, OipProtocol.ERRORS, question -> {
            answer(request, question);
            return Optional.empty();
        });
        return true;
    }

    private void answer(HttpServerRequest request, byte[] question) {
        Optional<Page.Place> place = Optional.of(question).filter(sealed -> sealed.length <= LONGEST_QUESTION)
                .flatMap(sealed -> seal.open(sealed, context(journal))).map(Wire::place);
        if (place.isEmpty()) {
            Reply.error(request, 403, "this path is for the region's other agents, with the same key and release");
            return;
        }
        vertx.executeBlocking(() -> seal.close(Wire.answer(pool.page(place.get())), question), false)
                .onSuccess(page -> request.response().putHeader(HttpHeaders.CONTENT_TYPE, "application/octet-stream")
                        .end(Buffer.buffer(page)))
                .onFailure(fault -> Reply.error(request, 500, "the backlog cannot be read: " + fault));
    }

    /** For which a question to the agent with this journal is sealed. */
    static byte[] context(String journal) {
        return journal.getBytes(StandardCharsets.UTF_8);
    }
}
