package io.althing.serving.onnx;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.althing.serving.runtime.Categories;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** What can be said of a model's file before ONNX Runtime opens it. Reads the file once, keeping nothing of its size. */
public final class OnnxFile {
    /** Deeper than what ONNX Runtime reads. */
    private static final int DEEPEST = 128;
    private static final int HEAD = 512;
    private static final String EXPORT = "; export the model to ONNX (skl2onnx, onnxmltools, torch.onnx.export, tf2onnx)";

    /** How files of other kinds begin. */
    private record Mark(int offset, String bytes, String what) {}

    private static final List<Mark> MARKS = List.of(
            new Mark(0, "version https://git-lfs", "is a pointer of Git LFS, not the model; run `git lfs pull` first"),
            new Mark(0, "<", "is a web page or XML, not a model; download the model again"),
            new Mark(0, "\u0080", "is a Python pickle" + EXPORT),
            new Mark(0, "PK\u0003\u0004", "is a ZIP archive, as torch.save and Keras write them" + EXPORT),
            new Mark(0, "\u0089HDF", "is an HDF5 file, as Keras writes them" + EXPORT),
            new Mark(0, "\u001f\u008b", "is compressed; unpack it"),
            new Mark(0, "GGUF", "is a GGUF file; serve it by an upstream"),
            new Mark(4, "TFL3", "is a TensorFlow Lite file" + EXPORT),
            new Mark(4, "ORTM", "is in ONNX Runtime's own format; register the .onnx file it was made from"),
            new Mark(8, "{\"", "is a safetensors file, which has weights but no model" + EXPORT));

    /** The messages of ONNX in which a place of weights can be, and which of their fields hold which of them. */
    private enum Message {
        MODEL, TRAINING, GRAPH, FUNCTION, NODE, ATTRIBUTE, SPARSE, TENSOR, PLACE;

        private static final Map<Message, Map<Integer, Message>> PARTS = Map.of(
                MODEL, Map.of(7, GRAPH, 20, TRAINING, 25, FUNCTION),
                TRAINING, Map.of(1, GRAPH, 2, GRAPH),
                GRAPH, Map.of(1, NODE, 5, TENSOR, 15, SPARSE),
                FUNCTION, Map.of(7, NODE, 11, ATTRIBUTE),
                NODE, Map.of(5, ATTRIBUTE),
                ATTRIBUTE, Map.of(5, TENSOR, 6, GRAPH, 10, TENSOR, 11, GRAPH, 22, SPARSE, 23, SPARSE),
                SPARSE, Map.of(1, TENSOR, 2, TENSOR),
                TENSOR, Map.of(13, PLACE),
                PLACE, Map.of());

        Optional<Message> part(int field) {
            return Optional.ofNullable(PARTS.getOrDefault(this, Map.of()).get(field));
        }
    }

    /** What is looked for in a file. */
    private record Found(SortedSet<String> places, Categories categories) {
        Found() {
            this(new TreeSet<>(), new Categories(new ArrayList<>(), new ArrayList<>()));
        }
    }

    private OnnxFile() {}

    /**
     * Why a file cannot be opened: it is something else, or it keeps weights in a file that is not beside it. ONNX Runtime would
     * read any file of this machine that a model names.
     *
     * @return a clause with the remedy; empty if nothing speaks against the file
     */
    static Optional<String> fault(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return Optional.of("its file '" + file.getFileName() + "' is not there or not readable");
        }
        Optional<String> other = otherKind(file);
        if (other.isPresent()) {
            return other.map(what -> "its file '" + file.getFileName() + "' " + what);
        }
        Path directory = file.toAbsolutePath().normalize().resolveSibling("");
        for (String place : weightFiles(file)) {
            Path weights = directory.resolve(place).normalize();
            if (place.isEmpty() || !weights.startsWith(directory) || !Files.isRegularFile(weights)) {
                return Optional.of("its file '" + file.getFileName() + "' keeps weights in '" + place
                        + "', which is not one of the version's files; register both files, under the names they were exported"
                        + " with, or export the model as a single file");
            }
        }
        return Optional.empty();
    }

    private static Optional<String> otherKind(Path file) throws IOException {
        byte[] head;
        try (InputStream in = Files.newInputStream(file)) {
            head = in.readNBytes(HEAD);
        }
        if (head.length == 0) {
            return Optional.of("is empty; export the model again");
        }
        String start = new String(head, StandardCharsets.ISO_8859_1);
        return MARKS.stream().filter(mark -> start.startsWith(mark.bytes(), mark.offset())).map(Mark::what).findFirst()
                .or(() -> start.chars().allMatch(c -> (c >= ' ' && c < 0x7f) || Character.isWhitespace(c))
                        ? Optional.of("is text, not a model" + EXPORT)
                        : Optional.empty());
    }

    /** The files in which a model keeps weights outside its own, as it names them; empty if the file is not ONNX. */
    public static SortedSet<String> weightFiles(Path file) throws IOException {
        return read(file).places();
    }

    /** Categories that its encoders know; none if the file is not ONNX. */
    static Categories categories(Path file) throws IOException {
        return read(file).categories();
    }

    private static Found read(Path file) throws IOException {
        var found = new Found();
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), 1 << 16)) {
            read(CodedInputStream.newInstance(in), Message.MODEL, 0, found);
        } catch (com.google.protobuf.InvalidProtocolBufferException e) {
            return new Found();
        }
        return found;
    }

    private static void read(CodedInputStream in, Message message, int depth, Found found) throws IOException {
        String key = "";
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            Optional<Message> part = message.part(field);
            if (message == Message.ATTRIBUTE && field == 9 && key.equals("cats_strings")) {
                found.categories().texts().add(in.readString());
                key = "";
            } else if (message == Message.ATTRIBUTE && field == 8 && key.equals("cats_int64s")) {
                boolean packed = WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
                found.categories().numbers().add((packed ? in.readBytes().newCodedInput() : in).readInt64());
                key = "";
            } else if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED || depth == DEEPEST) {
                in.skipField(tag);
            } else if (part.isPresent()) {
                int outer = in.pushLimit(in.readRawVarint32());
                read(in, part.get(), depth + 1, found);
                in.popLimit(outer);
            } else if ((message == Message.PLACE || message == Message.ATTRIBUTE) && field == 1) {
                key = in.readString();
            } else if (message == Message.PLACE && field == 2) {
                value = in.readString();
            } else {
                in.skipField(tag);
            }
        }
        if (message == Message.PLACE && key.equals("location")) {
            found.places().add(value);
        }
    }
}
