package io.althing.security;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.codec.RecordJson;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Sha256;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The token file's JSON: {@code {"tokens": [{"sha256": "…", "id": "ada", "kind": "person", "region": "eu-west", "roles": ["operator"]}]}}.
 * Kinds and roles are written in kebab-case; {@code region} and {@code expires} may be absent; any other field is refused.
 */
public final class TokenFileFormat {
    private static final Set<Actor.Kind> CALLERS = Set.of(Actor.Kind.PERSON, Actor.Kind.SERVICE, Actor.Kind.AGENT);

    private TokenFileFormat() {}

    private record Listed(Optional<List<TokenEntry>> tokens) {}

    /** The file's text for these entries. */
    public static String write(List<TokenEntry> entries) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ArrayNode tokens = root.putArray("tokens");
        for (TokenEntry entry : entries) {
            ObjectNode node = tokens.addObject().put("sha256", entry.sha256().value()).put("id", entry.id())
                    .put("kind", word(entry.kind()));
            entry.region().ifPresent(region -> node.put("region", region.value()));
            ArrayNode roles = node.putArray("roles");
            entry.roles().forEach(role -> roles.add(word(role)));
            entry.expires().ifPresent(end -> node.put("expires", end.toString()));
        }
        return root.toPrettyString() + "\n";
    }

    /**
     * What a file says.
     *
     * @throws IllegalArgumentException saying which entry and field is wrong
     */
    public static List<TokenEntry> read(byte[] bytes) {
        List<TokenEntry> entries = listed(bytes).tokens()
                .orElseThrow(() -> new IllegalArgumentException("it has no field 'tokens', a list"));
        Set<Sha256> seen = new HashSet<>();
        for (int i = 0; i < entries.size(); i++) {
            requireCallable("tokens[" + i + "]", entries.get(i).actor());
            if (!seen.add(entries.get(i).sha256())) {
                throw new IllegalArgumentException("tokens[" + i + "].sha256 is listed twice; give each its own token");
            }
        }
        return entries;
    }

    private static Listed listed(byte[] bytes) {
        try {
            return new RecordJson().read(Listed.class, bytes, RecordJson.Reading.REQUEST);
        } catch (RecordJson.Problem e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Nodes and controllers speak through Raft and have no tokens; a region's word is its agent's alone. */
    private static void requireCallable(String at, Actor actor) {
        boolean agent = actor.kind() == Actor.Kind.AGENT;
        if (!CALLERS.contains(actor.kind())) {
            throw new IllegalArgumentException(at + ".kind must be person, service or agent");
        }
        if (agent != actor.region().isPresent() || agent != actor.has(Actor.Role.AGENT) || actor.has(Actor.Role.NODE)
                || actor.has(Actor.Role.CONTROLLER)) {
            throw new IllegalArgumentException(at
                    + ": an agent has a region and the role agent; persons and services have neither, nor the roles node and controller");
        }
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
