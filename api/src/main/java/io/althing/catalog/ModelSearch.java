package io.althing.catalog;

import io.althing.registry.Index;
import io.althing.registry.ModelDetails;
import io.althing.registry.RegistryState;
import io.althing.registry.RowSummary;
import io.althing.registry.Table;
import io.althing.registry.catalog.Model;
import io.althing.registry.catalog.Tag;
import io.althing.registry.values.Hint;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The models that meet all conditions.
 *
 * @param name a part of the name or the title, in any case
 */
public record ModelSearch(Optional<String> name, Optional<String> owner, List<Condition> tags, Period created,
        Order order) {
    /** Every model, the newest first. */
    public static final ModelSearch ALL = new ModelSearch(Optional.empty(), Optional.empty(), List.of(),
            Period.ALWAYS, Order.NEWEST_FIRST);
    private static final RowSummary<Model, Model> WHOLE = new RowSummary<>(Table.MODELS, model -> model,
            model -> 320 + 2 * model.description().length());

    private static final RowSummary<Tag, TagSketch> TAGS = new RowSummary<>(Table.TAGS,
            tag -> new TagSketch(tag.model(), ValueSketch.of(Map.of(tag.key(), tag.value()))), sketch -> 192);
    private static final int MANY = 1000;

    private record TagSketch(ModelName model, ValueSketch tag) {}

    /** @throws IllegalArgumentException if the order is by a metric */
    public ModelSearch {
        tags = List.copyOf(tags);
        if (order.by() == Order.By.METRIC) {
            throw new IllegalArgumentException(
                    "models have no metrics; sort them by newest, oldest, name or name:desc");
        }
    }

    /**
     * Finds a page. It may read every model, and holds only a page in memory: do not call it on an event loop.
     *
     * @param after {@link Found#next} of the page before
     * @throws IllegalArgumentException unless the order {@linkplain Order#gave gave} that position
     */
    public Found<ModelEntry> page(RegistryState state, Optional<String> after, int size) {
        var selection = new Selection<Model>(order, after, size);
        candidates(state, selection, model -> selection.offer(position(model),
                () -> Optional.of(model).filter(row -> matches(state, row))));
        return selection.page(model -> ModelEntry.of(state, model));
    }

    /** May name a model twice. */
    private void candidates(RegistryState state, Selection<Model> selection, Consumer<Model> each) {
        Consumer<String> named = key -> state.get(Table.MODELS, key).ifPresent(each);
        Optional<List<ModelName>> tagged = tags.stream()
                .flatMap(tag -> tag.listedValue().flatMap(value -> Index.taggedModels(state, tag.name(), value))
                        .stream())
                .findFirst().or(() -> rarelyTagged(state));
        if (tagged.isPresent()) {
            tagged.get().forEach(model -> named.accept(model.value()));
        } else if (!selection.filledFrom(state, from -> Index.models(state, from), created,
                selection.limited(true, named))) {
            Hint hint = hint(name.orElse("") + " " + owner.orElse(""));
            if (order.by() == Order.By.NAME && !order.descending()) {
                state.scan(Table.MODELS, "", selection.after(), hint).map(RegistryState.Row::value)
                        .takeWhile(model -> !selection.full()).forEach(each);
            } else {
                state.sketches(WHOLE, "", hint).forEach(each);
            }
        }
    }

    /** The models that may meet the first condition on a tag, unless so many do that a page fills sooner without. */
    private Optional<List<ModelName>> rarelyTagged(RegistryState state) {
        return tags.stream().findFirst().map(tag -> {
            Predicate<ValueSketch> fits = ValueSketch.mayMeet(List.of(tag));
            return state.sketches(TAGS, "", Hint.words(tag.name())).filter(sketch -> fits.test(sketch.tag()))
                    .map(TagSketch::model).limit(MANY).toList();
        }).filter(models -> models.size() < MANY);
    }

    /** For models with these words, also in a title, which is in another row. */
    public static Hint hint(String text) {
        Hint words = Hint.words(SearchText.folded(text));
        return (key, json) -> ModelName.mayHaveTitle(key) || words.mayMatch(key, json);
    }

    private String position(Model model) {
        return (order.by() == Order.By.CREATED ? Selection.position(model.createdAt()) : "") + model.name();
    }

    private boolean matches(RegistryState state, Model model) {
        return created.has(model.createdAt()) && owner.map(model.owner()::equals).orElse(true)
                && name.map(part -> called(state, model.name(), part)).orElse(true)
                && (tags.isEmpty() || Condition.all(tags, ModelEntry.of(state, model).tags()));
    }

    private static boolean called(RegistryState state, ModelName model, String part) {
        return contains(model.value(), part)
                || ModelDetails.titleOf(state, model).filter(title -> contains(title, part)).isPresent();
    }

    static boolean contains(String text, String part) {
        return SearchText.folded(text).contains(SearchText.folded(part));
    }
}
