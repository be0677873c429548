package io.althing.local;

import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Actor.Kind;
import io.althing.registry.values.Actor.Role;
import io.althing.registry.values.Region;
import io.althing.security.TokenEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Who may use a new cluster: an administrator, an operator, two approvers, somebody who only reads, the nodes among themselves,
 * and an agent for each region.
 *
 * @param regions of the cluster
 */
record Principals(List<Region> regions) {
    private static final int TOKEN_BYTES = 24;

    Principals {
        regions = List.copyOf(regions);
    }

    /** Not of the registry: whoever sends labels to the agents and reads their status and metrics. */
    static final String OPERATIONS = "operations";

    /** Not of the registry either: the proxy before the gateways, which knows their users. */
    static final String PROXY = "proxy";
    /** Each region has its own tokens for them. */
    static final List<String> OF_GATEWAYS = List.of(OPERATIONS, PROXY);
    /** Reads everything and changes nothing. */
    static final String VIEWER = "viewer";
    /** Shown by nodes to each other's APIs. */
    static final String NODES = "nodes";

    /** The agent of a region. */
    static String agent(Region region) {
        return "agent-" + region;
    }

    /** The name of a region's own token for one of {@link #OF_GATEWAYS}. */
    static String in(Region region, String principal) {
        return principal + "-" + region;
    }

    /** A new secret for each that has none yet. The plain names of {@link #OF_GATEWAYS} stand for the first region's tokens. */
    Tokens draw(Tokens present) {
        SortedMap<String, String> tokens = new TreeMap<>();
        actors().forEach(actor -> tokens.put(actor.id(), present.of(actor.id()).orElseGet(Principals::secret)));
        for (String name : OF_GATEWAYS) {
            for (Region region : regions) {
                String token = ofGateway(present, region, name).orElseGet(Principals::secret);
                tokens.put(in(region, name), token);
                tokens.putIfAbsent(name, token);
            }
            present.of(name).filter(tokens.values()::contains).ifPresent(kept -> tokens.put(name, kept));
        }
        return new Tokens(tokens);
    }

    /** Like {@link #draw}, for a trial on one machine: one program can be the proxy of all regions. */
    Tokens drawShared(Tokens present) {
        SortedMap<String, String> tokens = present.all();
        for (String name : OF_GATEWAYS) {
            String shared = tokens.computeIfAbsent(name, _ -> secret());
            regions.forEach(region -> tokens.put(in(region, name), shared));
        }
        return draw(new Tokens(tokens));
    }

    /** A region without a token under its own name shares the one under the plain name. */
    static Optional<String> ofGateway(Tokens tokens, Region region, String principal) {
        return tokens.of(in(region, principal)).or(() -> tokens.of(principal));
    }

    private static String secret() {
        byte[] secret = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    /** The token files of a machine, each with its principal. */
    static Map<String, String> files(Region region, boolean hasAgent) {
        return hasAgent
                ? Map.of("node.token", NODES, "agent.token", agent(region), "operations.token", in(region, OPERATIONS),
                        "proxy.token", in(region, PROXY))
                : Map.of("node.token", NODES);
    }

    /** Writes a machine's token files into its directory. */
    static void write(Tokens tokens, Path directory, Region region, boolean hasAgent) throws IOException {
        for (Map.Entry<String, String> file : new TreeMap<>(files(region, hasAgent)).entrySet()) {
            JsonNodes.writeAtomically(directory.resolve(file.getKey()), tokens.of(file.getValue()).orElseThrow() + "\n",
                    true);
        }
    }

    /** What nodes keep of the secrets. */
    List<TokenEntry> digests(Tokens tokens) {
        return actors().stream().flatMap(actor -> tokens.of(actor.id()).stream()
                .map(token -> new TokenEntry(TokenEntry.digest(token), actor.id(), actor.kind(), actor.region(),
                        actor.roles())))
                .toList();
    }

    private List<Actor> actors() {
        List<Actor> actors = new ArrayList<>(List.of(person("admin", Role.ADMIN), person("operator", Role.OPERATOR),
                person("approver-1", Role.APPROVER), person("approver-2", Role.APPROVER), person(VIEWER),
                new Actor(NODES, Kind.SERVICE, Optional.empty(), List.of(), "token", Optional.empty())));
        regions.forEach(region -> actors.add(new Actor(agent(region), Kind.AGENT, Optional.of(region),
                List.of(Role.AGENT), "token", Optional.empty())));
        return actors;
    }

    private static Actor person(String id, Role... roles) {
        return new Actor(id, Kind.PERSON, Optional.empty(), List.of(roles), "token", Optional.empty());
    }
}
