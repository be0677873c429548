package io.althing.console;

import io.althing.registry.Model;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All models, served or not, by name.
 *
 * @param regions the choices of the filter
 * @param next the address of the next page; a page looks at a bounded number of models, so it may be short and still have one
 */
public record ModelList(PageLayout layout, Search search, List<String> regions, List<Line> lines,
        Optional<String> next) {
    static final List<String> FIELDS = List.of("q", "owner", "region");
    private static final int PAGE = 50;
    private static final int SCAN = 2000;

    public ModelList {
        regions = List.copyOf(regions);
        lines = List.copyOf(lines);
    }

    /** @param served the targets that name a version or may still be served */
    public record Line(Model model, List<ServingTarget> served, Optional<Rollout> latest) {
        public Line {
            served = List.copyOf(served);
        }
    }

    static ModelList of(RegistryState state, Search search, PageLayout layout) {
        List<Line> lines = new ArrayList<>();
        Optional<String> last = search.from();
        for (int scanned = 0; scanned < SCAN; scanned += PAGE) {
            List<RegistryState.Row<Model>> rows = state.range(Table.MODELS, "", last, PAGE);
            for (RegistryState.Row<Model> row : rows) {
                Optional<Line> found = line(state, row.value(), search);
                if (found.isPresent() && lines.size() == PAGE) {
                    return new ModelList(layout, search, regions(state), lines, last.map(search::next));
                }
                found.ifPresent(lines::add);
                last = Optional.of(row.key());
            }
            if (rows.size() < PAGE) {
                return new ModelList(layout, search, regions(state), lines, Optional.empty());
            }
        }
        return new ModelList(layout, search, regions(state), lines, last.map(search::next));
    }

    /** A copy in which each model has its newest request as its latest rollout. Blocks. */
    ModelList with(LatestRequests requests) {
        return new ModelList(layout, search, regions,
                lines.stream().map(line -> new Line(line.model(), line.served(), line.latest().map(requests::after)))
                        .toList(),
                next);
    }

    static List<String> regions(RegistryState state) {
        return state.all(Table.REGIONS, "").stream().map(region -> region.region().value()).toList();
    }

    private static Optional<Line> line(RegistryState state, Model model, Search search) {
        if (!search.finds("q", model.name().value(), model.description()) || !search.finds("owner", model.owner())) {
            return Optional.empty();
        }
        List<ServingTarget> served = state.all(Table.TARGETS, model.name() + "/").stream()
                .filter(target -> target.stable().isPresent() || target.canary().isPresent()
                        || !target.lingering().isEmpty())
                .toList();
        if (search.get("region")
                .filter(region -> served.stream().noneMatch(target -> target.region().value().equals(region)))
                .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Line(model, served, state.get(Table.ACTIVE_ROLLOUTS, model.name().value())
                .or(() -> state.get(Table.LATEST_ROLLOUTS, model.name().value()))
                .flatMap(latest -> state.get(Table.ROLLOUTS, latest.rollout().value()))));
    }
}
