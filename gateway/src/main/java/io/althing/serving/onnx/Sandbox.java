package io.althing.serving.onnx;

import io.althing.files.JvmFlags;
import io.althing.files.Trees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts Java so that it sees no more than it needs: the system's libraries, its own settings and classes and the files that it is shown, read only; no
 * network, no other process, an empty environment, and no more memory than allowed. That is done by bubblewrap, if it is installed and may make
 * namespaces; without it the bound of memory and the empty environment remain.
 */
final class Sandbox {
    private static final Logger LOG = LoggerFactory.getLogger(Sandbox.class);
    /** Red Hat's JDK reads the crypto policies, and ONNX Runtime on ARM the list of processors. */
    private static final List<String> SYSTEM = List.of("/usr", "/lib", "/lib64", "/lib32", "/bin", "/etc/ld.so.cache",
            "/etc/alternatives", "/etc/crypto-policies", "/sys/devices/system/cpu");
    /** What Java reads at its start, below its home. */
    private static final List<String> JAVA_SETTINGS = List.of("lib/jvm.cfg", "conf/logging.properties",
            "conf/net.properties", "conf/security");
    private static final List<String> CLOSED = List.of("--unshare-all", "--new-session", "--die-with-parent",
            "--proc", "/proc", "--dev", "/dev", "--tmpfs", "/tmp");
    private static final String LIBRARY = System.mapLibraryName("onnxruntime4j_jni");

    private final Optional<String> bubblewrap;
    private final long memoryBytes;

    private Sandbox(Optional<String> bubblewrap, long memoryBytes) {
        this.bubblewrap = bubblewrap;
        this.memoryBytes = memoryBytes;
    }

    /** The best this machine allows; says so once if that is not all. */
    static Sandbox of(long memoryBytes) {
        Optional<String> found = onPath("bwrap").filter(Sandbox::works);
        if (found.isEmpty()) {
            LOG.warn(
                    "models run outside the agent's process, but can read this machine's files and reach its network: "
                            + "install bubblewrap (apt-get install bubblewrap), and let this user make namespaces");
        }
        return new Sandbox(found, memoryBytes);
    }

    /** Whether processes are shut off from files and network. */
    boolean closed() {
        return bubblewrap.isPresent();
    }

    private static Optional<String> onPath(String program) {
        return paths(Optional.ofNullable(System.getenv("PATH")).orElse("/usr/bin:/bin"))
                .map(directory -> directory.resolve(program)).filter(Files::isExecutable).map(Path::toString)
                .findFirst();
    }

    private static Stream<Path> paths(String joined) {
        return Stream.of(joined.split(File.pathSeparator)).map(path -> Path.of(path).toAbsolutePath());
    }

    private static boolean works(String program) {
        try {
            Process trial = new ProcessBuilder(
                    command(program, List.of(Path.of("/usr"), Path.of("/bin"), Path.of("/lib"), Path.of("/lib64")),
                            List.of("true")))
                    .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            return trial.waitFor(10, TimeUnit.SECONDS) && trial.exitValue() == 0;
        } catch (IOException e) {
            LOG.debug("{} does not start", program, e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Starts a main class of this JVM's own class path.
     *
     * @param files what it may read besides
     */
    Process start(List<Path> files, String mainClass, List<String> arguments) throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        List<Path> classes = paths(System.getProperty("java.class.path")).toList();
        var command = new ArrayList<>(java(memoryBytes / 4));
        // in a namespace of its own nothing stays; here a killed process would leave what it unpacked
        Optional<Path> temporary = closed()
                ? Optional.empty()
                : Optional.of(Files.createTempDirectory("model").toAbsolutePath());
        temporary.ifPresent(own -> command.add("-Djava.io.tmpdir=" + own));
        var readable = new ArrayList<Path>(files);
        readable.add(home);
        if (closed()) {
            readable.addAll(linkedSettings(home));
        }
        readable.addAll(classes);
        paths(System.getProperty("java.library.path")).filter(place -> Files.exists(place.resolve(LIBRARY)))
                .findFirst().ifPresent(unpacked -> {
                    command.add("-Donnxruntime.native.path=" + unpacked);
                    readable.add(unpacked);
                });
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classes.stream().map(Path::toString).toList()),
                mainClass));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(bounded(
                bubblewrap.map(program -> command(program, system(readable), command)).orElse(command)))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.directory(new File("/")); // Java does not start in a directory that was deleted
        builder.environment().clear();
        builder.environment().put("LC_ALL", "C.UTF-8"); // by it Java reads the names of files
        Process process = builder.start();
        var _ = process.onExit().thenRun(() -> temporary.ifPresent(own -> delete(own)));
        return process;
    }

    /** How a command begins that starts Java for a model. */
    static List<String> java(long heapBytes) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JvmFlags.of("all"));
        command.addAll(JvmFlags.of("model"));
        command.add("-Xmx" + Math.max(64, heapBytes >> 20) + "m");
        if (shortLived()) {
            command.add("-XX:TieredStopAtLevel=1");
        }
        return command;
    }

    /**
     * Where links lead from a JDK's settings to places that the sandbox would hide. Linux distributions keep these settings in {@code /etc},
     * and Java does not start without them.
     */
    static List<Path> linkedSettings(Path home) throws IOException {
        var visible = new ArrayList<>(system(List.of(home)));
        int before = visible.size();
        var seen = new HashSet<Path>();
        for (String setting : JAVA_SETTINGS) {
            follow(home.resolve(setting), visible, seen);
        }
        return List.copyOf(visible.subList(before, visible.size()));
    }

    private static void follow(Path path, List<Path> visible, Set<Path> seen) throws IOException {
        if (!Files.exists(path) || !seen.add(path)) {
            return;
        }
        for (int names = 1; names <= path.getNameCount(); names++) {
            Path part = path.getRoot().resolve(path.subpath(0, names));
            // a place that is shown by its own name is no link inside the sandbox
            if (Files.isSymbolicLink(part) && !visible.contains(part) && visible.stream().anyMatch(part::startsWith)) {
                Path target = part.resolveSibling(Files.readSymbolicLink(part)).resolve(part.relativize(path));
                follow(target.normalize(), visible, seen);
                return;
            }
        }
        if (visible.stream().noneMatch(path::startsWith)) {
            visible.add(path);
        }
        if (Files.isDirectory(path) && Files.isReadable(path)) {
            try (Stream<Path> inside = Files.list(path)) {
                for (Path each : inside.sorted().toList()) {
                    follow(each, visible, seen);
                }
            }
        }
    }

    private static void delete(Path temporary) {
        try {
            Trees.delete(temporary);
        } catch (IOException e) {
            LOG.warn("a model's temporary files in {} cannot be deleted: {}", temporary, e.toString());
        }
    }

    /** Whether this JVM does without its second compiler, as in a demo: then its models' processes do too. */
    private static boolean shortLived() {
        return System.getProperty("java.vm.info", "").contains("emulated-client");
    }

    private static List<Path> system(List<Path> more) {
        var all = new ArrayList<Path>(SYSTEM.stream().map(Path::of).toList());
        all.addAll(more);
        return all;
    }

    private static List<String> command(String program, List<Path> readable, List<String> inside) {
        var command = new ArrayList<String>();
        command.add(program);
        command.addAll(CLOSED);
        readable.stream().filter(Files::exists).map(Path::toString).distinct()
                .forEach(path -> command.addAll(List.of("--ro-bind", path, path)));
        command.addAll(inside);
        return command;
    }

    /** Java cannot bound a process; every shell can. */
    private List<String> bounded(List<String> command) {
        var all = new ArrayList<>(
                List.of("/bin/sh", "-c", "ulimit -d \"$0\" 2>/dev/null; exec \"$@\"", "" + (memoryBytes >> 10)));
        all.addAll(command);
        return all;
    }
}
