package io.althing.registry.command;

import io.althing.registry.values.RecordText;
import io.althing.registry.values.Records;
import io.althing.registry.values.Signature;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a region signs when it gives a command: the product's name, the cluster, the command's name and every one of its fields but the
 * signature itself, each written so that no other statement has the same text. Registry, agent and whoever checks the audit log use this one
 * function.
 */
public final class SignedStatement {
    private static final String DOMAIN = "althing region statement\n";

    private record Statement(String cluster, Command command) {}

    private SignedStatement() {}

    /** The text over which the command's region makes its signature. */
    public static String of(String cluster, Command command) {
        return DOMAIN + RecordText.of(new Statement(cluster, command));
    }

    /** The command's signature; empty if commands of its kind carry none. */
    public static Optional<Signature> signature(Command command) {
        return Arrays.stream(command.getClass().getRecordComponents()).filter(c -> c.getType() == Signature.class)
                .findFirst().map(component -> (Signature) Records.value((Record) command, component));
    }

    /**
     * The command with its region's signature; the command itself if commands of its kind carry none.
     *
     * @param key signs a text with the region's key
     */
    public static Command signed(String cluster, Command command, Function<String, Signature> key) {
        return signature(command).isEmpty()
                ? command
                : (Command) Records.signed((Record) command, key.apply(of(cluster, command)));
    }
}
