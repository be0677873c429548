package io.althing.router.haproxy;

import io.althing.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/** The file from which a starting HAProxy takes the splits. It is written beside the caller: a rollback waits for no disk. Any thread. */
final class MapFile implements AutoCloseable {
    private final Path file;
    private final Map<String, String> entries = new ConcurrentSkipListMap<>();
    private final ExecutorService writer = Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());
    private volatile Optional<String> fault = Optional.empty();

    /** Makes the file if there is none: HAProxy does not start without it. */
    MapFile(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            Files.readAllLines(file).stream().map(line -> line.split(" ", 2)).filter(words -> words.length == 2)
                    .forEach(words -> entries.put(words[0], words[1]));
        }
        write();
    }

    Optional<String> get(String model) {
        return Optional.ofNullable(entries.get(model));
    }

    void put(String model, String entry) {
        if (!entry.equals(entries.put(model, entry)) || fault.isPresent()) {
            writer.execute(() -> {
                try {
                    write();
                    fault = Optional.empty();
                } catch (IOException e) {
                    fault = Optional.of(file + " cannot be written (" + e + "), so a restarted HAProxy has old splits");
                }
            });
        }
    }

    private void write() throws IOException {
        DurableFiles.replace(file, entries.entrySet().stream().map(each -> each.getKey() + " " + each.getValue() + "\n")
                .collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8));
    }

    Optional<String> fault() {
        return fault;
    }

    @Override
    public void close() {
        writer.close();
    }
}
