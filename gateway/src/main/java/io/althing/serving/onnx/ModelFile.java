package io.althing.serving.onnx;

import io.althing.files.Trees;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.WantedVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An ONNX file that is about to be registered, looked at and tried as a gateway will. */
public final class ModelFile {
    private static final String ENDING = ".onnx";

    /** This machine cannot try a model, which says nothing of the model. The message is a clause. */
    public static final class Untried extends Exception {
        private static final long serialVersionUID = 1L;

        public Untried(String why, @Nullable Throwable cause) {
            super(why, cause);
        }
    }

    private ModelFile() {}

    /**
     * The files beside a model in which it keeps weights, by the names under which it looks for them. They are to be registered with
     * it, under these names. Where the model is a symbolic link with no such file beside it, the one beside its target counts.
     *
     * @throws IOException if the model cannot be read
     */
    public static SortedMap<String, Path> weights(Path file) throws IOException {
        SortedMap<String, Path> weights = new TreeMap<>();
        for (String place : OnnxFile.weightFiles(file)) {
            Path beside = file.resolveSibling(place);
            Path besideTarget = file.toRealPath().resolveSibling(place);
            weights.put(place, !Files.exists(beside) && Files.exists(besideTarget) ? besideTarget : beside);
        }
        return weights;
    }

    /**
     * Loads a model in a process of its own and asks it something; takes seconds.
     *
     * @param declared what it will be registered to read and write; empty lists where nobody says
     * @param examples what it must answer as the library that trained it, as {@code Examples} describes
     * @return what it reads and writes
     * @throws ModelLoadException if no gateway would serve it
     * @throws IOException if its files lie apart and cannot be put into one temporary directory
     */
    public static ModelSchema tried(ModelName model, VersionId version, Path file, ModelSchema declared,
            Optional<Path> examples) throws ModelLoadException, Untried, IOException {
        SortedMap<String, Path> files = weights(file);
        Optional<String> mistaken = mistakenFor(file.getFileName().toString(), files);
        if (mistaken.isPresent()) {
            throw new ModelLoadException(model, version, "its weights '" + mistaken.get() + "' would be taken for a"
                    + " model; give the model's file, and no other, a name that ends in " + ENDING);
        }
        if (!apart(file, files)) {
            return TrialProcess.apart(new WantedVersion(model, version, file, declared), examples);
        }
        files.put(file.getFileName().toString(), file);
        Path together = Files.createTempDirectory("althing-model-");
        try {
            for (Map.Entry<String, Path> each : files.entrySet()) {
                place(each.getValue().toRealPath(), together.resolve(each.getKey()).normalize());
            }
            return TrialProcess.apart(
                    new WantedVersion(model, version, together.resolve(file.getFileName()), declared), examples);
        } finally {
            Trees.delete(together);
        }
    }

    /** An agent takes the file with ONNX's ending for the model, or else the first by name. */
    private static Optional<String> mistakenFor(String model, SortedMap<String, Path> weights) {
        return weights.keySet().stream().filter(name -> !name.equals(model))
                .filter(name -> name.endsWith(ENDING) || (!model.endsWith(ENDING) && name.compareTo(model) < 0))
                .findFirst();
    }

    /** Whether only symbolic links keep the runtime from finding the weights; a gateway has plain files in one directory. */
    private static boolean apart(Path file, Map<String, Path> weights) throws IOException {
        boolean apart = false;
        for (Map.Entry<String, Path> each : weights.entrySet()) {
            Path name = Path.of(each.getKey()).normalize();
            if (name.isAbsolute() || name.startsWith("..") || !Files.isRegularFile(each.getValue())) {
                return false;
            }
            apart |= !Files.exists(file.resolveSibling(name))
                    || !each.getValue().toRealPath().startsWith(file.toRealPath().resolveSibling(""));
        }
        return apart;
    }

    private static void place(Path file, Path at) throws IOException {
        Files.createDirectories(at.resolveSibling(""));
        try {
            Files.createLink(at, file);
        } catch (IOException | UnsupportedOperationException e) {
            Files.copy(file, at, StandardCopyOption.REPLACE_EXISTING);
        }
    }
}
