package io.althing.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.codec.AuditEntryCodec;
import io.althing.http.TraceContext;
import io.althing.registry.command.Event;
import io.althing.registry.values.Blob;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Entries as spans of OpenTelemetry, in OTLP 1.x as JSON. A change is a span, in the trace its request id names; that a region serves by it is a
 * span from the change to the region's report. All ids follow from the cluster and its log, so whoever sends a span twice sends the same one.
 */
final class Spans {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int SERVER = 2;
    private static final int INTERNAL = 1;

    private final Supplier<String> cluster;
    private final LongFunction<Optional<byte[]>> log;
    private final AuditEntryCodec codec;

    Spans(Supplier<String> cluster, LongFunction<Optional<byte[]>> log, AuditEntryCodec codec) {
        this.cluster = cluster;
        this.log = log;
        this.codec = codec;
    }

    /** @param subject the version it is about, in words */
    JsonNode of(long auditIndex, byte[] bytes, String subject) {
        AuditEntryCodec.Entry entry = codec.read(bytes);
        ObjectNode request = JSON.createObjectNode();
        ObjectNode resource = request.putArray("resourceSpans").addObject();
        ArrayNode service = resource.putObject("resource").putArray("attributes");
        label(service, "service.name", "althing");
        label(service, "service.namespace", cluster.get());
        ObjectNode scope = resource.putArray("scopeSpans").addObject();
        scope.putObject("scope").put("name", "io.althing");
        ArrayNode spans = scope.putArray("spans");
        TraceContext trace = TraceContext.of(entry.requestId());
        ObjectNode own = span(spans, trace.trace(), id(entry), trace.parent(), SERVER, entry.action());
        times(own, entry.at().stamp(), entry.at().time());
        ArrayNode labels = own.putArray("attributes");
        label(labels, "althing.subject", subject);
        label(labels, "althing.audit.index", Long.toString(auditIndex));
        label(labels, "althing.request", entry.requestId());
        label(labels, "enduser.id", entry.actor().id());
        for (Event event : entry.events()) {
            if (event instanceof Event.ActualReported report) {
                cause(report.actual().index(), auditIndex).ifPresent(cause -> followed(spans, cause, entry, report));
            }
        }
        return request;
    }

    private void followed(ArrayNode spans, AuditEntryCodec.Entry cause, AuditEntryCodec.Entry entry,
            Event.ActualReported report) {
        ObjectNode span = span(spans, TraceContext.of(cause.requestId()).trace(),
                digest("follows/" + id(entry) + "/" + report.region()), Optional.of(id(cause)), INTERNAL,
                report.region() + " follows");
        times(span, cause.at().time(), entry.at().time());
        label(span.putArray("attributes"), "althing.region", report.region().value());
    }

    /** The entry of the change at that index of the log, which lies before this place in the audit log. */
    Optional<AuditEntryCodec.Entry> cause(long index, long before) {
        long from = before;
        long to = before;
        for (long step = 1; from > 0 && (from == before || isAfter(index, from)); step *= 2) {
            from = Math.max(0, from - step);
        }
        while (from < to) {
            long middle = (from + to) >>> 1;
            Optional<byte[]> found = log.apply(middle);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            AuditEntryCodec.Entry entry = codec.read(found.get());
            if (entry.at().index() == index) {
                return Optional.of(entry);
            }
            if (entry.at().index() < index) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return Optional.empty();
    }

    private boolean isAfter(long index, long place) {
        return log.apply(place).filter(entry -> codec.read(entry).at().index() > index).isPresent();
    }

    private String id(AuditEntryCodec.Entry entry) {
        return digest("entry/" + cluster.get() + "/" + entry.at().index() + "/" + entry.requestId());
    }

    private static String digest(String text) {
        return Blob.of(text.getBytes(StandardCharsets.UTF_8)).digest().value().substring(0, 16);
    }

    private static ObjectNode span(ArrayNode spans, String trace, String id, Optional<String> parent, int kind,
            String name) {
        ObjectNode span = spans.addObject().put("traceId", trace).put("spanId", id);
        parent.ifPresent(known -> span.put("parentSpanId", known));
        return span.put("name", name).put("kind", kind);
    }

    private static void times(ObjectNode span, Instant start, Instant end) {
        span.put("startTimeUnixNano", nanos(start)).put("endTimeUnixNano", nanos(end));
    }

    private static String nanos(Instant at) {
        return String.format(java.util.Locale.ROOT, "%d%09d", at.getEpochSecond(), at.getNano());
    }

    private static void label(ArrayNode labels, String key, String value) {
        labels.addObject().put("key", key).putObject("value").put("stringValue", value);
    }
}
