package io.althing.mlflow;

import io.althing.audit.json.Json;
import io.althing.events.MlflowWebhooks;
import io.althing.events.SealedWebhooks;
import io.althing.http.ApiContext;
import io.althing.registry.Table;
import io.althing.registry.access.Subscription;
import io.althing.registry.command.CatalogCommand;
import io.vertx.core.Future;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Operations on webhooks. All need an admin: a webhook hears of every model, and its address may be a secret. */
final class Hooks {
    private static final Pattern NAME = Pattern.compile("\\p{Alnum}([\\w.-]{0,61}\\p{Alnum})?");

    private final ApiContext api;
    private final MlflowWebhooks deliveries;
    private final SealedWebhooks sealing;

    Hooks(ApiContext api, MlflowWebhooks deliveries) {
        this.api = api;
        this.deliveries = deliveries;
        this.sealing = new SealedWebhooks(api);
    }

    /** A webhook that equals a recent one is a retry. */
    Future<Json> create(Exchange exchange) {
        exchange.call().requireAdmin();
        Fields fields = exchange.fields();
        Function<String, Subscription> withId = id -> changed(fields,
                new Subscription(id, fields.required("name"), "", "", List.of(), Optional.empty(), true), true);
        Subscription fresh = withId.apply(MlflowWebhooks.uuid(api.ids().get()));
        Instant recent = api.clock().instant().minus(Registrations.RETRIES);
        return exchange.read(view -> view.state().all(Table.SUBSCRIPTIONS, ""))
                .compose(all -> all.stream().map(this::opened)
                        .filter(stored -> stored.createdAt().isAfter(recent)
                                && stored.subscription().equals(withId.apply(stored.subscription().id())))
                        .findFirst()
                        .map(same -> Future.succeededFuture(one(same))).orElseGet(() -> put(exchange, fresh, 0)));
    }

    Future<Json> update(Exchange exchange) {
        return exchange.untilCurrent(() -> named(exchange).compose(
                stored -> put(exchange, changed(exchange.fields(), stored.subscription(), false), stored.revision())));
    }

    private Future<Json> put(Exchange exchange, Subscription next, long revision) {
        String host = next.isReadable() || revision == 0 ? host(next.url()) : "";
        Future<Optional<String>> checked = exchange.fields().text("url").isPresent()
                ? exchange.call().aside(() -> deliveries.refusal(next))
                : Future.succeededFuture(Optional.empty());
        return checked.compose(refusal -> {
            if (refusal.isPresent()) {
                throw Refusals.invalid("Invalid webhook URL: " + refusal.get());
            }
            return exchange.write(new CatalogCommand.PutWebhook(sealing.sealed(next), host, api.store().audit().size()),
                    revision);
        }).compose(receipt -> exchange.readBack(receipt, view -> one(find(view, next.id()))));
    }

    private static Subscription changed(Fields fields, Subscription old, boolean isNew) {
        String name = fields.text("name").orElse(old.name());
        if (!NAME.matcher(name).matches()) {
            throw Refusals.invalid("Webhook name '" + name
                    + "' is invalid. Use up to 63 letters, digits and . _ -, with a letter or digit at each end.");
        }
        List<String> events = fields.objects("events").stream().map(Hooks::event).distinct().toList();
        if (events.isEmpty() && old.events().isEmpty()) {
            throw Refusals.missing("events");
        }
        String status = fields.text("status").orElse(status(old));
        if (!status.matches("ACTIVE|DISABLED")) {
            throw Refusals.invalid("A webhook's status is ACTIVE or DISABLED, not " + status + ".");
        }
        String description = fields.given("description").orElse(old.description());
        List<String> chosen = events.isEmpty() ? old.events() : events;
        if (!isNew && !old.isReadable()) {
            boolean whole = fields.text("url").isPresent()
                    && (old.secret().isEmpty() || fields.given("secret").isPresent());
            if (!whole && (status.equals("ACTIVE") || fields.text("url").isPresent()
                    || fields.given("secret").isPresent())) {
                throw withheld(old);
            }
            if (!whole) {
                return new Subscription(old.id(), name, description, "", chosen, old.secret(), false, old.sealed());
            }
        }
        Optional<String> secret = fields.given("secret").or(old::secret).filter(text -> !text.isEmpty());
        if (secret.filter(text -> !text.equals(text.strip())).isPresent()) {
            throw Refusals.invalid("A webhook's secret must not begin or end with a space or a line break.");
        }
        String url = fields.text("url").orElse(old.url());
        if (url.length() > Subscription.LONGEST_URL || secret.orElse("").length() > Subscription.LONGEST_SECRET) {
            throw Refusals.invalid("A webhook's URL has at most " + Subscription.LONGEST_URL
                    + " characters, and its secret at most " + Subscription.LONGEST_SECRET + ".");
        }
        return new Subscription(old.id(), name, description, url, chosen, secret, status.equals("ACTIVE"));
    }

    private static RuntimeException withheld(Subscription webhook) {
        return Refusals.invalid("Webhook '" + webhook.name()
                + "' comes from a cluster with other keys, so its address is"
                + " not known here. Update it with its url" + (webhook.secret().isPresent() ? " and secret." : "."));
    }

    private static String event(Fields fields) {
        String event = (fields.required("entity") + "." + fields.required("action")).toLowerCase(Locale.ROOT);
        if (!MlflowWebhooks.EVENTS.contains(event)) {
            throw Refusals.invalid(
                    "There is no event " + event + "; there are " + String.join(", ", MlflowWebhooks.EVENTS) + ".");
        }
        return event;
    }

    private static String host(String url) {
        if (url.isBlank()) {
            throw Refusals.invalid("Webhook URL cannot be empty or just whitespace.");
        }
        if (!url.startsWith("https://") && !url.startsWith("http://")) {
            throw Refusals.invalid("Invalid webhook URL scheme; use https:// or http://.");
        }
        try {
            return Optional.ofNullable(new URI(url).getHost())
                    .orElseThrow(() -> Refusals.invalid("Invalid webhook URL: it names no host, or one with _."));
        } catch (URISyntaxException e) {
            throw Refusals.invalid("Invalid webhook URL: " + e.getReason());
        }
    }

    Future<Json> list(Exchange exchange) {
        exchange.call().requireAdmin();
        var ranking = new Ranking(List.of(Ranking.CREATED + " DESC"), List.of(Ranking.CREATED),
                exchange.fields().text("page_token"), exchange.fields().pageSize(100, 1000));
        return exchange.read(view -> {
            view.state().all(Table.SUBSCRIPTIONS, "")
                    .forEach(stored -> ranking.offer(
                            new Ranking.Place(stored.subscription().id(), 0, stored.createdAt().toEpochMilli(), 0),
                            () -> true));
            return ranking.page("webhooks", place -> show(find(view, place.name())), Searches.LONGEST);
        });
    }

    Future<Json> get(Exchange exchange) {
        return named(exchange).map(Hooks::one);
    }

    Future<Json> delete(Exchange exchange) {
        return named(exchange)
                .compose(stored -> exchange.write(new CatalogCommand.DeleteWebhook(stored.subscription().id())))
                .map(Message.EMPTY);
    }

    Future<Json> test(Exchange exchange) {
        Optional<String> event = exchange.fields().objects("event").stream().findFirst().map(Hooks::event);
        return named(exchange).map(Subscription.Stored::subscription)
                .compose(webhook -> webhook.isReadable()
                        ? exchange.call()
                                .aside(() -> deliveries.test(webhook, event.orElse(webhook.events().getFirst())))
                        : Future.failedFuture(withheld(webhook)))
                .map(trial -> Message.of("result", trial.status()
                        .map(status -> new Message().with("response_status", Json.number(status)).text("response_body",
                                trial.text()))
                        .orElseGet(() -> new Message().text("error_message", trial.text()))
                        .with("success", Json.bool(trial.success())).json()));
    }

    private Future<Subscription.Stored> named(Exchange exchange) {
        exchange.call().requireAdmin();
        String id = exchange.call().uriPath().replaceFirst(".*?/webhooks/([^/]+).*", "$1");
        return exchange.read(view -> find(view, id));
    }

    private Subscription.Stored opened(Subscription.Stored stored) {
        return new Subscription.Stored(sealing.opened(stored.subscription()), stored.createdAt(), stored.updatedAt(),
                stored.revision());
    }

    private Subscription.Stored find(View view, String id) {
        return view.state().get(Table.SUBSCRIPTIONS, id).map(this::opened)
                .orElseThrow(() -> Refusals.notFound("Webhook with ID " + id + " not found."));
    }

    private static Json one(Subscription.Stored stored) {
        return Message.of("webhook", show(stored));
    }

    private static Json show(Subscription.Stored stored) {
        Subscription webhook = stored.subscription();
        return new Message().text("webhook_id", webhook.id()).text("name", webhook.name())
                .text("description", Optional.of(webhook.description()).filter(text -> !text.isEmpty()))
                .text("url", webhook.url())
                .text("status", status(webhook)).times(stored.createdAt(), stored.updatedAt())
                .list("events", webhook.events().stream().map(event -> event.toUpperCase(Locale.ROOT).split("\\.", 2))
                        .map(parts -> new Message().text("entity", parts[0]).text("action", parts[1]).json()))
                .json();
    }

    private static String status(Subscription webhook) {
        return webhook.active() ? "ACTIVE" : "DISABLED";
    }
}
