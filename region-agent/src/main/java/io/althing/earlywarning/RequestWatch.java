package io.althing.earlywarning;

import io.althing.canary.CanaryAnalysis;
import io.althing.canary.CountedUnits;
import io.althing.canary.StepStart;
import io.althing.canary.drift.AnswerShift;
import io.althing.canary.drift.ReferenceDrift;
import io.althing.canary.drift.ReferenceProfile;
import io.althing.canary.metric.CanarySettings;
import io.althing.canary.metric.Directions;
import io.althing.canary.metric.HarmDirection;
import io.althing.canary.metric.Limits;
import io.althing.canary.metric.MetricKind;
import io.althing.canary.metric.MetricSettings;
import io.althing.canary.metric.Standing;
import io.althing.canary.metric.Threshold;
import io.althing.codec.RecordJson;
import io.althing.registry.values.Blob;
import io.althing.serving.evidence.Arm;
import io.althing.serving.evidence.LongSet;
import io.althing.serving.oip.AnswerSample;
import io.althing.telemetry.Sighting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * What a rollout's requests look like: whether the canary answers or scores otherwise than stable, whether its requests are more unusual than
 * stable's (a random cut forest), and whether features and scores have moved away from what training showed. Each by bets that may be read
 * after every check. Each unit counts once, until there were some 90,000; its answer counts again if it is drawn anew. The forest learns from the first of stable's requests, about 128 KiB of them, and stays as it is
 * then; so what is remembered is bounded, and {@link #snapshot} holds all of it. Not thread-safe.
 *
 * <p>A sketch of the reference profile named {@code INPUT[3]} is of the fourth number of input INPUT; one named {@code score} of the
 * largest number of the first output.
 */
public final class RequestWatch {
    /** The finding that the versions' scores differ at all, as those of most retrained models do. */
    public static final String SCORE = "score";
    /** The finding that the canary gives some answers far more or less often than stable. */
    public static final String ANSWERS = "answers";
    private static final String ANOMALY = "anomaly";
    private static final int UNIT_BYTES = 16 << 10;
    private static final int LEARNED_BYTES = 128 << 10;
    private static final int LEARNED_PER_CHECK = 128;
    private static final int FORMAT = 1;

    private final CanaryAnalysis arms;
    private final AnswerShift answers = new AnswerShift();
    private final Directions directions = new Directions();
    private final Map<String, ReferenceDrift> drifts = new LinkedHashMap<>();
    private final CountedUnits units = new CountedUnits(UNIT_BYTES);
    private final Optional<ReferenceProfile> profile;
    private final long seed;
    private final List<double[]> learned = new ArrayList<>();
    private Optional<AnomalyWitness> witness = Optional.empty();
    private int features;
    /** The hash of most callers' name for stable's first input; 0 until it is known. The canary may have another first. */
    private long input;
    private long seen;

    /**
     * What is shown of one comparison.
     *
     * @param quantity {@code score}, {@code anomaly} and {@code answers} compare the arms; {@code training: …} a quantity with training
     * @param logEvidence ln of the largest evidence so far; without a difference it ever reaches ln E with probability at most 1/E, which all
     *        comparisons with training share
     * @param distance how far it has moved, as a population stability index; 0 where the arms are compared
     */
    public record Drift(String quantity, double logEvidence, double distance) {}

    /**
     * Begins.
     *
     * @param profile what training showed of the canary, if that is known
     */
    public RequestWatch(Optional<ReferenceProfile> profile, long seed, Instant at) {
        this(profile, seed, new CanaryAnalysis(settings()));
        arms.beginStep(new StepStart(1, 0, at));
    }

    private RequestWatch(Optional<ReferenceProfile> profile, long seed, CanaryAnalysis arms) {
        this.profile = profile;
        this.seed = seed;
        this.arms = arms;
        profile.ifPresent(p -> p.sketches().forEach(sketch -> drifts.put(sketch.name(), new ReferenceDrift(sketch))));
    }

    private static CanarySettings settings() {
        Limits any = new Limits(Threshold.ZERO, Optional.empty(), Optional.empty());
        return CanarySettings.of(
                new MetricSettings(SCORE, new MetricKind.Distribution(BigDecimal.ZERO, BigDecimal.ONE),
                        HarmDirection.INCREASE, any, Standing.ordinary()),
                new MetricSettings(ANOMALY, new MetricKind.Quantile(new BigDecimal("0.9")), HarmDirection.INCREASE, any,
                        Standing.ordinary()));
    }

    /** Takes in what was seen since the last. */
    public void check(List<Sighting> sightings, Instant at) {
        if (units.crowded()) {
            units.clear();
        }
        input = usualInput(sightings).map(LongSet::hash).orElse(input);
        List<double[]> learn = new ArrayList<>();
        List<AnswerShift.Answer> given = new ArrayList<>();
        boolean embeddings = directions.begun() || sightings.stream().filter(each -> each.arm() == Arm.STABLE)
                .flatMap(each -> each.sight().answer().stream())
                .anyMatch(answer -> answer.kind() == AnswerSample.Kind.EMBEDDING);
        for (Sighting sighting : sightings) {
            long unit = LongSet.hash(sighting.unit());
            boolean first = !units.contains(unit);
            if (first) {
                units.add(unit);
                seen++;
                compare(sighting).ifPresent(learn::add);
            }
            if (first || sighting.drawnAnew()) {
                (embeddings ? direction(sighting) : prediction(sighting)).ifPresent(
                        prediction -> given.add(new AnswerShift.Answer(sighting.arm(), sighting.unit(), prediction)));
            }
        }
        arms.closeCheck(at);
        answers.check(given);
        learn(learn);
        drifts.values().forEach(ReferenceDrift::evidence);
    }

    /** Of a batch, that of its first row. */
    private static Optional<String> prediction(Sighting sighting) {
        return sighting.prediction().or(() -> sighting.sight().answer().flatMap(AnswerSample::prediction));
    }

    private Optional<String> direction(Sighting sighting) {
        return sighting.sight().answer().flatMap(answer -> directions.of(sighting.arm(), answer.vector()))
                .map(direction -> Integer.toString(direction.ordinal()));
    }

    private static Optional<String> usualInput(List<Sighting> sightings) {
        return sightings.stream().filter(seen -> seen.arm() == Arm.STABLE && seen.sight().features().length > 0)
                .collect(Collectors.groupingBy(seen -> seen.sight().sentAs(), TreeMap::new, Collectors.counting()))
                .entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
    }

    private void learn(List<double[]> rows) {
        int room = Math.max(2 * LEARNED_PER_CHECK, LEARNED_BYTES / (Float.BYTES * Math.max(1, features)))
                - learned.size();
        List<double[]> some = rows.subList(0, Math.min(rows.size(), Math.min(room, LEARNED_PER_CHECK)));
        learned.addAll(some);
        witness.ifPresent(forest -> {
            some.forEach(forest::stable);
            forest.closeCheck();
        });
    }

    /** Compares one request; gives back its features if they are stable's and to be learned. */
    private Optional<double[]> compare(Sighting sighting) {
        double[] row = sighting.sight().features().clone();
        if (row.length == 0) {
            return Optional.empty();
        }
        if (witness.isEmpty()) {
            features = row.length;
            witness = Optional.of(new AnomalyWitness(features, seed));
        }
        OptionalDouble score = sighting.sight().score();
        score.ifPresent(s -> arms.record(sighting.arm(), SCORE, s));
        boolean fits = LongSet.hash(sighting.sight().sentAs()) == input && row.length == features
                && Arrays.stream(row).allMatch(value -> Float.isFinite((float) value));
        if (fits && witness.get().ready()) {
            arms.record(sighting.arm(), ANOMALY, witness.get().score(row));
        }
        if (sighting.arm() == Arm.CANARY) {
            score.ifPresent(s -> drift(SCORE, s));
            drift(sighting.sight().input(), row);
            if (!sighting.sight().sentAs().equals(sighting.sight().input())) {
                drift(sighting.sight().sentAs(), row);
            }
        }
        return fits && sighting.arm() == Arm.STABLE ? Optional.of(row) : Optional.empty();
    }

    private void drift(String name, double[] row) {
        for (int i = 0; i < row.length; i++) {
            drift(name + "[" + i + "]", row[i]);
        }
    }

    private void drift(String quantity, double value) {
        ReferenceDrift drift = drifts.get(quantity);
        if (drift != null && Double.isNaN(value)) {
            drift.missed(1);
        } else if (drift != null) {
            drift.observe(value);
        }
    }

    /** The whole state. Restoring it and going on gives the same findings as never having stopped. */
    public byte[] snapshot(RecordJson json) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
            out.writeByte(FORMAT);
            out.writeLong(seed);
            write(profile.map(p -> ReferenceBlob.write(json, p).bytes()).orElse(new byte[0]), out);
            write(arms.snapshot(), out);
            units.save(out);
            out.writeLong(seen);
            out.writeInt(features);
            out.writeInt(learned.size());
            for (double[] row : learned) {
                for (double feature : row) {
                    out.writeFloat((float) feature);
                }
            }
            for (ReferenceDrift drift : drifts.values()) {
                drift.save(out);
            }
            answers.save(out);
            out.writeLong(input);
            for (ReferenceDrift drift : drifts.values()) {
                out.writeLong(drift.missing());
            }
            if (directions.begun()) {
                directions.save(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(byte[] part, DataOutputStream out) throws IOException {
        out.writeInt(part.length);
        out.write(part);
    }

    private static byte[] part(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] part = in.readNBytes(Math.max(0, length));
        if (part.length != length) {
            throw new EOFException();
        }
        return part;
    }

    /**
     * Goes on from a snapshot.
     *
     * @throws IllegalArgumentException if the bytes are not one
     */
    public static RequestWatch restore(RecordJson json, byte[] snapshot) {
        try (DataInputStream in = new DataInputStream(
                new InflaterInputStream(new ByteArrayInputStream(snapshot)))) {
            if (in.readByte() != FORMAT) {
                throw new IllegalArgumentException("the snapshot of what requests looked like has an unknown format");
            }
            long seed = in.readLong();
            byte[] profile = part(in);
            RequestWatch watch = new RequestWatch(
                    profile.length == 0 ? Optional.empty() : Optional.of(ReferenceBlob.read(json, Blob.of(profile))),
                    seed, CanaryAnalysis.restore(settings(), part(in)));
            watch.load(in);
            return watch;
        } catch (IOException | RecordJson.Problem e) {
            throw new IllegalArgumentException("the snapshot of what requests looked like is damaged", e);
        }
    }

    private void load(DataInputStream in) throws IOException {
        units.load(in);
        seen = in.readLong();
        features = in.readInt();
        int rows = in.readInt();
        if (features > 0) {
            witness = Optional.of(new AnomalyWitness(features, seed));
        }
        for (int r = 0; r < rows; r++) {
            double[] row = new double[features];
            for (int f = 0; f < features; f++) {
                row[f] = in.readFloat();
            }
            learned.add(row);
        }
        for (int from = 0; from < rows; from += LEARNED_PER_CHECK) {
            List<double[]> some = learned.subList(from, Math.min(rows, from + LEARNED_PER_CHECK));
            witness.ifPresent(forest -> {
                some.forEach(forest::stable);
                forest.closeCheck();
            });
        }
        for (ReferenceDrift drift : drifts.values()) {
            drift.load(in);
        }
        var rest = new DataInputStream(new ByteArrayInputStream(in.readAllBytes()));
        // snapshots of older builds end before one of these parts
        if (rest.available() > 0) {
            answers.load(rest);
        }
        if (rest.available() > 0) {
            input = rest.readLong();
            for (ReferenceDrift drift : drifts.values()) {
                drift.missed(rest.readLong());
            }
        }
        if (rest.available() > 0) {
            directions.load(rest);
        }
    }

    /** Units seen. */
    public long units() {
        return seen;
    }

    /** The comparisons between the arms, then those with training, strongest first, at most this many. */
    public List<Drift> findings(int most) {
        List<Drift> findings = new ArrayList<>();
        for (String metric : List.of(SCORE, ANOMALY)) {
            findings.add(new Drift(metric, arms.evidence().of(metric).peak().rollback().toDouble(), 0));
        }
        findings.add(new Drift(ANSWERS, answers.peak(), 0));
        drifts.values().stream().sorted((a, b) -> b.peak().compareTo(a.peak())).limit(most)
                .forEach(drift -> findings.add(new Drift("training: " + drift.reference().name(),
                        Math.max(0, drift.peak().toDouble() - StrictMath.log(drifts.size())), drift.distance().psi())));
        return findings;
    }
}
