package io.althing.architecture;

import io.althing.cli.Althing;
import io.althing.cli.CommandGroup;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Compares the {@code althing} commands in a line of a page with picocli's model. Runs nothing, and does not judge values. */
final class QuotedCommands {
    /** {@code althing} where a shell or a systemd unit expects a program, and its arguments up to the next command or comment. */
    private static final Pattern CALL = Pattern.compile("(?:^|[|;&(#]|Exec\\w+=|\\$ |sudo (?:-u \\S+ )?)\\s*"
            + "(?:[A-Z_]+=\\S+ +)*(?:[\\w./-]*/)?althing +(?<arguments>.*?)(?= \\| | #| \\d?[<>]+ |[;&()]|$)");
    private static final Pattern WORD = Pattern.compile("[a-z][a-z-]*(\\|[a-z][a-z-]*)*");

    private final CommandSpec top;

    QuotedCommands() throws ReflectiveOperationException {
        Method whole = Althing.class.getDeclaredMethod("commandLine", Iterable.class, String[].class);
        whole.setAccessible(true);
        top = ((CommandLine) whole.invoke(null, ServiceLoader.load(CommandGroup.class), new String[0]))
                .getCommandSpec();
        // the launcher carries this one out
        Objects.requireNonNull(top.subcommands().get("test")).getCommandSpec().mixinStandardHelpOptions(true)
                .addOption(OptionSpec.builder("--all").build()).addOption(OptionSpec.builder("--long").build());
    }

    /** The arguments of each command in the line. A quoted text becomes a placeholder; brackets around optional parts are dropped. */
    static List<String> in(String line) {
        String plain = line.replaceAll("\"[^\"]*\\$\\(", "\\$(").replaceAll("\"[^\"]*\"|'[^']*'", "TEXT")
                .replaceAll(" \\| (?=[^\\[]*])", " ").replaceAll("[\\[\\]]", "");
        return CALL.matcher(plain).results().map(call -> call.group("arguments").strip()).toList();
    }

    /** The first command or option among the arguments that does not exist. */
    Optional<String> fault(String arguments) {
        return fault(top, new ArrayDeque<>(List.of(arguments.split(" +"))));
    }

    private static Optional<String> fault(CommandSpec command, Deque<String> rest) {
        while (!rest.isEmpty()) {
            String word = rest.remove();
            Matcher dashed = Pattern.compile("(--?[a-zA-Z][\\w-]*)(=.*)?").matcher(word);
            if (dashed.matches()) {
                String name = dashed.group(1);
                OptionSpec option = command.optionsMap().getOrDefault(name, command.negatedOptionsMap().get(name));
                if (option == null) {
                    return Optional.of(command.qualifiedName() + " has no option " + name);
                }
                for (int left = dashed.group(2) == null ? option.arity().max() : 0; left > 0 && !rest.isEmpty()
                        && !rest.element().startsWith("--"); left--) {
                    rest.remove();
                }
            } else if (WORD.matcher(word).matches()) {
                List<String> names = List.of(word.split("\\|"));
                CommandLine last = command.subcommands().get(names.getLast());
                if (last != null && command.subcommands().keySet().containsAll(names)) {
                    return fault(last.getCommandSpec(), rest);
                }
                if (command.positionalParameters().isEmpty()) {
                    return Optional.of(command.qualifiedName() + " has no command or argument " + word);
                }
            } else if (!command.subcommands().isEmpty() && command.positionalParameters().isEmpty()) {
                // a placeholder for the command: its options are unknown
                break;
            }
        }
        return Optional.empty();
    }
}
