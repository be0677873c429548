package io.althing.registry;

import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.Tag;
import io.althing.registry.region.Applied;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;

/** The tables in which a model may have any number of rows, and where their keys and rows name it. */
public final class ModelRows {
    /** Their keys begin with the model. The details come first: a retired version's number is found through the later ones. */
    public static final List<Table<?>> BY_MODEL = List.of(Table.VERSION_DETAILS, Table.VERSIONS,
            Table.VERSIONS_BY_STAGE, Table.VERSIONS_BY_REQUEST, Table.TAGS, Table.ALIASES);

    private static final String BASE = Dependents.OF_BASE.name() + "/";

    private ModelRows() {}

    public static boolean has(Table<?> table) {
        return BY_MODEL.contains(table) || table.equals(Table.VERSIONS_BY_RUN) || table.equals(Table.DEPENDENTS);
    }

    /**
     * What stands around the model in keys.
     *
     * @param text before the model
     * @param end the character after it
     */
    public record Head(String text, char end) {
        /** Empty if the key, or the beginning of one, ends before the model begins. */
        public static Optional<Head> of(Table<?> table, String key) {
            if (table.equals(Table.DEPENDENTS) && key.startsWith(BASE)) {
                return Optional.of(new Head(BASE, ':'));
            }
            int segments = table.equals(Table.DEPENDENTS) ? 2 : BY_MODEL.contains(table) ? 0 : 1;
            int length = 0;
            for (int i = 0; i < segments; i++) {
                length = key.indexOf('/', length) + 1;
                if (length == 0) {
                    return Optional.empty();
                }
            }
            return Optional.of(new Head(key.substring(0, length), '/'));
        }

        /** What the model's keys begin with. */
        String prefix(ModelName model) {
            return text + model + end;
        }

        /** The key with another model in it. A micro-version's key has its model twice. */
        public String rekeyed(String key, ModelName from, ModelName to) {
            String rest = key.substring(prefix(from).length());
            int second = rest.indexOf('/') + 1;
            return prefix(to) + (end == ':' && second > 0
                    ? rest.substring(0, second) + replaced(rest.substring(second), from + "/", to + "/")
                    : rest);
        }

        /** The text may end within the name. If it has another name, no key begins with the result. */
        private static String replaced(String text, String name, String by) {
            if (text.startsWith(name)) {
                return by + text.substring(name.length());
            }
            return name.startsWith(text) ? "" : "/";
        }
    }

    /** The model that a key, or the beginning of one, names in full. */
    public static Optional<ModelName> model(Table<?> table, String key) {
        return Head.of(table, key).flatMap(head -> {
            int end = key.indexOf(head.end(), head.text().length());
            return end < 0
                    ? Optional.empty()
                    : Optional.of(key.substring(head.text().length(), end)).map(ModelName::of)
                            .filter(model -> key.startsWith(head.prefix(model)));
        });
    }

    /** The key, which names one model, with another. */
    public static String rekeyed(Table<?> table, String key, ModelName from, ModelName to) {
        return Head.of(table, key).orElseThrow().rekeyed(key, from, to);
    }

    /** Whether the move takes the table's rows to a model. A request names its model, so no renamed one is asked for again. */
    public static boolean follow(Table<?> table, Moves.Move move) {
        return move.to().isPresent() && !(table.equals(Table.VERSIONS_BY_REQUEST) && move.renamed().isPresent());
    }

    /**
     * The row as another model's.
     *
     * @param renamed empty to keep its revision and times
     */
    public static <T> T renamed(Table<T> table, T row, ModelName to, Optional<Applied> renamed) {
        Optional<Long> index = renamed.map(Applied::index);
        return table.type().cast(switch (row) {
            case ModelVersion old -> old.named(to, old.version(), index.orElse(old.revision()));
            case VersionDetails old -> old.named(to, old.version(),
                    renamed.orElseGet(() -> new Applied(old.edited(), old.updatedAt(), old.updatedAt())));
            case VersionRef old -> new VersionRef(to, old.version());
            case Index.Entry old -> new Index.Entry(to + old.key().substring(old.key().indexOf('/')));
            case Tag old -> new Tag(to, old.key(), old.value(), index.orElse(old.revision()));
            case Alias old -> new Alias(to, old.name(), old.version(), index.orElse(old.revision()));
            default -> throw new IllegalArgumentException(table.name() + " has no rows of models");
        });
    }
}
