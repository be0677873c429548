package io.althing.catalog;

import io.althing.registry.Index;
import io.althing.registry.ModelVersion;
import io.althing.registry.RowSummary;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What a search without an index needs in order to decide whether to read a version.
 *
 * @param sortable the name as {@link #sortable} gives it
 * @param created in milliseconds
 * @param settings the parameters or the tags, by the sketching
 */
record VersionSketch(String model, String name, String sortable, long created, ValueSketch settings,
        ValueSketch metrics) {
    static final RowSummary<ModelVersion, VersionSketch> WITH_VALUES = new RowSummary<>(Table.VERSIONS,
            row -> of(row.model(), row.version(), row.createdAt(), row.lineage().parameters(), row.metrics()),
            VersionSketch::bytes);
    static final RowSummary<VersionDetails, VersionSketch> WITH_TAGS = new RowSummary<>(Table.VERSION_DETAILS,
            row -> of(row.model(), row.version(), row.createdAt(), row.tags(), Map.of()), VersionSketch::bytes);
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    /** Such names repeat among models, and share their memory. */
    private static final int SHORT_NAME = 5;

    private static VersionSketch of(ModelName model, VersionId version, Instant created, Map<String, String> settings,
            Map<String, String> metrics) {
        return new VersionSketch(model.value().intern(), version.value().intern(), sortable(version).intern(),
                Index.millis(created), ValueSketch.of(settings), ValueSketch.of(metrics));
    }

    /** Each number follows its length, so that 9 is before 10. */
    static String sortable(VersionId version) {
        return DIGITS.matcher(version.value()).replaceAll(digits -> (digits.group().length() + 10) + digits.group());
    }

    private int bytes() {
        return 48 + (name.length() <= SHORT_NAME ? 0 : 96 + 2 * sortable.length()) + settings.bytes() + metrics.bytes();
    }
}
