package io.althing.console.rollout;

import io.althing.audit.entry.EntryField;
import io.althing.audit.entry.EntryFilter;
import io.althing.audit.entry.EntryRecord;
import io.althing.audit.json.Json;
import io.althing.catalog.Period;
import io.althing.codec.AuditEntryCodec;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Search;
import io.althing.console.layout.Total;
import io.althing.history.Names;
import io.althing.http.ProblemException;
import io.althing.http.Problems;
import io.althing.page.People;
import io.althing.page.Words;
import io.althing.registry.ModelDetails;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Rollout.State;
import io.althing.registry.Table;
import io.althing.registry.TableScan;
import io.althing.registry.Vote;
import io.althing.registry.catalog.Model;
import io.althing.registry.command.Event;
import io.althing.registry.rules.catalog.Segments;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.search.AuditSearch;
import io.althing.store.ColdStoreFault;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All rollouts, newest first. The state has them by id, which says nothing of their time, so the audit log gives the order.
 *
 * @param regions the choices of the filter: the present regions, and removed ones that a listed rollout had
 * @param next the address of the next page; a page looks at a bounded number of rollouts, so it may be short and still have one
 * @param fault what is wrong with the search; empty if nothing is
 * @param unread why older rollouts cannot be listed; empty if they can
 * @param withFormer the address of the same search with the rollouts of models that had the name before, if it has left any out
 * @param names of the model that is searched for
 * @param total known only on request, and without conditions
 */
public record RolloutList(PageLayout layout, Search search, List<String> regions, List<Line> rollouts,
        Optional<String> next, String fault, String unread, Optional<String> withFormer, Optional<Names> names,
        Optional<Total> total) {
    public static final List<String> FIELDS = List.of("q", "model", "version", "region", "state", "owner", "since",
            "until",
            "former");
    private static final int PAGE = 50;
    private static final int SCAN = 500;
    private static final String REQUESTED = AuditEntryCodec.eventType(Event.RolloutRequested.class);
    private static final Function<EntryRecord, List<String>> REQUESTS = RolloutList::requested;

    public RolloutList {
        regions = List.copyOf(regions);
        rollouts = List.copyOf(rollouts);
    }

    /**
     * @param quarantine why the version of a rollout that succeeded or was aborted is quarantined by now
     * @param former whether another model has taken the name since
     */
    public record Line(Rollout rollout, String label, Optional<String> title, Optional<String> quarantine,
            boolean former) {}

    /** What one can filter by. A rollback goes through several states, and whoever looks for it should not have to know the last. */
    public enum Standing {
        UNDER_WAY(State.AWAITING_APPROVAL, State.RUNNING, State.PAUSED, State.MONITORING,
                State.ROLLING_BACK), AWAITING_APPROVAL(State.AWAITING_APPROVAL), PAUSED(State.PAUSED), SUCCEEDED(
                        State.SUCCEEDED, State.SUCCEEDED_PARTLY), ROLLED_BACK(State.ROLLING_BACK, State.ROLLED_BACK,
                                State.RECOVERED, State.ESCALATED), ESCALATED(State.ESCALATED), ABORTED(State.ABORTED);

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
        private final Set<State> states;

        Standing(State... states) {
            this.states = Set.of(states);
        }
    }

    /** The choices of the filter by state. */
    public List<String> states() {
        return Stream.of(Standing.values()).map(Words::of).toList();
    }

    /** What to ask the log for. */
    private AuditSearch.Query query() {
        if (search.get("state").filter(state -> !states().contains(state)).isPresent()) {
            throw Problems.invalidField("state", "choose one of " + String.join(", ", states())).asException();
        }
        Period days = search.days();
        EntryFilter all = EntryFilter.ALL.with(EntryField.EVENT, REQUESTED).between(days.since(), days.until());
        EntryFilter requests = search.get("version").map(version -> all.with(EntryField.VERSION, version)).orElse(all);
        return new AuditSearch.Query(
                search.get("model").map(model -> requests.with(EntryField.MODEL, ModelName.of(model).value()))
                        .orElse(requests),
                AuditSearch.Order.NEWEST_FIRST, search.fromIndex(), PAGE + 1);
    }

    /** The form alone. */
    public static RolloutList of(RegistryState state, Search search, PageLayout layout) {
        return new RolloutList(layout, search, ModelList.regions(state), List.of(), Optional.empty(), "", "",
                Optional.empty(), Optional.empty(),
                Optional.of(search).filter(asked -> asked.counted() && asked.wanted().isEmpty())
                        .map(_ -> Total.of(TableScan.keys(state, Table.ROLLOUTS, "", Optional.empty()))));
    }

    /** A copy whose search also knows the model and its versions by these names. */
    public RolloutList following(Optional<Names> known) {
        return new RolloutList(layout, search, regions, rollouts, next, fault, unread, withFormer, known, total);
    }

    /** A copy with the rollouts that the search leads to. Blocks. */
    public RolloutList filled(AuditSearch log, RegistryStore store) {
        AuditSearch.Query query;
        try {
            query = query();
        } catch (ProblemException wrong) {
            return new RolloutList(layout, search, regions, List.of(), Optional.empty(), wrong.problem().detail(), "",
                    Optional.empty(), names, total);
        }
        if (Stream.of(Standing.UNDER_WAY, Standing.AWAITING_APPROVAL, Standing.PAUSED).map(Words::of)
                .anyMatch(search.text("state")::equals)) {
            return with(store.read(new Consistency.Local(), this::unfinished).join().value(), Optional.empty(), "");
        }
        RolloutList list = searched(query, log, store);
        // a page of the search fails as a whole, with the newer entries that it had found
        return list.unread.isEmpty()
                ? list
                : searched(new AuditSearch.Query(query.filter(), query.order(), query.start(), 1), log, store);
    }

    /** The state names all that have not ended, however many were requested since. */
    private List<Line> unfinished(RegistryState state) {
        Period days = search.days();
        return lines(state, Rollout.current(state).filter(rollout -> days.has(rollout.requestedAt())
                && search.get("model").map(ModelName::of).stream().allMatch(rollout.model()::equals))
                .sorted(Comparator.comparing(Rollout::requestedAt).reversed()));
    }

    private RolloutList searched(AuditSearch.Query query, AuditSearch log, RegistryStore store) {
        List<Line> found = new ArrayList<>();
        Optional<Long> start = query.start();
        try {
            for (int scanned = 0; scanned < SCAN; scanned += query.limit()) {
                AuditSearch.Page page = log
                        .find(new AuditSearch.Query(query.filter(), query.order(), start, query.limit()));
                Map<Long, List<Line>> lines = store.read(new Consistency.Local(), state -> page.entries().stream()
                        .collect(Collectors.toMap(EntryRecord::index, entry -> wanted(state, entry)))).join().value();
                for (EntryRecord entry : page.entries()) {
                    List<Line> more = lines.getOrDefault(entry.index(), List.of());
                    if (!more.isEmpty() && found.stream().filter(this::shown).count() >= PAGE) {
                        return with(found, Optional.of(entry.index()), "");
                    }
                    found.addAll(more);
                }
                start = page.next();
                if (start.isEmpty()) {
                    break;
                }
            }
            return with(found, start, "");
        } catch (ColdStoreFault away) {
            return with(found, Optional.empty(), String.valueOf(away.getMessage()));
        }
    }

    private boolean shown(Line line) {
        return !line.former() || search.text("former").equals("true")
                || search.get("model").map(ModelName::of).filter(line.rollout().model()::equals).isEmpty();
    }

    private RolloutList with(List<Line> all, Optional<Long> start, String why) {
        List<Line> found = all.stream().filter(this::shown).toList();
        Stream<String> listed = found.stream().flatMap(line -> line.rollout().scope().stream()).map(Region::value);
        return new RolloutList(layout, search, Stream.concat(regions.stream(), listed).distinct().sorted().toList(),
                found, start.map(search::next), "", why,
                found.size() < all.size() ? Optional.of(search.with("former", "true")) : Optional.empty(), names,
                total);
    }

    private List<Line> wanted(RegistryState state, EntryRecord entry) {
        return lines(state, entry.derived(REQUESTS).stream().flatMap(id -> state.get(Table.ROLLOUTS, id).stream()));
    }

    private List<Line> lines(RegistryState state, Stream<Rollout> rollouts) {
        return rollouts.filter(rollout -> fits(state, rollout))
                .map(rollout -> new Line(rollout, Labelled.of(state, rollout).label(),
                        ModelDetails.titleOf(state, rollout.model()),
                        quarantine(state, rollout),
                        state.get(Table.MODELS, rollout.model().value()).filter(model -> !belongs(rollout, model))
                                .isPresent()))
                .toList();
    }

    /** The search has parsed the entry already, and to read it as a record would cost as much again. */
    private static List<String> requested(EntryRecord entry) {
        return entry.value().stream().flatMap(json -> field(json, "events"))
                .flatMap(events -> events instanceof Json.JArray all ? all.items().stream() : Stream.empty())
                .filter(event -> field(event, "type").anyMatch(Json.string(REQUESTED)::equals))
                .flatMap(event -> field(event, "rollout"))
                .flatMap(id -> id instanceof Json.JString text ? Stream.of(text.value()) : Stream.empty()).toList();
    }

    private static Stream<Json> field(Json json, String name) {
        return json instanceof Json.JObject object ? Stream.ofNullable(object.fields().get(name)) : Stream.empty();
    }

    private boolean fits(RegistryState state, Rollout rollout) {
        return search.finds("q", rollout.model().value(), ModelDetails.titleOf(state, rollout.model()).orElse(""),
                rollout.version().value(), inId(rollout), People.requester(rollout),
                rollout.reason(), rollout.why(),
                causes(state, rollout), search.get("q").flatMap(text -> quarantine(state, rollout)).orElse(""))
                && search.get("version").stream().allMatch(version -> version.equals(rollout.version().value())
                        || names.flatMap(known -> known.present(rollout.version(), rollout.requestedAt()))
                                .filter(now -> now.value().equals(version)).isPresent())
                && search.get("region").stream()
                        .allMatch(region -> rollout.scope().stream().map(Region::value).anyMatch(region::equals))
                && search.get("state").stream().allMatch(words -> Stream.of(Standing.values())
                        .anyMatch(each -> Words.of(each).equals(words) && (each.states.contains(rollout.state())
                                || (each == Standing.ROLLED_BACK
                                        && (quarantine(state, rollout).isPresent() || leftRegion(state, rollout))))))
                && fitsOwner(state, rollout);
    }

    /** Whether the chosen region has left a rollout that went on without it. An abort takes all the others out, at its own revision. */
    private boolean leftRegion(RegistryState state, Rollout rollout) {
        return search.get("region")
                .flatMap(region -> state.get(Table.REGION_ROLLOUTS, Table.key(rollout.id(), region)))
                .filter(part -> part.phase() == RegionRollout.Phase.ROLLED_BACK)
                .filter(part -> rollout.state() != State.ABORTED || part.revision() < rollout.revision()
                        || part.recovery() != RegionRollout.Recovery.NONE)
                .isPresent();
    }

    /** The words of the search that are parts of the id. A short one, such as v2, is in many ids by chance. */
    private String inId(Rollout rollout) {
        return Stream.of(search.words("q")).map(word -> word.toUpperCase(Locale.ROOT))
                .filter(word -> word.length() > 3 && rollout.id().value().contains(word))
                .collect(Collectors.joining(" "));
    }

    static Optional<String> quarantine(RegistryState state, Rollout rollout) {
        return Standing.SUCCEEDED.states.contains(rollout.state()) || rollout.state() == State.ABORTED
                ? state.get(Table.VERSIONS, Table.key(rollout.model(), rollout.version()))
                        .flatMap(version -> Segments.quarantine(state, version))
                : Optional.empty();
    }

    /** Why regions left the rollout; read only where a search can find something in it. */
    private String causes(RegistryState state, Rollout rollout) {
        return search.get("q").isEmpty() || rollout.state() == Rollout.State.SUCCEEDED

                ? ""
                : Stream.concat(
                        state.all(Table.REGION_ROLLOUTS, rollout.id() + "/").stream()
                                .filter(part -> part.phase() == RegionRollout.Phase.ROLLED_BACK)
                                .map(RegionRollout::why),
                        rollout.rollbackVote().stream()
                                .flatMap(vote -> state.all(Table.VOTES, vote + "/").stream())
                                .filter(vote -> vote.choice() == Vote.Choice.ROLLBACK).map(Vote::basis))
                        .collect(Collectors.joining(" "));
    }

    private boolean fitsOwner(RegistryState state, Rollout rollout) {
        return search.get("owner").isEmpty() || state.get(Table.MODELS, rollout.model().value())
                .filter(model -> belongs(rollout, model) && search.finds("owner", model.owner())).isPresent();
    }

    /** A rollout that is older than the model belongs to another one, which had the name before. */
    public static boolean belongs(Rollout rollout, Model model) {
        return !rollout.requestedAt().isBefore(model.createdAt());
    }
}
