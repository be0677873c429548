package io.althing.local;

import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.files.EditedText;
import io.althing.registry.Genesis;
import io.althing.security.TokenFileFormat;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Gives new machines' directories the tokens that people and running agents have already. */
public final class KeptTokens {
    private KeptTokens() {}

    /** These tokens, and those of the agents in the members' directories under {@code home}. */
    public static Tokens withAgents(Tokens kept, Path home, List<Genesis.Member> members) throws IOException {
        Map<String, String> tokens = kept.all();
        for (Genesis.Member member : members) {
            Path file = home.resolve("machines").resolve(member.node().value()).resolve("agent.token");
            if (Files.exists(file) && !EditedText.lenient(Files.readAllBytes(file)).isBlank()) {
                tokens.put(Principals.agent(member.region()), SharedSecret.in(file).shown());
            }
        }
        return new Tokens(tokens);
    }

    /** Replaces what {@link MachineFiles#write} has drawn. */
    public static void write(MachineFiles machines, Tokens kept) throws IOException {
        var principals = new Principals(machines.genesis().regions());
        Tokens tokens = principals.draw(kept);
        tokens.write(machines.home().resolve("tokens.json"));
        for (Genesis.Member seed : machines.genesis().seeds()) {
            Path machine = machines.machine(seed);
            JsonNodes.writeAtomically(machine.resolve("token-digests.json"),
                    TokenFileFormat.write(principals.digests(tokens)), true);
            for (var file : Map.of("node.token", Principals.NODES, "agent.token", Principals.agent(seed.region()),
                    "operations.token", Principals.OPERATIONS, "proxy.token", Principals.PROXY).entrySet()) {
                if (Files.exists(machine.resolve(file.getKey()))) {
                    JsonNodes.writeAtomically(machine.resolve(file.getKey()),
                            tokens.of(file.getValue()).orElseThrow() + "\n", true);
                }
            }
        }
    }
}
