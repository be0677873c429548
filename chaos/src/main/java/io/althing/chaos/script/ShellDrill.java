package io.althing.chaos.script;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A drill that is an executable shell script: it starts and judges a cluster by itself. */
record ShellDrill(Path file) {

    private static final String NO_DRILL = "crosscheck.sh";

    static List<ShellDrill> all() throws IOException {
        return Stream
                .concat(DrillCommands.files("chaos", ".sh").stream(),
                        DrillCommands.files("chaos/drills", ".sh").stream())
                .filter(file -> Files.isExecutable(file) && !file.endsWith(NO_DRILL)).map(ShellDrill::new).toList();
    }

    String name() {
        return file.getFileName().toString().replaceFirst("\\.sh$", "");
    }

    /** The first sentence of its first comment. */
    String question() throws IOException {
        return Files.readAllLines(file).stream().dropWhile(line -> !line.startsWith("# "))
                .takeWhile(line -> line.startsWith("# "))
                .map(line -> line.substring(2)).collect(Collectors.joining(" ")).replaceFirst("([.?]) .*", "$1");
    }

    /** Runs it in the project's directory; whether it held. */
    boolean run(List<String> arguments) throws IOException, InterruptedException {
        List<String> command = Stream.concat(Stream.of(file.toAbsolutePath().toString()), arguments.stream()).toList();
        Process process = new ProcessBuilder(command)
                .directory(DrillCommands.home().toAbsolutePath().toFile()).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        return process.waitFor() == 0;
    }
}
