package io.althing.cli.artifact;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.audit.EntryBundle;
import io.althing.client.ExitCode;
import io.althing.client.FileErrors;
import io.althing.client.JsonNodes;
import io.althing.client.UserError;
import io.althing.client.WholePath;
import io.althing.codec.RecordJson;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.TensorSpec;
import io.althing.serving.onnx.ModelFile;
import io.althing.serving.runtime.ModelLoadException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A model's file before it is registered: whoever registers it learns at once what every region's agent would say later. */
public final class RegisteredModel {
    private static final int MOST_FILES = 400;
    private static final byte[] POINTER = "version https://git-lfs".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern SECRET = Pattern
            .compile("tokens\\.json|id_(rsa|ecdsa|ed25519)|.*\\.(token|key|pem|p12)");

    private RegisteredModel() {}

    /** The files of its weights, without those that it names outside its directory: its maker could name any file of this machine. */
    public static SortedMap<String, Path> weights(Path file, Consumer<String> warnings) {
        try {
            SortedMap<String, Path> own = new TreeMap<>();
            for (Map.Entry<String, Path> each : ModelFile.weights(file).entrySet()) {
                String name = each.getKey();
                Path weights = each.getValue();
                if (Path.of(name).isAbsolute() || Path.of(name).normalize().startsWith("..")) {
                    warnings.accept("warning: " + file + " names '" + name
                            + "' for its weights, which leads out of its directory; that file is not sent");
                    continue;
                }
                if (Files.isRegularFile(weights) && !belongs(weights.toRealPath(), name, file)) {
                    String named = file + " names '" + name + "' for its weights, which is " + weights.toRealPath();
                    if (isPrivate(weights.toRealPath())) {
                        throw UserError.usage(named + ", a hidden or private file; nothing was sent. If it belongs to"
                                + " the model, copy it beside the model, under no hidden name");
                    }
                    warnings.accept("warning: " + named + ", outside its directory; that file is sent");
                }
                own.put(name, weights);
            }
            return own;
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file, e), e);
        }
    }

    /**
     * Whether the weights lie with the model, or both are links into one cache. Links that came in an archive lead to a model in the archive, so a
     * folder that holds it and any other file of this machine holds the links, too.
     */
    private static boolean belongs(Path weights, String name, Path model) throws IOException {
        Path named = model.toAbsolutePath().resolveSibling("").toRealPath();
        Path real = model.toRealPath();
        Path cache = real;
        while (!weights.startsWith(cache)) {
            cache = cache.resolveSibling("");
        }
        return inSight(weights, named.resolve(model.getFileName())) || inSight(weights, real)
                || (!named.startsWith(cache) && Files.exists(model.resolveSibling(name)));
    }

    private static boolean isPrivate(Path file) throws IOException {
        return file.toString().contains("/.")
                || !Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    }

    /** Exporters name weights after their model, also after a hidden one. */
    private static boolean inSight(Path weights, Path model) {
        Path directory = model.resolveSibling("");
        String path = "/" + directory.relativize(weights);
        return weights.startsWith(directory)
                && (!path.contains("/.") || path.equals("/" + model.getFileName() + ".data"));
    }

    /** A checkout without Git LFS has these in place of its large files. An upstream may still have the real ones. */
    public static void warnOfPointer(Path file, Consumer<String> warnings) {
        try (InputStream in = Files.newInputStream(file)) {
            if (Arrays.equals(in.readNBytes(POINTER.length), POINTER)) {
                warnings.accept("warning: " + file + " is a pointer of Git LFS, not the file itself; run `git lfs pull`"
                        + " and register another version");
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.with(file, e), e);
        }
    }

    /** Refuses files that the version's audit entry cannot name, before they are sent. */
    public static void requireRoom(ArrayNode artifacts) {
        int bytes = artifacts.toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > EntryBundle.MAX_ENTRY_BYTES) {
            throw new UserError(ExitCode.REFUSED, "the names and digests of these " + artifacts.size() + " files take "
                    + bytes + " bytes, and a version's audit entry holds " + EntryBundle.MAX_ENTRY_BYTES
                    + "; leave out what the model's server does not read, or shorten their paths");
        }
    }

    /** The files in a directory and its folders, by their paths in it. Hidden ones, such as {@code .git} and {@code .env}, are left out. */
    public static SortedMap<String, Path> filesIn(Path directory) {
        SortedMap<String, Path> files = new TreeMap<>();
        collect(directory, "", files);
        if (files.isEmpty()) {
            throw UserError.usage(directory + " has no files; name the directory into which the model was saved");
        }
        if (files.size() > MOST_FILES) {
            throw UserError.usage(directory + " has more than " + MOST_FILES
                    + " files, the most that a version may have; leave out what its server does not read");
        }
        return files;
    }

    static void collect(Path folder, String prefix, SortedMap<String, Path> files) {
        try (DirectoryStream<Path> inside = Files.newDirectoryStream(folder, "[!.]*")) {
            for (Path each : inside) {
                if (Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)) {
                    collect(each, prefix + each.getFileName() + "/", files);
                } else if (Files.isSymbolicLink(each)) {
                    throw UserError.usage(each + " is a symbolic link, which may lead to any file of this machine;"
                            + " if it belongs to the model, copy the directory with `cp -rL` and register the copy");
                } else if (isSecret(each)) {
                    throw UserError.usage(each + " looks like a key or a token, and a version's files cannot be taken"
                            + " back; nothing was sent. Name the model's own directory, or, if the file belongs to the"
                            + " model, let everybody read it (chmod a+r)");
                } else {
                    files.put(prefix + each.getFileName(), each);
                }
            }
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, FileErrors.withDirectory(folder, e), e);
        }
    }

    /** The mode alone says little: some libraries save weights for their owner only. */
    private static boolean isSecret(Path file) throws IOException {
        return SECRET.matcher(file.getFileName().toString()).matches()
                && !Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    }

    /**
     * What a version reads and writes.
     *
     * @param registered what was declared, or else what the model says
     * @param served the same with all of the model's tensors, in its order, as far as that is known
     */
    public record Schemas(JsonNode registered, JsonNode served) {}

    /** Refuses a model that does not agree with what was declared. */
    public static Schemas tried(ModelName model, VersionId version, Path file, Optional<JsonNode> declared,
            Optional<Path> examples) {
        try {
            ModelSchema told = declared.map(RegisteredModel::schema).orElse(ModelSchema.UNKNOWN);
            ModelSchema seen = ModelFile.tried(model, version, WholePath.of(file), told, examples);
            JsonNode served = json(
                    new ModelSchema(asTold(seen.withOptionalOf(told).inputs(), told.inputs()),
                            asTold(seen.outputs(), told.outputs())));
            return new Schemas(declared.orElse(served), served);
        } catch (ModelLoadException e) {
            if (examples.isPresent() && e.ofExamples().isPresent()) {
                throw new UserError(ExitCode.USAGE, examples.get() + " does not fit " + file + ": "
                        + e.ofExamples().get(), e);
            }
            throw new UserError(ExitCode.USAGE, "no region's gateway can serve " + file + ": " + e.why()
                    + ". If another server runs it, register it with --untried", e);
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, file + " and its weights cannot be put into one temporary directory ("
                    + e + "); copy them into one directory, and register the copy", e);
        } catch (ModelFile.Untried e) {
            throw new UserError(ExitCode.USAGE, file + " cannot be tried here, for " + e.getMessage()
                    + "; register with --untried and --io-schema", e);
        }
    }

    /** A declared tensor may tell lengths that the model leaves open. */
    private static List<TensorSpec> asTold(List<TensorSpec> seen, List<TensorSpec> told) {
        return seen.stream()
                .map(own -> told.stream().filter(tensor -> tensor.name().equals(own.name())).findFirst().orElse(own))
                .toList();
    }

    private static ModelSchema schema(JsonNode declared) {
        try {
            return ModelSchema.of(read(declared));
        } catch (RecordJson.Problem e) {
            throw new UserError(ExitCode.USAGE, "--io-schema: " + e.getMessage(), e);
        }
    }

    /** What is wrong with a schema that the node will accept. */
    public static Optional<String> warning(JsonNode declared) {
        try {
            return read(declared).mistake().map(mistake -> "warning: --io-schema: " + mistake);
        } catch (RecordJson.Problem refusedByNode) {
            return Optional.empty();
        }
    }

    private static IoSchema read(JsonNode declared) {
        return new RecordJson().read(IoSchema.class, declared.toString().getBytes(StandardCharsets.UTF_8),
                RecordJson.Reading.REQUEST);
    }

    private static JsonNode json(ModelSchema seen) {
        ObjectNode json = JsonNodes.object();
        tensors(json.putArray("inputs"), seen.inputs());
        tensors(json.putArray("outputs"), seen.outputs());
        return json;
    }

    private static void tensors(ArrayNode into, List<TensorSpec> tensors) {
        for (TensorSpec tensor : tensors) {
            ArrayNode shape = into.addObject().put("name", tensor.name()).put("datatype", tensor.datatype())
                    .putArray("shape");
            tensor.shape().forEach(length -> shape.add(length));
        }
    }
}
