package io.althing.store;

import io.althing.codec.RecordJson;
import io.althing.files.DurableFiles;
import io.althing.registry.command.Activity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Activity that must outlast the process until the audit log can take it, in a file for each request id. */
record UnrecordedActivity(Path directory) {
    private static final String JSON = ".json";

    void keep(String id, Activity activity) throws IOException {
        DurableFiles.replace(directory.resolve(id + JSON), new RecordJson().write(Activity.class, activity));
    }

    void forget(String id) throws IOException {
        Files.deleteIfExists(directory.resolve(id + JSON));
    }

    /** A file that cannot be read stays, and keeps no node from starting. */
    SortedMap<String, Activity> all() {
        SortedMap<String, Activity> all = new TreeMap<>();
        List<String> names = Stream.ofNullable(directory.toFile().list()).flatMap(Stream::of)
                .filter(name -> name.endsWith(JSON)).toList();
        for (String name : names) {
            try {
                all.put(name.substring(0, name.length() - JSON.length()), new RecordJson().read(Activity.class,
                        Files.readAllBytes(directory.resolve(name)), RecordJson.Reading.TOLERANT));
            } catch (IOException | RecordJson.Problem e) {
                LoggerFactory.getLogger(UnrecordedActivity.class).warn("{} cannot be put into the audit log: {}",
                        directory.resolve(name), e.toString());
            }
        }
        return all;
    }
}
