package io.althing.catalog;

import io.althing.registry.MetricIndex;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Names the versions that a search by metrics has to read.
 *
 * @param prefix of the versions' keys
 */
record MetricCandidates(MetricIndex index, String prefix, List<Condition> conditions, Order order) {

    /** If so many versions meet a condition, the newest of all probably fill a page sooner. */
    private static final int MANY = 2000;

    /**
     * Whether it has named all that can be on the page.
     *
     * @param sketched whether sketches are a quick other way
     */
    boolean named(Selection<?> selection, boolean sketched, Consumer<String> each) {
        if (conditions.isEmpty() && order.by() != Order.By.METRIC) {
            return false;
        }
        List<String> unranked = index.unranked(prefix).limit(MANY).toList();
        Consumer<String> own = key -> {
            if (key.startsWith(prefix)) {
                each.accept(key);
            }
        };
        boolean all = unranked.size() < MANY
                && (few(own) || (order.by() == Order.By.METRIC && best(selection, selection.limited(sketched, own))));
        if (all) {
            unranked.forEach(each);
        }
        return all;
    }

    private boolean few(Consumer<String> each) {
        for (String metric : conditions.stream().map(Condition::name).filter(name -> !name.equals(order.metric()))
                .distinct().toList()) {
            List<String> keys = index.between(metric, lowest(metric), highest(metric)).limit(MANY).toList();
            if (keys.size() < MANY) {
                keys.forEach(each);
                return true;
            }
        }
        return false;
    }

    private boolean best(Selection<?> selection, Predicate<String> each) {
        String lowest = lowest(order.metric());
        String highest = highest(order.metric());

        boolean ended = index.walk(order.metric(), order.descending(),
                start -> selection.wants(start, start + "~") && lowest.compareTo(start + "~") <= 0
                        && start.compareTo(highest) <= 0,
                each);
        return ended && (on(order.metric()).findAny().isPresent()
                || !selection.wants(order.withoutMetric(), order.withoutMetric() + "~"));
    }

    private String lowest(String metric) {
        return on(metric).flatMap(each -> each.lowest().stream()).max(Comparator.naturalOrder()).map(MetricIndex::rank)
                .orElse("");
    }

    private String highest(String metric) {
        return on(metric).flatMap(each -> each.highest().stream()).min(Comparator.naturalOrder()).map(MetricIndex::rank)
                .orElse("~");
    }

    private Stream<Condition> on(String metric) {
        return conditions.stream().filter(each -> each.name().equals(metric));
    }
}
