package io.althing.events;

import io.althing.audit.Tile;
import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Table;
import io.althing.registry.access.Delivery;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.NodeId;
import io.althing.search.StateSubjects;
import io.althing.store.Consistency;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StoreStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells others what happens, each in the {@link Format} it reads, in order, until the receiver has taken it or refused it for good. The leader
 * sends. It notes in the log how far each receiver was told, so that after a change of leaders none is missed; some come twice, with the same
 * {@code webhook-id}. A thread for each webhook.
 */
public final class Webhooks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);
    private static final int AT_ONCE = 64;
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    /** For so long after a quorum was asked, no other node can have begun to send. Far shorter than an election. */
    private static final Duration SURE = Duration.ofMillis(200);
    private static final Consistency QUORUM = new Consistency.Linearizable(Duration.ofSeconds(5));

    private final RegistryStore store;
    private final NodeId node;
    private final InstantSource clock;
    private final Courier courier;
    private final AuditEntryCodec codec = new AuditEntryCodec();
    private final RegistryStore.Registration registration;
    private final MeterRegistry meters;
    private final Map<String, Receiver> receivers = new ConcurrentHashMap<>();

    /**
     * Begins to send whenever this node leads.
     *
     * @param http closed by the caller
     */
    public Webhooks(List<Webhook> all, RegistryStore store, NodeId node, HttpClient http, InstantSource clock,
            MeterRegistry meters) {
        this.store = store;
        this.node = node;
        this.clock = clock;
        this.courier = new Courier(http, clock);
        this.meters = meters;
        this.registration = store.onApplied(notice -> receivers.values().forEach(receiver -> receiver.news.release()));
        for (Webhook webhook : all) {
            var messages = new WebhookMessages(CloudEvents.cluster(store),
                    at -> store.audit().entries(at, 1).stream().findFirst(), codec,
                    new StateSubjects(store), Present.of(store));
            put(webhook, (index, entry) -> messages.of(webhook, index, entry));
        }
    }

    /** What a receiver is sent for an entry of the audit log. */
    interface Letters {
        List<WebhookMessages.Letter> of(long auditIndex, byte[] entry);
    }

    /** Begins to send to a webhook, or goes on where one of its name has stopped. */
    void put(Webhook webhook, Letters letters) {
        Optional<Receiver> former = Optional.ofNullable(receivers.get(webhook.name()));
        remove(webhook.name());
        var receiver = new Receiver(webhook, letters);
        former.ifPresent(stopped -> {
            receiver.toldIn = stopped.toldIn;
            receiver.told = stopped.told;
        });
        receivers.put(webhook.name(), receiver);
        receiver.thread.start();
    }

    void remove(String name) {
        Optional.ofNullable(receivers.remove(name)).ifPresent(receiver -> {
            receiver.thread.interrupt();
            meters.remove(receiver.refused);
            meters.remove(receiver.lag);
        });
    }

    private boolean leadsIn(long term) {
        StoreStatus status = store.status();
        return status.leads() && status.term() == term;
    }

    /** One webhook, told by a thread of its own. */
    private final class Receiver {
        private final Webhook webhook;
        private final Letters letters;
        private final Thread thread;
        private final Gauge lag;
        private final Semaphore news = new Semaphore(0);
        /** It was told of all audit entries before this one, as far as this node knows. */
        private volatile long told;
        /** The term that {@link #told} is valid in: another leader may have sent older events again. */
        private volatile long toldIn;
        /** When the event happened that it has yet to take; after a failure without one, since when that lasts. */
        private volatile Optional<Instant> behind = Optional.empty();
        private long quorumAskedAt = System.nanoTime() - SURE.toNanos();
        private final Counter refused;

        private Receiver(Webhook webhook, Letters letters) {
            this.webhook = webhook;
            this.letters = letters;
            this.thread = Thread.ofVirtual().name("webhook-" + webhook.name()).unstarted(this::run);
            this.refused = Counter.builder("althing.webhook.refused").tag("webhook", webhook.name())
                    .description("Events that a webhook's receiver refused permanently. Labels: webhook.")
                    .register(meters);
            this.lag = Gauge.builder("althing.webhook.behind.seconds", this, Receiver::behindSeconds)
                    .tag("webhook", webhook.name())
                    .description(
                            "The age of the oldest event that a webhook's receiver has not accepted. Labels: webhook.")
                    .strongReference(true).register(meters);
        }

        private double behindSeconds() {
            return behind.map(since -> Math.max(0, Duration.between(since, clock.instant()).toMillis()) / 1000.0)
                    .orElse(0.0);
        }

        private void falls() {
            if (behind.isEmpty()) {
                behind = Optional.of(clock.instant());
            }
        }

        private void run() {
            try {
                while (!Thread.interrupted()) {
                    follow();
                }
            } catch (InterruptedException stopped) {
                LOG.debug("webhook {} stops", webhook.name());
            }
        }

        private void follow() throws InterruptedException {
            try {
                StoreStatus status = store.status();
                if (!status.leads()) {
                    behind = Optional.empty();
                    Thread.sleep(SHORTEST);
                } else if (!tell(status.term())) {
                    news.acquire();
                    news.drainPermits();
                }
            } catch (RuntimeException | Error e) {
                falls();
                LOG.info("webhook {} goes on in a second: {}", webhook.name(), e.toString());
                Thread.sleep(SHORTEST);
            }
        }

        /** Sends what is due; false if it knows all. */
        private boolean tell(long term) throws InterruptedException {
            Optional<Delivery> noted = store.read(new Consistency.Local(),
                    state -> state.get(Table.DELIVERIES, webhook.name())).join().value();
            if (noted.isEmpty()) {
                note(webhook, store.audit().size(), term);
                return true;
            }
            long next = toldIn == term ? Math.max(told, noted.get().next()) : noted.get().next();
            told = next;
            toldIn = term;
            boolean sent = false;
            List<byte[]> entries = store.audit().entries(told, AT_ONCE);
            for (byte[] entry : entries) {
                List<WebhookMessages.Letter> due = letters.of(told, entry);
                behind = due.isEmpty() ? Optional.empty() : Optional.of(codec.read(entry).at().time());
                for (WebhookMessages.Letter letter : due) {
                    if (!settled(letter, term)) {
                        return true;
                    }
                    sent = true;
                }
                told = ++next;
            }
            // each note is a write, but the next leader begins at the last one, and a full bundle may go to a cold store
            if (sent || told / Tile.FULL > noted.get().next() / Tile.FULL) {
                note(webhook, told, term);
            }
            behind = Optional.empty();
            return !entries.isEmpty();
        }

        /** Tries until the receiver takes the letter or refuses it for good; false once the term is over. */
        private boolean settled(WebhookMessages.Letter letter, long term) throws InterruptedException {
            var retries = new Retries();
            while (surelyLeadsIn(term)) {
                Instant begun = clock.instant();
                Courier.Answer answer = courier.bring(webhook, letter);
                switch (answer) {
                    case Courier.Answer.Taken taken -> {
                        LOG.info("webhook {} was told of {} in {} ms", webhook.name(), letter.id(),
                                Duration.between(begun, clock.instant()).toMillis());
                        return true;
                    }
                    case Courier.Answer.Never never -> {
                        return passedOver(letter, never.why());
                    }
                    case Courier.Answer.HardlyEver hardly -> {
                        Optional<Duration> pause = retries.after(hardly, begun);
                        if (pause.isEmpty()) {
                            return passedOver(letter, hardly.why());
                        }
                        rest(letter, hardly.why(), pause.get(), term);
                    }
                    case Courier.Answer.NotNow later -> rest(letter, later.why(), retries.after(later), term);
                }
            }
            return false;
        }

        /** A node that wakes from a standstill takes itself for the leader at first; its letter would open an incident that the next leader has ended. */
        private boolean surelyLeadsIn(long term) {
            long now = System.nanoTime();
            if (leadsIn(term) && now - quorumAskedAt >= SURE.toNanos()) {
                store.read(QUORUM, state -> true).join();
                quorumAskedAt = now;
            }
            return leadsIn(term);
        }

        private boolean passedOver(WebhookMessages.Letter letter, String why) {
            refused.increment();
            LOG.error("webhook {} refuses {} and will not be told of it: {}", webhook.name(), letter.id(), why);
            return true;
        }

        private void rest(WebhookMessages.Letter letter, String why, Duration pause, long term)
                throws InterruptedException {
            LOG.warn("webhook {} was not told of {}: {}; trying again in {} s", webhook.name(), letter.id(), why,
                    pause.toSeconds());
            long end = System.nanoTime() + pause.toNanos();
            for (long left = pause.toNanos(); left > 0 && leadsIn(term); left = end - System.nanoTime()) {
                if (news.tryAcquire(Math.min(left, SHORTEST.toNanos()), TimeUnit.NANOSECONDS)) {
                    news.drainPermits();
                }
            }
        }
    }

    private void note(Webhook webhook, long next, long term) {
        var actor = new Actor("node-" + node, Actor.Kind.NODE, Optional.empty(), List.of(Actor.Role.NODE), "node",
                Optional.empty());
        Receipt receipt = store.proposeInTerm(new Proposal("delivery/" + webhook.name() + "/" + next, actor, node,
                Optional.empty(), new Command.NoteDelivery(webhook.name(), next)), term).join();
        receipt.rejection().ifPresent(rejection -> {
            throw new IllegalStateException("how far it was told could not be noted: " + rejection.detail());
        });
    }

    @Override
    public void close() {
        registration.close();
        receivers.values().forEach(receiver -> receiver.thread.interrupt());
    }
}
