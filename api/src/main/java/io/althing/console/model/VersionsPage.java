package io.althing.console.model;

import io.althing.audit.entry.EntryField;
import io.althing.catalog.Condition;
import io.althing.catalog.Stage;
import io.althing.catalog.VersionEntries;
import io.althing.catalog.VersionEntry;
import io.althing.console.action.Preview;
import io.althing.console.action.RollbackButtons;
import io.althing.console.action.VersionChoice;
import io.althing.console.layout.LogWalk;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Renames;
import io.althing.console.layout.StoryLine;
import io.althing.console.rollout.Labelled;
import io.althing.console.rollout.RolloutList;
import io.althing.history.Happened;
import io.althing.history.JoinedSearch;
import io.althing.history.Names;
import io.althing.history.RenamedVersions;
import io.althing.page.FieldChange;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.VersionDetails;
import io.althing.registry.VersionRef;
import io.althing.registry.artifact.InterfaceChange;
import io.althing.registry.artifact.IoSchema;
import io.althing.registry.artifact.Origin;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.Event;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One version of a model, or two side by side: all that was registered with each, by whom, and how its rollouts ended.
 *
 * @param parent the model's page, for the versions' buttons
 * @param fault why a version that was asked for is missing, or the audit log could not be read; empty if all is there
 */
public record VersionsPage(ModelPage parent, List<Column> columns, Optional<VersionChoice> choice,
        String fault) {
    /** So many of a version's rollouts are shown. */
    public static final int ROLLOUTS = 10;
    private static final String FILES = "Files";

    public VersionsPage {
        columns = List.copyOf(columns);
    }

    public PageLayout layout() {
        return parent.layout();
    }

    public ModelName model() {
        return parent.model().name();
    }

    /** Whether this is one version's own page, and not a comparison whose other version is missing. */
    public boolean own() {
        return columns.size() == 1
                && (fault.isEmpty() || choice.filter(asked -> asked.a().equals(asked.b())).isPresent());
    }

    /**
     * A version.
     *
     * @param madeFrom the first few of each kind
     * @param registered its entry in the audit log; empty if that cannot be read
     * @param renamedFrom its name before each rename, the latest first
     * @param namesake what became of the version that had the name before, since old links lead here
     * @param rollouts the newest first
     */
    public record Column(VersionEntry entry, List<Relative> madeOf, List<Relative> madeFrom,
            Optional<Happened> registered,
            List<VersionRef> renamedFrom, Optional<StoryLine.Link> namesake, List<Labelled> rollouts) {
        public Column {
            madeOf = List.copyOf(madeOf);
            madeFrom = List.copyOf(madeFrom);
            renamedFrom = List.copyOf(renamedFrom);
            rollouts = List.copyOf(rollouts);
        }

        public ModelVersion version() {
            return entry.version();
        }

        /** Its other names, the latest first. */
        public List<VersionRef> formerly() {
            var present = new VersionRef(version().model(), version().version());
            return renamedFrom.stream().distinct().filter(other -> !other.equals(present)).toList();
        }

        /** Its first name, unless it has that now. */
        public Optional<VersionRef> registeredAs() {
            return renamedFrom.reversed().stream().findFirst().filter(formerly()::contains);
        }

        /** Who registered it. */
        public Optional<String> by() {
            return entry.details().flatMap(VersionDetails::registeredBy).or(() -> registered.map(Happened::who));
        }

        /** The stage that a person can give it; empty once rollouts or MLflow's stage Production decide that. */
        public Optional<Stage> settable() {
            return Optional.of(entry.stages().overall() == Stage.STAGED ? Stage.TRAINING : Stage.STAGED)
                    .filter(stage -> entry.details().isPresent() && entry.stages().regions().isEmpty()
                            && entry.quarantine().isEmpty()
                            && !entry.inMlflowProduction());
        }

        public boolean archived() {
            return entry.declaredStage() == DeclaredStage.ARCHIVED;
        }

        /** The address of the version's file of that name. */
        public Optional<String> download(String file) {
            return version().artifacts().stream().filter(artifact -> artifact.name().equals(file)).findFirst()
                    .map(artifact -> "/v1/artifacts/" + artifact.digest());
        }

        public String name() {
            return version().version().value();
        }
    }

    /** Facts of one kind. */
    public record Group(String title, List<Fact> facts) {
        public Group {
            facts = List.copyOf(facts);
        }

        public boolean ofFiles() {
            return title.equals(FILES);
        }
    }

    /** @param values one for each version; empty where it has none */
    public record Fact(String name, List<String> values, boolean numeric) {
        public Fact {
            values = List.copyOf(values);
        }

        public boolean differs() {
            List<BigDecimal> numbers = values.stream().flatMap(value -> Condition.number(value).stream()).toList();
            return (numeric && numbers.size() == values.size() ? new TreeSet<>(numbers) : Set.copyOf(values))
                    .size() > 1;
        }

        /** By how much the second number exceeds the first; empty unless both are numbers, and differ. */
        public String change() {
            List<BigDecimal> numbers = values.stream().filter(MetricColumns.NUMBER.asMatchPredicate())
                    .map(BigDecimal::new).toList();
            if (numbers.size() < 2 || numbers.getFirst().compareTo(numbers.getLast()) == 0) {
                return "";
            }
            BigDecimal by = numbers.getLast().subtract(numbers.getFirst());
            int whole = by.precision() - by.scale();
            boolean plain = Math.abs(whole) <= 20;
            BigDecimal rounded = by.round(new MathContext(plain ? Math.max(6, whole) : 6)).stripTrailingZeros();
            return (by.signum() > 0 ? "+" : "") + (plain ? rounded.toPlainString() : rounded.toString());
        }
    }

    /** @param names of one version or two, as they were typed */
    public static Optional<VersionsPage> of(RegistryState state, ModelName model, List<String> names,
            PageLayout layout) {
        Function<String, Optional<ModelVersion>> find = name -> state.get(Table.VERSIONS, Table.key(model, name));
        String fault = names.stream().filter(name -> find.apply(name).isEmpty()).findFirst()
                .map(name -> name.isEmpty() ? "Name two versions." : model + " has no version " + name + ".")
                .orElse("");
        List<Column> columns = names.stream().flatMap(name -> find.apply(name).stream())
                .map(version -> new Column(new VersionEntries(state).of(version),
                        Relative.madeOf(state, version, Names.none(model)),
                        Relative.madeFrom(state, version, List.of(), true, Names.none(model)), Optional.empty(),
                        List.of(),
                        Optional.empty(), List.of()))
                .toList();
        RollbackButtons recall = RollbackButtons.of(state, model, layout);
        for (Column column : columns) {
            if (!column.entry().stages().regions().isEmpty()) {
                recall = recall.with(new Preview(state, layout.actor()), model, column.version().version());
            }
        }
        return ModelPage.of(state, model, layout, recall).filter(known -> names.size() > 1 || fault.isEmpty())
                .map(known -> new VersionsPage(known, columns,
                        Optional.of(new VersionChoice(model, List.of(), true, names.getFirst(), names.getLast())),
                        fault));
    }

    /**
     * A copy with what the audit log tells. Blocks.
     *
     * @param newest the model's newest versions, and {@code more} whether there are others
     */
    public VersionsPage told(List<String> newest, boolean more, Names names, LogWalk log, RegistryStore store) {
        Optional<VersionChoice> form = choice.flatMap(asked -> asked.a().equals(asked.b()) && fault.isEmpty()
                ? VersionChoice.around(model(), newest, more, asked.b())
                : Optional.of(new VersionChoice(model(), newest, more, asked.a(), asked.b())));
        return new VersionsPage(parent.with(names, new Renames(log)),
                columns.stream().map(column -> told(column, newest, more, names, log, store)).toList(), form, fault);
    }

    private Column told(Column column, List<String> newest, boolean more, Names names, LogWalk log,
            RegistryStore store) {
        ModelVersion version = column.version();
        Optional<Happened> registered = log.registration(version).map(LogWalk.Found::happened);
        List<Names.Former> former = names.former(version);
        List<RolloutId> ids = new LogWalk(JoinedSearch.following(log.search(), former))
                .back(Event.RolloutRequested.class,
                        LogWalk.about(model()).with(EntryField.VERSION, version.version().value()), Optional.empty())
                .filter(found -> names.present(found.event().version(), found.entry().time())
                        .equals(Optional.of(version.version())))
                .limit(ROLLOUTS).map(found -> found.event().rollout()).toList();
        Optional<StoryLine.Link> namesake = new Renames(log).namesake(parent.model(), version.version(), former);
        return store.read(new Consistency.Local(),
                state -> new Column(new RenamedVersions(state, names).entry(column.version()),
                        Relative.madeOf(state, version, names), Relative.madeFrom(state, version, newest, more, names),
                        registered,
                        former.stream().map(name -> new VersionRef(name.model(), name.version().orElseThrow()))
                                .toList(),
                        namesake,
                        ids.stream().flatMap(id -> state.get(Table.ROLLOUTS, id.value()).stream())
                                .filter(rollout -> RolloutList.belongs(rollout, parent.model()))
                                .map(rollout -> Labelled.of(state, rollout)).toList()))
                .join().value();
    }

    public VersionsPage withoutLog(String why) {
        return new VersionsPage(parent, columns, choice,
                (fault + " The history cannot be read, so registrations and rollouts are not shown: " + why).strip());
    }

    public Fact description() {
        return new Fact("Description", columns.stream().map(column -> column.version().description()).toList(), false);
    }

    /** What was registered, without the groups in which no version has anything. */
    public List<Group> groups() {
        return Stream.of(group("Tags", VersionEntry::tags), group("Metrics", entry -> entry.version().metrics()),
                group("Parameters", entry -> entry.version().lineage().parameters()),
                group("Inputs and outputs", entry -> tensors(entry.version())),
                group(FILES, entry -> files(entry.version())), group("Source", entry -> source(entry.origin())))
                .filter(group -> !group.facts().isEmpty()).toList();
    }

    /** Whether the registry would refuse a rollout of the newer version where the older one is served. */
    public boolean incompatible() {
        List<IoSchema> schemas = columns.stream().map(Column::version)
                .filter(version -> ModelPage.lack(version).isEmpty())
                .sorted(Comparator.comparing(ModelVersion::createdAt)).map(ModelVersion::ioSchema).toList();
        return schemas.size() > 1 && !new InterfaceChange(schemas.getFirst(), schemas.getLast()).breaks().isEmpty();
    }

    private Group group(String title, Function<VersionEntry, Map<String, String>> facts) {
        List<Map<String, String>> each = columns.stream().map(Column::entry).map(facts).toList();
        return new Group(title, each.stream().flatMap(map -> map.keySet().stream()).distinct().sorted()
                .map(name -> new Fact(name, each.stream()
                        .map(map -> "".equals(map.get(name))
                                ? "(empty)"
                                : FieldChange.visible(map.getOrDefault(name, "")))
                        .toList(),
                        title.equals("Metrics")))
                .toList());
    }

    private static Map<String, String> tensors(ModelVersion version) {
        IoSchema schema = version.ioSchema();
        Map<String, String> facts = new TreeMap<>();
        Map.of("input", schema.inputs(), "output", schema.outputs()).forEach((side, all) -> {
            all.forEach(tensor -> facts.put(side + " " + tensor.name(), tensor.datatype() + " " + tensor.shape()
                    + (tensor.isOptional() ? ", optional" : "")
                    + tensor.fill().map(fill -> ", fill \"" + fill + "\"").orElse("")));
            if (all.size() > 1) {
                facts.put(side + "s in order", String.join(", ", all.stream().map(IoSchema.Tensor::name).toList()));
            }
        });
        return facts;
    }

    private static Map<String, String> source(Origin origin) {
        Map<String, String> facts = new TreeMap<>();
        Map.of("registered from", origin.source(), "files at", origin.location(), "run's page", origin.runLink(),
                "logged model", origin.loggedModel())
                .forEach((name, value) -> value.filter(text -> !text.isEmpty())
                        .ifPresent(text -> facts.put(name, text)));
        return facts;
    }

    private static Map<String, String> files(ModelVersion version) {
        Map<String, String> facts = new TreeMap<>();
        version.artifacts()
                .forEach(file -> facts.put(file.name(), String.format(Locale.ROOT, "%s, %,d bytes, SHA-256 %s",
                        file.format(), file.size(), file.digest())));
        return facts;
    }
}
