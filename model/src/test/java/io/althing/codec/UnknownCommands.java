package io.althing.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.WireFormat;
import io.althing.registry.command.Proposal;
import java.io.IOException;
import java.io.UncheckedIOException;

/** What a newer build would write to the log. */
public final class UnknownCommands {
    private static final int NEVER_USED = 4_000;

    private UnknownCommands() {}

    /** The proposal with a command in place of its own that this build does not know. */
    public static byte[] insteadOf(Proposal proposal) {
        byte[] known = new ProposalCodec().encode(proposal);
        try {
            return DynamicMessage.parseFrom(CommandSchema.ENVELOPE, known).toBuilder()
                    .setField(CommandSchema.ENVELOPE.findFieldByName("command"),
                            ByteString.copyFrom(unknown()))
                    .build().toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] unknown() {
        var out = new ProtoOutput();
        out.tag(NEVER_USED, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.delimited(new byte[]{8, 1});
        return out.toBytes();
    }
}
