package io.althing.local;

import io.althing.client.JsonNodes;
import io.althing.client.Tokens;
import io.althing.files.EditedText;
import io.althing.registry.region.Genesis;
import io.althing.security.TokenFileFormat;
import io.althing.web.SharedSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives new machines' directories the tokens that people and running agents have already. */
public final class KeptTokens {
    private KeptTokens() {}

    /** These tokens, and from the members' directories under {@code home} those that each region's agent shows and accepts. */
    public static Tokens withAgents(Tokens kept, Path home, List<Genesis.Member> members) throws IOException {
        Map<String, String> tokens = kept.all();
        for (Genesis.Member member : members) {
            Path machine = home.resolve("machines").resolve(member.node().value());
            secret(machine.resolve("agent.token"))
                    .ifPresent(secret -> tokens.put(Principals.agent(member.region()), secret.shown()));
            for (String name : Principals.OF_GATEWAYS) {
                String file = linesOf(Principals.in(member.region(), name));
                accepted(machine, name).ifPresent(lines -> tokens.put(file, lines));
                Principals.ofGateway(kept, member.region(), name).ifPresent(listed -> tokens.remove(file, listed));
            }
        }
        return new Tokens(tokens);
    }

    /** The tokens that the machine's gateway accepts from the principal, one a line. */
    private static Optional<String> accepted(Path machine, String principal) throws IOException {
        return secret(machine.resolve(principal + ".token")).map(secret -> String.join("\n", secret.all()));
    }

    private static Optional<SharedSecret> secret(Path file) throws IOException {
        return Files.exists(file) && !EditedText.lenient(Files.readAllBytes(file)).isBlank()
                ? Optional.of(SharedSecret.in(file))
                : Optional.empty();
    }

    /** Names the lines that a machine's file has in place of the principal's token. */
    private static String linesOf(String principal) {
        return "file/" + principal;
    }

    /** Replaces what {@link MachineFiles#write} has drawn. */
    public static void write(MachineFiles machines, Tokens kept) throws IOException {
        var principals = new Principals(machines.genesis().regions());
        Map<String, String> shown = principals.draw(kept).all();
        shown.replaceAll((name, token) -> kept.of(linesOf(name)).flatMap(all -> all.lines().findFirst()).orElse(token));
        Tokens tokens = principals.draw(new Tokens(shown));
        tokens.write(machines.home().resolve("tokens.json"));
        for (Genesis.Member seed : machines.genesis().seeds()) {
            Path machine = machines.machine(seed);
            JsonNodes.writeAtomically(machine.resolve("token-digests.json"),
                    TokenFileFormat.write(principals.digests(tokens)), true);
            for (var file : Principals.files(seed.region(), true).entrySet()) {
                if (Files.exists(machine.resolve(file.getKey()))) {
                    JsonNodes.writeAtomically(machine.resolve(file.getKey()),
                            kept.of(linesOf(file.getValue())).or(() -> tokens.of(file.getValue()))
                                    .orElseThrow() + "\n",
                            true);
                }
            }
        }
    }
}
