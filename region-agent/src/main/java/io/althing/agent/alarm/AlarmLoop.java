package io.althing.agent.alarm;

import io.althing.agent.link.RegistryAnswer;
import io.althing.agent.link.RegistryLink;
import io.althing.agent.plan.Team;
import io.althing.agent.port.Signer;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.rules.RegionView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the {@link Alarms} every second. Of a region's several agents, the leader reports. */
public final class AlarmLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AlarmLoop.class);
    private static final Duration PULSE = Duration.ofSeconds(1);
    /** A report that the view does not show after so long is sent again. */
    private static final Duration RETRY = Duration.ofSeconds(10);
    /** An outage of all models must not use up the agent's requests. */
    private static final int MOST_A_PULSE = 5;

    private final Alarms alarms;
    private final Voice voice;
    private final Supplier<Optional<RegionView>> view;
    private final Set<ReportAlarm> sent = ConcurrentHashMap.newKeySet();
    /** One thread checks, and the other may wait for Prometheus. */
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2,
            Thread.ofPlatform().name("alarms-", 0).daemon().factory());

    /** By what an agent speaks for its region, with its name and the id of its journal. */
    public record Voice(RegistryLink link, Signer signer, Optional<String> name, String journal) {}

    /** @param view the agent's latest; any thread */
    public AlarmLoop(Alarms alarms, Voice voice, Supplier<Optional<RegionView>> view) {
        this.alarms = alarms;
        this.voice = voice;
        this.view = view;
    }

    /** To be called once. */
    public void start(ScrapedRequests scraped) {
        every(PULSE, () -> view.get().ifPresent(this::check));
        every(ScrapedRequests.APART, () -> view.get().ifPresent(seen -> scraped.ask(seen, System.currentTimeMillis())));
    }

    private void every(Duration apart, Runnable work) {
        var _ = threads.scheduleWithFixedDelay(() -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                LOG.error("the watch of the stable versions failed; it goes on in a moment. Please report this", e);
            }
        }, 0, apart.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void check(RegionView seen) {
        List<ReportAlarm> news = alarms.check(seen, System.currentTimeMillis());
        if (Team.of(seen, voice.name(), voice.journal()).leads()) {
            news.stream().filter(sent::add).limit(MOST_A_PULSE).forEach(report -> tell(seen, report));
        }
    }

    private void tell(RegionView seen, ReportAlarm report) {
        var _ = threads.schedule(() -> sent.remove(report), RETRY.toMillis(), TimeUnit.MILLISECONDS);
        var _ = voice.link().tell(UUID.randomUUID().toString(), voice.signer().signed(seen.clusterId(), report))
                .thenAccept(answer -> {
                    if (!(answer instanceof RegistryAnswer.Accepted)) {
                        LOG.info("the report on the {} of {} {}", report.metric().word(), report.model(),
                                answer.words());
                    }
                });
    }

    /** Stops, and stores the watches. */
    @Override
    public synchronized void close() {
        threads.shutdownNow();
        alarms.keep();
    }
}
