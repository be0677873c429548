package io.althing.events;

import io.althing.audit.json.CanonicalJson;
import io.althing.audit.json.Json;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Table;
import io.althing.registry.region.Genesis;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Writes the events of an audit entry as CloudEvents 1.0 in JSON, framed as server-sent events. The id is the event's {@link Position} and
 * {@code source} the cluster, so an event is the same from every region.
 */
final class CloudEvents {
    private final Supplier<String> cluster;

    /** @param cluster the id of the cluster, asked once there are events */
    CloudEvents(Supplier<String> cluster) {
        this.cluster = cluster;
    }

    /** What a replica knows its cluster by. */
    static Supplier<String> cluster(RegistryStore store) {
        var known = new AtomicReference<Optional<String>>(Optional.empty());
        return () -> known.updateAndGet(id -> id.or(
                () -> store.read(new Consistency.Local(), state -> state.get(Table.GENESIS, Table.ONLY)).join().value()
                        .map(Genesis::clusterId)))
                .orElse("althing");
    }

    /**
     * The frames of the entry's events from the given ordinal on.
     *
     * @param tags whether changes of tags are among them
     */
    byte[] frames(long auditIndex, byte[] entry, int fromOrdinal, boolean tags) {
        var text = new StringBuilder();
        if (CanonicalJson.parse(entry) instanceof Json.JObject object
                && object.fields().get("events") instanceof Json.JArray events) {
            for (int i = fromOrdinal; i < events.items().size(); i++) {
                if (!tags && kind(events.items().get(i)).startsWith("tag-")) {
                    continue;
                }
                var at = new Position(auditIndex, i);
                text.append("id: ").append(at).append("\ndata: ")
                        .append(CanonicalJson.writeString(event(at, object, events.items().get(i)))).append("\n\n");
            }
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** The entry's events, each with its id and type. */
    List<Single> each(long auditIndex, byte[] entry) {
        List<Single> all = new ArrayList<>();
        if (CanonicalJson.parse(entry) instanceof Json.JObject object
                && object.fields().get("events") instanceof Json.JArray events) {
            for (int i = 0; i < events.items().size(); i++) {
                Json data = events.items().get(i);
                var at = new Position(auditIndex, i);
                all.add(new Single(at.toString(), kind(data), CanonicalJson.write(event(at, object, data))));
            }
        }
        return all;
    }

    /** One CloudEvent. */
    record Single(String id, String kind, byte[] json) {}

    private Json event(Position at, Json.JObject entry, Json data) {
        Map<String, Json> fields = new TreeMap<>();
        fields.put("specversion", Json.string("1.0"));
        fields.put("id", Json.string(at.toString()));
        fields.put("source", Json.string(cluster.get()));
        fields.put("type", Json.string("io.althing." + kind(data) + ".v1"));
        fields.put("datacontenttype", Json.string("application/json"));
        Optional.ofNullable(entry.fields().get("time")).ifPresent(time -> fields.put("time", time));
        fields.put("data", AuditEntryCodec.told(data));
        return Json.object(fields);
    }

    private static String kind(Json data) {
        return data instanceof Json.JObject object && object.fields().get("type") instanceof Json.JString name
                ? name.value()
                : "unknown";
    }
}
