package io.althing.registry.rules;

import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.rules.core.PerModel;
import io.althing.registry.rules.gate.Silence;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A region's view as a compacted log of changes: each model stands in it once, at the position of its last change. A reader names the position up to which
 * it has read, and gets the models after that; {@link ViewCopy} is such a reader. A position counts only for the feed that gave it, since another may
 * have missed a change that was undone. For the states of one replica; thread-safe.
 */
public final class ViewFeed {
    /** About half a megabyte. */
    public static final int USUAL_PAGE = 250;

    private final String id;
    private final Region region;
    private final int page;
    private final PerModel<ModelView> models;
    private final NavigableMap<Long, Map.Entry<ModelName, ModelView>> log = new TreeMap<>();
    private final Map<ModelName, Long> positions = new HashMap<>();
    private final Map<ModelName, Rollout> running = new HashMap<>();
    private Optional<RegionView> head = Optional.empty();
    private long last;

    /**
     * @param id of no other feed, also after a restart; without a comma
     * @param page the most models of an answer
     */
    public ViewFeed(String id, Region region, int page) {
        this.id = id;
        this.region = region;
        this.page = page;
        this.models = new PerModel<>((state, model) -> ModelView.of(state, region, model));
    }

    /**
     * The view as of this state or a later one, with only the next models that the reader lacks. Empty if the state does not know when its rows changed.
     *
     * @param cursors of {@link ViewCopy#cursors}; without one of this feed, the reader lacks all models
     */
    public synchronized Optional<RegionView> after(RegistryState state, String cursors) {
        return state.stamped().map(now -> {
            if (models.follow(state, now, this::changed)) {
                head = Optional.of(RegionView.head(state, region, now.index(), List.copyOf(running.values())));
            }
            return after(position(cursors));
        });
    }

    private void changed(ModelName model, ModelView now) {
        Long before = positions.get(model);
        if (before == null && now.equals(ModelView.NONE)) {
            return;
        }
        if (before != null) {
            log.remove(before);
        }
        positions.put(model, ++last);
        log.put(last, Map.entry(model, now));
        now.part().map(RegionView.Part::rollout).filter(Silence::waitsForRegions)
                .ifPresentOrElse(rollout -> running.put(model, rollout), () -> running.remove(model));
    }

    private long position(String cursors) {
        for (String cursor : cursors.split(",", -1)) {
            String own = cursor.strip();
            if (own.startsWith(id + ":") && own.substring(id.length() + 1).matches("\\d{1,18}")) {
                long position = Long.parseLong(own.substring(id.length() + 1));
                return position <= last ? position : 0;
            }
        }
        return 0;
    }

    private RegionView after(long position) {
        SortedMap<ModelName, ModelView> next = new TreeMap<>();
        long reached = position;
        for (var entry : log.tailMap(position, false).entrySet()) {
            if (next.size() == page) {
                break;
            }
            next.put(entry.getValue().getKey(), entry.getValue().getValue());
            reached = entry.getKey();
        }
        return head.orElseThrow().with(next)
                .as(new RegionView.Changes(id, position, reached, reached < last, List.copyOf(next.keySet())));
    }
}
