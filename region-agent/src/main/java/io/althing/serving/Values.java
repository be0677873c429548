package io.althing.serving;

import static io.althing.serving.OipReader.fault;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.Optional;

/** A known number of values of one kind, filled from a JSON array of any depth. Those beyond that number are only counted. */
abstract class Values {
    private static final int DEEPEST = 16;
    private static final float LARGEST_HALF = 65_504;

    final String where;
    final Datatype datatype;
    private final int expected;
    int count;
    /** Of the lists that stand directly in the data. */
    private final IntSummaryStatistics lists = new IntSummaryStatistics();
    private int deepest;

    Values(String where, Datatype datatype, int expected) {
        this.expected = expected;
        this.where = where;
        this.datatype = datatype;
    }

    static Values of(Datatype datatype, String where, int expected) {
        return switch (datatype) {
            case FP32, FP16, BF16 -> new OfFloats(where, datatype, expected);
            case FP64 -> new OfDoubles(where, expected);
            case BYTES -> new OfTexts(where, expected);
            case BOOL, INT8, INT16, INT32, INT64, UINT8, UINT16, UINT32, UINT64 ->
                new OfLongs(where, datatype, expected);
        };
    }

    abstract void add(JsonParser parser, JsonToken token) throws IOException, InferenceException;

    /** To be called once as many values were read as expected. */
    abstract Tensor tensor(String name, long[] shape);

    /** The tensor of a single text whose shape is its length, in characters or bytes, as in MLServer's examples; empty for anything else. */
    Optional<Tensor> singleText(String name, long[] shape) {
        return Optional.empty();
    }

    final void readArray(JsonParser parser, int depth) throws IOException, InferenceException {
        if (depth > DEEPEST) {
            throw fault("'" + where + ".data' is nested deeper than " + DEEPEST);
        }
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            if (token == JsonToken.START_ARRAY) {
                int before = count;
                readArray(parser, depth + 1);
                deepest = Math.max(deepest, depth + 1);
                if (depth == 0) {
                    lists.accept(count - before);
                }
            } else if (count < expected) {
                add(parser, token);
                count++;
            } else {
                parser.skipChildren();
                count++;
            }
        }
    }

    /** Refuses lists that are plainly not the rows of the shape, which the values fill: read in their order, they would give other rows. */
    final void requireRows(long[] shape) throws InferenceException {
        if (shape.length < 2 || shape[0] < 2) {
            return;
        }
        long width = count / shape[0];
        boolean asManyAsRows = lists.getCount() == shape[0];
        if (asManyAsRows && lists.getMin() != lists.getMax()) {
            throw fault("'" + where + ".data' has rows of " + lists.getMin() + " to " + lists.getMax()
                    + " values; its shape " + Arrays.toString(shape) + " needs " + width + " in each");
        }
        if (!asManyAsRows && shape.length == 2 && deepest == 1 && width > 1 && lists.getCount() == width) {
            throw fault("'" + where + ".data' has " + width + " lists, one for each column of its shape "
                    + Arrays.toString(shape) + "; send a list for each row");
        }
    }

    final InferenceException wrong(JsonParser parser) throws IOException {
        String kind = parser.currentToken() == JsonToken.VALUE_STRING ? "the string " : "";
        return fault("'" + where + ".data' holds " + kind + parser.getText() + " at position " + count + "; it must be "
                + datatype.words() + (missing(parser)
                        ? ". " + datatype + " has no missing values: send what stood for them in training"
                        : ""));
    }

    /** {@code null}, as pandas writes a missing value, or {@code NaN}, as Python does. */
    static boolean missing(JsonParser parser) throws IOException {
        return parser.currentToken() == JsonToken.VALUE_NULL
                || (parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT && parser.isNaN()
                        && Double.isNaN(parser.getDoubleValue()));
    }

    private static final class OfFloats extends Values {
        private final float[] values;

        OfFloats(String where, Datatype datatype, int expected) {
            super(where, datatype, expected);
            this.values = new float[expected];
        }

        @Override
        void add(JsonParser parser, JsonToken token) throws IOException, InferenceException {
            float value = Float.NaN;
            if (token.isNumeric()) {
                value = parser.getFloatValue();
            } else if (token != JsonToken.VALUE_NULL) {
                throw wrong(parser);
            }
            if (Float.isInfinite(value) || (datatype == Datatype.FP16 && Math.abs(value) > LARGEST_HALF)) {
                throw wrong(parser);
            }
            values[count] = value;
        }

        @Override
        Tensor tensor(String name, long[] shape) {
            return new Tensor.Floats(name, datatype, shape, values);
        }
    }

    private static final class OfDoubles extends Values {
        private final double[] values;

        OfDoubles(String where, int expected) {
            super(where, Datatype.FP64, expected);
            this.values = new double[expected];
        }

        @Override
        void add(JsonParser parser, JsonToken token) throws IOException, InferenceException {
            double value = Double.NaN;
            if (token.isNumeric()) {
                value = parser.getDoubleValue();
            } else if (token != JsonToken.VALUE_NULL) {
                throw wrong(parser);
            }
            if (Double.isInfinite(value)) {
                throw wrong(parser);
            }
            values[count] = value;
        }

        @Override
        Tensor tensor(String name, long[] shape) {
            return new Tensor.Doubles(name, shape, values);
        }
    }

    private static final class OfLongs extends Values {
        private final ByteBuffer packed;

        OfLongs(String where, Datatype datatype, int expected) {
            super(where, datatype, expected);
            this.packed = ByteBuffer.allocate(expected * datatype.width());
        }

        @Override
        void add(JsonParser parser, JsonToken token) throws IOException, InferenceException {
            long value = switch (token) {
                case VALUE_TRUE -> 1;
                case VALUE_FALSE -> 0;
                case VALUE_NUMBER_INT -> {
                    if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
                        throw wrong(parser);
                    }
                    yield parser.getLongValue();
                }
                default -> {
                    throw wrong(parser);
                }
            };
            if ((token.isBoolean() && datatype != Datatype.BOOL) || !datatype.holds(value)) {
                throw wrong(parser);
            }
            BinaryTensors.put(datatype, packed, value);
        }

        @Override
        Tensor tensor(String name, long[] shape) {
            return new Tensor.Longs(name, datatype, shape, packed);
        }
    }

    private static final class OfTexts extends Values {
        private final String[] values;

        OfTexts(String where, int expected) {
            super(where, Datatype.BYTES, expected);
            this.values = new String[expected];
            Arrays.fill(values, "");
        }

        @Override
        void add(JsonParser parser, JsonToken token) throws IOException, InferenceException {
            if (token != JsonToken.VALUE_STRING) {
                throw wrong(parser);
            }
            values[count] = parser.getText();
        }

        @Override
        Tensor tensor(String name, long[] shape) {
            return new Tensor.Texts(name, shape, values);
        }

        @Override
        Optional<Tensor> singleText(String name, long[] shape) {
            if (count != 1 || shape.length != 1 || shape[0] < 2) {
                return Optional.empty();
            }
            String text = values[0];
            return shape[0] == text.codePointCount(0, text.length())
                    || shape[0] == text.getBytes(StandardCharsets.UTF_8).length
                            ? Optional.of(new Tensor.Texts(name, new long[]{1}, new String[]{text}))
                            : Optional.empty();
        }
    }
}
