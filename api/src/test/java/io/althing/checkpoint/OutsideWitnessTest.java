package io.althing.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.althing.audit.note.NoteSigner;
import io.althing.audit.witness.WitnessAnswer;
import io.althing.registry.Town;
import io.althing.web.LogThrottle;
import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class OutsideWitnessTest {
    private static final GrowingLog LOG = new GrowingLog("entry", 20);
    private static final NoteSigner WITNESS = Signers.of(Town.EU);
    private static final WitnessLink DOWN = body -> {
        throw new ConnectException();
    };

    private final Logger logger = (Logger) LoggerFactory.getLogger(CosignRequest.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final AtomicLong nanos = new AtomicLong();

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(lines);
    }

    private static WitnessLink answering(int status, String text) {
        return body -> new WitnessAnswer(status, "text/plain", text);
    }

    private static WitnessLink signingAs(NoteSigner key) {
        return answering(200, key.cosign(LOG.note(10).unverifiedCheckpoint(), 1).line() + "\n");
    }

    @Test
    void a_password_in_its_address_stays_out_of_logs() {
        assertThat(new CheckpointSettings.Outside(URI.create("https://me:secret@witness.example/a@b"), WITNESS.key())
                .name()).isEqualTo("https://witness.example/a@b");
    }

    private CosignRequest outside(WitnessLink link) {
        return CosignRequest.outside("the witness", link, WITNESS.key(), new LogThrottle(nanos::get));
    }

    private List<String> warningsAfterAsking(CosignRequest request) {
        request.ask(LOG.tree(), LOG.note(10));
        Thread.interrupted();
        return lines.list.stream().filter(line -> line.getLevel().equals(Level.WARN))
                .map(ILoggingEvent::getFormattedMessage).filter(line -> line.startsWith("the witness")).toList();
    }

    static List<Arguments> failures() {
        WitnessLink late = body -> {
            throw new InterruptedException();
        };
        return List.of(arguments(answering(404, "unknown log\n"), "it answers 404: unknown log"),
                arguments(answering(502, "<html>\n<h1>Bad Gateway"), "it answers 502: <html> <h1>Bad Gateway"),
                arguments(answering(409, "500\n"), "it has cosigned a longer log, of 500 entries"),
                arguments(answering(409, "3\n"), "it answers 409 or 503 again and again"),
                arguments(signingAs(Signers.of(Town.AP)), "its answer has no signature of the configured key"),
                arguments(DOWN, "java.net.ConnectException"), arguments(late, "no answer in time"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void a_witness_that_gives_no_cosignature_is_named_once_a_minute(WitnessLink link, String cause) {
        CosignRequest request = outside(link);
        assertThat(warningsAfterAsking(request))
                .containsExactly("the witness gave no cosignature for size 10: " + cause);
        assertThat(warningsAfterAsking(request)).hasSize(1);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(61));
        assertThat(warningsAfterAsking(request)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 422})
    void a_refusal_of_the_key_or_the_proof_is_one_short_line_with_the_same_words(int status) {
        outside(answering(status, "<html>\n" + "x".repeat(5000))).ask(LOG.tree(), LOG.note(10));
        assertThat(lines.list).map(ILoggingEvent::getFormattedMessage).filteredOn(line -> line.contains("xxx"))
                .singleElement().asString().hasSizeLessThan(400)
                .startsWith("the witness gave no cosignature for size 10: it answers " + status + ": <html> xxx");
    }

    @Test
    void neither_a_witness_that_cosigns_nor_a_region_that_is_down_gives_a_warning() {
        assertThat(warningsAfterAsking(outside(signingAs(WITNESS)))).isEmpty();
        assertThat(warningsAfterAsking(new CosignRequest("the witness", DOWN, List.of(WITNESS.key())))).isEmpty();
    }
}
