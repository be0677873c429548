package io.althing.serving.gateway;

import static io.althing.serving.route.TrafficRouterContract.DIGITS;
import static io.althing.serving.route.TrafficRouterContract.FIRST;
import static io.althing.serving.route.TrafficRouterContract.V1;
import static io.althing.serving.route.TrafficRouterContract.V2;
import static io.althing.serving.route.TrafficRouterContract.stable;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.althing.registry.CanaryShare;
import io.althing.serving.oip.BodyRoom;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.OipMessage;
import io.althing.serving.oip.OipReader;
import io.althing.serving.oip.OipSketch;
import io.althing.serving.oip.Rows;
import io.althing.serving.oip.Tensor;
import io.althing.serving.oip.TensorRoom;
import io.althing.serving.rest.BodyLease;
import io.althing.serving.route.RouteTarget;
import io.althing.serving.runtime.FakeModels;
import io.althing.serving.runtime.LoadedModel;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bodies take no more memory than the room for them allows. */
class LongBodiesTest {
    private static final int PIXELS = 3 * 640 * 640;

    private static BodyRoom withHangingCandidate(GatewayBed bed, Path directory, boolean mirrored) throws Exception {
        bed.start(directory);
        bed.gateway().apply(stable(1, V1));
        bed.gateway().apply(new RouteTarget(DIGITS, 2, Optional.of(V1),
                Optional.of(new CanaryShare(FIRST, V2, 10_000, "salt", mirrored))));
        bed.models().mood(V2, FakeModels.Mood.HANGS);
        return bed.gateway().room();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_body_keeps_its_room_while_a_slow_candidate_has_it(boolean mirrored, @TempDir Path directory)
            throws Exception {
        BodyRoom room;
        long all;
        try (var bed = GatewayBed.hasty()) {
            room = withHangingCandidate(bed, directory, mirrored);
            all = room.left();

            assertThat(GatewayBed.version(bed.infer())).isEqualTo("v1");

            assertThat(room.left()).isEqualTo(all - GatewayBed.BODY.length());
        }
        assertThat(room.left()).isEqualTo(all);
    }

    @Test
    void a_copy_that_finds_no_room_is_an_arrival_and_its_caller_is_answered(@TempDir Path directory) throws Exception {
        try (var bed = GatewayBed.hasty()) {
            BodyRoom room = withHangingCandidate(bed, directory, true);
            assertThat(room.admitCopy(room.left() / 3)).isTrue();

            assertThat(bed.infer().statusCode()).isEqualTo(200);

            assertThat(bed.seen()).filteredOn(seen -> seen.key().version().equals(V2)).singleElement()
                    .matches(copy -> !copy.request().counts());
        }
    }

    @Test
    void a_caller_whose_body_finds_no_room_counts_as_turned_away_by_a_model_that_is_served(@TempDir Path directory)
            throws Exception {
        try (var bed = GatewayBed.hasty()) {
            bed.start(directory);
            bed.gateway().apply(stable(1, V1));
            BodyRoom room = bed.gateway().room();
            assertThat(room.take(room.left())).isTrue();

            assertThat(bed.infer().statusCode()).isEqualTo(503);
            assertThat(bed.post("/v2/models/unknown/infer", GatewayBed.BODY).statusCode()).isEqualTo(503);
            assertThat(bed.operation("POST", "/feedback", "{}").statusCode()).isEqualTo(503);

            assertThat(bed.turnedAway()).containsExactly(DIGITS);
        }
    }

    @Test
    void so_does_a_caller_whose_body_finds_room_only_while_it_is_packed(@TempDir Path directory) throws Exception {
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            gzip.write(GatewayBed.BODY.getBytes(UTF_8));
        }
        try (var bed = GatewayBed.hasty(); var http = HttpClient.newHttpClient()) {
            bed.start(directory);
            bed.gateway().apply(stable(1, V1));
            BodyRoom room = bed.gateway().room();
            assertThat(room.take(room.left() - packed.size())).isTrue();

            var request = HttpRequest
                    .newBuilder(URI.create("http://127.0.0.1:" + bed.port() + "/v2/models/digits/infer"))
                    .header("Content-Encoding", "gzip").POST(BodyPublishers.ofByteArray(packed.toByteArray()));

            assertThat(http.send(request.build(), BodyHandlers.discarding()).statusCode()).isEqualTo(503);
            assertThat(bed.turnedAway()).containsExactly(DIGITS);
        }
    }

    @Test
    void a_body_whose_caller_gave_up_counts_again_when_another_version_is_asked() {
        var room = new BodyRoom(300);
        var lease = new BodyLease(room);
        assertThat(lease.take(100)).isTrue();
        lease.release();
        lease.hold();
        assertThat(room.left()).isEqualTo(200);
        lease.release();
        assertThat(room.left()).isEqualTo(300);
    }

    @Test
    void a_picture_of_bytes_is_read_without_taking_more_than_its_length() throws Exception {
        byte[] json = ("{'inputs':[{'name':'x','datatype':'UINT8','shape':[1,3,640,640],'parameters':"
                + "{'binary_data_size':" + PIXELS + "}}]}").replace('\'', '"').getBytes(UTF_8);
        byte[] body = Arrays.copyOf(json, json.length + PIXELS);
        body[body.length - 1] = (byte) 255;
        OipReader.request(OipMessage.json(GatewayBed.BODY.getBytes(UTF_8)));
        var memory = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = memory.getCurrentThreadAllocatedBytes();
        Tensor picture = OipReader.request(OipMessage.of(body, json.length)).question().inputs().getFirst();

        assertThat(memory.getCurrentThreadAllocatedBytes() - before).isLessThan(PIXELS);
        assertThat(((Tensor.Longs) picture).at(PIXELS - 1)).isEqualTo(255);
    }

    private static OipMessage zeros(String tensor, int count) {
        return OipMessage.json(("{'inputs':[{" + tensor.formatted("0.0,".repeat(count - 1) + "1.0") + "}]}")
                .replace('\'', '"').getBytes(UTF_8));
    }

    private static long allocatedBy(Callable<?> reading) throws Exception {
        reading.call();
        var memory = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = memory.getCurrentThreadAllocatedBytes();
        reading.call();
        return memory.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void a_request_with_sorted_keys_takes_no_more_memory_than_another() throws Exception {
        OipMessage usual = zeros("'name':'x','shape':[100000],'datatype':'FP32','data':[%s]", 100_000);
        OipMessage sorted = zeros("'data':[%s],'datatype':'FP32','name':'x','shape':[100000]", 100_000);

        assertThat(allocatedBy(() -> OipReader.request(sorted)))
                .isLessThan(allocatedBy(() -> OipReader.request(usual)) + 100_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void sorted_keys_leave_each_tensor_its_own_values(String encoding) throws Exception {
        String body = "{'id':'é','inputs':[{'data':[[1],[2]],'datatype':'INT64','name':'a','shape':[2,1]},"
                + "{'name':'b','shape':[1],'datatype':'INT64','data':[3]},"
                + "{'datatype':'INT64', 'data': [4],'name':'c','shape':[1]}]}";

        assertThat(OipReader.request(OipMessage.json(body.replace('\'', '"').getBytes(Charset.forName(encoding))))
                .question().inputs())
                .map(tensor -> Arrays.toString(((Tensor.Longs) tensor).values()))
                .containsExactly("[1, 2]", "[3]", "[4]");
    }

    @Test
    void a_request_with_an_open_length_is_outlined_without_its_values() throws Exception {
        OipMessage open = zeros("'name':'x','shape':[2,-1],'datatype':'FP32','data':[%s]", 100_000);

        assertThat(allocatedBy(() -> OipSketch.of(open, id -> {}))).isLessThan(100_000);
        assertThat(OipSketch.of(open, id -> {}).orElseThrow().shapes()).containsExactly(new long[]{2, 50_000});
    }

    @Test
    void a_request_with_very_many_fields_is_refused_also_where_nobody_reads_them() {
        OipMessage many = zeros("'name':'x','shape':[1],'datatype':'FP32','data':[%s],'own':["
                + "{'a':0},".repeat(100_000) + "0]", 1);

        assertThatThrownBy(() -> OipReader.request(many)).hasMessageContaining("more than 100000 fields");
        assertThat(OipSketch.of(many, id -> {})).isEmpty();
    }

    @Test
    void values_that_find_no_room_beside_others_are_turned_away_until_those_are_done() throws Exception {
        OipMessage message = zeros("'name':'x','shape':[100000],'datatype':'FP64','data':[%s]", 100_000);
        var room = new BodyRoom(750_000);
        try (var first = new TensorRoom(room, 1); var second = new TensorRoom(room, 1)) {
            OipReader.request(message, first);

            assertThatThrownBy(() -> OipReader.request(message, second)).isInstanceOfSatisfying(
                    InferenceException.class, e -> assertThat(e.fault()).isEqualTo(InferenceException.Fault.BUSY));
            OipReader.request(OipMessage.json(GatewayBed.BODY.getBytes(UTF_8)), new TensorRoom(room, 1));
        }
        OipReader.request(message, new TensorRoom(room, 1));
        assertThatThrownBy(() -> OipReader.request(message, new TensorRoom(room, 2)))
                .hasMessageContaining("send fewer rows");
    }

    @Test
    void a_model_is_served_though_its_answer_to_two_rows_is_too_long() throws Exception {
        try (LoadedModel model = new LoadedModel() {
            @Override
            public ModelSchema schema() {
                return FakeModels.SCHEMA;
            }

            @Override
            public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
                if (Rows.of(request.inputs().getFirst()) > 1) {
                    throw new InferenceException(InferenceException.Fault.REQUEST, "the answer is too long");
                }
                return request.inputs();
            }

            @Override
            public void close() {}
        }) {
            model.warm(ModelSchema.UNKNOWN, Duration.ofSeconds(10));
        }
    }
}
