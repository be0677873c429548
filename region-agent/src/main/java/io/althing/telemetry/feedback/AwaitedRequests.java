package io.althing.telemetry.feedback;

import io.althing.registry.values.RolloutId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.oip.LabelMatch;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a rollout whose label window is open, as they outlast a restart, oldest first. Their age stands still while the agent is down,
 * since no label can arrive then.
 */
public record AwaitedRequests(List<Request> requests) {
    public static final AwaitedRequests NONE = new AwaitedRequests(List.of());
    /** A snapshot that begins with another byte holds only who was counted. */
    private static final int FORMAT = 2;

    /** @param ago how many requests, nanoseconds and traffic splits ago it came */
    record Request(FeedbackJoin.Prediction prediction, FeedbackJoin.Part part, JoinedRequest.Moment ago,
            JoinedRequest.Told told) {}

    /** A snapshot's two parts. */
    public record Stored(AwaitedRequests awaited, byte[] units) {}

    void save(DataOutput to) throws IOException {
        if (requests.isEmpty()) {
            return;
        }
        var packed = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(packed)))) {
            out.writeInt(requests.size());
            for (Request request : requests) {
                write(request.prediction(), out);
                out.writeUTF(request.part().name());
                out.writeLong(request.ago().number());
                out.writeLong(request.ago().nanos());
                out.writeInt(request.ago().split());
                write(request.told(), out);
            }
        }
        to.writeByte(FORMAT);
        to.writeInt(packed.size());
        to.write(packed.toByteArray());
    }

    /** @throws IllegalArgumentException if the bytes are no snapshot */
    public static Stored of(RolloutId rollout, byte[] snapshot) {
        if (snapshot.length == 0 || snapshot[0] != FORMAT) {
            return new Stored(NONE, snapshot);
        }
        var whole = new DataInputStream(new ByteArrayInputStream(Arrays.copyOfRange(snapshot, 1, snapshot.length)));
        try (var in = new DataInputStream(new BufferedInputStream(
                new InflaterInputStream(new ByteArrayInputStream(whole.readNBytes(whole.readInt())))))) {
            List<Request> all = new ArrayList<>();
            Optional<RolloutId> its = Optional.of(rollout);
            for (int left = in.readInt(); left > 0; left--) {
                all.add(new Request(prediction(its, in), FeedbackJoin.Part.valueOf(in.readUTF()),
                        new JoinedRequest.Moment(in.readLong(), in.readLong(), in.readInt()), told(in)));
            }
            return new Stored(new AwaitedRequests(all), whole.readAllBytes());
        } catch (IOException e) {
            throw new IllegalArgumentException("the snapshot of the awaited labels is damaged", e);
        }
    }

    private static void write(FeedbackJoin.Prediction prediction, DataOutput out) throws IOException {
        out.writeUTF(prediction.requestId());
        out.writeUTF(prediction.unit());
        out.writeUTF(prediction.arm().name());
        write(prediction.value(), out);
        write(prediction.name(), out);
        write(prediction.known(), out);
        out.writeBoolean(prediction.answered());
    }

    private static FeedbackJoin.Prediction prediction(Optional<RolloutId> rollout, DataInput in) throws IOException {
        return new FeedbackJoin.Prediction(in.readUTF(), in.readUTF(), rollout, Arm.valueOf(in.readUTF()), text(in),
                text(in), values(in), in.readBoolean());
    }

    private static void write(JoinedRequest.Told told, DataOutput out) throws IOException {
        write(Optional.ofNullable(told.own()).map(Enum::name), out);
        write(Optional.ofNullable(told.label()).map(Enum::name), out);
        out.writeLong(told.labelAfter());
        write(told.values(), out);
        write(told.doubted(), out);
        out.writeBoolean(told.withdrawn());
        out.writeBoolean(told.excused());
        out.writeBoolean(told.refused());
    }

    private static JoinedRequest.Told told(DataInput in) throws IOException {
        return new JoinedRequest.Told(match(in), match(in), in.readLong(), values(in), values(in), in.readBoolean(),
                in.readBoolean(), in.readBoolean());
    }

    private static @Nullable LabelMatch match(DataInput in) throws IOException {
        return text(in).map(LabelMatch::valueOf).orElse(null);
    }

    private static void write(Optional<String> text, DataOutput out) throws IOException {
        out.writeBoolean(text.isPresent());
        if (text.isPresent()) {
            out.writeUTF(text.get());
        }
    }

    private static Optional<String> text(DataInput in) throws IOException {
        return in.readBoolean() ? Optional.of(in.readUTF()) : Optional.empty();
    }

    private static void write(Map<String, Double> values, DataOutput out) throws IOException {
        out.writeInt(values.size());
        for (Map.Entry<String, Double> value : new TreeMap<>(values).entrySet()) {
            out.writeUTF(value.getKey());
            out.writeDouble(value.getValue());
        }
    }

    private static Map<String, Double> values(DataInput in) throws IOException {
        Map<String, Double> values = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            values.put(in.readUTF(), in.readDouble());
        }
        return Map.copyOf(values);
    }
}
