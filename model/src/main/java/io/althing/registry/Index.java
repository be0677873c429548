package io.althing.registry;

import io.althing.registry.RegistryState.Row;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.catalog.Model;
import io.althing.registry.catalog.Tag;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds models, versions and rollouts without reading all. {@link Table#INDEX} follows from other rows, and the store keeps it.
 * No result may depend on whether it is {@link #complete}. Replicas compare its bytes, so other keys need a new {@link FeatureLevel}.
 */
public final class Index {
    public static final Part CATALOG = new Part(Table.ONLY,
            List.of(Table.VERSIONS, Table.VERSION_DETAILS, Table.MODELS, Table.TAGS), Index::places);
    public static final Part ORIGINS = new Part("origins", List.of(Table.ROLLOUTS, Table.VERSIONS),
            row -> row instanceof Rollout rollout ? List.of(rolloutOf(rollout.model())) : origins((ModelVersion) row));
    public static final Part STAGES = new Part("stages", List.of(Table.VERSION_DETAILS),
            row -> row instanceof VersionDetails version && version.stage() != DeclaredStage.NONE
                    ? List.of(inStage(version.stage()))
                    : List.of());
    public static final Part METRICS = new Part("metrics", List.of(Table.VERSIONS),
            row -> MetricIndex.places(((ModelVersion) row).metrics()));
    public static final List<Part> PARTS = List.of(CATALOG, ORIGINS, STAGES, METRICS);

    /** Git's shortest abbreviation; commits that begin alike share a list. */
    private static final Pattern COMMIT_START = Pattern.compile("^[0-9A-Za-z]{4}");
    private static final int LONGEST_VALUE = 80;
    /** A version with more tags has one entry for them all, which every search by a tag reads. */
    private static final int MOST_TAGS = 16;
    private static final int FEW_MODELS = 4000;
    private static final String MANY_TAGS = "many-tags/";
    private static final String MODELS = "models/";
    private static final int DIGITS = Table.ordinal(0).length();

    private Index() {}

    /**
    * Lists that are built together.
    *
    * @param key of its {@link Progress}
    * @param sources the tables that are indexed, in the order in which their earlier rows are
    * @param places where a row is listed: each of these, followed by the row's key, is the key of an entry
    */
    public record Part(String key, List<Table<?>> sources, Function<Object, List<String>> places) {
        public Part {
            sources = List.copyOf(sources);
        }

        /** Whether it lists every row under the key that readers know. */
        public boolean complete(RegistryState state) {
            return built(state) && Moves.pending(state).isEmpty();
        }

        /** Whether it lists every row where that is stored. */
        public boolean built(RegistryState state) {
            return state.get(Table.INDEX_PROGRESS, key).filter(done -> done.tables() == sources.size()).isPresent();
        }
    }

    /** @param key of the row in its own table; the entry's key ends with it */
    public record Entry(String key) {}

    /** How far the rows from before a {@link Part} are in it: so many of its sources, and the next one up to a key. */
    public record Progress(int tables, Optional<String> after) {}

    /** A row's key, and the time under which it is listed, in milliseconds since 1970. */
    public record Dated(long millis, String key) {}

    /** What versions are listed by. */
    public enum Time {
        CREATED, UPDATED;

        private String prefix(Optional<ModelName> model) {
            return name() + "/" + model.map(ModelName::value).orElse("") + "/";
        }
    }

    /** Versions that may be few among many. */
    public enum Versions implements Predicate<ModelVersion> {
        WITH_FILES, QUARANTINED, HELD_BUT_NOT_READY;

        @Override
        public boolean test(ModelVersion version) {
            return switch (this) {
                case WITH_FILES -> !version.artifacts().isEmpty();
                case QUARANTINED -> version.quarantineCause().isPresent();
                case HELD_BUT_NOT_READY -> !version.ready() && !version.verifiedIn().isEmpty();
            };
        }

        /** Those under a prefix, in key order. It may miss one that has become so within the log entry that is being decided. */
        public Stream<ModelVersion> of(RegistryState state, String prefix) {
            return rows(state, prefix, Optional.empty()).map(Row::value);
        }

        /** The models that have one. */
        public Stream<ModelName> models(RegistryState state) {
            Stream<ModelName> each = CATALOG.built(state)
                    ? TableScan.keys(state, Table.INDEX, place(), Optional.empty())
                            .map(key -> new ModelName(key.split("/", -1)[1]))
                    : of(state, "").map(ModelVersion::model);
            return each.distinct();
        }

        /** Those under a prefix with their keys, after a key. */
        public Stream<Row<ModelVersion>> rows(RegistryState state, String prefix, Optional<String> after) {
            Stream<Row<ModelVersion>> rows = CATALOG.built(state)
                    ? TableScan.rows(state, Table.INDEX, place() + prefix, after.map(key -> place() + key))
                            .map(entry -> entry.value().key())
                            .flatMap(key -> state.get(Table.VERSIONS, key).map(row -> new Row<>(key, row)).stream())
                    : TableScan.rows(state, Table.VERSIONS, prefix, after);
            return rows.filter(row -> test(row.value()));
        }

        /** Whether keys of the index that begin so are in one of these lists, which a {@link MovedState} shows moved. */
        static boolean have(String prefix) {
            return Stream.of(values()).anyMatch(list -> prefix.startsWith(list.place()));
        }

        private String place() {
            return name() + "/";
        }
    }

    /** Whether every row is in the part {@link #CATALOG}. The lists below need that. */
    public static boolean complete(RegistryState state) {
        return CATALOG.complete(state);
    }

    /** Whether the part {@link #CATALOG} is complete for the versions under a prefix. */
    public static boolean covers(RegistryState state, String prefix) {
        Moves moves = Moves.pending(state);
        return CATALOG.built(state) && (moves.isEmpty()
                || ModelRows.model(Table.VERSIONS, prefix).filter(model -> !moves.concern(model)).isPresent());
    }

    /** Whether tags with this value are listed. White space around a value does not count. */
    public static boolean lists(String value) {
        return value.strip().length() <= LONGEST_VALUE;
    }

    /** Models by their creation, from a millisecond backwards. */
    public static Stream<Dated> models(RegistryState state, long from) {
        return newestFirst(state, MODELS, from);
    }

    /** The models with a tag, unless they are many or the index cannot tell. */
    public static Optional<List<ModelName>> taggedModels(RegistryState state, String key, String value) {
        return Optional.of(value).filter(text -> lists(text) && complete(state))
                .map(text -> state.keys(Table.INDEX, tag("model-tag", key, text), Optional.empty(), FEW_MODELS + 1))
                .filter(rows -> rows.size() <= FEW_MODELS)
                .map(rows -> rows.stream().map(entry -> new ModelName(entry.split("/", -1)[3])).toList());
    }

    /** Whether there is a model with so few versions that reading them is quicker than a list of all models' versions. */
    public static boolean isSmall(RegistryState state, Optional<ModelName> model) {
        return model.filter(
                one -> state.get(Table.MODEL_DETAILS, one.value()).map(ModelDetails::lastNumber).orElse(0L) <= 1000)
                .isPresent();
    }

    /** The versions of a model or of all, from a millisecond backwards. */
    public static Stream<Dated> versions(RegistryState state, Time time, Optional<ModelName> model, long from) {
        return newestFirst(state, time.prefix(model), from);
    }

    /**
     * Lists that together have every version with a tag that the index {@link #lists}, and some others. Each runs from a millisecond backwards. A
     * version is listed under its last update, and also under its creation if an import has made that later.
     */
    public static List<Stream<Dated>> taggedVersions(RegistryState state, String key, String value, long from) {
        return List.of(newestFirst(state, tag("version-tag", key, value), from), newestFirst(state, MANY_TAGS, from));
    }

    /** The keys of the versions under a prefix whose parent has this name. */
    public static Stream<String> children(RegistryState state, VersionId parent, String prefix) {
        return TableScan.of(state, Table.INDEX, childOf(parent) + prefix).map(Entry::key);
    }

    /** The rollouts under a model's name, in key order. It may miss one of the log entry that is being decided. */
    public static Stream<Rollout> rollouts(RegistryState state, ModelName model) {
        return ORIGINS.built(state)
                ? TableScan.keys(state, Table.INDEX, rolloutOf(model), Optional.empty())
                        .flatMap(key -> state.get(Table.ROLLOUTS, key.substring(rolloutOf(model).length())).stream())
                : TableScan.of(state, Table.ROLLOUTS, "").filter(rollout -> rollout.model().equals(model));
    }

    /** The keys of the versions under a prefix that have a stage other than none. It needs the part {@link #STAGES}. */
    public static Stream<String> declared(RegistryState state, DeclaredStage stage, String prefix) {
        String list = inStage(stage);
        return TableScan.keys(state, Table.INDEX, list + prefix, Optional.empty())
                .map(key -> key.substring(list.length()));
    }

    private static String inStage(DeclaredStage stage) {
        return "stage/" + stage.name() + "/";
    }

    private static String rolloutOf(ModelName model) {
        return "rollout/" + model + "/";
    }

    private static String childOf(VersionId parent) {
        return Table.key("child", parent) + "/";
    }

    /**
     * Hands on the keys of a list that ends when a page is full.
     *
     * @return false if it gave up, since so few rows match that reading the table in its own order is quicker
     */
    public static boolean fills(int pageSize, Stream<String> keys, Consumer<String> each) {
        // an iterator would take a whole batch of keys before the page can end the list
        return keys.allMatch(limited(pageSize, each));
    }

    /** Hands on keys, and answers false once it is time to give up as {@link #fills} does. */
    public static Predicate<String> limited(int pageSize, Consumer<String> each) {
        var left = new AtomicLong(10_000 + 2L * pageSize);
        return key -> {
            each.accept(key);
            return left.decrementAndGet() > 0;
        };
    }

    private static Stream<Dated> newestFirst(RegistryState state, String prefix, long from) {
        return TableScan.keys(state, Table.INDEX, prefix, Optional.of(prefix + backwards(from))).map(key -> new Dated(
                Long.MAX_VALUE - Long.parseLong(key, prefix.length(), prefix.length() + DIGITS, 10),
                key.substring(prefix.length() + DIGITS)));
    }

    /**
    * A list by creation, from a millisecond backwards, of the versions made from a commit and a dataset, and some others.
    *
    * @param code the beginning of the commit's id
    * @return empty if the index cannot tell
    */
    public static Optional<LongFunction<Stream<Dated>>> madeFrom(RegistryState state, Optional<String> code,
            Optional<Sha256> dataset) {
        return origins(code, dataset.stream().toList()).stream().findFirst().filter(list -> ORIGINS.complete(state))
                .map(list -> from -> newestFirst(state, list, from));
    }

    private static List<String> origins(ModelVersion version) {
        List<String> lists = origins(version.lineage().code(), version.lineage().allDatasets());
        lists.replaceAll(list -> list + backwards(version.createdAt()));
        return lists;
    }

    private static List<String> origins(Optional<String> code, List<Sha256> datasets) {
        List<String> lists = new ArrayList<>();
        code.map(COMMIT_START::matcher).filter(Matcher::find)
                .ifPresent(start -> lists.add("code/" + start.group() + "/"));
        datasets.forEach(digest -> lists.add("dataset/" + digest.value() + "/"));
        return lists;
    }

    private static List<String> places(Object row) {
        return switch (row) {
            case ModelVersion version -> placesOf(version);

            case VersionDetails details -> placesOf(details);
            case Model model -> List.of(MODELS + backwards(model.createdAt()));
            case Tag tag -> lists(tag.value()) ? List.of(tag("model-tag", tag.key(), tag.value())) : List.of();
            default -> throw new IllegalArgumentException(row.getClass() + " is not indexed");
        };
    }

    private static List<String> placesOf(ModelVersion version) {
        List<String> places = new ArrayList<>();
        for (Versions kind : Versions.values()) {
            if (kind.test(version)) {
                places.add(kind.place());
            }
        }
        version.lineage().parent().ifPresent(parent -> places.add(childOf(parent)));
        return places;
    }

    private static List<String> placesOf(VersionDetails version) {
        String created = backwards(version.createdAt());
        String updated = backwards(version.updatedAt());
        List<String> places = new ArrayList<>();
        for (Optional<ModelName> model : List.of(Optional.<ModelName>empty(), Optional.of(version.model()))) {
            places.add(Time.CREATED.prefix(model) + created);
            places.add(Time.UPDATED.prefix(model) + updated);
        }
        List<String> tags = version.tags().entrySet().stream().filter(tag -> lists(tag.getValue()))
                .map(tag -> tag("version-tag", tag.getKey(), tag.getValue())).toList();
        for (String tag : tags.size() > MOST_TAGS ? List.of(MANY_TAGS) : tags) {
            places.add(tag + updated);
            if (version.createdAt().isAfter(version.updatedAt())) {
                places.add(tag + created);
            }
        }
        return places;
    }

    private static String tag(String list, String key, String value) {
        return Table.key(list, key, value.strip()) + "/";
    }

    /** A time as the lists have it, also one that no number of milliseconds can hold. */
    public static long millis(Instant time) {
        return Math.clamp(time.getEpochSecond(), 0, Long.MAX_VALUE / 2000) * 1000 + time.getNano() / 1_000_000;
    }

    private static String backwards(Instant time) {
        return backwards(millis(time));
    }

    private static String backwards(long millis) {
        return Table.ordinal(Long.MAX_VALUE - Math.max(0, millis));
    }
}
