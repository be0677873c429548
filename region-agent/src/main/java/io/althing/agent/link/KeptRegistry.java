package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.Rollout;
import io.althing.registry.rules.ModelView;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import io.althing.serving.runtime.Registration;
import java.io.File;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an agent needs to serve after a start without any node: its last view, and the descriptions of the versions in it. Each model has a file, so only
 * what changes is written. Any thread.
 */
public final class KeptRegistry implements AutoCloseable {
    private static final String HEAD = "view.json";
    private static final String MODEL = ".model.json";

    private final Path directory;
    private final KeptFiles files;
    private final Map<ModelName, Kept> models = new HashMap<>();
    private Optional<RegionView> view;
    /** Whether a node has answered since the start. Until then, the view may be that of another cluster. */
    private boolean heard;

    /** A model's file. */
    public record Kept(ModelName model, ModelView view, List<Noted> versions, SortedMap<String, String> tags) {}

    /** A version, and what the catalog adds to it. */
    public record Noted(ModelVersion version, Optional<String> reference, SortedMap<String, String> tags) {}

    /** Reads the directory, if there is one. */
    public KeptRegistry(Path directory, RecordJson json) {
        this.directory = directory;
        this.files = new KeptFiles("registry", json);
        SortedMap<ModelName, ModelView> seen = new TreeMap<>();
        Stream.ofNullable(directory.toFile().listFiles((_, name) -> name.endsWith(MODEL))).flatMap(Stream::of)
                .map(File::toPath).flatMap(file -> files.read(file, Kept.class).stream()).forEach(kept -> {
                    models.put(kept.model(), kept);
                    seen.put(kept.model(), kept.view());
                });
        this.view = files.read(directory.resolve(HEAD), RegionView.class).map(head -> head.with(seen));
    }

    synchronized Registration registration(ModelName model, VersionId version) {
        return noted(model, version).map(own -> new Registration(own.reference(), own.tags(), tags(model)))
                .orElse(Registration.NONE);
    }

    synchronized Map<String, String> tags(ModelName model) {
        Kept kept = models.get(model);
        return kept == null ? Map.of() : Collections.unmodifiableMap(kept.tags());
    }

    synchronized Optional<RegionView> view() {
        return view;
    }

    synchronized Optional<ModelVersion> version(ModelName model, VersionId version) {
        return noted(model, version).map(Noted::version);
    }

    private Optional<Noted> noted(ModelName model, VersionId version) {
        return of(model).versions().stream().filter(own -> own.version().version().equals(version)).findFirst();
    }

    private Kept of(ModelName model) {
        Kept kept = models.get(model);
        return kept == null ? new Kept(model, ModelView.NONE, List.of(), new TreeMap<>()) : kept;
    }

    /** Most views differ from the last in their index and time alone, and are not written. */
    synchronized void keep(RegionView seen) {
        if (heard && view.filter(last -> last.index() >= seen.index()).isPresent()) {
            return;
        }
        // also at first, lest the view that was read be held beside its equal
        Set<ModelName> changed = view.filter(_ -> heard).map(seen::differences).orElseGet(() -> Stream
                .concat(models.keySet().stream(), seen.byModel().keySet().stream()).collect(Collectors.toSet()));
        if (!heard || !changed.isEmpty()) {
            Map<ModelName, ModelView> news = seen.only(changed).byModel();
            changed.forEach(model -> follow(of(model), news.getOrDefault(model, ModelView.NONE)));
            files.keep(directory.resolve(HEAD), RegionView.class, Optional.of(seen.only(Set.of())));
        }
        heard = true;
        view = Optional.of(seen);
    }

    /** A version that is loaded before the view names it, for a trial with recorded requests, is kept. */
    private void follow(Kept kept, ModelView now) {
        Optional<VersionId> coming = now.part().map(RegionView.Part::rollout)
                .filter(rollout -> rollout.state().active()).map(Rollout::version);
        List<Noted> wanted = kept.versions().stream().filter(own -> coming.equals(Optional.of(own.version().version()))
                || now.files().contains(RegisteredFiles.of(own.version()))).toList();
        put(new Kept(kept.model(), now, wanted, wanted.isEmpty() ? new TreeMap<>() : kept.tags()));
    }

    synchronized void keep(ModelVersion version, Optional<String> reference, Map<String, String> tags,
            Map<String, String> ofModel) {
        Kept kept = of(version.model());
        var versions = new TreeMap<VersionId, Noted>();
        kept.versions().forEach(own -> versions.put(own.version().version(), own));
        versions.put(version.version(), new Noted(version, reference, new TreeMap<>(tags)));
        put(new Kept(kept.model(), kept.view(), List.copyOf(versions.values()), new TreeMap<>(ofModel)));
    }

    /** Names may be long, and may differ in letter case alone. */
    private void put(Kept now) {
        Optional<Kept> kept = Optional.of(now)
                .filter(_ -> !now.view().equals(ModelView.NONE) || !now.versions().isEmpty());
        Kept before = kept.isPresent() ? models.put(now.model(), now) : models.remove(now.model());
        if (!kept.equals(Optional.ofNullable(before))) {
            files.keep(directory.resolve(Sha256.of(now.model().value()) + MODEL), Kept.class, kept);
        }
    }

    @Override
    public void close() {
        files.close();
    }
}
