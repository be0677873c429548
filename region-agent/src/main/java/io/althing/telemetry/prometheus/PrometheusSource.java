package io.althing.telemetry.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.LabelCounts;
import io.althing.telemetry.count.Measured;
import io.althing.telemetry.meter.TrafficMeters;
import io.althing.telemetry.prometheus.PrometheusClient.Question;
import io.althing.telemetry.prometheus.QueriedMetrics.Values;
import io.althing.web.LogThrottle;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Metrics of a canary from a Prometheus server: counters and a latency histogram per arm. It asks for the counters
 * themselves and takes differences per series, because {@code rate} and {@code increase} extrapolate and a judge needs whole
 * counts, as {@link CounterGrowth} says. The first call for a rollout only takes note of where the counters stand; a series that is
 * missing then may come back as that of a new process, so its earlier values are no base. If the query fails nothing is taken, so the next check has it all.
 */
public final class PrometheusSource {
    /** More than Prometheus' default time between two scrapes. */
    public static final Duration LATEST = Duration.ofSeconds(90);

    static final String CANARY = "canary";
    static final String REQUESTS = " requests";
    static final String ERRORS = " errors";
    static final String LATENCY = " latency";

    private static final String STABLE = "stable";
    private static final String SAMPLED = "sampled";
    /** Among so many queries in a row, a load balancer gives one to the replica with the newest scrape. */
    private static final int ALL_REPLICAS = 10;
    private static final Duration LONGEST_SEARCH = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(PrometheusSource.class);

    private final Settings settings;
    private final PrometheusClient client;
    private final QueryTime times;
    private final Duration delay;
    private final Standstill standstill;
    private final SplitScrapes split = new SplitScrapes(LATEST);
    private final LogThrottle rarely = new LogThrottle(System::nanoTime);
    private final Random chance = new Random(1);
    private final Map<Object, Reading> last = new ConcurrentHashMap<>();
    private final Map<ModelName, Candidates> candidates = new ConcurrentHashMap<>();
    private final Map<ModelName, VersionId> stables = new ConcurrentHashMap<>();
    private final Map<ModelName, SinceRollback> takenBack = new ConcurrentHashMap<>();
    private final QueriedMetrics queried;
    private final Map<ModelName, Set<String>> judged = new ConcurrentHashMap<>();
    private final Map<RolloutId, Map<String, String>> unmeasured = new ConcurrentHashMap<>();
    private volatile UnaryOperator<String> own = UnaryOperator.identity();

    /**
     * Where and what to ask. In the expressions {@code $model}, {@code $version}, {@code $name} (of its workload) and {@code $arm} ({@code canary} or {@code stable}) are replaced;
     * each must yield an instant vector of counters.
     *
     * @param server for example {@code http://127.0.0.1:9090}
     * @param requests requests answered or failed
     * @param errors failed requests
     * @param latency a native histogram, or the buckets of a classic one
     * @param timeout of one query
     * @param millis whether the latencies are in milliseconds, not seconds
     * @param queries further metrics, by their names in policies
     */
    public record Settings(URI server, String requests, String errors, String latency, Duration timeout,
            boolean millis, Map<String, Query> queries) {
        private static final String LABELS = "{model=\"$model\",arm=\"$arm\"";

        /** @throws IllegalArgumentException naming the field and what it must be */
        public Settings {
            if (server.getRawUserInfo() != null) {
                throw new IllegalArgumentException("server must not contain a password, which logs would show; name a"
                        + " file with the header Authorization in field headers");
            }
            if (!String.valueOf(server.getScheme()).matches("https?") || server.getHost() == null
                    || server.getQuery() != null) {
                throw new IllegalArgumentException(
                        "server must be the address of a Prometheus server, such as http://127.0.0.1:9090, not "
                                + server);
            }
            Map.of("requests", requests, "errors", errors, "latency", latency).forEach(Subject::require);
            queries = Map.copyOf(queries);
            for (String name : queries.keySet()) {
                if (!name.matches("[a-z][a-z0-9_]{0,63}") || name.matches("error_rate|accuracy|agreement|latency.*")) {
                    throw new IllegalArgumentException("queries has '" + name + "'; write a metric's name in lower case"
                            + " that is not error_rate, accuracy or agreement and does not begin with latency");
                }
            }
            if (timeout.isNegative() || timeout.isZero()) {
                throw new IllegalArgumentException("timeout must be above 0, not " + timeout);
            }
        }

        public Settings(URI server, String requests, String errors, String latency, Duration timeout) {
            this(server, requests, errors, latency, timeout, false, Map.of());
        }

        /** The gateway's own meters; those of a gateway that does not tell the versions' own time yet are read as well. */
        public static Settings ofGateway(URI server) {
            String selector = LABELS + "}";
            return new Settings(server, "althing_gateway_requests_total" + selector,
                    "althing_gateway_errors_total" + selector, "althing_gateway_answering_seconds_bucket" + selector
                            + " or althing_gateway_latency_seconds_bucket" + selector,
                    Duration.ofSeconds(5));
        }

        /** Leaves other regions' series out of the gateway's meters. Those of an earlier build name no region. */
        public Settings in(Region region) {
            UnaryOperator<String> own = expression -> expression.replace(LABELS + "}",
                    LABELS + "," + TrafficMeters.REGION + "=~\"" + region + "|\"}");
            return new Settings(server, own.apply(requests), own.apply(errors), own.apply(latency), timeout, millis,
                    queries);
        }
    }

    /** A source without credentials and without a delay. */
    public PrometheusSource(Settings settings, HttpClient http, InstantSource clock) {
        this(settings, http, clock, Duration.ZERO, Optional.empty());
    }

    /** Asks when {@link #drain} is called, for the counters as they stood the delay ago. */
    public PrometheusSource(Settings settings, HttpClient http, InstantSource clock, Duration delay,
            Optional<RequestHeaders> headers) {
        this.settings = settings;
        this.client = new PrometheusClient(settings, http, headers);
        this.times = new QueryTime(clock, delay);
        this.delay = delay;
        this.queried = new QueriedMetrics(client, settings.requests());
        this.standstill = new Standstill(client, settings.requests(), expression -> own.apply(expression), LATEST);
    }

    /** From now on the gateways of other clusters are left out. */
    public void within(String cluster) {
        own = expression -> PrometheusCluster.only(cluster, expression);
    }

    /** How old the counters are that it asks for. */
    public Duration delay() {
        return delay;
    }

    /**
     * What was seen of a rollout since the last call for it. One reader per rollout.
     *
     * @throws UncheckedIOException if the numbers cannot be had; they are then in the next check
     */
    public ArmWindows drain(ModelName model, RolloutId rollout) {
        ArmWindows counted = windows(rollout, model, List.of(STABLE, CANARY));
        standstill.read(subject(model, CANARY), rollout, counted.canary().requests() > 0, times.next());
        Map<String, String> faults = new TreeMap<>();
        List<Measured> stable = new ArrayList<>();
        List<Measured> canary = new ArrayList<>();
        for (String metric : new TreeSet<>(judged.getOrDefault(model, Set.of()))) {
            Query query = settings.queries().get(metric);
            if (query == null) {
                withoutSeries(model, rollout, metric).ifPresent(why -> faults.put(metric, why));
            } else {
                Values values = queried.drain(rollout, metric, query, subject(model, STABLE), subject(model, CANARY),
                        times.next());
                Values.add(stable, metric, values.stable());
                Values.add(canary, metric, values.canary());
                values.fault().ifPresent(why -> faults.put(metric, why));
            }
        }
        unmeasured.put(rollout, faults);
        return new ArmWindows(counted.stable().plus(ArmWindow.of(stable)), counted.canary().plus(ArmWindow.of(canary)));
    }

    /** The gateway's meters of a version without users have no series, and that is no fault. */
    private Optional<String> withoutSeries(ModelName model, RolloutId rollout, String metric) {
        Predicate<String> none = counter -> Optional.ofNullable(last.get(rollout))
                .filter(read -> read.of(STABLE + counter).isEmpty() && read.of(CANARY + counter).isEmpty()).isPresent();
        Optional<String> expression = none.test(REQUESTS)
                ? Optional.of(settings.requests()).filter(
                        requests -> !requests.contains("althing_gateway_") && metric.matches("error_rate|latency.*"))
                : Optional.of(settings.latency()).filter(_ -> metric.startsWith("latency") && none.test(LATENCY));
        return expression.map(it -> "Prometheus has no series for `" + subject(model, STABLE).in(it) + "`");
    }

    /** Names the metrics of the model's policy. Only their queries are asked. */
    public void judge(ModelName model, Set<String> metrics) {
        judged.put(model, Set.copyOf(metrics));
    }

    /** The metrics that have a query. */
    public Set<String> queried() {
        return settings.queries().keySet();
    }

    /** Why each metric could not be measured at the last {@link #drain}, also at the first. */
    public Map<String, String> unmeasured(RolloutId rollout) {
        return unmeasured.getOrDefault(rollout, Map.of());
    }

    /** What stable showed since the last call for the model, by whatever rollout. The first call only takes note of the counters. */
    public ArmWindow drainStable(ModelName model) {
        return windows(model, model, List.of(STABLE)).stable();
    }

    private ArmWindows windows(Object reader, ModelName model, List<String> arms) {
        Reading before = last.get(reader);
        if (before == null) {
            var first = arms.contains(CANARY) ? read(model, arms) : newest(model, arms);
            last.put(reader, new Reading(first.entrySet().stream().collect(
                    Collectors.toMap(Map.Entry::getKey, counter -> CounterGrowth.begin(counter.getValue()))), false,
                    Optional.empty()));
            return ArmWindows.EMPTY;
        }
        Map<String, Map<JsonNode, Double>> now = read(model, arms);
        Map<String, Growth> growth = growth(arms, before, now);
        if (growth.values().stream().anyMatch(Growth::torn)) {
            now = read(model, arms);
            growth = growth(arms, before, now);
        }
        if (arms.contains(CANARY) && putOff(reader, now, growth)) {
            return ArmWindows.EMPTY;
        }
        Map<String, Map<JsonNode, CounterGrowth.Standing>> next = new TreeMap<>(before.counters());
        growth.forEach((arm, grown) -> grown.into(arm, next));
        Optional<Growth> canary = Optional.ofNullable(growth.get(CANARY));
        last.put(reader, new Reading(next, canary.filter(grown -> !grown.requests().growth().isEmpty()).isPresent(),
                canary.flatMap(grown -> Buckets.lastEdge(grown.latency().growth())).or(before::lastBucket)));
        if (canary.filter(Growth::begins).isPresent()) {
            return ArmWindows.EMPTY;
        }
        SinceRollback since = takenBack.get(model);
        if (since != null && !arms.contains(CANARY)) {
            growth.replaceAll((arm, grown) -> grown.only(since.counted(grown.requests())));
        }
        Map<String, Map<JsonNode, Double>> latencies = latencies(before, growth);
        return new ArmWindows(window(STABLE, growth, latencies), window(CANARY, growth, latencies));
    }

    private boolean putOff(Object reader, Map<String, Map<JsonNode, Double>> now, Map<String, Growth> growth) {
        boolean torn = false;
        boolean contradicts = false;
        for (Map.Entry<String, Growth> arm : growth.entrySet()) {
            if (Buckets.contradict(now.getOrDefault(arm.getKey() + LATENCY, Map.of()))) {
                contradicts = true;
                torn |= Buckets.torn(arm.getValue().latency().growth());
            }
        }
        return split.read(reader, torn, contradicts, times.next());
    }

    /** Names a model's stable version. Agents that have another one do not count for it. */
    public void stable(ModelName model, VersionId version) {
        stables.put(model, version);
    }

    /** Names a model's canary. The requests of the {@linkplain FormerCanary one before} do not count for it. */
    public void candidate(ModelName model, VersionId version, Optional<VersionId> stable) {
        candidates.merge(model, new Candidates(version, stable, Optional.empty()),
                (known, next) -> new Candidates(version, stable, known.latest().equals(version)
                        ? known.before()
                        : Optional.of(new FormerCanary(known.latest(), times.next() + delay.toMillis()))));
    }

    /** From now on {@link #drainStable} leaves out what this version may have answered: its last scrape may come later. */
    public void takenBack(ModelName model, Optional<VersionId> version) {
        takenBack.put(model, new SinceRollback(version, times.next() + delay.toMillis()));
    }

    /** Up to where the canary's latest latencies could be told apart; empty if none was counted yet. */
    public Optional<Duration> lastBucket(RolloutId rollout) {
        return Optional.ofNullable(last.get(rollout)).flatMap(Reading::lastBucket);
    }

    /** Whether the last {@link #drain} found any series of the canary's requests; false after the first. */
    public boolean seesCanary(RolloutId rollout) {
        return Optional.ofNullable(last.get(rollout)).filter(Reading::canary).isPresent();
    }

    /** Whether the last {@link #drain} found that the canary's samples have stopped, or have not caught up since. */
    public boolean stalled(RolloutId rollout) {
        return standstill.stalled(rollout);
    }

    /** Whether the last {@link #drain} took nothing, since its series were of different scrapes. */
    public boolean split(RolloutId rollout) {
        return split.waits(rollout);
    }

    /** Forgets a finished rollout. */
    public void forget(RolloutId rollout) {
        standstill.forget(rollout);
        split.forget(rollout);
        queried.forget(rollout);
        unmeasured.remove(rollout);
        last.remove(rollout);
    }

    /** Makes the next {@link #drainStable} the first. */
    public void forget(ModelName model) {
        last.remove(model);
    }

    /** Where an arm's request counters stand, all series together. */
    public long standing(ModelName model, String arm) {
        var requests = Question.of(settings.requests(), subject(model, arm), PrometheusAnswer::counters);
        return Math.round(client.ask(requests, times.next()).values().stream().mapToDouble(Double::doubleValue).sum());
    }

    private Map<String, Map<JsonNode, Double>> read(ModelName model, List<String> arms) {
        long time = times.next();
        Map<String, Map<JsonNode, Double>> counters = arms.contains(CANARY)
                ? client.ask(questions(model, arms), time)
                : readStable(model, time);
        if (counters.values().stream().anyMatch(series -> !series.isEmpty())) {
            times.hadSeries(time);
        }
        if (arms.contains(CANARY)) {
            Optional.ofNullable(candidates.get(model)).ifPresent(known -> leaveOut(counters, CANARY,
                    known.notCanary(counters.getOrDefault(CANARY + REQUESTS, Map.of()), time)));
        }
        Optional.ofNullable(stables.get(model)).ifPresent(version -> leaveOut(counters, STABLE,
                Candidates.otherThan(version, counters.getOrDefault(STABLE + REQUESTS, Map.of()))));
        return counters;
    }

    /** After a rollback the same query asks for the time of the samples, so that both are of one replica and of one batch of a backlog. */
    private Map<String, Map<JsonNode, Double>> readStable(ModelName model, long time) {
        SinceRollback since = takenBack.get(model);
        Optional<String> sampled = SinceRollback.sampleTimes(settings.requests(), own);
        if (since != null && sampled.isPresent()) {
            SequencedMap<String, Question> all = questions(model, List.of(STABLE));
            all.put(SAMPLED, Question.of(sampled.get(), subject(model, STABLE), PrometheusAnswer::counters));
            try {
                Map<String, Map<JsonNode, Double>> counters = client.ask(all, time);
                Optional.ofNullable(counters.remove(SAMPLED)).ifPresent(since::sampled);
                return counters;
            } catch (UncheckedIOException e) {
                Map<String, Map<JsonNode, Double>> counters = client.ask(questions(model, List.of(STABLE)), time);
                if (rarely.says(SAMPLED + model)) {
                    LOG.warn("the recovery of model {} can be judged by requests from before the rollback, since the"
                            + " time of their samples is not known: {}", model, e.getMessage());
                }
                return counters;
            }
        }
        return client.ask(questions(model, List.of(STABLE)), time);
    }

    /** The highest counters that any replica has. Else the step from one replica to another would pass for the first scrape after a rollback. */
    private Map<String, Map<JsonNode, Double>> newest(ModelName model, List<String> arms) {
        long began = System.nanoTime();
        Map<String, Map<JsonNode, Double>> newest = read(model, arms);
        for (int asked = 1; asked < ALL_REPLICAS && System.nanoTime() - began < LONGEST_SEARCH.toNanos(); asked++) {
            try {
                Map<String, Map<JsonNode, Double>> other = read(model, arms);
                newest.forEach((counter, highest) -> other.getOrDefault(counter, Map.of())
                        .forEach((series, value) -> highest.merge(series, value, Math::max)));
            } catch (UncheckedIOException e) {
                LOG.debug("a replica does not answer; the recovery begins at the counters of the others", e);
            }
        }
        return newest;
    }

    private SequencedMap<String, Question> questions(ModelName model, List<String> arms) {
        SequencedMap<String, Question> all = new LinkedHashMap<>();
        for (String arm : arms) {
            all.put(arm + REQUESTS,
                    Question.of(own.apply(settings.requests()), subject(model, arm), PrometheusAnswer::counters));
            all.put(arm + ERRORS,
                    Question.of(own.apply(settings.errors()), subject(model, arm), PrometheusAnswer::counters));
            all.put(arm + LATENCY,
                    Question.of(own.apply(settings.latency()), subject(model, arm),
                            settings.millis() ? PrometheusAnswer::bucketsOfMillis : PrometheusAnswer::buckets));
        }
        return all;
    }

    private Subject subject(ModelName model, String arm) {
        return new Subject(model, arm, arm.equals(CANARY)
                ? Optional.ofNullable(candidates.get(model)).map(Candidates::latest)
                : Optional.ofNullable(stables.get(model)));
    }

    private static void leaveOut(Map<String, Map<JsonNode, Double>> counters, String arm, Predicate<JsonNode> series) {
        for (String counter : List.of(REQUESTS, ERRORS, LATENCY)) {
            counters.getOrDefault(arm + counter, new HashMap<>()).keySet().removeIf(series);
        }
    }

    private static Map<String, Growth> growth(List<String> arms, Reading before,
            Map<String, Map<JsonNode, Double>> now) {
        Map<String, Growth> all = new TreeMap<>();
        // a recovery reads many times between two scrapes, so a replica that is behind stays so for many readings
        int lower = arms.contains(CANARY) ? CounterGrowth.CHECKS : ALL_REPLICAS;
        Growth stable = growth(STABLE, before, now, lower);
        all.put(STABLE, stable);
        if (arms.contains(CANARY)) {
            // a canary's counters are young, so a restart may leave them near their old values
            Set<JsonNode> shown = growth(CANARY, before, now, lower).requests().restarted();
            all.put(CANARY, growth(CANARY, before.withoutCanary(
                    series -> stable.requests().restartedProcessOf(series) && !CounterGrowth.among(shown, series)),
                    now, lower));
        }
        return all;
    }

    private static Growth growth(String arm, Reading before, Map<String, Map<JsonNode, Double>> now, int lower) {
        CounterGrowth requests = CounterGrowth.of(before.of(arm + REQUESTS), now.getOrDefault(arm + REQUESTS, Map.of()),
                CounterGrowth.NOTHING, lower);
        return new Growth(requests,
                CounterGrowth.of(before.of(arm + ERRORS), now.getOrDefault(arm + ERRORS, Map.of()), requests, lower),
                CounterGrowth.of(before.of(arm + LATENCY), now.getOrDefault(arm + LATENCY, Map.of()), requests, lower));
    }

    /** How each arm's buckets grew; empty if the arms' latencies cannot be compared. */
    private Map<String, Map<JsonNode, Double>> latencies(Reading before, Map<String, Growth> growth) {
        Map<String, Map<JsonNode, Double>> all = new TreeMap<>();
        growth.forEach((arm, grown) -> all.put(arm, grown.latency().ofSameBuckets(before.of(arm + LATENCY))));
        if (all.values().stream().anyMatch(Buckets::torn)) {
            if (rarely.says("torn")) {
                LOG.warn("a check has no latencies, since some buckets of a histogram are newer than others. If the"
                        + " server gets its samples by remote write, set field prometheus.delaySeconds above the time"
                        + " that they take to arrive, such as 30");
            }
            return Map.of();
        }
        if (Buckets.comparable(all.getOrDefault(STABLE, Map.of()), all.getOrDefault(CANARY, Map.of()))) {
            return all;
        }
        if (rarely.says(LATENCY)) {
            LOG.warn(
                    "the latencies of canary and stable are not compared, and no canary gets more traffic: their histograms"
                            + " have different buckets. Give both the same, or select common ones in field prometheus.latency");
        }
        return Map.of();
    }

    /** What an arm showed; nothing if nobody asked for it. */
    private ArmWindow window(String arm, Map<String, Growth> growth,
            Map<String, Map<JsonNode, Double>> latencies) {
        Growth grown = growth.get(arm);
        if (grown == null) {
            return ArmWindow.EMPTY;
        }
        long counted = Math.round(grown.requests().total());
        return new ArmWindow(counted, Math.min(Math.round(grown.errors().total()), counted),
                Buckets.counts(latencies.getOrDefault(arm, Map.of()), chance), LabelCounts.NONE);
    }
}
