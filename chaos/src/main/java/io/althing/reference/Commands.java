package io.althing.reference;

import static io.althing.reference.Entry.code;
import static io.althing.reference.Entry.prose;

import io.althing.cli.Althing;
import io.althing.client.ExitCode;
import io.althing.node.process.ProcessExit;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Commands, options and exit codes, from picocli's model. */
final class Commands {
    private static final String OPTION_COLUMNS = Entry.columns("argument or option", "meaning");
    private static final String CODE_COLUMNS = Entry.columns("code", "meaning");
    /** The help itself, and the commands of a checkout, which CONTRIBUTING.md describes. */
    private static final Set<String> LEFT_OUT = Set.of("help", "bench", "drill", "chaos", "test");

    private final CommandSpec top = Althing.commandLine(List.of()).getCommandSpec();
    /** The options of every command that asks a cluster; {@code status} has no others. */
    private final List<OptionSpec> common = command("status").options();

    Map<String, Source> sources() {
        List<CommandSpec> all = below(top).toList();
        return Map.of("commands", new Source("", all.stream().filter(Commands::runs).map(this::section).toList()),
                "command-groups",
                new Source(Entry.columns("command", "purpose"), children(top).map(Commands::summary).toList()),
                "common-options", new Source(OPTION_COLUMNS, common.stream().map(Commands::row).toList()),
                "exit-codes",
                codes(top.usageMessage().exitCodeList(), Stream.of(ExitCode.class.getFields()).map(Commands::number)),
                "process-exit-codes",
                codes(command("node").usageMessage().exitCodeList(),
                        Stream.of(ProcessExit.values()).map(ProcessExit::code)),
                "particular-exit-codes", new Source(Entry.columns("command", "code", "meaning"), all.stream()
                        .filter(command -> !Set.of("node", "agent").contains(name(command)))
                        .flatMap(Commands::particular).toList()));
    }

    private CommandSpec command(String name) {
        return Objects.requireNonNull(top.subcommands().get(name)).getCommandSpec();
    }

    private static Stream<CommandSpec> children(CommandSpec parent) {
        return parent.subcommands().values().stream().distinct().map(CommandLine::getCommandSpec)
                .filter(child -> !child.usageMessage().hidden() && !LEFT_OUT.contains(name(child)))
                .sorted(Comparator.comparing(CommandSpec::name));
    }

    private static Stream<CommandSpec> below(CommandSpec parent) {
        return children(parent).flatMap(child -> Stream.concat(Stream.of(child), below(child)));
    }

    private static boolean runs(CommandSpec command) {
        return command.subcommands().isEmpty() || command.findOption("--output") != null;
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("althing ".length());
    }

    private static String link(CommandSpec command, CommandSpec target) {
        return "[" + code(name(command)) + "](commands.md#" + name(target).replace(' ', '-') + ")";
    }

    private static Entry summary(CommandSpec group) {
        CommandSpec first = Stream.concat(Stream.of(group), below(group)).filter(Commands::runs).findFirst()
                .orElseThrow();
        return Entry.row(name(group), link(group, first),
                prose(String.join(" ", group.usageMessage().description()).replaceFirst("(?<=\\.) .*", "")));
    }

    private Entry section(CommandSpec command) {
        List<ArgSpec> own = Stream.<ArgSpec>concat(command.positionalParameters().stream(), command.options().stream())
                .filter(argument -> !argument.hidden() && !isCommon(argument)).toList();
        String usage = Stream.concat(Stream.of(command.qualifiedName()),
                own.stream().filter(argument -> argument.isPositional() || isRequired(argument))
                        .map(Commands::usage))
                .collect(Collectors.joining(" "));
        String description = Stream.of(command.usageMessage().description())
                .map(line -> line.startsWith("  ") ? code(line.strip()) : prose(line))
                .collect(Collectors.joining("\n\n"));
        String codes = command.usageMessage().exitCodeList().isEmpty()
                ? ""
                : " It has its own [exit codes](exit-codes.md).";
        return Entry.section(name(command),
                "### " + name(command) + "\n\n" + code(usage) + "\n\n" + description + codes, description,
                OPTION_COLUMNS,
                own.stream().filter(argument -> !isPlainName(argument)).map(Commands::row).toList());
    }

    private boolean isCommon(ArgSpec argument) {
        return argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp() || common.stream()
                .anyMatch(known -> known.longestName().equals(option.longestName())
                        && List.of(known.description()).equals(List.of(option.description()))));
    }

    private static boolean isRequired(ArgSpec option) {
        return option.required() && option.group() == null;
    }

    /** Such as MODEL or REGION, whose label says all. */
    private static boolean isPlainName(ArgSpec argument) {
        return argument.isPositional() && argument.description().length == 0
                && argument.auxiliaryTypes()[0].getName().startsWith("io.althing.registry.");
    }

    private static String usage(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return option.longestName() + value(option);
        }
        String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }

    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        Object[] choices = option.auxiliaryTypes()[0].getEnumConstants();
        boolean unnamed = option.paramLabel().startsWith("<");
        return " " + (unnamed && choices != null
                ? Stream.of(choices).map(choice -> choice.toString().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining("|"))
                : unnamed ? option.longestName().substring(2).toUpperCase(Locale.ROOT) : option.paramLabel());
    }

    private static Entry row(ArgSpec argument) {
        String name = argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + value(option)
                : argument.paramLabel();
        String meaning = prose(String.join(" ", argument.description()));
        String given = Objects.toString(argument.defaultValue(), "");
        return Entry.row(name, code(name),
                meaning.isEmpty() || given.isEmpty() || meaning.contains("default")
                        ? meaning
                        : meaning + " (default: " + given + ")");
    }

    /** A code that the program can end with and the help lacks gets a row without a description. */
    private static Source codes(Map<String, String> help, Stream<Integer> used) {
        var all = new LinkedHashMap<>(help);
        used.forEach(code -> all.putIfAbsent(code.toString(), ""));
        return new Source(CODE_COLUMNS, all.entrySet().stream()
                .map(code -> Entry.row(code.getKey(), code.getKey(), prose(code.getValue()))).toList());
    }

    private static int number(Field constant) {
        try {
            return constant.getInt(null);
        } catch (IllegalAccessException e) {
            throw new LinkageError(constant.toString(), e);
        }
    }

    private static Stream<Entry> particular(CommandSpec command) {
        return command.usageMessage().exitCodeList().entrySet().stream()
                .map(code -> Entry.row(name(command), link(command, command), code.getKey(), prose(code.getValue())));
    }
}
