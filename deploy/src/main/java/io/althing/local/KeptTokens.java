package io.althing.local;

import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.registry.Genesis;
import io.althing.security.TokenFileFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Gives new machines' directories the tokens that people and running agents have already. */
public final class KeptTokens {
    private KeptTokens() {}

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
