package io.althing.chaos.bench;

import io.althing.client.UserError;
import io.althing.registry.values.Sha256;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The models and versions that both servers hold. Each has one tag, and each model has an alias on its first version. One is created each second:
 * first the models, then their versions in turns, with those of the last, large model evenly between.
 *
 * @param large how many of the versions the last model has
 */
record Population(int models, int versions, int large) {
    static final String ALIAS = "champion";
    static final String MODEL_TAG = "team";
    static final String VERSION_TAG = "dataset";
    private static final Instant START = Instant.parse("2024-01-01T00:00:00Z");

    /** @param place among all versions, by age */
    record Version(int place, String model, int number, Instant created) {
        String run() {
            return Sha256.of("run " + place).value().substring(0, 32);
        }

        String source() {
            return "s3://models/" + run() + "/model";
        }

        String tag() {
            return "set-" + place % 1000;
        }
    }

    Population {
        if (models < 2 || large < 1 || versions - (long) large < models - 1) {
            throw UserError.usage("--models must be at least 2, --large at least 1, and --versions must leave a version"
                    + " for each model besides the --large ones");
        }
    }

    String name(int model) {
        return "model-" + Integer.toString(1_000_000_000 + model).substring(1);
    }

    String largeModel() {
        return name(models - 1);
    }

    String tag(int model) {
        return "team-" + model % 100;
    }

    Instant created(int model) {
        return START.plusSeconds(model);
    }

    Version version(int place) {
        int ofLarge = (int) ((long) place * large / versions);
        int ofOthers = place - ofLarge;
        return (place + 1L) * large / versions > ofLarge
                ? new Version(place, largeModel(), ofLarge + 1, created(models + place))
                : new Version(place, name(ofOthers % (models - 1)), ofOthers / (models - 1) + 1,
                        created(models + place));
    }

    Stream<Version> allVersions() {
        return IntStream.range(0, versions).mapToObj(this::version);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,d models, %,d versions, one model with %,d", models, versions, large);
    }
}
