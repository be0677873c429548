package io.althing.serving.onnx;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * What an agent and a model's process say to each other: tensors, a schema or a text, behind two numbers.
 *
 * @param word of a question, how many milliseconds an answer is of use, or an order to the {@link ModelServer}; of an answer, who is at fault if there is none; else
 * 0, or less by each microsecond that it took
 */
record ModelMessage(int word, byte[] bytes) {
    /** What comes from the other side makes no sense, or is more than this side has room for. */
    static final class Unreadable extends IOException {
        private static final long serialVersionUID = 1L;

        Unreadable(String what) {
            super(what);
        }
    }

    static ModelMessage text(int word, String text) {
        return new ModelMessage(word, text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads the next one.
     *
     * @throws Unreadable if it says that it has more than {@code longest} bytes
     * @throws java.io.EOFException if the other side has ended
     */
    static ModelMessage readFrom(DataInputStream in, int longest) throws IOException {
        int word = in.readInt();
        byte[] bytes = new byte[length(in.readInt(), longest)];
        in.readFully(bytes);
        return new ModelMessage(word, bytes);
    }

    /** The length that a frame says it has, if this side has room for it. */
    static int length(int said, int longest) throws Unreadable {
        if (said < 0 || said > longest) {
            throw new Unreadable("a message of " + Integer.toUnsignedLong(said) + " bytes; at most " + longest
                    + " are taken");
        }
        return said;
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(word);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** How many nanoseconds an answer took, as it says itself; no limit if there is none. */
    long took() {
        return word > 0 ? Long.MAX_VALUE : TimeUnit.MICROSECONDS.toNanos(-(long) word);
    }

    String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
