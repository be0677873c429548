package io.althing.node.process;

import io.althing.codec.Codecs;
import io.althing.files.DurableFiles;
import io.althing.files.EditedText;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.FeatureLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which format the files of a data directory have, by its file {@code format}: a line {@code format NUMBER}, then the build that wrote it, for people.
 * A directory without one has the first format. A build that changes stored files so that its predecessor would misread or refuse them raises the
 * number; it goes on reading every format from the first on.
 *
 * @param found what the directory has
 * @param known the newest that this build knows
 */
public record DataFormat(Path data, int found, int known) {
    /** The newest format of a node's directory: the number of the rules, so that no build of older rules opens it after a hand-over has begun. */
    public static final int NODE = FeatureLevel.ofBuild();
    /** The newest format of an agent's directory: journal, fences, analyses. */
    public static final int AGENT = 2;

    private static final int UNMARKED = 0;
    private static final String FILE = "format";
    private static final Pattern MARK = Pattern
            .compile("format ([1-9][0-9]{0,8}) *(?:\\R(?:written by (.+))?(?s:.*))?");

    /**
     * Reads the mark and nothing else; writes nothing.
     *
     * @throws OtherBuildException if only another build can read the directory
     */
    public static DataFormat of(Path data, int known) throws IOException, OtherBuildException {
        Path file = data.resolve(FILE);
        if (!Files.exists(file)) {
            return new DataFormat(data, UNMARKED, known);
        }
        Matcher mark = MARK.matcher(EditedText.lenient(Files.readAllBytes(file)));
        if (!mark.matches()) {
            throw new OtherBuildException(file + " does not say which format the data have; nothing was changed."
                    + " Start the build that wrote them. If the file was changed by hand, write the line 'format "
                    + known + "' for data of " + build());
        }
        int found = Integer.parseInt(mark.group(1));
        if (found > known) {
            String writer = mark.group(2) == null ? "a newer build" : mark.group(2);
            throw new OtherBuildException("the data in " + data + " have format " + found + ", written by " + writer
                    + "; this build, " + build() + ", knows formats up to " + known + ". Nothing was changed."
                    + " Start " + writer + ", or a newer build, on the same data");
        }
        return new DataFormat(data, found, known);
    }

    /**
     * A node's directory without a mark may be older than the first format.
     *
     * @throws OtherBuildException if it is; nothing was changed
     */
    public void requireState(Codecs codecs) throws IOException, OtherBuildException {
        Optional<String> earlier = found == UNMARKED ? JraftStore.earlier(data, codecs) : Optional.empty();
        if (earlier.isPresent()) {
            throw new OtherBuildException("the data in " + data
                    + " were written by a build from before the first format that "
                    + Build.NAME + " reads (" + earlier.get()
                    + "). Nothing was changed: the build that wrote them goes on with"
                    + " them. There is no way to take them over; start this build on an empty data directory, as a new"
                    + " cluster, and register the models there again");
        }
    }

    /** Whether the directory said so when it was read. */
    public boolean isMarked() {
        return found == known;
    }

    /** From here on the directory says that it has this build's format. */
    public void mark() throws IOException {
        if (!isMarked()) {
            DurableFiles.replace(data.resolve(FILE), String.join("\n",
                    List.of("format " + known, "written by " + build(), "")).getBytes(StandardCharsets.UTF_8));
        }
    }

    private static String build() {
        return Build.NAME + " (rules " + FeatureLevel.ofBuild() + ")";
    }
}
