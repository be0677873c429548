package io.althing.cli.access;

import io.althing.cli.options.ClusterOptions;
import io.althing.cli.options.Output;
import io.althing.client.Contexts;
import io.althing.client.Endpoints;
import io.althing.client.ExitCode;
import io.althing.client.JsonNodes;
import io.althing.client.TextTable;
import io.althing.client.WholePath;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "context", mixinStandardHelpOptions = true, description = "Name the clusters that you work with, and choose the current one.")
public final class ContextCommands {
    @Command(mixinStandardHelpOptions = true, description = "List the contexts; a * marks the current one.")
    int list(@Mixin Output output) {
        Contexts all = Contexts.read();
        output.print(() -> JsonNodes.tree(all), out -> {
            TextTable table = new TextTable("", "NAME", "ENDPOINTS", "TOKEN");
            all.contexts()
                    .forEach((name, context) -> table.row(all.current().filter(name::equals).isPresent() ? "*" : "",
                            name, context.target().toString(),
                            context.tokenFile().map(Path::toString).orElse("tokens.json beside them")));
            table.print(out,
                    "no contexts yet; `althing context set NAME FILE` makes one of a cluster's endpoints.json");
            ClusterOptions.targetOfEnvironment().ifPresent(target -> out.println(overruledBy(target)));
        });
        return ExitCode.OK;
    }

    @Command(mixinStandardHelpOptions = true, description = "Name a cluster, and make it the current context.")
    int set(@Mixin Output output, @Parameters(paramLabel = "NAME", description = "the context's name") String name,
            @Parameters(paramLabel = "FILE", description = "the cluster's endpoints.json") Path target,
            @Option(names = "--token-file", paramLabel = "FILE", description = "the token to act with there (default: the one that NAME has for this FILE)") Optional<Path> token) {
        Endpoints found = Endpoints.read(target);
        return chosen(output, Contexts.change(all -> with(all, name, target, token, output)),
                name + ": " + found.cluster());
    }

    private static Contexts with(Contexts all, String name, Path target, Optional<Path> token, Output output) {
        var contexts = new TreeMap<>(all.contexts());
        Path file = WholePath.of(target);
        Optional<Contexts.Context> before = Optional.ofNullable(contexts.get(name));
        Optional<Path> kept = token.map(WholePath::of)
                .or(() -> before.filter(known -> known.isAt(file)).flatMap(Contexts.Context::tokenFile));
        if (kept.isEmpty()) {
            before.flatMap(Contexts.Context::tokenFile)
                    .ifPresent(former -> output.progress(name + " no longer acts with "
                            + former + ", which was given for another endpoints.json; to keep it, add --token-file"));
        }
        token.filter(given -> !Files.isRegularFile(given)).ifPresent(given -> output.progress("warning: " + given
                + " is missing or a pipe; the context keeps only its name, and each command reads it anew"));
        contexts.put(name, new Contexts.Context(file, kept));
        return new Contexts(Optional.of(name), contexts);
    }

    @Command(mixinStandardHelpOptions = true, description = "Switch the current context.")
    int use(@Mixin Output output, @Parameters(paramLabel = "NAME", description = "the context's name") String name) {
        return chosen(output, Contexts.change(all -> {
            all.chosen(Optional.of(name));
            return new Contexts(Optional.of(name), all.contexts());
        }), name);
    }

    private static int chosen(Output output, Contexts contexts, String words) {
        output.print(() -> JsonNodes.tree(contexts), out -> out.println(ClusterOptions.targetOfEnvironment()
                .map(target -> overruledBy(target) + "; unset it, and they mean " + words)
                .orElse("commands mean " + words)));
        return ExitCode.OK;
    }

    private static String overruledBy(Path target) {
        return "commands mean " + target + " while ALTHING_TARGET is set";
    }

    @Command(mixinStandardHelpOptions = true, description = "Delete a context. Nothing happens to the cluster.")
    int delete(@Mixin Output output, @Parameters(paramLabel = "NAME", description = "the context's name") String name) {
        Contexts left = Contexts.change(all -> {
            all.chosen(Optional.of(name));
            var contexts = new TreeMap<>(all.contexts());
            contexts.remove(name);
            return new Contexts(all.current().filter(current -> !current.equals(name)), contexts);
        });
        output.print(() -> JsonNodes.tree(left), out -> out.println(name + " is forgotten"));
        return ExitCode.OK;
    }
}
