package io.althing.artifacts;

import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.artifact.Artifact;
import io.althing.registry.catalog.StoredFile;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * What a node stores, in bytes. Equal files count once in each figure; a file of two models counts for both.
 *
 * @param storedFiles those that belong to no version
 * @param other recorded requests, and artifacts that nothing names
 */
public record Usage(List<OfModel> models, Amount storedFiles, Amount other, Amount total) {
    private static final BigDecimal GIB = BigDecimal.valueOf(1L << 30);

    /** @param monthlyCost in the currency of the node's price, if it has one */
    public record Amount(long bytes, Optional<BigDecimal> monthlyCost) {
        static Amount of(ArtifactStore store, Stream<Sha256> digests, Optional<BigDecimal> price) {
            long bytes = digests.mapToLong(digest -> store.size(digest).orElse(0L)).sum();
            return new Amount(bytes,
                    price.map(each -> each.multiply(BigDecimal.valueOf(bytes)).divide(GIB, 4, RoundingMode.HALF_UP)));
        }
    }

    /** @param versions how many have all their files on this node */
    public record OfModel(ModelName model, long versions, Amount size) {}

    /** Blocks. The price is for one GiB and month. */
    public static Usage of(RegistryState state, ArtifactStore store, Set<Sha256> held, Optional<BigDecimal> price) {
        Set<Sha256> rest = new HashSet<>(held);
        List<OfModel> models = new ArrayList<>();
        KeptVersions.withFiles(state, "").map(ModelVersion::model).distinct()
                .sorted(Comparator.comparing(ModelName::value)).forEach(model -> {
                    Set<Sha256> own = new HashSet<>();
                    var whole = new AtomicLong();
                    KeptVersions.withFiles(state, model + "/").forEach(version -> {
                        version.artifacts().stream().map(Artifact::digest).filter(held::contains).forEach(own::add);
                        whole.addAndGet(KeptVersions.isWhole(version, held::contains) ? 1 : 0);
                    });
                    if (!own.isEmpty()) {
                        own.forEach(rest::remove);
                        models.add(new OfModel(model, whole.get(), Amount.of(store, own.stream(), price)));
                    }
                });
        Amount files = Amount.of(store,
                TableScan.of(state, Table.FILES, "").map(StoredFile::digest).filter(rest::remove), price);
        return new Usage(models, files, Amount.of(store, rest.stream(), price), Amount.of(store, held.stream(), price));
    }
}
