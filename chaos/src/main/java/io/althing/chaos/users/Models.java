package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.oip.InferRequest;
import io.althing.serving.oip.InferenceException;
import io.althing.serving.oip.ModelSchema;
import io.althing.serving.oip.Tensor;
import io.althing.serving.runtime.LoadedModel;
import io.althing.serving.runtime.ModelRuntime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Runs versions that answer by their nature. A question is a text of one or two digits: the last is the right answer, tens say what is special about the
 * user's input.
 */
final class Models implements ModelRuntime {
    /** No version can answer it. */
    static final int UNANSWERABLE = 10;
    /** It takes every version three times as long. */
    static final int LONG = 20;

    static final IoSchema SCHEMA = new IoSchema(List.of(new IoSchema.Tensor("input", "BYTES", List.of(-1L, 1L))),
            List.of(new IoSchema.Tensor("output", "INT64", List.of(-1L, 1L))));

    private static final double SPREAD = 0.35;

    private final LoopTime time;
    private final Dice dice;
    private final Map<VersionId, Nature> natures;
    private final BooleanSupplier outage;

    /** @param outage whether what all versions depend on is away */
    Models(LoopTime time, Dice dice, Map<VersionId, Nature> natures, BooleanSupplier outage) {
        this.time = time;
        this.dice = dice;
        this.natures = Map.copyOf(natures);
        this.outage = outage;
    }

    @Override
    public LoadedModel load(ModelName model, VersionId version, Path artifact, ModelSchema declared) {
        Nature nature = natures.getOrDefault(version, Nature.GOOD);
        return new LoadedModel() {
            @Override
            public ModelSchema schema() {
                return ModelSchema.of(SCHEMA);
            }

            @Override
            public List<Tensor> infer(InferRequest request, Duration patience) throws InferenceException {
                return answer(nature, Integer.parseInt(((Tensor.Texts) request.inputs().getFirst()).values()[0]),
                        patience);
            }

            @Override
            public void warm(ModelSchema like, Duration patience) {
                // answers at once
            }

            @Override
            public void close() {
                // holds nothing
            }
        };
    }

    private List<Tensor> answer(Nature nature, int question, Duration patience) throws InferenceException {
        double millis = nature.millis() * StrictMath.exp(SPREAD * dice.normal()) * (question / LONG > 0 ? 3 : 1);
        long nanos = (long) (millis * 1e6);
        if (nanos > patience.toNanos()) {
            time.takes(patience.toNanos());
            throw new InferenceException(InferenceException.Fault.LATE, "no answer in time");
        }
        time.takes(nanos);
        if (outage.getAsBoolean() || question / UNANSWERABLE % 2 == 1 || dice.chance(nature.errors())) {
            throw new InferenceException(InferenceException.Fault.MODEL, "no answer");
        }
        long right = question % 10;
        long answer = dice.chance(nature.wrong()) ? (right + 1) % 10 : right;
        return List.of(new Tensor.Longs("output", new long[]{1, 1},
                new long[]{nature.equals(Nature.CONSTANT) ? 0 : answer}));
    }

    @Override
    public String platform() {
        return "simulated";
    }

    @Override
    public void close() {
        // holds nothing
    }
}
