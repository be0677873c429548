package io.althing.console.audit;

import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Search;
import io.althing.console.rollout.ModelList;
import io.althing.history.History;
import io.althing.history.Names;
import io.althing.history.Period;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What regions served at an instant, who approved that, and the audit entries that prove it.
 *
 * @param regions the choices of the filter
 * @param at empty until a time is entered
 * @param fault what is wrong with the search; empty if nothing is
 */
public record ServedPage(PageLayout layout, Search search, List<String> regions, Optional<Instant> at, List<Line> lines,
        String fault) {
    public static final String PATH = "/console/served";
    public static final List<String> FIELDS = List.of("at", "region", "model");
    /** With more models, the reader has to name one. */
    private static final int MOST_MODELS = 20;

    public ServedPage {
        regions = List.copyOf(regions);
        lines = List.copyOf(lines);
    }

    /** @param proofs the entries of its approvals, and of the region's report */
    public record Line(ModelName model, Period period, List<Proof> proofs) {}

    public record Proof(String words, long auditIndex) {}

    /** The form alone. */
    public static ServedPage of(RegistryState state, Search search, PageLayout layout) {
        return new ServedPage(layout, search, ModelList.regions(state), Optional.empty(), List.of(), "");
    }

    /** A copy with the answer. Blocks. */
    public ServedPage filled(History history, RegistryStore store, Instant now) {
        try {
            Optional<Instant> asked = search.time("at", now);
            if (asked.filter(now::isBefore).isPresent()) {
                throw Problems.invalidField("at", "that time has yet to come; times are in UTC").asException();
            }
            return new ServedPage(layout, search, regions, asked,
                    asked.stream().flatMap(then -> models(store).stream()
                            .flatMap(model -> lines(history, history.names(model), then))).toList(),
                    "");
        } catch (ProblemException wrong) {
            return new ServedPage(layout, search, regions, Optional.empty(), List.of(), wrong.problem().detail());
        }
    }

    private List<ModelName> models(RegistryStore store) {
        Optional<ModelName> named = search.get("model", ModelName::of);
        List<ModelName> models = store.read(new Consistency.Local(), state -> named.isPresent()
                ? named.filter(model -> state.get(Table.MODELS, model.value()).isPresent()
                        || state.get(Table.LATEST_ROLLOUTS, model.value()).isPresent()).stream().toList()
                : state.keys(Table.MODELS, "", Optional.empty(), MOST_MODELS + 1).stream().map(ModelName::new).toList())
                .join().value();
        if (named.isPresent() && models.isEmpty()) {
            throw Problems.missing("model '" + search.text("model") + "'; give its whole name").asException();
        }
        if (models.size() > MOST_MODELS) {
            throw Problems.invalidField("model", "there are many models; name one").asException();
        }
        return models;
    }

    private Stream<Line> lines(History history, Names names, Instant then) {
        return history.periods(names, then).stream()
                .filter(period -> search.get("region").stream().allMatch(period.region().value()::equals))
                .map(period -> new Line(names.model(), period, Stream.of(
                        period.rollout().stream().flatMap(id -> history.approvals(id).stream())
                                .map(entry -> new Proof("approval by " + entry.who(), entry.auditIndex())),
                        Stream.of(new Proof("order by " + period.requestedBy(), period.auditIndex()))
                                .filter(_ -> period.rollout().isEmpty()),
                        history.report(names, period, then).stream()
                                .map(entry -> new Proof("report of " + period.region(), entry.auditIndex())))
                        .flatMap(each -> each).toList()));
    }
}
