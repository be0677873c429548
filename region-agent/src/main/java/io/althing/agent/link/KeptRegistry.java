package io.althing.agent.link;

import io.althing.codec.RecordJson;
import io.althing.registry.ModelName;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegisteredFiles;
import io.althing.registry.VersionId;
import io.althing.registry.rules.RegionView;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What an agent needs to serve after a start without any node: its last view, and the descriptions of the versions in it. Any thread. */
public final class KeptRegistry implements AutoCloseable {
    private final KeptFile<Kept> file;
    private final Map<Name, ModelVersion> versions = new HashMap<>();
    private Optional<RegionView> view;
    /** Whether a node has answered since the start. Until then, the view may be that of another cluster. */
    private boolean heard;

    /** The file's content. */
    public record Kept(RegionView view, List<ModelVersion> versions) {}

    private record Name(ModelName model, VersionId version) {}

    /** Reads the file, if there is one. */
    public KeptRegistry(Path file, RecordJson json) {
        this.file = new KeptFile<>(file, Kept.class, json);
        Optional<Kept> kept = this.file.read();
        this.view = kept.map(Kept::view);
        kept.ifPresent(known -> known.versions()
                .forEach(version -> versions.put(new Name(version.model(), version.version()), version)));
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
    }

    synchronized void keep(ModelVersion version) {
        if (!version.equals(versions.put(new Name(version.model(), version.version()), version))) {
            write();
        }
    }

    private void write() {
        view.ifPresent(last -> file.keep(new Kept(last, List.copyOf(versions.values()))));
    }

    @Override
    public void close() {
        file.close();
    }
}
