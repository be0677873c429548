package io.althing.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.audit.EntryBundle;
import io.althing.codec.RecordJson;
import io.althing.registry.policy.Boundary;
import io.althing.registry.policy.FieldFault;
import io.althing.registry.policy.GlobalPolicy;
import io.althing.registry.policy.MetricNames;
import io.althing.registry.policy.MetricRule;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.policy.Window;
import io.althing.registry.rules.policy.PolicyRules;
import io.althing.registry.values.Blob;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads policy files. A file is either good as a whole or refused with all its faults: first what the YAML reader finds, else
 * what the schema does not allow, else what the fields mean together.
 */
public final class PolicyFile {
    /** An audit entry holds a region's policies whole, beside digests, names and a signature. */
    private static final int MOST_RECORDED = EntryBundle.MAX_ENTRY_BYTES - 1024;
    private static final RecordJson JSON = new RecordJson();

    private PolicyFile() {}

    /** What became of reading a file. */
    public sealed interface Result {
        /**
         * A region's file with every default filled in.
         *
         * @param digest of the policy
         * @param commit the commit that has the file as it is; empty until somebody looked
         */
        record ForRegion(RegionPolicy policy, Sha256 digest, Blob file, EffectivePolicy effective,
                Optional<GitCommit> commit) implements Result {
            /** A copy with the commit in which the file was found, if any. */
            public ForRegion in(Optional<GitCommit> found) {
                return new ForRegion(policy, digest, file, effective, found);
            }
        }

        /** The administrators' file with every default filled in. */
        record ForAll(GlobalPolicy policy, Blob file, EffectivePolicy effective) implements Result {}

        /** A file that asks for a rollout. */
        record ForRollout(RequestedRollout rollout, Blob file) implements Result {}

        /** Not a good policy file; the faults are in the order of their lines, and there is at least one. */
        record Faulty(List<PolicyFault> faults) implements Result {
            public Faulty {
                faults = List.copyOf(faults);
            }

            /** One fault a line. */
            public String text() {
                return String.join("\n", faults.stream().map(PolicyFault::toString).toList());
            }
        }
    }

    /** Reads a file from disk; one that cannot be read is faulty. */
    public static Result read(Path path) {
        return read(path, bytes -> read(path.toString(), bytes));
    }

    /** Reads a file from disk at each call, and parses it if its bytes have changed. For one thread at a time. */
    public static Supplier<Result> following(Path path) {
        var last = new HashMap<ByteBuffer, Result>();
        return () -> read(path, bytes -> {
            ByteBuffer now = ByteBuffer.wrap(bytes);
            last.keySet().retainAll(Set.of(now));
            return last.computeIfAbsent(now, changed -> read(path.toString(), bytes));
        });
    }

    private static Result read(Path path, Function<byte[], Result> parser) {
        String name = path.toString();
        try (InputStream in = Files.newInputStream(path)) {
            return parser.apply(in.readNBytes(YamlDocument.MOST_BYTES + 1));
        } catch (NoSuchFileException e) {
            return faulty(name, "does not exist; check the path");
        } catch (AccessDeniedException e) {
            return faulty(name, "may not be read by this user; change its permissions");
        } catch (IOException e) {
            return faulty(name, Files.isDirectory(path)
                    ? "is a directory; name a file in it"
                    : "cannot be read: " + e.getMessage());
        }
    }

    /**
     * Reads a file's bytes.
     *
     * @param name for messages
     */
    public static Result read(String name, byte[] bytes) {
        List<YamlDocument> documents = YamlDocument.parseAll(name, bytes);
        List<PolicyFault> unread = documents.stream().flatMap(d -> d.faults().stream()).toList();
        if (!unread.isEmpty()) {
            return faulty(unread);
        }
        YamlDocument first = documents.getFirst();
        return switch (Paths.at(first.tree(), "kind").asText()) {
            case "RegionPolicy" -> region(documents, Blob.of(bytes));
            case "GlobalPolicy" -> documents.size() == 1
                    ? global(first, Blob.of(bytes))
                    : faulty(YamlDocument.parse(name, bytes).faults());
            case "Rollout" -> documents.size() == 1
                    ? rollout(first, Blob.of(bytes))
                    : faulty(YamlDocument.parse(name, bytes).faults());
            default -> faulty(List.of(first.faultAt("kind", "must be RegionPolicy, GlobalPolicy or Rollout")));
        };
    }

    /** The first policy is for all models, the others for some. */
    private static Result region(List<YamlDocument> documents, Blob file) {
        var others = new ArrayList<RegionPolicy>();
        var lines = new ArrayList<EffectivePolicy.Line>();
        var faults = new ArrayList<PolicyFault>();
        YamlDocument first = documents.getFirst();
        for (YamlDocument document : documents.subList(1, documents.size())) {
            faults.addAll(misplaced(first, document));
            switch (region(document, List.of(), file)) {
                case Result.ForRegion good -> {
                    String at = "forModels[" + others.size() + "].";
                    others.add(good.policy());
                    if (good.policy().selector().equals(RegionPolicy.Selector.ALL)
                            && !Paths.at(document.tree(), "spec.selector").isMissingNode()) {
                        faults.add(document.faultAt("spec.selector",
                                "must name models or tags; only the first policy of a file is for all"));
                    }
                    good.effective().lines().forEach(line -> lines
                            .add(new EffectivePolicy.Line(at + line.field(), line.value(), line.origin())));
                }
                case Result.Faulty bad -> faults.addAll(bad.faults());
                case Result.ForAll all -> throw new IllegalStateException("a region's policy was read as " + all);
                case Result.ForRollout other ->
                    throw new IllegalStateException("a region's policy was read as " + other);
            }
        }
        Result whole = region(first, others, file);
        if (whole instanceof Result.Faulty bad) {
            faults.addAll(bad.faults());
        }
        if (whole instanceof Result.ForRegion good) {
            PolicyRules.notForAll(good.policy())
                    .ifPresent(fault -> faults.add(first.faultAt(fault.field(), fault.problem())));
            tooLarge(first.file(), good.policy()).ifPresent(faults::add);
            lines.addAll(0, good.effective().lines());
            whole = new Result.ForRegion(good.policy(), good.digest(), file, new EffectivePolicy(lines), good.commit());
        }
        return faults.isEmpty() ? whole : faulty(faults);
    }

    private static Optional<PolicyFault> tooLarge(String name, RegionPolicy policy) {
        return Optional.of(JSON.write(RegionPolicy.class, policy).length).filter(bytes -> bytes > MOST_RECORDED)
                .map(bytes -> new PolicyFault(name, 0, "", "", "is too large for the audit log: with every default its"
                        + " policies take " + bytes + " bytes, and " + MOST_RECORDED
                        + " fit. Let models share a policy,"
                        + " or use fewer windows: one whose timeZone has summer time takes about 1900 bytes"));
    }

    private static List<PolicyFault> misplaced(YamlDocument first, YamlDocument document) {
        var faults = new ArrayList<PolicyFault>();
        for (String same : List.of("kind", "metadata.region")) {
            JsonNode wanted = Paths.at(first.tree(), same);
            if (!Paths.at(document.tree(), same).equals(wanted)) {
                faults.add(document.faultAt(same, "must be " + Paths.show(wanted) + ", as in the file's first policy"));
            }
        }
        if (Paths.at(document.tree(), "spec.selector").isMissingNode()) {
            faults.add(document.faultAt("spec.selector",
                    "is missing; say which models this policy is for, for example {models: [fraud-*]}"));
        }
        if (!Paths.at(document.tree(), "spec.accepts").isMissingNode()) {
            faults.add(document.faultAt("spec.accepts", "belongs in the file's first policy"));
        }
        return faults;
    }

    private static Result region(YamlDocument document, List<RegionPolicy> others, Blob file) {
        return read(document, PolicySchema.region(), Layers::region, (fields, effective) -> {
            RegionPolicy policy = RegionPolicyReader.read(fields, others);
            var faults = new ArrayList<PolicyFault>();
            for (FieldFault fault : PolicyRules.ownFaults(policy)) {
                faults.add(document.faultAt(written(document, fault.field()), fault.problem()));
            }
            faults.addAll(directions(document, policy.analysis().metrics()));
            faults.addAll(ratios(document, policy.analysis().metrics()));
            List<Window> windows = policy.gates().windows();
            for (int i = 0; i < windows.size(); i++) {
                if (!TimeZones.known(windows.get(i).timeZone())) {
                    faults.add(document.faultAt("spec.gates.windows[" + i + "].timeZone",
                            "is no time zone; use a name such as Europe/Dublin or UTC"));
                }
            }
            return faults.isEmpty()
                    ? new Result.ForRegion(policy, policy.digest(), file, effective, Optional.empty())
                    : faulty(faults);
        });
    }

    private static List<PolicyFault> directions(YamlDocument document, List<MetricRule> metrics) {
        var faults = new ArrayList<PolicyFault>();
        for (int i = 0; i < metrics.size(); i++) {
            MetricRule metric = metrics.get(i);
            boolean more = metric.bad() == MetricRule.Bad.INCREASE;
            if (metric.mode() != MetricRule.Mode.DRY_RUN
                    && MetricNames.source(metric) == (more ? MetricNames.Source.LABELS : MetricNames.Source.REQUESTS)) {
                faults.add(document.faultAt("spec.analysis.metrics[" + i + "].bad", "would roll back a version whose "
                        + metric.name() + " is better, and let a worse one pass; write "
                        + (more ? "decrease" : "increase")));
            }
        }
        return faults;
    }

    /** A ratio on the good side of 1 takes a version that is as good as stable for harmful. */
    private static List<PolicyFault> ratios(YamlDocument document, List<MetricRule> metrics) {
        var faults = new ArrayList<PolicyFault>();
        for (int i = 0; i < metrics.size(); i++) {
            MetricRule metric = metrics.get(i);
            boolean more = metric.bad() == MetricRule.Bad.INCREASE;
            if (metric.mode() != MetricRule.Mode.DRY_RUN
                    && metric.rollbackBeyond().orElse(null) instanceof Boundary.Ratio ratio
                    && ratio.value().compareTo(BigDecimal.ONE) == (more ? -1 : 1)) {
                faults.add(document.faultAt("spec.analysis.metrics[" + i + "].rollbackBeyond.ratio",
                        "would roll back a version that is as good as stable; it is the canary's value divided by"
                                + " stable's, so write " + (more ? "1.2 for a fifth more" : "0.8 for a fifth less")));
            }
        }
        return faults;
    }

    /** Where the file says what the policy's field holds: strategies are other ways to write steps. */
    private static String written(YamlDocument document, String field) {
        Iterator<String> names = Paths.at(document.tree(), "spec.strategy").fieldNames();
        String name = names.hasNext() ? names.next() : "canary";
        String keep = "spec.strategy.blueGreen.keep";
        if (field.equals("spec.monitoring.duration") && millis(document, keep) > millis(document, field)) {
            return keep;
        }
        if (name.equals("canary")) {
            return field.replace("spec.strategy.steps", "spec.strategy.canary.steps");
        }
        return field
                .replaceFirst("^spec\\.strategy\\.steps(\\[[0-9]+])?(\\.explore|\\.pause)?", "spec.strategy." + name)
                .replace("abTest.setWeight", "abTest.weight").replace("bandit.setWeight", "bandit.ceiling");
    }

    private static long millis(YamlDocument document, String field) {
        return Durations.millis(Paths.at(document.tree(), field).asText()).orElse(-1);
    }

    /** A file's regions are those of its waves, so a region at fault in another field is missing there. */
    private static String problem(FieldFault fault, GlobalPolicy policy) {
        if (fault.field().equals("spec.waves")) {
            return fault.value() + " " + fault.problem();
        }
        boolean region = Stream
                .concat(policy.rollbackVote().votes().keySet().stream(), policy.rollbackVote().veto().stream())
                .anyMatch(named -> named.value().equals(fault.value()));
        return (region ? "spec.waves has no such region" : fault.problem()) + " (" + fault.value() + ")";
    }

    private static Result global(YamlDocument document, Blob file) {
        return read(document, PolicySchema.global(), Layers::global,
                (fields, effective) -> {
                    GlobalPolicy policy = GlobalPolicyReader.read(fields);
                    List<Region> named = policy.waves().stream().flatMap(List::stream).distinct().toList();
                    List<PolicyFault> faults = PolicyRules.faults(policy, named).stream()
                            .map(fault -> document.faultAt(fault.field(), problem(fault, policy)))
                            .toList();
                    return faults.isEmpty() ? new Result.ForAll(policy, file, effective) : faulty(faults);
                });
    }

    private static Result rollout(YamlDocument document, Blob file) {
        List<PolicyFault> faults = PolicySchema.rollout().faults(document);
        return faults.isEmpty()
                ? new Result.ForRollout(RequestedRollout.read(new Fields(document.tree())), file)
                : faulty(faults);
    }

    private static Result read(YamlDocument document, PolicySchema schema, Function<JsonNode, Layers> layers,
            BiFunction<Fields, EffectivePolicy, Result> meaning) {
        List<PolicyFault> faults = schema.faults(document);
        if (!faults.isEmpty()) {
            return faulty(faults);
        }
        Layers merged = layers.apply(document.tree());
        return meaning.apply(new Fields(merged.merged()), merged.effective());
    }

    private static Result faulty(String name, String problem) {
        return faulty(List.of(new PolicyFault(name, 0, "", "", problem)));
    }

    private static Result faulty(List<PolicyFault> faults) {
        return new Result.Faulty(faults.stream().sorted(Comparator.comparingInt(PolicyFault::line)).toList());
    }
}
