package io.althing.events;

import io.althing.codec.AuditEntryCodec;
import io.althing.http.ApiContext;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.access.Subscription;
import io.althing.store.Consistency;
import io.althing.store.RegistryStore;
import io.althing.web.Http;
import io.althing.web.SharedSecret;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has {@link Webhooks} send to the registry's active {@link Subscription}s. */
public final class MlflowWebhooks implements AutoCloseable {
    /** The events that can be chosen. */
    public static final List<String> EVENTS = List.of("registered_model.created", "model_version.created",
            "model_version_tag.set",
            "model_version_tag.deleted", "model_version_alias.created", "model_version_alias.deleted", "prompt.created",
            "prompt_version.created",
            "prompt_tag.set", "prompt_tag.deleted", "prompt_version_tag.set", "prompt_version_tag.deleted",
            "prompt_alias.created", "prompt_alias.deleted");

    private static final Logger LOG = LoggerFactory.getLogger(MlflowWebhooks.class);
    private static final long LOOK_SECONDS = 2;

    private final ApiContext api;
    private final boolean anywhere;
    private final AuditEntryCodec codec = new AuditEntryCodec();
    private final Map<String, Subscription> running = new HashMap<>();
    private final Set<String> locked = new HashSet<>();
    private final SealedWebhooks sealing;
    private final Semaphore changed = new Semaphore(1);
    private final RegistryStore.Registration registration;
    private final Thread thread;
    private Optional<Sender> sender = Optional.empty();
    private String complaint = "";

    private record Sender(HttpClient http, Webhooks webhooks) {}

    /**
     * What a test delivery came to.
     *
     * @param status empty if the receiver did not answer
     * @param text the beginning of its answer, or why there is none
     */
    public record Trial(boolean success, Optional<Integer> status, String text) {}

    /** @param anywhere whether receivers may be in a private network or on this machine */
    public MlflowWebhooks(ApiContext api, boolean anywhere) {
        this.api = api;
        this.anywhere = anywhere;
        this.sealing = new SealedWebhooks(api);
        this.registration = api.store().onApplied(notice -> {
            if (notice.changed().contains(Table.SUBSCRIPTIONS)) {
                changed.release();
            }
        });
        this.thread = Thread.ofVirtual().name("mlflow-webhooks").start(this::watch);
    }

    private void watch() {
        try {
            while (true) {
                // keys and the leader change without a change of the table
                var _ = changed.tryAcquire(LOOK_SECONDS, TimeUnit.SECONDS);
                try {
                    List<Subscription.Stored> all = read(state -> state.all(Table.SUBSCRIPTIONS, ""));
                    follow(all.stream().map(Subscription.Stored::subscription).filter(Subscription::active)
                            .map(sealing::opened).filter(this::isUsable).toList());
                    sealing.renew(all);
                    complaint = "";
                } catch (RuntimeException e) {
                    if (!complaint.equals(e.toString())) {
                        complaint = e.toString();
                        LOG.info("MLflow's webhooks cannot be read or encrypted now; trying again: {}", complaint);
                    }
                }
            }
        } catch (InterruptedException stopped) {
            stop();
        }
    }

    private boolean isUsable(Subscription opened) {
        if (opened.isReadable()) {
            locked.remove(opened.id());
        } else if (locked.add(opened.id())) {
            LOG.warn(
                    "{} is encrypted with a key that this node lacks, and hears nothing while this node leads; give the"
                            + " node the cluster's current keys/log.key, or set the webhook's url and secret again",
                    opened);
        }
        return opened.isReadable();
    }

    private void follow(List<Subscription> active) {
        for (String id : List.copyOf(running.keySet())) {
            if (active.stream().noneMatch(webhook -> webhook.id().equals(id))) {
                running.remove(id);
                sender().webhooks().remove(Subscription.receiver(id));
            }
        }
        for (Subscription subscription : active) {
            if (!subscription.equals(running.get(subscription.id()))) {
                sender().webhooks().put(webhook(subscription),
                        (index, entry) -> letters(subscription.id(), index, codec.read(entry)));
                running.put(subscription.id(), subscription);
            }
        }
    }

    private List<WebhookMessages.Letter> letters(String id, long index, AuditEntryCodec.Entry entry) {
        List<String> wanted = read(
                state -> state.get(Table.DELIVERIES, Subscription.receiver(id)).filter(noted -> noted.next() <= index)
                        .flatMap(due -> state.get(Table.SUBSCRIPTIONS, id)))
                .map(Subscription.Stored::subscription)
                .filter(Subscription::active).map(Subscription::events).orElse(List.of());
        List<MlflowNews> news = read(state -> MlflowNews.of(entry.events(), state));
        return IntStream.range(0, news.size()).filter(i -> wanted.contains(news.get(i).kind()))
                .mapToObj(i -> news.get(i).letter(uuid(id + entry.requestId() + entry.at().index() + "." + i),
                        entry.at().time()))
                .toList();
    }

    /** A UUID that follows from the text alone. */
    public static String uuid(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Why this node would send nothing to the address. Blocks while the host's name is resolved. */
    public Optional<String> refusal(Subscription subscription) {
        try {
            Webhook webhook = webhook(subscription);
            return webhook.allowed() ? Optional.empty() : Optional.of(webhook.whyNotAllowed());
        } catch (UnknownHostException e) {
            return Optional.of("its host's name is not known");
        }
    }

    /** Sends invented news of one of the {@link #EVENTS}, once. Blocks. */
    public Trial test(Subscription subscription, String event) throws InterruptedException {
        var heard = new CompletableFuture<Trial>();
        Courier.Answer answer = new Courier(sender().http(), api.clock()).bring(webhook(subscription),
                MlflowNews.example(event).letter(uuid(api.ids().get()), api.clock().instant()),
                (status, said) -> heard.complete(new Trial(status / 100 == 2, Optional.of(status), said)));
        return heard.getNow(answer instanceof Courier.Answer.NotNow failed
                ? new Trial(false, Optional.empty(), failed.why())
                : new Trial(true, Optional.of(204), ""));
    }

    private Webhook webhook(Subscription subscription) {
        return new Webhook(Subscription.receiver(subscription.id()), URI.create(subscription.url()), Format.MLFLOW,
                List.of(),
                subscription.secret().map(SharedSecret::of), anywhere);
    }

    private <T> T read(Function<RegistryState, T> query) {
        return api.store().read(new Consistency.Local(), query).join().value();
    }

    /** An HTTP client slows a node's start, and most nodes need none. */
    private synchronized Sender sender() {
        if (sender.isEmpty()) {
            HttpClient http = Http.client();
            sender = Optional.of(new Sender(http,
                    new Webhooks(List.of(), api.store(), api.node(), http, api.clock(), api.meters())));
        }
        return sender.get();
    }

    private synchronized void stop() {
        sender.ifPresent(started -> {
            started.webhooks().close();
            started.http().shutdownNow();
        });
    }

    @Override
    public void close() {
        registration.close();
        thread.interrupt();
    }
}
