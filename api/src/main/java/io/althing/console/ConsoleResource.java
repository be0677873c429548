package io.althing.console;

import io.althing.answer.Need;
import io.althing.audit.entry.EntryFilter;
import io.althing.audit.entry.EntryRecord;
import io.althing.audit.json.Json;
import io.althing.catalog.Found;
import io.althing.catalog.VersionEntry;
import io.althing.catalog.VersionSearch;
import io.althing.codec.AuditEntryCodec;
import io.althing.console.PageServer.Draft;
import io.althing.console.audit.AuditPage;
import io.althing.console.audit.EntryPage;
import io.althing.console.audit.ServedPage;
import io.althing.console.cluster.ClusterPage;
import io.althing.console.cluster.NodeWatch;
import io.althing.console.layout.AgentReports;
import io.althing.console.layout.LogWalk;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Renames;
import io.althing.console.layout.Search;
import io.althing.console.layout.StoryLine;
import io.althing.console.layout.Total;
import io.althing.console.model.EditPage;
import io.althing.console.model.ModelPage;
import io.althing.console.model.RegisterPage;
import io.althing.console.model.SchemaCheck;
import io.althing.console.model.VersionList;
import io.althing.console.model.VersionsPage;
import io.althing.console.rollout.Figures;
import io.althing.console.rollout.FreezePage;
import io.althing.console.rollout.Labelled;
import io.althing.console.rollout.LateRates;
import io.althing.console.rollout.LatestRequests;
import io.althing.console.rollout.ModelList;
import io.althing.console.rollout.PastRollouts;
import io.althing.console.rollout.PostmortemPage;
import io.althing.console.rollout.RecentRollbacks;
import io.althing.console.rollout.RolloutList;
import io.althing.console.rollout.RolloutPage;
import io.althing.console.rollout.Shares;
import io.althing.history.Happened;
import io.althing.history.History;
import io.althing.history.JoinedSearch;
import io.althing.history.LogEntry;
import io.althing.history.Names;
import io.althing.history.Postmortem;
import io.althing.history.RenamedVersions;
import io.althing.history.RolloutRows;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.page.Words;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Rollout;
import io.althing.registry.Table;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.command.Command;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.Registry;
import io.althing.registry.rules.core.ModelValues;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.search.AuditSearch;
import io.althing.search.StateSubjects;
import io.althing.store.ColdStoreFault;
import io.althing.store.Consistency;
import io.althing.store.StoreStatus;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The pages for people, from this region's own copy of the state. Whoever has no session is sent to sign in; buttons use the API with the
 * session's token.
 */
public final class ConsoleResource implements Resource {
    private static final int MOST_SCHEMA_BYTES = 1 << 20;
    private static final int RECENT = 12;
    private static final int STORY = 200;
    private static final int NEWEST = 50;
    private static final int MANY = 1000;
    private final ApiContext api;
    private final AuditSearch search;
    private final History history;
    private final StateSubjects subjects;
    private final AgentPages agents;
    private final PageServer pages;
    private final LogWalk log;
    private final PolicyPages policies;
    private final LatestRequests requests;
    private final LateRates rates;
    private final RecentRollbacks rollbacks;
    private final NodeWatch nodes;
    private final PastRollouts past = new PastRollouts();
    private final ModelValues<ModelSummary> summaries = ModelSummary.kept(past);
    private final AuditEntryCodec codec = new AuditEntryCodec();

    /**
     * @param search finds what happened
     * @param agents what regions' agents say of themselves
     */
    public ConsoleResource(ApiContext api, AuditSearch search, AgentPages agents) {
        this.api = api;
        this.search = search;
        this.history = new History(api.store(), search, api.clock());
        this.subjects = new StateSubjects(api.store());
        this.agents = agents;
        this.log = new LogWalk(search);
        this.nodes = agents.nodes(this::report).start(agents::at);
        this.pages = new PageServer(api, agents, nodes, new Renames(log));
        this.policies = new PolicyPages(api.store(), log);
        this.requests = new LatestRequests(log, api.store());
        this.rates = new LateRates(history);
        this.rollbacks = new RecentRollbacks(history, api.store(), past);
    }

    private NodeWatch.Report report() {
        return NodeWatch.Report.of(api.store().status(), api.meters(), api.settings().port());
    }

    @Override
    public void bind(Routes routes) {
        pages.page(routes, "/", context -> new Draft<>("overview", "Overview", "overview",
                (state, layout) -> Optional
                        .of(Overview.of(state, api.store().status().leader(), layout, past, summaries)
                                .withCards(state)),
                page -> page.with(page.layout().agents().ofLate(), latest()).with(cluster(page.layout()))
                        .withRollbacks(rollbacks.newest(api.clock().instant()))));
        routes.operation("listNeeds", this::needs);
        pages.page(routes, "/console/rollouts", this::rollouts);
        pages.page(routes, "/console/rollouts/:rollout", context -> {
            RolloutId id = Problems.parse("rollout", context.pathParam("rollout"), RolloutId::new);
            return new Draft<>("rollout", "Rollout", "rollouts", (state, layout) -> RolloutPage.of(state, id, layout),
                    this::told);
        });
        pages.page(routes, "/console/rollouts/:rollout/postmortem", context -> {
            RolloutId id = Problems.parse("rollout", context.pathParam("rollout"), RolloutId::new);
            return new Draft<>("postmortem", "Postmortem", "rollouts",
                    (state, layout) -> RolloutRows.of(state, id).map(rows -> Map.entry(layout, rows)),
                    page -> postmortem(page.getKey(), page.getValue()));
        });
        pages.page(routes, "/console/freeze", context -> new Draft<>("freeze", "Freeze rollouts", "rollouts",
                (state, layout) -> Optional.of(FreezePage.of(state, layout)), UnaryOperator.identity()));
        bindModels(routes);
        policies.bind(routes, pages, agents);
        pages.page(routes, "/console/cluster", context -> new Draft<>("cluster", "Cluster", "cluster",
                (state, layout) -> Optional.of(layout), this::cluster));
        routes.plain(HttpMethod.GET, NodeWatch.PATH, call -> Future.succeededFuture(
                Answer.ok(call.wire().json(report()))));
        pages.page(routes, "/console/audit", this::audit);
        pages.page(routes, "/console/audit/:index", this::entry);
        routes.plain(HttpMethod.GET, "/console/audit/:index/entry", this::entryFile);
        pages.page(routes, ServedPage.PATH, context -> {
            Search wanted = wanted(context, ServedPage.PATH, ServedPage.FIELDS);
            return new Draft<>("served", "What was served", "audit",
                    (state, layout) -> Optional.of(ServedPage.of(state, wanted, layout)),
                    page -> page.filled(history, api.store(), api.clock().instant()));
        });
        pages.bind(routes);
    }

    private void bindModels(Routes routes) {
        pages.page(routes, "/console/models", this::models);
        pages.page(routes, VersionList.PATH, context -> {
            Search wanted = wanted(context, VersionList.PATH, VersionList.FIELDS);
            return new Draft<>("versionList", "Versions", "models",
                    (state, layout) -> Optional
                            .of(VersionList.of(state, wanted, layout, model -> history.names(state, model))),
                    UnaryOperator.identity());
        });
        for (EditPage.Act act : EditPage.Act.values()) {
            pages.page(routes, "/console/models/:model/" + Words.of(act), context -> edit(context, act));
            pages.page(routes, "/console/models/:model/versions/:version/" + Words.of(act),
                    context -> edit(context, act));
        }
        pages.page(routes, "/console/new-model", context -> new Draft<>("newModel", "New model", "models",
                (state, layout) -> Optional.of(layout), UnaryOperator.identity()));
        pages.page(routes, "/console/models/:model", context -> {
            ModelName model = model(context);
            return new Draft<>("model", model.value(), "models", (state, layout) -> ModelPage.of(state, model, layout),
                    this::withHistory);
        });
        pages.page(routes, "/console/models/:model/register", context -> {
            ModelName model = model(context);
            return new Draft<>("register", "New version of " + model, "models",
                    (state, layout) -> RegisterPage.of(state, model, layout), UnaryOperator.identity());
        });
        routes.plain(HttpMethod.POST, "/console/models/:model/register/check", MOST_SCHEMA_BYTES, this::checkSchema);
        routes.plain(HttpMethod.POST, "/console/models/:model/register/try", MOST_SCHEMA_BYTES, this::tryVersion);
        pages.page(routes, "/console/models/:model/versions/:version",
                context -> versions(model(context), List.of(context.pathParam("version"))));
        pages.page(routes, "/console/models/:model/compare", context -> versions(model(context),
                Stream.of("a", "b").map(name -> context.request().getParam(name, "").strip()).toList()));
        pages.page(routes, "/console/compare", this::ticked);
    }

    /** Compares the two versions that are ticked in a list, each as MODEL/VERSION. */
    private Draft<VersionsPage> ticked(RoutingContext context) {
        List<String[]> ticked = context.queryParam("v").reversed().stream().map(key -> key.split("/", 2)).toList();
        if (ticked.size() != 2
                || ticked.stream().anyMatch(key -> key.length < 2 || !key[0].equals(ticked.getFirst()[0]))) {
            throw Problems.invalidField("v", "tick two versions of one model").asException();
        }
        return versions(Problems.parse("v", ticked.getFirst()[0], ModelName::new),
                ticked.stream().map(key -> key[1]).toList());
    }

    /** What the overview, or a model's page, lists as "Needs a person". */
    private Future<Answer> needs(Call call) {
        Optional<ModelName> model = call.query("model", ModelName::new);
        return call.read(_ -> true).compose(read -> call.search(() -> {
            AgentReports reports = agents.reports();
            StoreStatus status = api.store().status();
            PageLayout layout = PageLayout.of("", "", api.region(), call.actor(), status).with(reports, List.of());
            List<Need> needs = read(state -> model.map(name -> layout.needs(state, name)).orElseGet(
                    () -> Overview.of(state, status.leader(), layout, past, summaries).with(reports.ofLate(), List.of())
                            .needs()));
            return call.answer(read,
                    Json.object(Map.of("items", Json.array(needs.stream().map(call.wire()::json).toList()))));
        }));
    }

    private Draft<EditPage> edit(RoutingContext context, EditPage.Act act) {
        var wanted = new EditPage.Wanted(act, model(context), Optional.ofNullable(context.pathParam("version"))
                .map(name -> Problems.parse("version", name, VersionId::new)));
        return new Draft<>("edit",
                act.label() + " " + wanted.model() + wanted.version().map(name -> " " + name).orElse(""), "models",
                (state, layout) -> EditPage.of(state, wanted, layout, api.node(), api.clock().instant()),
                UnaryOperator.identity());
    }

    private Future<Answer> checkSchema(Call call) {
        ModelName model = call.path("model", ModelName::new);
        IoSchema typed = call.body(IoSchema.class);
        return call.search(() -> Answer.ok(call.wire().json(
                api.store().read(new Consistency.Local(), state -> SchemaCheck.of(state, model, typed)).join()
                        .value())));
    }

    /** Refuses what the registration would refuse, before its files are sent. */
    private Future<Answer> tryVersion(Call call) {
        var proposal = new Proposal("console", call.actor(), api.node(), Optional.empty(),
                call.command(Command.RegisterVersion.class, Map.of("model", call.path("model")), Map.of()));
        return call.search(() -> switch (read(state -> Registry.dryRun(state, proposal, api.clock().instant()))) {
            case Outcome.Rejected refused -> throw Problems.of(refused.rejection(), call.actor()).asException();
            case Outcome.Accepted accepted -> Answer.ok(Json.object(Map.of()));
        });
    }

    private static ModelName model(RoutingContext context) {
        return Problems.parse("model", context.pathParam("model"), ModelName::new);
    }

    private Draft<VersionsPage> versions(ModelName model, List<String> names) {
        return new Draft<>("versions", model + " " + String.join(" and ", names), "models",
                (state, layout) -> VersionsPage.of(state, model, names, layout), page -> {
                    try {
                        Found<VersionEntry> newest = newest(model);
                        return page.told(
                                newest.items().stream().map(entry -> entry.version().version().value()).toList(),
                                newest.next().isPresent(), history.names(model), log, api.store());
                    } catch (ColdStoreFault away) {
                        return page.withoutLog(String.valueOf(away.getMessage()));
                    }
                });
    }

    private ClusterPage cluster(PageLayout layout) {
        NodeWatch.Round round = nodes.seen();
        StoreStatus status = api.store().status();
        return read(state -> ClusterPage.of(state, status, round, layout.agents(), layout));
    }

    private RolloutPage told(RolloutPage page) {
        Rollout rollout = page.journey().rollout();
        List<Figures> figures = Figures.of(page.layout().agents().ofLate(), page.journey());
        RolloutRows rows = read(state -> RolloutRows.of(state, rollout.id())).orElseThrow();
        History.Past told;
        Optional<StoryLine.Link> fate;
        try {
            told = history.past(rows);
            fate = page.recall().isPresent()
                    ? Optional.empty()
                    : new Renames(log).fate(rollout.model().value(), rollout.version().value(), false);
        } catch (ColdStoreFault away) {
            return page.with(figures, page.ballots(), List.of(), StoryLine.bare(unread(away)), Optional.empty(),
                    Optional.empty());
        }
        List<LogEntry> story = told.story();
        return page.with(figures, read(state -> RolloutPage.ballots(state, rollout, story)),
                Shares.of(rows, story, api.clock().instant()),
                story.reversed().stream().limit(STORY)
                        .map(entry -> StoryLine.within(StoryLine.words(entry, Set.of(), subjects), entry, subjects))
                        .toList(),
                told.rollback(), fate);
    }

    private PostmortemPage postmortem(PageLayout layout, RolloutRows rows) {
        Postmortem known = history.postmortem(rows);
        return new PostmortemPage(layout, known, read(state -> Labelled.of(state, rows.rollout()).label()),
                known.timeline().stream().map(happened -> StoryLine.within(happened,
                        new LogEntry(happened.auditIndex(),
                                codec.read(api.store().audit().entries(happened.auditIndex(), 1).getFirst())),
                        subjects)).toList());
    }

    private <T> T read(Function<RegistryState, T> query) {
        return api.store().read(new Consistency.Local(), query).join().value();
    }

    private List<StoryLine> latest() {
        try {
            List<EntryRecord> all = newest(RECENT);
            // a client with a bad token would displace the changes within minutes
            List<EntryRecord> changes = all.stream().allMatch(this::isChange)
                    ? all
                    : newest(5 * RECENT).stream().filter(this::isChange).limit(RECENT).toList();
            return (changes.isEmpty() ? all : changes).stream().map(this::line).toList();
        } catch (ColdStoreFault away) {
            return StoryLine.bare(unread(away));
        }
    }

    private List<EntryRecord> newest(int entries) {
        return search
                .find(new AuditSearch.Query(EntryFilter.ALL, AuditSearch.Order.NEWEST_FIRST, Optional.empty(), entries))
                .entries();
    }

    private boolean isChange(EntryRecord entry) {
        return !(LogEntry.of(entry).events().getFirst() instanceof Event.OfNode);
    }

    /** One row, as of the newest entry, in place of a story: the way to an abort does not depend on a cold store. */
    private List<Happened> unread(ColdStoreFault away) {
        return List.of(new Happened(api.store().audit().size() - 1, api.clock().instant(), Optional.empty(), "",
                List.of("The history up to this entry cannot be read: " + away.getMessage())));
    }

    private List<StoryLine> lines(AuditSearch.Page found) {
        return found.entries().stream().map(this::line).toList();
    }

    private StoryLine line(EntryRecord entry) {
        return StoryLine.of(LogEntry.of(entry), entry.fields(subjects),
                subjects);
    }

    /** The page has the emergency rollback, so it does not depend on a cold store. */
    private ModelPage withHistory(ModelPage page) {
        ModelName model = page.model().name();
        try {
            Names names = history.names(model);
            return versions(page.with(names, new Renames(log)), newest(model))
                    .with(history.reports(names, MANY), api.clock().instant())
                    .with(rates.of(page.model(), names, api.clock().instant()));
        } catch (ColdStoreFault away) {
            return versions(page, new Found<>(List.of(), Optional.empty()))
                    .withoutLog(String.valueOf(away.getMessage()));
        }
    }

    private Found<VersionEntry> newest(ModelName model) {
        return read(state -> VersionSearch.of(Optional.of(model)).page(state, Optional.empty(), NEWEST));
    }

    /** The page with these versions and those that may have to be rolled back. */
    private ModelPage versions(ModelPage page, Found<VersionEntry> newest) {
        ModelName model = page.model().name();
        return api.store().read(new Consistency.Local(), state -> page.with(state,
                Stream.concat(newest.items().stream().map(entry -> entry.version().version()), page.recall().versions())
                        .distinct()
                        .flatMap(name -> state.get(Table.VERSIONS, Table.key(model, name)).stream())
                        .sorted(Comparator.comparing(ModelVersion::createdAt).reversed())
                        .map(new RenamedVersions(state, page.past().names())::entry).toList(),
                newest.next().isPresent())).join().value();
    }

    private static Search wanted(RoutingContext context, String path, List<String> fields) {
        return Search.of(path, fields, name -> context.request().getParam(name, ""));
    }

    private Draft<ModelList> models(RoutingContext context) {
        Search wanted = wanted(context, "/console/models", ModelList.FIELDS);
        return new Draft<>("models", "Models", "models",
                (state, layout) -> Optional.of(ModelList.of(state, wanted, layout)), page -> page.with(requests));
    }

    private Draft<RolloutList> rollouts(RoutingContext context) {
        Search wanted = wanted(context, "/console/rollouts", RolloutList.FIELDS);
        return new Draft<>("rollouts", "Rollouts", "rollouts",
                (state, layout) -> Optional.of(RolloutList.of(state, wanted, layout)),
                page -> {
                    Optional<Names> names = wanted.get("model")
                            .map(model -> read(state -> history.names(state, ModelName.of(model))));
                    return page.following(names).filled(JoinedSearch.following(search, former(wanted)),
                            api.store());
                });
    }

    /** What the model or the version that the search names was called before. */
    private List<Names.Former> former(Search wanted) {
        return wanted.get("model").map(model -> history.former(ModelName.of(model), wanted.get("version")))
                .orElse(List.of());
    }

    private Draft<PageLayout> audit(RoutingContext context) {
        Search wanted = wanted(context, "/console/audit", AuditPage.FIELDS);
        AuditSearch.Query query = AuditPage.query(wanted, api.clock().instant());
        return new Draft<>("audit", "Audit log", "audit", (state, layout) -> Optional.of(layout), layout -> {
            List<Names.Former> former = former(wanted);
            AuditSearch.Page found = AuditPage
                    .withApprovals(JoinedSearch.following(search, former), wanted, api.store()).find(query);
            return new AuditPage(layout, wanted, lines(found), found.next().map(wanted::next), former,
                    Optional.of(new Total(api.store().audit().size(), false)).filter(_ -> wanted.wanted().isEmpty()));
        });
    }

    private Draft<PageLayout> entry(RoutingContext context) {
        long index = Problems.parse("index", context.pathParam("index"), Long::parseLong);
        return new Draft<>("entry", "Audit entry " + index, "audit",
                (state, layout) -> Optional.of(layout).filter(any -> index >= 0 && index < api.store().audit().size()),
                layout -> {
                    byte[] bytes = api.store().audit().entries(index, 1).getFirst();
                    return new EntryPage(layout, line(EntryRecord.of(index, bytes)),
                            new String(bytes, StandardCharsets.UTF_8));
                });
    }

    /** The bytes that an entry's receipt proves. */
    private Future<Answer> entryFile(Call call) {
        long index = call.path("index", Long::parseLong);
        if (index < 0 || index >= api.store().audit().size()) {
            throw Problems.missing("audit entry " + index).asException();
        }
        return call.search(
                () -> Answer.bytes("application/octet-stream", api.store().audit().entries(index, 1).getFirst()));
    }

    @Override
    public void close() {
        nodes.close();
    }
}
