package io.althing.cli;

import io.althing.cli.access.ContextCommands;
import io.althing.cli.access.TokenCommands;
import io.althing.cli.artifact.ArtifactCommands;
import io.althing.cli.audit.AuditCommand;
import io.althing.cli.backup.BackupCommands;
import io.althing.cli.backup.RecoverCommand;
import io.althing.cli.backup.RestoreCommand;
import io.althing.cli.canary.CanaryCommands;
import io.althing.cli.catalog.AliasCommands;
import io.althing.cli.catalog.FeatureCommands;
import io.althing.cli.catalog.ModelCommands;
import io.althing.cli.catalog.SegmentCommands;
import io.althing.cli.catalog.VersionCommands;
import io.althing.cli.cluster.CertsCommands;
import io.althing.cli.cluster.ClusterCommands;
import io.althing.cli.cluster.RegionCommands;
import io.althing.cli.logs.LogsCommand;
import io.althing.cli.mlflow.MoveCommands;
import io.althing.cli.options.ProgramErrors;
import io.althing.cli.policy.PolicyCommands;
import io.althing.cli.rollout.AlarmCommands;
import io.althing.cli.rollout.FreezeCommand;
import io.althing.cli.rollout.RollbackCommand;
import io.althing.cli.rollout.RolloutCommands;
import io.althing.cli.rollout.StatusCommand;
import io.althing.cli.rollout.UnfreezeCommand;
import io.althing.cli.rollout.VoteCommands;
import io.althing.client.ExitCode;
import io.althing.client.TerminalWriter;
import io.althing.client.UserError;
import io.althing.node.process.Build;
import io.althing.node.process.ConfigException;
import io.althing.node.process.ProcessExit;
import io.althing.node.process.StartupChecks;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code althing} command. */
@Command(name = "althing", mixinStandardHelpOptions = true, description = "A replicated model registry: regions agree on rollouts, vote on rollbacks, and prove what happened.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
        "0:done, or the answer is yes", "1:the cluster refused, the answer is no, or an unexpected error occurred",
        "2:the command line, or a file that it names, is wrong",
        "3:no region answered, or none has a quorum. Nothing was changed, so retry",
        "4:the change may have been made, or the output could not be written. Check before you retry",
        "5:the data is consistent, but no independent trust policy vouches for it. Repeat with --policy",
        "6:with --detailed-exit-codes: the name is taken; its content is not compared",
        "7:with --detailed-exit-codes: something that the command names does not exist",
        "8:with --detailed-exit-codes: the present state, a rate limit or a full disk does not allow it. Some states stay, so limit your retries",
        "9:a rollback, abort or stop is decided, but a region has not confirmed it"})
public final class Althing {
    /** S_IFMT, S_IFIFO, S_IFSOCK and S_IFCHR of stat(2). */
    private static final int FILE_TYPE = 0xf000;
    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xc000;
    private static final int DEVICE = 0x2000;
    private static final String DETAILED = "--detailed-exit-codes";

    private static final List<Class<?>> OWN = List.of(StatusCommand.class, ModelCommands.class, VersionCommands.class,
            ArtifactCommands.class, AliasCommands.class, SegmentCommands.class, MoveCommands.Import.class,
            MoveCommands.Export.class,
            RolloutCommands.class, FreezeCommand.class, UnfreezeCommand.class, RollbackCommand.class,
            AlarmCommands.class, FeatureCommands.class, VoteCommands.class, PolicyCommands.class,
            RegionCommands.class, CanaryCommands.class,
            AuditCommand.class, ClusterCommands.class, BackupCommands.class, RestoreCommand.class, RecoverCommand.class,
            CertsCommands.class, TokenCommands.class, NodeCommand.class,
            AgentCommand.class,
            UpCommand.class, LogsCommand.class, DemoCommand.class, ContextCommands.class, CompletionCommand.class,
            TrainCommand.class,
            HelpCommand.class);

    @Option(names = DETAILED, scope = ScopeType.INHERIT, description = "end with 6 (exists), 7 (not found) or 8 (not now) in place of 1 (or ALTHING_DETAILED_EXIT_CODES=1)")
    @SuppressWarnings("UnusedVariable") // read from the result of the parsing
    private boolean detailed;

    /** Runs the command and ends the process with one of {@link ExitCode} or {@link ProcessExit}. */
    public static void main(String... args) {
        if (args.length == 1 && List.of("--version", "-V").contains(args[0])) {
            // scripts ask this often, and it needs nothing of what follows
            System.out.println(Build.version());
            return;
        }
        // Java asks the system's list of accounts, as no other program does
        Optional.ofNullable(System.getenv("HOME")).filter(home -> !home.isBlank())
                .ifPresent(home -> System.setProperty("user.home", home));
        // keys lie in key stores in memory only, where a slow password protects nothing
        System.getProperties().putIfAbsent("keystore.pkcs12.keyPbeIterationCount", "1");
        CommandLine line = commandLine(ServiceLoader.load(CommandGroup.class), args);
        if (outputIs(DEVICE)) {
            line.setOut(new TerminalWriter(line.getOut(), TerminalWriter::ofStandardOutput));
        }
        try {
            System.exit(line.execute(args));
        } catch (OutOfMemoryError | LinkageError e) {
            ShortErrors.print(line.getErr(), new UserError(ExitCode.REFUSED, ShortErrors.unexpected(e), e),
                    ExitCode.REFUSED, args);
            System.exit(ExitCode.REFUSED);
        }
    }

    /**
     * The command line as far as these arguments need it: one command if they begin with its name, else all. Constructing all of them
     * takes longer than most of them run.
     */
    public static CommandLine commandLine(Iterable<CommandGroup> more, String... args) {
        CommandLine top = new CommandLine(new Althing());
        Predicate<String> needed = needed(more, args);
        OWN.stream().filter(command -> needed.test(name(command)))
                .forEach(command -> top.addSubcommand(group(command, args)));
        for (CommandGroup group : more) {
            if (needed.test(name(group.getClass()))) {
                top.addSubcommand(group);
            }
        }
        OutsideCommands.ALL.stream()
                .filter(command -> needed.test(name(command)) && !top.getSubcommands().containsKey(name(command)))
                .forEach(top::addSubcommand);
        top.getCommandSpec().version(Build.version());
        Names.teach(top);
        top.setExpandAtFiles(false);
        // it warns of a quote in a value, which it stores whole all the same
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF);
        if (System.getenv("NO_COLOR") != null || "dumb".equals(System.getenv("TERM"))) {
            top.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
        }
        top.setCaseInsensitiveEnumValuesAllowed(true);
        top.setParameterExceptionHandler(Althing::wrongUsage);
        top.setExecutionExceptionHandler(new ShortErrors());
        top.setExecutionStrategy(Althing::run);
        top.setExitCodeExceptionMapper(e -> e instanceof UserError error ? error.exitCode() : ExitCode.REFUSED);
        return top;
    }

    /** Large groups leave it to this to add their methods, of which a command line mostly needs one. */
    private static CommandLine group(Class<?> type, String... args) {
        var group = new CommandLine(type);
        String wanted = args.length > 1 && args[0].equals(name(type)) ? args[1] : "";
        if (!type.getAnnotation(Command.class).addMethodSubcommands() && !group.getSubcommands().containsKey(wanted)) {
            List<Method> all = CommandLine.getCommandMethods(type, null);
            all.stream().filter(method -> name(method).equals(wanted)).findFirst().map(List::of).orElse(all)
                    .forEach(group::addSubcommand);
        }
        return group;
    }

    private static String name(Method command) {
        String given = command.getAnnotation(Command.class).name();
        return given.equals(CommandLine.Model.CommandSpec.DEFAULT_COMMAND_NAME) ? command.getName() : given;
    }

    /** A command whose answer was lost has not succeeded. For nodes and agents the output is only the log. */
    private static int run(CommandLine.ParseResult parsed) {
        CommandLine line = parsed.asCommandLineList().getLast();
        requireNames(line);
        handDown(line);
        int exit = new CommandLine.RunLast().execute(parsed);
        Object command = line.getCommand();
        if (exit == ExitCode.OK && !(command instanceof NodeCommand || command instanceof AgentCommand)
                && (line.getOut().checkError() || (System.out.checkError() && !piped()))) {
            throw new CommandLine.ExecutionException(line, "the output is lost", new UserError(ExitCode.OUTCOME_UNKNOWN,
                    "the command has run, but its output could not be written; is the disk full?"
                            + " Look at what it changed before you run it again"));
        }
        return exit;
    }

    /** A list without any name, as from variables that are not set, would count as no list, which mostly means all. */
    private static void requireNames(CommandLine line) {
        for (CommandLine.Model.OptionSpec option : line.getParseResult().matchedOptions()) {
            if (!option.splitRegex().isEmpty()
                    && option.originalStringValues().stream().anyMatch(given -> given.matches("[,\\s]*"))) {
                throw new ParameterException(line,
                        option.longestName() + " has an empty name; give names, or leave the option out");
            }
            if (!option.splitRegex().isEmpty()
                    && option.originalStringValues().stream().anyMatch(given -> given.endsWith(","))) {
                line.getErr().println("warning: " + option.longestName() + " ends with a comma; is a name missing?");
                line.getErr().flush();
            }
        }
    }

    /** {@code backup} has options of the same names as its subcommands, which would not see their values. */
    private static void handDown(CommandLine line) {
        if (line.getParent() == null) {
            return;
        }
        for (CommandLine.Model.OptionSpec option : line.getParent().getParseResult().matchedOptions()) {
            CommandLine.Model.OptionSpec own = line.getCommandSpec().findOption(option.longestName());
            if (own != null && !line.getParseResult().hasMatchedOption(own)) {
                own.setValue(option.getValue());
            }
        }
    }

    /** The reader of a pipe may leave once it has read enough, as {@code head} does. Some programs make their pipes of sockets. */
    private static boolean piped() {
        return outputIs(PIPE) || outputIs(SOCKET);
    }

    private static boolean outputIs(int type) {
        try {
            return ((Integer) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE) == type;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static Predicate<String> needed(Iterable<CommandGroup> more, String... args) {
        String first = args.length == 0 ? "" : args[0];
        boolean known = !first.equals("help") && (OWN.stream().anyMatch(command -> name(command).equals(first))
                || StreamSupport.stream(more.spliterator(), false)
                        .anyMatch(group -> name(group.getClass()).equals(first)));
        return known ? first::equals : name -> true;
    }

    private static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    private static String unmatched(List<String> words, boolean group) {
        if (!group || words.isEmpty()) {
            return "this command does not take '" + String.join(" ", words) + "'";
        }
        return "there is no command '" + words.getFirst() + "'"
                + (words.getFirst().startsWith("-")
                        ? "; options follow the command, as in `althing model list -o json`"
                        : "");
    }

    private static int wrongUsage(ParameterException e, String[] args) {
        CommandLine line = e.getCommandLine();
        PrintWriter err = line.getErr();
        boolean group = !line.getSubcommands().isEmpty();
        // an unknown option's value is taken for an argument, and may fail first
        List<String> unknown = e instanceof UnmatchedArgumentException all
                ? all.getUnmatched()
                : line.getUnmatchedArguments().stream().filter(word -> word.startsWith("--")).toList();
        String what = !unknown.isEmpty()
                ? unmatched(unknown, group)
                : String.valueOf(e.getMessage()).replace("option option", "option")
                        .replaceFirst("(?s)^Expected parameter for option .* but found '(-[^-]).+'$",
                                "$0; a value that begins with $1 is taken for that option, so begin it otherwise");
        if (ProgramErrors.wanted(args)) {
            ProgramErrors.print(err, UserError.usage(what), ExitCode.USAGE);
            return ExitCode.USAGE;
        }
        err.println("althing: " + what);
        String name = line.getCommandSpec().qualifiedName();
        err.println(group
                ? "commands of `" + name + "`: " + line.getSubcommands().entrySet().stream()
                        .filter(command -> !command.getValue().getCommandSpec().usageMessage().hidden())
                        .map(Map.Entry::getKey).collect(Collectors.joining(", "))
                : "usage: `" + name + " --help`");
        err.flush();
        return ExitCode.USAGE;
    }

    /** Errors as one or two lines. */
    private static final class ShortErrors implements IExecutionExceptionHandler {
        @Override
        public int handleExecutionException(Exception e, CommandLine line, CommandLine.ParseResult parsed) {
            UserError error = e instanceof UserError known
                    ? known
                    : new UserError(line.getCommandSpec().exitCodeOnExecutionException(), unexpected(e), e);
            int exit = detailed(parsed) ? error.detailedExitCode() : error.exitCode();
            print(line.getErr(), error, exit, parsed.originalArgs().toArray(String[]::new));
            if (System.getenv("ALTHING_TRACE") != null) {
                e.printStackTrace(line.getErr());
            }
            line.getErr().flush();
            return exit;
        }

        private static void print(PrintWriter err, UserError error, int exit, String... args) {
            if (ProgramErrors.wanted(args)) {
                ProgramErrors.print(err, error, exit);
            } else {
                err.println("althing: " + TerminalWriter.harmless(error.text()));
            }
        }

        private static boolean detailed(CommandLine.ParseResult parsed) {
            boolean byEnvironment = !System.getenv().getOrDefault("ALTHING_DETAILED_EXIT_CODES", "")
                    .matches("(?i)|0|false|no|off");
            return parsed.asCommandLineList().stream().map(CommandLine::getParseResult)
                    .filter(each -> each.hasMatchedOption(DETAILED)).findFirst()
                    .map(each -> each.matchedOptionValue(DETAILED, true)).orElse(byEnvironment);
        }

        private static String unexpected(Throwable e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof OutOfMemoryError) {
                    return "this needs more than the " + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB of memory it may use; allow more with ALTHING_JVM_OPTS=-Xmx8g, or shorten a list of models or versions with --limit";
                }
                if (cause instanceof LinkageError) {
                    return libraries(cause);
                }
            }
            return "this should not happen: " + e + "\n  ALTHING_TRACE=1 shows where; please report it";
        }

        /** A native library that cannot be loaded mostly could not be unpacked. */
        private static String libraries(Throwable failure) {
            try {
                StartupChecks.requireLibraries();
                return "a library cannot be loaded: " + failure;
            } catch (ConfigException e) {
                return String.valueOf(e.getMessage());
            }
        }
    }
}
