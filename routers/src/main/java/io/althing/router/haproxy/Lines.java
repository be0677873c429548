package io.althing.router.haproxy;

import io.althing.registry.CanaryShare;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.router.LoggedRequest;
import io.althing.serving.route.ActualWeights;
import io.althing.serving.route.Bucketing;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * The texts that the agent and the configuration in docs/guides/haproxy.md agree on. Pure.
 *
 * <p>A model's whole split is one value of the map, so that it changes at once: {@code STABLE/CANARY/WEIGHT/SALT/ROLLOUT/INDEX/CHECKSUM}. The checksum
 * tells what an agent wrote from an edit by hand.
 */
final class Lines {
    private static final String NONE = "-";
    private static final int ENTRY_FIELDS = 7;
    private static final int LOG_FIELDS = 10;

    private Lines() {}

    static String backend(ModelName model, VersionId version) {
        return model + "-" + version;
    }

    static String entry(ActualWeights split) {
        String fields = split.stable().map(VersionId::value).orElse(NONE) + "/"
                + split.canary().map(Bucketing.Hash.XXH63::salted)
                        .map(share -> share.version() + "/" + share.live() + "/" + share.salt() + "/" + share.rollout())
                        .orElse("-/0/-/-")
                + "/" + split.index();
        var checksum = new CRC32();
        checksum.update(fields.getBytes(StandardCharsets.UTF_8));
        return fields + "/" + Long.toHexString(checksum.getValue());
    }

    /** Empty unless an agent wrote it. */
    static Optional<ActualWeights> split(ModelName model, String entry) {
        String[] field = entry.split("/", -1);
        try {
            return Optional.of(field).filter(all -> all.length == ENTRY_FIELDS)
                    .map(_ -> new ActualWeights(model, Long.parseLong(field[5]), given(field[0]).map(VersionId::new),
                            given(field[1]).map(version -> new CanaryShare(new RolloutId(field[4]),
                                    new VersionId(version), Integer.parseInt(field[2]),
                                    Bucketing.Hash.XXH63.unsalted(field[3]))),
                            Optional.empty()))
                    .filter(split -> entry(split).equals(entry));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Reads the last fields of a line, which may begin with those of the user's own format.
     *
     * @throws IllegalArgumentException if they are not those of the guide
     */
    static LoggedRequest request(String line) {
        List<String> all = List.of(line.strip().split(" "));
        if (all.size() < LOG_FIELDS) {
            throw new IllegalArgumentException("a line has " + all.size() + " fields, not " + LOG_FIELDS);
        }
        List<String> field = all.subList(all.size() - LOG_FIELDS, all.size());
        return new LoggedRequest(field.get(0), field.get(1), field.get(2), field.get(3), Integer.parseInt(field.get(4)),
                !field.get(5).equals("--"), Math.max(0, Integer.parseInt(field.get(6))), decoded(field.get(7)),
                decoded(field.get(8)), decoded(field.get(9)));
    }

    private static Optional<String> decoded(String text) {
        return given(text).map(base64 -> new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8));
    }

    private static Optional<String> given(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty() && !value.equals(NONE));
    }
}
