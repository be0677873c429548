package io.althing.serving.onnx;

import ai.onnxruntime.OrtException;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.MissingValues;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What ONNX Runtime complains of, in one clause for people: without places in its source or on this machine, and with the remedy. */
final class OnnxReason {
    private static final Pattern CODE = Pattern.compile("^Error code - \\w+ - message: ");
    private static final Pattern FILE = Pattern.compile("^Load model from .*? failed:");
    /** A line of its source, and the function there with all its parameters. */
    private static final Pattern SOURCE = Pattern
            .compile("/?onnxruntime(_src)?/\\S+:\\d+ (?:.*?\\)(?: const)? (?=[A-Z'\"])|\\S+ )?");

    private static final Pattern LOCALE = Pattern.compile("Failed to construct locale with name: ?([\\w.@-]+)");

    private static final Pattern NO_MEMORY = Pattern.compile("bad_alloc|bad allocation|Failed to allocate memory");

    private record Known(Pattern said, String words) {}

    private static final List<Known> KNOWN = List.of(
            new Known(Pattern.compile("Unsupported model IR version: (\\d+), max supported IR version: (\\d+)"),
                    "it is written in version $1 of ONNX's file format, and the gateway reads up to $2; set"
                            + " `model.ir_version = $2` in Python and save it again"),
            new Known(Pattern.compile("Opset (\\d+) is under development.*till opset (\\d+)\\."),
                    "it uses ONNX's operators of version $1, and the gateway knows them up to $2; export it with"
                            + " target_opset=$2 (skl2onnx, onnxmltools) or opset_version=$2 (PyTorch)"),
            new Known(Pattern.compile("([\\w.:]+)\\(-?\\d+\\) is not a registered function/op"),
                    "it uses operator $1, which is not part of ONNX; export it without, or serve it by an upstream"),
            new Known(Pattern.compile("No Op registered for (\\w+) with domain_version of (\\d+)"),
                    "it uses operator $1, which version $2 of ONNX's operators does not have; export it with another"
                            + " version"),
            new Known(Pattern.compile("ZipMap input shape should be 1D or 2D"),
                    "it answers several questions at once, and ZipMap holds one; export it with options={'zipmap': False}"),
            new Known(LOCALE,
                    "it needs the locale $1, which the agent's machine does not have; install that (Debian: locale-gen $1)"
                            + " and start the agent again"),
            new Known(Pattern.compile("Type Error: .*tensor\\(double\\).*"),
                    "it has fractions of 64 bits where its operators take 32; export it with inputs of float32, as in"
                            + " to_onnx(model, X[:1].astype('float32')) ($0)"),
            new Known(Pattern.compile("Protobuf parsing failed"),
                    "it is damaged or only a part of a file; export or download it again"));

    private static final List<Known> REFUSALS = List.of(
            new Known(Pattern.compile("Unknown Category and zeros = 0"),
                    "a value is none of the categories that the model was trained with, and the model refuses others"
                            + " (scikit-learn's OneHotEncoder takes them with handle_unknown='ignore')"),
            new Known(
                    Pattern.compile(
                            "out of data bounds, idx=(-?\\d+) must be within the inclusive range \\[-?\\d+,(-?\\d+)]"),
                    "index $1 is outside a table of the model, which ends at $2; send ids and lengths that it was trained with"),
            new Known(Pattern.compile("GatherND node\\..*invalid index found, index = (-?\\d+)"),
                    "index $1 is outside a table of the model; send ids and lengths that it was trained with"),
            new Known(Pattern.compile("GatherElements op: Out of range value in index tensor"),
                    "an index is outside a table of the model; send ids and lengths that it was trained with"),
            // skl2onnx's nearest neighbours (knn…) compute this index themselves, and those with a radius do so wrongly
            new Known(Pattern.compile(
                    "ArrayFeatureExtractor node\\. Name:'(?!knn).*index is out of range: Y\\[\\d+] \\((-?\\d+)\\) must be in \\[0, (\\d+)\\)"),
                    "index $1 is none of the $2 categories or columns that the model was trained with; send those, counted from 0"));

    /** Without a missing value in the request, the model has made the NaN itself. */
    private static final List<Known> REFUSALS_OF_MISSING_VALUES = List.of(new Known(
            Pattern.compile("Binarizer node\\..* is NaN|ArrayFeatureExtractor node\\..*\\(" + Long.MIN_VALUE + "\\)"),
            "an input lacks a value, and this model does not read missing values; send what stood for it in training"));

    private OnnxReason() {}

    /** Why a model refuses what it was asked, if the failure is that. */
    static Optional<String> ofRequest(InferRequest request, OrtException e) {
        return MissingValues.of(request).flatMap(missing -> explained(REFUSALS_OF_MISSING_VALUES, said(e)))
                .or(() -> explained(REFUSALS, said(e)));
    }

    /** The locale that a model needs and this machine lacks, if the failure is that. */
    static Optional<String> missingLocale(OrtException e) {
        return LOCALE.matcher(said(e)).results().findFirst().map(found -> found.group(1));
    }

    /** Whether it failed for lack of memory, at bottom. */
    static boolean noMemory(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof OutOfMemoryError
                        || (cause instanceof OrtException own && NO_MEMORY.matcher(said(own)).find()));
    }

    private static String said(OrtException e) {
        return String.valueOf(e.getMessage()).replaceAll("\\s+", " ").strip();
    }

    private static Optional<String> explained(List<Known> complaints, String said) {
        for (Known known : complaints) {
            Matcher found = known.said().matcher(said);
            if (found.find()) {
                return Optional.of(known.said().matcher(found.group()).replaceFirst(known.words()));
            }
        }
        return Optional.empty();
    }

    static String of(OrtException e) {
        String said = said(e);
        String plain = SOURCE.matcher(FILE.matcher(CODE.matcher(said).replaceFirst("")).replaceFirst(""))
                .replaceAll("");
        return explained(KNOWN, said).orElse(plain.isEmpty() ? "no reason given" : plain);
    }
}
