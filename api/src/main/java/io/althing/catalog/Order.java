package io.althing.catalog;

/**
 * The order of a search's results.
 *
 * @param metric the metric's name for {@link By#METRIC}, else empty text. Versions without it come last in both directions
 */
public record Order(By by, String metric, boolean descending) {
    public static final Order NEWEST_FIRST = new Order(By.CREATED, "", true);
    private static final String METRIC = "metric:";

    /** What is compared. In the names of versions, digits count as numbers. */
    public enum By {
        NAME, CREATED, METRIC
    }

    /**
     * Reads {@code newest}, {@code oldest}, {@code name} or {@code metric:NAME}. The last two may end in {@code :asc} or {@code :desc}; without
     * that, names ascend and the highest metric is first.
     *
     * @throws IllegalArgumentException if the text is no order; the message is for people
     */
    public static Order of(String text) {
        String field = text.replaceFirst(":(asc|desc)$", "");
        if (text.equals("newest") || text.equals("oldest")) {
            return new Order(By.CREATED, "", text.equals("newest"));
        }
        if (field.equals("name")) {
            return new Order(By.NAME, "", text.endsWith(":desc"));
        }
        if (field.startsWith(METRIC) && field.length() > METRIC.length()) {
            return new Order(By.METRIC, field.substring(METRIC.length()), !text.endsWith(":asc"));
        }
        throw new IllegalArgumentException("'" + text
                + "' is not an order: newest, oldest, name, name:desc, metric:NAME (highest first) or metric:NAME:asc");
    }

    /** Like {@link #of}, without the orders by a metric. */
    public static Order ofModels(String text) {
        if (!text.matches("newest|oldest|name(:asc|:desc)?")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an order of models: newest, oldest, name or name:desc");
        }
        return of(text);
    }

    /** Whether a search in this order gave out the position. */
    public boolean gave(String position) {
        return position.startsWith(mark());
    }

    /** Stands for the rank of a version that lacks the metric. */
    String withoutMetric() {
        return descending ? "!" : "~";
    }

    /** What each position in this order begins with. */
    String mark() {
        return this + "\n";
    }

    /** As {@link #of} reads it. */
    @Override
    public String toString() {
        String direction = descending ? ":desc" : ":asc";
        return switch (by) {
            case CREATED -> descending ? "newest" : "oldest";
            case NAME -> "name" + direction;
            case METRIC -> METRIC + metric + direction;
        };
    }
}
