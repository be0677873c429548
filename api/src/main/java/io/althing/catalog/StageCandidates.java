package io.althing.catalog;

import io.althing.registry.CanaryShare;
import io.althing.registry.Index;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.catalog.DeclaredStage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the versions that may have left the stage training, without reading the others.
 *
 * @param ofModel what the keys of one model begin with; empty for all models
 */
record StageCandidates(RegistryState state, String ofModel) {
    private static final int PAGE = 256;

    /** The keys of all versions with one of the stages, and of some others; a key may come twice. */
    Stream<String> keys(Set<Stage> stages) {
        return stages.stream().flatMap(stage -> switch (stage) {
            case CANARY,
                    PRODUCTION ->
                targets().flatMap(target -> Stream
                        .concat(target.stable().stream(), target.canary().map(CanaryShare::version).stream())
                        .map(version -> Table.key(target.model(), version)));
            case STAGED -> declared(Set.of(DeclaredStage.STAGING, DeclaredStage.PRODUCTION));
            case DEPRECATED -> Stream.concat(served(), declared(Set.of(DeclaredStage.ARCHIVED)));
            case ROLLED_BACK -> Stream.concat(served(), quarantined());
            case TRAINING -> TableScan.keys(state, Table.VERSIONS, ofModel, Optional.empty());
        });
    }

    private Stream<ServingTarget> targets() {
        return state.all(Table.TARGETS, ofModel).stream();
    }

    private Stream<String> served() {
        return targets().map(ServingTarget::model).distinct().flatMap(
                model -> Service.of(state, model).versions().stream().map(version -> Table.key(model, version)));
    }

    /** Any version of a segment may have the files of a quarantined one. */
    private Stream<String> quarantined() {
        return Stream.concat(
                Index.Versions.QUARANTINED.rows(state, ofModel, Optional.empty()).map(RegistryState.Row::key),
                TableScan.of(state, Table.SEGMENTS, "").map(segment -> segment.servedBy() + "/")
                        .filter(own -> own.startsWith(ofModel))
                        .flatMap(own -> TableScan.keys(state, Table.VERSIONS, own, Optional.empty())));
    }

    private Stream<String> declared(Set<DeclaredStage> wanted) {
        return Index.STAGES.complete(state)
                ? wanted.stream().flatMap(stage -> Index.declared(state, stage, ofModel))
                : scanned(wanted);
    }

    /** The keys are MODEL/STAGE/NUMBER/VERSION. A page that ends among a model's versions of another stage skips the rest of them. */
    private Stream<String> scanned(Set<DeclaredStage> wanted) {
        Predicate<String> fits = key -> wanted.stream()
                .anyMatch(stage -> key.startsWith(stage.name(), key.indexOf('/') + 1));
        return Stream.iterate(page(Optional.empty()), keys -> !keys.isEmpty(), keys -> {
            String last = keys.getLast();
            return page(Optional
                    .of(fits.test(last) ? last : last.substring(0, last.indexOf('/', last.indexOf('/') + 1)) + "/~"));
        }).flatMap(List::stream).filter(fits)
                .map(key -> key.substring(0, key.indexOf('/')) + key.substring(key.lastIndexOf('/')));
    }

    private List<String> page(Optional<String> after) {
        return state.keys(Table.VERSIONS_BY_STAGE, ofModel, after, PAGE);
    }
}
