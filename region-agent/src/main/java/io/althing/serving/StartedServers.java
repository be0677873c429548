package io.althing.serving;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers on disk which servers this agent started, a file each, so that the next start ends those that outlived the agent. A process is known by
 * its id and when it began: by then its id may be another's. Safe for use by several threads.
 */
final class StartedServers {
    private static final Logger LOG = LoggerFactory.getLogger(StartedServers.class);
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");
    /** The place of the start, in ticks since the machine's, among what {@code /proc/PID/stat} has after the name; see proc_pid_stat(5). */
    private static final int BEGAN = 19;

    private final Path directory;

    private StartedServers(Path directory) {
        this.directory = directory;
    }

    /**
     * Ends what an earlier agent left running.
     *
     * @param directory made if it does not exist; no other agent's
     */
    static StartedServers open(Path directory) throws IOException {
        Files.createDirectories(directory);
        List<Path> left;
        try (Stream<Path> files = Files.list(directory)) {
            left = files.toList();
        }
        for (Path file : left) {
            endAll(file);
        }
        return new StartedServers(directory);
    }

    private static void endAll(Path note) throws IOException {
        Files.readAllLines(note).forEach(StartedServers::end);
        Files.delete(note);
    }

    private static void end(String line) {
        String[] known = line.split(" ", 2);
        if (known.length == 2 && known[0].matches("\\d{1,18}")) {
            ProcessHandle.of(Long.parseLong(known[0])).filter(left -> began(left).equals(Optional.of(known[1])))
                    .ifPresent(left -> {
                        LOG.info("process {}, which is left of a model's server, is ended", left.pid());
                        end(left);
                    });
        }
    }

    static void end(ProcessHandle server) {
        server.descendants().forEach(ProcessHandle::destroyForcibly);
        server.destroyForcibly();
    }

    /** Takes note of a server and of what it has started by now. */
    void note(ProcessHandle server) {
        var lines = new ArrayList<String>();
        Stream.concat(Stream.of(server), server.descendants())
                .forEach(one -> began(one).ifPresent(at -> lines.add(one.pid() + " " + at)));
        try {
            Files.write(file(server), lines);
        } catch (IOException e) {
            LOG.warn("process {}, a model's server, will outlive the agent if that is killed: {}", server.pid(),
                    e.toString());
        }
    }

    /** The server has ended; so do the workers that were noted with it, which are its descendants no more. */
    void forget(ProcessHandle server) {
        try {
            endAll(file(server));
        } catch (IOException e) {
            LOG.debug("{} stays until the next start", file(server), e);
        }
    }

    private Path file(ProcessHandle server) {
        return directory.resolve("" + server.pid());
    }

    /** When a process began, exactly and whatever was done to the clock since; where the system does not tell, by the clock. */
    private static Optional<String> began(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", "" + process.pid(), "stat"));
            return Optional.of(Files.readString(BOOT).strip() + " "
                    + stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[BEGAN]);
        } catch (IOException e) {
            return process.info().startInstant().map(Object::toString);
        }
    }
}
