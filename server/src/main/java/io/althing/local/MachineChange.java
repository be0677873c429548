package io.althing.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.node.MachinePort;
import io.althing.registry.region.Genesis;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a new machine differs from the one whose settings it takes, and what a person must therefore check. */
final class MachineChange {
    private static final Pattern ANY_OR_LOOPBACK = Pattern.compile("[0.:\\[\\]]+|127\\..*|localhost|\\[?::1]?");

    private final Genesis.Member former;
    private final Genesis.Member member;
    private final AgentHost hosts;
    private final Set<String> notes = new LinkedHashSet<>();

    MachineChange(Genesis.Member former, Genesis.Member member, AgentHost hosts) {
        this.former = former;
        this.member = member;
        this.hosts = hosts;
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    void note(String text) {
        notes.add(text);
    }

    void noteApiCertificate(JsonNode node) {
        if (node.at("/api/certificateFor").isEmpty()) {
            noteCertificate(node, "api", MachinePort.API, "no node and no command would reach the API");
        }
    }

    private void noteCertificate(JsonNode config, String listener, MachinePort port, String otherwise) {
        if (config.path(listener).hasNonNull("certificate") && hasAnotherHost(port)
                && !config.path(listener).path("certificate").asText().equals(MachineFiles.AGENT_CERTIFICATE)) {
            notes.add(listener + ".certificate is " + config.path(listener).path("certificate").asText() + ", as on "
                    + former.node() + ". Unless it names " + hosts.of(port, member) + ", replace it: " + otherwise);
        }
    }

    private boolean hasAnotherHost(MachinePort port) {
        return !hosts.of(port, member).equals(hosts.of(port, former));
    }

    /** Elsewhere a port of the operator's choice is not kept, since both machines may run at once on one host. */
    boolean keeps(MachinePort port) {
        return member.peer().equals(former.peer()) && !hasAnotherHost(port);
    }

    void noteListener(JsonNode agent, String listener, MachinePort port) {
        noteCertificate(agent, listener, port, "callers that dial that host would refuse it");
        int before = agent.path(listener).path("port").asInt(port.of(former.peer()));
        if (!keeps(port) && before != port.of(former.peer()) && before != port.of(member.peer())) {
            notes.add("warning: " + listener + ".port is " + port.of(member.peer()) + " now, and was " + before + " on "
                    + former.node() + ". Set it back in agent.json, or tell its callers;"
                    + " if endpoints.json has the old address, correct it there");
        }
    }

    /** @param bound the host that a port of both machines is bound to */
    void noteBound(String bound, MachinePort port) {
        if (hasAnotherHost(port) && !ANY_OR_LOOPBACK.matcher(bound).matches()
                && !bound.equals(hosts.of(port, member))) {
            notes.add("warning: the settings bind ports to " + bound + ", as on " + former.node()
                    + ". Correct that wherever it stands in them, unless " + hosts.of(port, member)
                    + " has that address too");
        }
    }

    /** Another name of the old machine cannot be told from one of the new. */
    void noteApi(URI api) {
        String host = hosts.of(MachinePort.API, member);
        if (hasAnotherHost(MachinePort.API)
                && !List.of(host, "127.0.0.1", "localhost", "[::1]").contains(api.getHost())) {
            notes.add("warning: `api` in agent.json names " + api.getHost() + ". Correct it, unless that is " + host);
        }
    }

    /** They answer until the old machine is erased, so no step of the replacement misses them. An address may hold a secret. */
    void noteServersLeftBehind(JsonNode config, String name) {
        for (String host : Stream.of(MachinePort.values()).filter(this::hasAnotherHost)
                .map(port -> hosts.of(port, former)).distinct().toList()) {
            Pattern there = Pattern.compile("\\w+://([^/]*@)?" + Pattern.quote(host) + "([:/?].*)?",
                    Pattern.CASE_INSENSITIVE);
            Stream.of("upstream", "router", "server", "url", "issuer")
                    .filter(field -> config.findValuesAsText(field).stream().anyMatch(there.asMatchPredicate()))
                    .forEach(field -> notes.add("warning: `" + field + "` in " + name + " names " + host
                            + ", the machine of " + former.node()
                            + ". If that machine goes, move the server and correct the address first"));
        }
    }

    /** They are not taken over, since they may name servers and certificates of the other region. */
    void noteOtherSettings(Path other, JsonNode theirs, JsonNode theirDefaults) {
        List<String> lacking = differing(theirs, theirDefaults).toList();
        if (!lacking.isEmpty()) {
            notes.add("agent.json has the default settings. " + other + " also sets or changes "
                    + String.join(", ", lacking) + "; set what " + member.region() + " needs before its agent starts");
        }
    }

    /** A new region's node begins with the settings of another region's. */
    void noteStorage(JsonNode artifacts) {
        if (artifacts.hasNonNull("s3") || artifacts.hasNonNull("pricePerGibMonth")) {
            notes.add("node.json has another region's bucket or price under 'artifacts'; give " + member.region()
                    + " its own before its node starts");
        }
    }

    private static Stream<String> differing(JsonNode settings, JsonNode defaults) {
        return settings.propertyStream()
                .filter(field -> !field.getValue().isNull() && !field.getValue().equals(defaults.get(field.getKey())))
                .flatMap(field -> defaults.path(field.getKey()).isObject()
                        ? differing(field.getValue(), defaults.get(field.getKey())).map((field.getKey() + ".")::concat)
                        : Stream.of(field.getKey()));
    }
}
