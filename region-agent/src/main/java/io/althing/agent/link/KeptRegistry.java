package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import io.althing.serving.runtime.Registration;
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

/** What an agent needs to serve after a start without any node: its last view, and the descriptions of the versions in it. Any thread. */
public final class KeptRegistry implements AutoCloseable {
    private final KeptFile<Kept> file;
    private final Map<Name, ModelVersion> versions = new HashMap<>();
    private final Map<Name, Noted> noted = new HashMap<>();
    private final SortedMap<ModelName, SortedMap<String, String>> modelTags = new TreeMap<>();
    private Optional<RegionView> view;
    /** Whether a node has answered since the start. Until then, the view may be that of another cluster. */
    private boolean heard;

    /** The file's content. */
    public record Kept(RegionView view, List<ModelVersion> versions, Optional<List<Noted>> noted,
            Optional<SortedMap<ModelName, SortedMap<String, String>>> modelTags) {}

    /** What the catalog adds to a version. */
    public record Noted(ModelName model, VersionId version, Optional<String> reference,
            SortedMap<String, String> tags) {}

    private record Name(ModelName model, VersionId version) {}

    /** Reads the file, if there is one. */
    public KeptRegistry(Path file, RecordJson json) {
        this.file = new KeptFile<>(file, Kept.class, json);
        Optional<Kept> kept = this.file.read();
        this.view = kept.map(Kept::view);
        kept.ifPresent(known -> known.versions()
                .forEach(version -> versions.put(new Name(version.model(), version.version()), version)));
        kept.flatMap(Kept::noted)
                .ifPresent(all -> all.forEach(one -> noted.put(new Name(one.model(), one.version()), one)));
        kept.flatMap(Kept::modelTags).ifPresent(all -> modelTags.putAll(all));
    }

    synchronized Registration registration(ModelName model, VersionId version) {
        return Optional.ofNullable(noted.get(new Name(model, version)))
                .map(own -> new Registration(own.reference(), own.tags(), tags(model))).orElse(Registration.NONE);
    }

    synchronized Map<String, String> tags(ModelName model) {
        return Collections.unmodifiableMap(modelTags.getOrDefault(model, Collections.emptySortedMap()));
    }

    synchronized Optional<RegionView> view() {
        return view;
    }

    synchronized Optional<ModelVersion> version(ModelName model, VersionId version) {
        return Optional.ofNullable(versions.get(new Name(model, version)));
    }

    /** Most views differ from the last in their index and time alone, and are not written. */
    synchronized void keep(RegionView seen) {
        if (heard && view.filter(last -> last.index() >= seen.index()).isPresent()) {
            return;
        }
        boolean news = view.filter(last -> served(last).equals(served(seen))).isEmpty();
        heard = true;
        if (news) {
            forgetWhatLeft(seen);
        }
        view = Optional.of(seen);
        if (news) {
            write();
        }
    }

    private static List<Object> served(RegionView view) {
        return List.of(view.targets(), view.rollouts(), view.back(), view.segments(), view.files());
    }

    /** A version that is loaded before any view names it, for a trial with recorded requests, is kept. */
    private void forgetWhatLeft(RegionView seen) {
        Set<RegisteredFiles> wanted = Set.copyOf(seen.files());
        Set<Name> coming = seen.rollouts().stream().map(RegionView.Part::rollout)
                .filter(rollout -> rollout.state().active())
                .map(rollout -> new Name(rollout.model(), rollout.version())).collect(Collectors.toSet());
        versions.entrySet().removeIf(
                kept -> !coming.contains(kept.getKey()) && !wanted.contains(RegisteredFiles.of(kept.getValue())));
        noted.keySet().retainAll(versions.keySet());
        modelTags.keySet().retainAll(versions.keySet().stream().map(Name::model).collect(Collectors.toSet()));
    }

    synchronized void keep(ModelVersion version, Optional<String> reference, Map<String, String> tags,
            Map<String, String> ofModel) {
        var name = new Name(version.model(), version.version());
        var own = new Noted(version.model(), version.version(), reference, new TreeMap<>(tags));
        boolean news = !version.equals(versions.put(name, version));
        news |= !own.equals(noted.put(name, own));
        news |= !ofModel.equals(modelTags.put(version.model(), new TreeMap<>(ofModel)));
        if (news) {
            write();
        }
    }

    private void write() {
        view.ifPresent(last -> file.keep(new Kept(last, List.copyOf(versions.values()),
                Optional.of(List.copyOf(noted.values())), Optional.of(new TreeMap<>(modelTags)))));
    }

    @Override
    public void close() {
        file.close();
    }
}
