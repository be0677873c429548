package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.catalog.Condition;
import io.althing.catalog.MadeOf;
import io.althing.catalog.Order;
import io.althing.catalog.Stage;
import io.althing.cli.options.TimeOption;
import io.althing.client.ApiClient;
import io.althing.client.ExitCode;
import io.althing.client.Listing;
import io.althing.client.UserError;
import io.althing.registry.Dependency;
import io.althing.registry.values.VersionId;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The filters that {@code model list} and {@code version list} share. */
final class SearchOptions {
    @Option(names = "--name", paramLabel = "TEXT", description = "a part of the name, in any case")
    private Optional<String> name = Optional.empty();

    @Option(names = "--tag", paramLabel = "CONDITION", description = "KEY, KEY=VALUE or 'KEY!=VALUE'; may be repeated")
    private List<String> tags = List.of();

    @Option(names = "--since", paramLabel = "TIME", description = "created then or later: 2026-01-31, 2026-01-31T12:00:00Z, or an age such as 7d")
    private Optional<String> since = Optional.empty();

    @Option(names = "--until", paramLabel = "TIME", description = "created before then")
    private Optional<String> until = Optional.empty();

    @Option(names = "--limit", paramLabel = "N", description = "only the first so many (default: all)")
    private Optional<Integer> limit = Optional.empty();

    /** The options of {@code model list}. */
    static final class OfModels {
        @Mixin
        private SearchOptions shared = new SearchOptions();

        @Option(names = "--owner", paramLabel = "OWNER", description = "only the models of this owner")
        private Optional<String> owner = Optional.empty();

        @Option(names = "--sort", paramLabel = "ORDER", description = "newest, oldest, name or name:desc (default: newest; name if no option of a search is given)")
        private Optional<String> sort = Optional.empty();

        Query query() {
            return shared.query().one("owner", owner, Function.identity()).one("sort", sort, Order::ofModels);
        }
    }

    /** The options of {@code version list}. */
    static final class OfVersions {
        @Mixin
        private SearchOptions shared = new SearchOptions();

        @Option(names = "--stage", split = ",", paramLabel = "STAGE", description = "any of training, staged, canary, production, deprecated and rolled-back")
        private List<String> stages = List.of();

        @Option(names = "--metric", paramLabel = "CONDITION", description = "such as 'accuracy>=0.9', in quotes; also =, !=, <, <= and >, or a name alone; may be repeated")
        private List<String> metrics = List.of();

        @Option(names = "--parameter", paramLabel = "CONDITION", description = "such as solver=adam or 'depth<8'; may be repeated")
        private List<String> parameters = List.of();

        @Option(names = "--parent", paramLabel = "VERSION", description = "made from this version")
        private Optional<String> parent = Optional.empty();

        @Option(names = "--features", paramLabel = "NAME:VERSION", description = "needs this feature set")
        private Optional<String> features = Optional.empty();

        @Option(names = "--component", paramLabel = "MODEL:VERSION", description = "needs this version of another model")
        private Optional<String> component = Optional.empty();

        @Option(names = "--base", paramLabel = "VERSION", description = "is a micro-version of this version")
        private Optional<String> base = Optional.empty();

        @Option(names = "--run", paramLabel = "ID", description = "made by this training run")
        private Optional<String> run = Optional.empty();

        @Option(names = "--dataset", paramLabel = "SHA-256", description = "trained on this data")
        private Optional<String> dataset = Optional.empty();

        @Option(names = "--code", paramLabel = "COMMIT", description = "trained by this commit; the beginning of its id suffices")
        private Optional<String> code = Optional.empty();

        @Option(names = "--sort", paramLabel = "ORDER", description = "newest (default), oldest, name, name:desc, metric:NAME (highest first) or metric:NAME:asc")
        private Optional<String> sort = Optional.empty();

        Query query() {
            return shared.query().several("stage", stages, Stage::of).several("metric", metrics, Condition::onMetric)
                    .several("parameter", parameters, Condition::onParameter).one("parent", parent, VersionId::new)
                    .one("features", features, Dependency::new).one("component", component, Dependency::new)
                    .one("base", base, VersionId::new)
                    .one("run", run, Function.identity()).one("code", code, Function.identity())
                    .one("dataset", dataset, MadeOf::digest)
                    .one("sort", sort, Order::of);
        }
    }

    private Query query() {
        Instant now = Instant.now();
        Optional<Instant> from = since.map(text -> TimeOption.readPast("--since", text, now));
        Optional<Instant> to = until.map(text -> TimeOption.readPast("--until", text, now));
        if (from.flatMap(start -> to.filter(end -> !start.isBefore(end))).isPresent()) {
            throw UserError.usage("--since must be before --until; swap them");
        }
        if (limit.filter(most -> most < 1).isPresent()) {
            throw UserError.usage("--limit must be 1 or more; leave it out for all");
        }
        return new Query(limit).one("name", name, Function.identity()).several("tag", tags, Condition::onTag)
                .one("since", from.map(Instant::toString), Function.identity())
                .one("until", to.map(Instant::toString), Function.identity());
    }

    /** The parameters of a search. Each has its option's name, and is checked as the API will read it. */
    static final class Query {
        private final List<String> parameters = new ArrayList<>();
        private final Optional<Integer> limit;

        private Query(Optional<Integer> limit) {
            this.limit = limit;
        }

        Query one(String name, Optional<String> value, Function<String, ?> reader) {
            value.ifPresent(text -> add(name, checked(name, text, reader)));
            return this;
        }

        private Query several(String name, List<String> values, Function<String, ?> reader) {
            if (!values.isEmpty()) {
                add(name, values.stream().map(text -> checked(name, text, reader).replaceAll("[\\\\,]", "\\\\$0"))
                        .collect(Collectors.joining(",")));
            }
            return this;
        }

        private void add(String name, String text) {
            parameters.add(name + "=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
        }

        private static String checked(String name, String text, Function<String, ?> reader) {
            if (text.isBlank()) {
                throw UserError.usage("--" + name + " is empty; give a value, or leave the option out");
            }
            try {
                var _ = reader.apply(text);
                return text;
            } catch (IllegalArgumentException e) {
                throw new UserError(ExitCode.USAGE, "--" + name + ": " + e.getMessage(), e);
            }
        }

        /** Whether no option was given. */
        boolean isEmpty() {
            return parameters.isEmpty() && limit.isEmpty();
        }

        JsonNode found(ApiClient client, String path) {
            return found(client, path, true);
        }

        JsonNode found(ApiClient client, String path, boolean tags) {
            return Listing.first(client, parameters.isEmpty() ? path : path + "?" + String.join("&", parameters),
                    limit.orElse(Integer.MAX_VALUE), tags);
        }
    }
}
