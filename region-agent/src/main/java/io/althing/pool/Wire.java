package io.althing.pool;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.evidence.Arm;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.althing.serving.gateway.RequestOutcome;
import io.althing.serving.gateway.TrafficObserver;
import io.althing.serving.oip.AnswerSample;
import io.althing.serving.oip.RequestMetrics;
import io.althing.serving.route.ArmKey;
import io.althing.serving.route.TrafficSplit;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The bytes that agents exchange. Entries are written on the request's way, so without reflection. Only bytes that a {@link Seal} vouches for are read. */
final class Wire {
    /** Changes with the layout, and with the constants of an enum in it. Agents with different ones do not hear each other. */
    static final int FORMAT = 1;

    private enum Kind {
        BEGAN, EXPECTED, ANSWERED, DROPPED, LABELLED
    }

    private Wire() {}

    static byte[] entry(Observed observed) {
        var out = new Out();
        switch (observed) {
            case Observed.Began began ->
                out.of(Kind.BEGAN).number(began.request()).arm(began.arm()).text(began.unit()).count(began.weight());
            case Observed.Expected(long request, ArmKey arm, var open) -> out.of(Kind.EXPECTED).number(request).arm(arm)
                    .text(open.requestId()).text(open.unit()).maybe(open.name(), out::text).flag(open.predicts());
            case Observed.Answered answered ->
                out.of(Kind.ANSWERED).number(answered.request()).arm(answered.arm()).outcome(answered.outcome());
            case Observed.Dropped dropped -> out.of(Kind.DROPPED).number(dropped.request());
            case Observed.Labelled(Feedback feedback) -> out.of(Kind.LABELLED).text(feedback.model().value())
                    .key(feedback.key()).maybe(feedback.label(), out::text).values(feedback.values());
        }
        return out.done();
    }

    static Observed observed(byte[] entry) {
        var in = new In(ByteBuffer.wrap(entry));
        return switch (in.of(Kind.values())) {
            case BEGAN -> new Observed.Began(in.number(), in.arm(), in.text(), in.count());
            case EXPECTED -> new Observed.Expected(in.number(), in.arm(),
                    new TrafficObserver.Expected(in.text(), in.text(), in.maybe(in::text), in.flag()));
            case ANSWERED -> new Observed.Answered(in.number(), in.arm(), in.outcome());
            case DROPPED -> new Observed.Dropped(in.number());
            case LABELLED -> new Observed.Labelled(
                    new Feedback(new ModelName(in.text()), in.key(), in.maybe(in::text), in.values()));
        };
    }

    static byte[] question(Page.Place place) {
        return new Out().place(place).done();
    }

    static Page.Place place(byte[] question) {
        return new In(ByteBuffer.wrap(question)).place();
    }

    static byte[] answer(Page page) {
        var out = new Out();
        return out.place(page.entries().first()).each(page.entries().all(), out::bytes).flag(page.entries().more())
                .map(page.weights(), (rollout, weight) -> out.text(rollout.value()).count(weight))
                .map(page.halvings(), (model, halvings) -> out.text(model.value()).count(halvings)).done();
    }

    static Page page(byte[] answer) {
        var in = new In(ByteBuffer.wrap(answer));
        return new Page(new Page.Entries(in.place(), in.each(in::bytes), in.flag()),
                in.map(() -> new RolloutId(in.text()), in::count), in.map(() -> new ModelName(in.text()), in::count));
    }

    private static final class Out {
        private ByteBuffer buffer = ByteBuffer.allocate(384);

        private ByteBuffer room(int bytes) {
            if (buffer.remaining() < bytes) {
                buffer = ByteBuffer.allocate(2 * (buffer.position() + bytes)).put(buffer.flip());
            }
            return buffer;
        }

        byte[] done() {
            return Arrays.copyOf(buffer.array(), buffer.position());
        }

        Out flag(boolean value) {
            room(1).put((byte) (value ? 1 : 0));
            return this;
        }

        @SuppressWarnings("EnumOrdinal") // covered by FORMAT
        Out of(Enum<?> constant) {
            room(1).put((byte) constant.ordinal());
            return this;
        }

        Out count(int value) {
            room(Integer.BYTES).putInt(value);
            return this;
        }

        Out number(long value) {
            room(Long.BYTES).putLong(value);
            return this;
        }

        Out fraction(double value) {
            return number(Double.doubleToRawLongBits(value));
        }

        Out bytes(byte[] value) {
            count(value.length).room(value.length).put(value);
            return this;
        }

        Out text(String value) {
            return bytes(value.getBytes(StandardCharsets.UTF_8));
        }

        Out floats(float[] values) {
            count(values.length);
            for (float value : values) {
                count(Float.floatToRawIntBits(value));
            }
            return this;
        }

        <T> Out maybe(Optional<T> value, Consumer<T> write) {
            flag(value.isPresent());
            value.ifPresent(write);
            return this;
        }

        <T> Out each(Collection<T> values, Consumer<T> write) {
            count(values.size());
            values.forEach(write);
            return this;
        }

        <K, V> Out map(Map<K, V> values, BiConsumer<K, V> write) {
            count(values.size());
            values.forEach(write);
            return this;
        }

        Out values(Map<String, Double> values) {
            return map(values, (name, value) -> text(name).fraction(value));
        }

        Out place(Page.Place place) {
            return number(place.run()).number(place.entry());
        }

        Out key(FeedbackSink.Key key) {
            return switch (key) {
                case FeedbackSink.Key.ByRequest(String id) -> flag(true).text(id);
                case FeedbackSink.Key.ByUnit(String unit) -> flag(false).text(unit);
            };
        }

        Out arm(ArmKey key) {
            return text(key.model().value()).text(key.version().value())
                    .maybe(key.rollout(), rollout -> text(rollout.value())).maybe(key.arm(), this::of);
        }

        void outcome(RequestOutcome request) {
            RequestMetrics metrics = request.metrics();
            RequestOutcome.Part part = request.part();
            text(request.requestId()).text(request.unit()).of(request.cause()).flag(request.failed())
                    .number(request.nanos()).maybe(request.servedBy(), version -> text(version.value()))
                    .maybe(request.prediction(), this::text).maybe(request.name(), this::text);
            values(metrics.values()).maybe(metrics.sight(), this::sight).flag(metrics.crowded());
            flag(part.counts()).number(part.waited()).maybe(part.share(), this::share).flag(part.refused())
                    .flag(part.left()).flag(part.gone()).flag(part.brokeOff());
        }

        private void share(CanaryShare share) {
            text(share.rollout().value()).text(share.version().value()).count(share.weightBasisPoints())
                    .text(share.salt()).flag(share.mirrored());
        }

        private void sight(RequestMetrics.Sight sight) {
            text(sight.input()).text(sight.sentAs()).count(sight.features().length);
            Arrays.stream(sight.features()).forEach(this::fraction);
            flag(sight.score().isPresent());
            sight.score().ifPresent(this::fraction);
            maybe(sight.answer(), answer -> of(answer.kind()).maybe(answer.prediction(), this::text)
                    .count(answer.length()).floats(answer.values()).floats(answer.vector()));
        }
    }

    private record In(ByteBuffer buffer) {
        boolean flag() {
            return buffer.get() != 0;
        }

        <T> T of(T[] constants) {
            return constants[buffer.get()];
        }

        int count() {
            return buffer.getInt();
        }

        long number() {
            return buffer.getLong();
        }

        byte[] bytes() {
            var value = new byte[count()];
            buffer.get(value);
            return value;
        }

        String text() {
            return new String(bytes(), StandardCharsets.UTF_8);
        }

        float[] floats() {
            var values = new float[count()];
            for (int at = 0; at < values.length; at++) {
                values[at] = buffer.getFloat();
            }
            return values;
        }

        <T> Optional<T> maybe(Supplier<T> read) {
            return flag() ? Optional.of(read.get()) : Optional.empty();
        }

        <T> List<T> each(Supplier<T> read) {
            return Stream.generate(read).limit(count()).toList();
        }

        <K, V> Map<K, V> map(Supplier<K> key, Supplier<V> value) {
            Map<K, V> values = new HashMap<>();
            for (int left = count(); left > 0; left--) {
                values.put(key.get(), value.get());
            }
            return values;
        }

        Map<String, Double> values() {
            return map(this::text, buffer::getDouble);
        }

        Page.Place place() {
            return new Page.Place(number(), number());
        }

        FeedbackSink.Key key() {
            return flag() ? new FeedbackSink.Key.ByRequest(text()) : new FeedbackSink.Key.ByUnit(text());
        }

        ArmKey arm() {
            return new ArmKey(new ModelName(text()), new VersionId(text()), maybe(() -> new RolloutId(text())),
                    maybe(() -> of(Arm.values())));
        }

        RequestOutcome outcome() {
            return new RequestOutcome(text(), text(), of(TrafficSplit.Cause.values()), flag(), number(),
                    maybe(() -> new VersionId(text())), maybe(this::text), maybe(this::text),
                    new RequestMetrics(values(), maybe(this::sight), flag()), new RequestOutcome.Part(flag(), number(),
                            maybe(this::share), flag(), flag(), flag(), OptionalLong.empty(), flag()));
        }

        private CanaryShare share() {
            return new CanaryShare(new RolloutId(text()), new VersionId(text()), count(), text(), flag());
        }

        private RequestMetrics.Sight sight() {
            String input = text();
            String sentAs = text();
            var features = new double[count()];
            Arrays.setAll(features, _ -> buffer.getDouble());
            return new RequestMetrics.Sight(input, sentAs, features,
                    flag() ? OptionalDouble.of(buffer.getDouble()) : OptionalDouble.empty(),
                    maybe(() -> new AnswerSample(of(AnswerSample.Kind.values()), maybe(this::text), count(), floats(),
                            floats())));
        }
    }
}
