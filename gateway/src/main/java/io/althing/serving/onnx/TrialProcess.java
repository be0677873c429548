package io.althing.serving.onnx;

import ai.onnxruntime.OrtException;
import io.althing.files.JvmFlags;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.runtime.Examples;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.Loading;
import io.althing.serving.runtime.LostRows;
import io.althing.serving.runtime.ModelLoadException;
import io.althing.serving.runtime.VectorizerFaults;
import io.althing.serving.runtime.WantedVersion;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tries a file in a process that ends with the trial, so that a crash of ONNX Runtime is one more reason to refuse it. Unlike a
 * {@link ModelProcess} it has no bounds of memory or of an answer's size: those are each agent's own, and unknown where a version is registered.
 * It reads the declared schema from its standard input, and writes two frames: that it runs, and what came of the trial.
 */
public final class TrialProcess {
    static final int SERVABLE = 0;
    static final int REFUSED = 1;
    static final int NO_RUNTIME = 2;
    static final ModelMessage RUNS = new ModelMessage(3, new byte[0]);
    private static final int NOT_HERE = 4;
    private static final int UNFIT_EXAMPLES = 5;

    /** What a JVM ends with under {@code -XX:+ExitOnOutOfMemoryError}, and after the signal by which Linux frees memory. */
    private static final List<Integer> SHORT_OF_MEMORY = List.of(3, 128 + 9);
    private static final List<String> DESCRIPTORS = List.of("/dev/stdin", "/dev/fd", "/proc/self");

    private TrialProcess() {}

    /** As {@link #here}, in a process of its own. */
    public static ModelSchema apart(WantedVersion wanted, Optional<Path> examples)
            throws ModelLoadException, ModelFile.Untried {
        try {
            var builder = new ProcessBuilder(command(wanted, examples)).redirectError(ProcessBuilder.Redirect.INHERIT);
            JvmFlags.VARIABLES.forEach(builder.environment()::remove);
            Process process = builder.start();
            try {
                try (var in = new DataOutputStream(process.getOutputStream())) {
                    new ModelMessage(0, TensorBytes.of(wanted.declared())).writeTo(in);
                }
                byte[] said = process.getInputStream().readAllBytes();
                return outcome(wanted, said, process.waitFor());
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new ModelFile.Untried("no process can be run for it (" + e + ")", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ModelFile.Untried("the trial was interrupted", e);
        }
    }

    private static List<String> command(WantedVersion wanted, Optional<Path> examples) throws IOException {
        var command = new ArrayList<>(Sandbox.java(Runtime.getRuntime().maxMemory()));
        // the JVM's warnings would go between the frames
        command.add("-XX:+DisplayVMOutputToStderr");
        System.getProperties().stringPropertyNames().stream().filter(TrialProcess::placesLibraries)
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), TrialProcess.class.getName(),
                wanted.model().value(), wanted.version().value(), forAnother(wanted.artifact())));
        if (examples.isPresent()) {
            command.add(forAnother(examples.get()));
        }
        return command;
    }

    /** The name by which another process finds a file: it has descriptors of its own. */
    private static String forAnother(Path file) throws IOException {
        return (DESCRIPTORS.stream().anyMatch(file::startsWith) ? file.toRealPath() : file).toString();
    }

    private static boolean placesLibraries(String property) {
        return property.equals("java.library.path") || property.equals("java.io.tmpdir")
                || property.startsWith("onnxruntime.") || property.startsWith("jna.");
    }

    /** What a process that wrote this and ended so has found. */
    static ModelSchema outcome(WantedVersion wanted, byte[] said, int exit)
            throws ModelLoadException, ModelFile.Untried, IOException {
        var frames = new DataInputStream(new ByteArrayInputStream(said));
        if (next(frames).isEmpty()) {
            throw new ModelFile.Untried("Java does not start a second time (exit code " + exit + ")", null);
        }
        Optional<ModelMessage> result = next(frames);
        if (result.isEmpty() && SHORT_OF_MEMORY.contains(exit)) {
            throw new ModelFile.Untried(
                    "the process that tried it was killed or ran out of memory (exit code " + exit + ")", null);
        }
        ModelMessage last = result.orElseThrow(() -> new ModelLoadException(wanted.model(), wanted.version(),
                "ONNX Runtime crashes on it (the process that tried it ended with exit code " + exit
                        + "); export it without the step that causes this, such as scikit-learn's KNNImputer (a"
                        + " SimpleImputer works), or serve it by an upstream"));
        return switch (last.word()) {
            case SERVABLE -> TensorBytes.schema(last.bytes());
            case REFUSED -> throw new ModelLoadException(wanted.model(), wanted.version(), last.text());
            case UNFIT_EXAMPLES ->
                throw ModelLoadException.unfitExamples(wanted.model(), wanted.version(), last.text(), null);
            case NOT_HERE -> throw new ModelFile.Untried(last.text(), null);
            default -> throw new ModelFile.Untried(
                    "ONNX Runtime is missing or does not load (" + last.text() + ")", null);
        };
    }

    private static Optional<ModelMessage> next(DataInputStream frames) {
        try {
            return Optional.of(ModelMessage.readFrom(frames, frames.available()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Loads a model in this process and asks it as a gateway will; returns what it reads and writes. */
    static ModelSchema here(WantedVersion wanted, Optional<Path> examples) throws ModelLoadException {
        try (var runtime = new OnnxRuntimeModels(Loading.USUAL_DEADLINE, examples);
                LoadedModel loaded = Loading.ready(runtime, wanted, examples, Loading.USUAL_DEADLINE)) {
            if (loaded instanceof LostRows lost) {
                throw new ModelLoadException(wanted.model(), wanted.version(), lost.why());
            }
            if (examples.isPresent()) {
                requireAnswerable(wanted, examples.get(), loaded);
            } else {
                requireTextsRead(wanted);
            }
            requireDeclaredWidths(wanted, loaded.schema(), runtime);
            return loaded.schema();
        }
    }

    /** The trial leaves a width open that came otherwise than declared. The file's own mistake passes, since clients that do not run it register that. */
    private static void requireDeclaredWidths(WantedVersion wanted, ModelSchema seen, OnnxRuntimeModels runtime)
            throws ModelLoadException {
        for (TensorSpec output : openOutputs(seen).toList()) {
            Optional<TensorSpec> given = ModelSchema.named(output.name(), wanted.declared().outputs())
                    .filter(spec -> !widths(spec).contains(-1L));
            if (given.isPresent() && !ModelSchema.named(output.name(), runtime.told(wanted).outputs())
                    .map(TrialProcess::widths).equals(given.map(TrialProcess::widths))) {
                throw new ModelLoadException(wanted.model(), wanted.version(), "its ioSchema declares output "
                        + given.get() + ", and the model answers with another width; give the true one");
            }
        }
    }

    /** A model whose inputs have fixed widths usually has fixed outputs, whatever its file says. */
    private static Stream<TensorSpec> openOutputs(ModelSchema schema) {
        Predicate<TensorSpec> open = tensor -> widths(tensor).contains(-1L);
        return schema.inputs().stream().anyMatch(open) ? Stream.empty() : schema.outputs().stream().filter(open);
    }

    private static List<Long> widths(TensorSpec tensor) {
        return tensor.shape().stream().skip(1).toList();
    }

    /** Agents do not ask this either. Examples that agree would show that misread words are rare. */
    private static void requireTextsRead(WantedVersion wanted) throws ModelLoadException {
        try {
            VectorizerFaults faults = VectorizerFaults.of(wanted.artifact());
            Optional<String> fault = faults.misread()
                    .map(why -> why + ", or show by --examples that its answers are right" + faults.unseen());
            if (fault.isPresent()) {
                throw new ModelLoadException(wanted.model(), wanted.version(), fault.get());
            }
        } catch (IOException e) {
            throw new ModelLoadException(wanted.model(), wanted.version(), "its file cannot be read: " + e, e);
        }
    }

    /** Agents do not ask this: a version that answers some of its users must load again after an upgrade. */
    private static void requireAnswerable(WantedVersion wanted, Path examples, LoadedModel loaded)
            throws ModelLoadException {
        try {
            Optional<String> fault = Examples.failures(examples, loaded.schema());
            if (fault.isPresent()) {
                throw new ModelLoadException(wanted.model(), wanted.version(), fault.get());
            }
        } catch (IOException e) {
            throw ModelLoadException.forNow(wanted.model(), wanted.version(), "its examples cannot be read: " + e, e);
        }
    }

    /** @param arguments the names of model and version, the model's file, and that of its examples if it has some */
    public static void main(String[] arguments) throws IOException {
        var out = new DataOutputStream(System.out);
        System.setOut(System.err);
        var wanted = new WantedVersion(new ModelName(arguments[0]), new VersionId(arguments[1]), Path.of(arguments[2]),
                TensorBytes.schema(ModelMessage.readFrom(new DataInputStream(System.in), Integer.MAX_VALUE).bytes()));
        var _ = ProcessHandle.current().parent()
                .map(command -> command.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
        RUNS.writeTo(out);
        out.flush();
        result(wanted, arguments.length > 3 ? Optional.of(Path.of(arguments[3])) : Optional.empty()).writeTo(out);
        out.flush();
        System.exit(0);
    }

    /** Agents may wait longer than this trial, and their machines may have other locales. */
    static ModelMessage refusal(ModelLoadException e) {
        Optional<String> onlyHere = switch (e.getCause()) {
            case InferenceException late when late.fault() == InferenceException.Fault.LATE ->
                Optional.of(late.getMessage() + "; it may be served where gateway.timeoutSeconds is higher");
            case OrtException refused -> OnnxReason.missingLocale(refused).map(locale -> "it needs the locale " + locale
                    + ", which this machine does not have (Debian: locale-gen " + locale + "); agents need it too");
            case null, default -> Optional.empty();
        };
        return onlyHere.map(why -> ModelMessage.text(NOT_HERE, why))
                .or(() -> e.ofExamples().map(why -> ModelMessage.text(UNFIT_EXAMPLES, why)))
                .orElseGet(() -> ModelMessage.text(REFUSED, e.why()));
    }

    private static Optional<String> openWidth(ModelSchema schema) {
        return openOutputs(schema).findFirst()
                .map(output -> "neither the file nor --io-schema gives the width that output '" + output.name()
                        + "' has, so a later version with another width is not refused; for a new model, give the true one with --io-schema for each version");
    }

    private static ModelMessage result(WantedVersion wanted, Optional<Path> examples) {
        try {
            ModelSchema schema = here(wanted, examples);
            if (examples.isEmpty()) {
                VectorizerFaults.of(wanted.artifact()).caution()
                        .ifPresent(words -> System.err.println("warning: " + words));
            }
            openWidth(schema).ifPresent(words -> System.err.println("warning: " + words));
            return new ModelMessage(SERVABLE, TensorBytes.of(schema));
        } catch (ModelLoadException e) {
            return refusal(e);
        } catch (LinkageError e) {
            return ModelMessage.text(NO_RUNTIME, String.valueOf(e.getCause() == null ? e : e.getCause()));
        } catch (IOException | RuntimeException | Error e) {
            return ModelMessage.text(REFUSED, "its trial failed: " + e);
        }
    }
}
