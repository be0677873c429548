package io.althing.router.envoy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.althing.router.LoggedRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads OpenTelemetry's {@code ExportLogsServiceRequest}, whose bodies have the format in docs/guides/envoy.md. Pure. */
final class AccessLogs {
    /** The fields resource_logs, scope_logs, log_records, body and string_value. */
    private static final List<Integer> TO_BODIES = List.of(1, 2, 2, 5, 1);
    private static final int FIELDS = 9;

    private AccessLogs() {}

    /** @throws IllegalArgumentException if it is no such request, or a body has another format */
    static List<LoggedRequest> read(byte[] export) {
        List<ByteString> found = List.of(ByteString.copyFrom(export));
        try {
            for (int field : TO_BODIES) {
                List<ByteString> inner = new ArrayList<>();
                for (ByteString message : found) {
                    inner.addAll(UnknownFieldSet.parseFrom(message).getField(field).getLengthDelimitedList());
                }
                found = inner;
            }
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("it is not OTLP in protobuf", e);
        }
        return found.stream().map(body -> request(body.toStringUtf8())).toList();
    }

    /** No header's value has a line break. */
    private static LoggedRequest request(String body) {
        String[] field = body.split("\n", -1);
        if (field.length != FIELDS) {
            throw new IllegalArgumentException("a record's body has " + field.length + " lines, not " + FIELDS);
        }
        return new LoggedRequest(field[8], field[1].split("/", 2)[0], field[0], field[1], (int) number(field[2]),
                !field[3].equals("-"), number(field[4]), given(field[5]), given(field[6]), given(field[7]));
    }

    private static long number(String text) {
        return given(text).map(Integer::parseUnsignedInt).orElse(0);
    }

    private static Optional<String> given(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty() && !value.equals("-"));
    }
}
