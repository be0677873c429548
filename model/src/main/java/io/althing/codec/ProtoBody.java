package io.althing.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** A message: at the top as it is, inside another one with its length before it. */
interface ProtoBody extends ProtoWire {
    String messageName();

    void writeBody(ProtoOutput out, Object value);

    Object readBody(CodedInputStream in) throws IOException;

    @Override
    default int wireType() {
        return WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    @Override
    default void write(ProtoOutput out, Object value) {
        int begun = out.begin();
        writeBody(out, value);
        out.end(begun);
    }

    @Override
    default Object read(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        Object value = readBody(in);
        in.popLimit(outer);
        return value;
    }

    @Override
    default boolean isZero(Object value) {
        return false;
    }

    @Override
    default Object zero() {
        throw new MalformedMessage("", "it is missing");
    }

}
