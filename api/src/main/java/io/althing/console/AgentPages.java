package io.althing.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.console.cluster.NodeWatch;
import io.althing.console.layout.AgentReports;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.web.Peers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the regions' agents last said of themselves: too much and too fleeting for the log. Each agent tells the node that it uses; the others ask
 * for it, more often while somebody looks. Any thread.
 */
public final class AgentPages implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentPages.class);
    private static final Duration OLD = Duration.ofSeconds(30);
    private static final Duration RENEWED = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration LATELY = Duration.ofSeconds(5);
    private static final Duration A_MOMENT = Duration.ofMillis(300);
    private static final int MOST_AGENTS = 32;
    private static final int MOST_REMEMBERED = 1024;
    private static final String PATH = "/v1/agents";

    private final Peers others;
    private final HttpClient http;
    private final InstantSource clock;
    private final Instant started;
    private final Map<String, Told> own = new ConcurrentSkipListMap<>();
    private final Map<String, Instant> lastReports = new HashMap<>();
    private volatile Seen seen = new Seen(List.of(), Instant.EPOCH);
    private CompletableFuture<Seen> asking = CompletableFuture.completedFuture(seen);
    private List<CompletableFuture<List<JsonNode>>> answers = List.of();

    /** Made when the first agent speaks: that takes longer than a node's start has to. */
    private static final class Json {
        private static final JsonMapper READER = JsonMapper.builder().build();
    }

    private record Told(JsonNode page, Instant at) {}

    private record Seen(List<JsonNode> pages, Instant at) {}

    /** @param others the other nodes' APIs */
    public AgentPages(Peers others, InstantSource clock) {
        this.others = others;
        this.http = others.client(PATIENCE);
        this.clock = clock;
        this.started = clock.instant();
    }

    /**
     * An agent's word; replaces its last one. Whose it is and when it came are not for the agent to say.
     *
     * @throws IOException if it is no JSON object
     */
    public JsonNode tell(Region region, byte[] page) throws IOException {
        if (!(Json.READER.readTree(page) instanceof ObjectNode said)) {
            throw new IOException("an object was expected");
        }
        Instant now = clock.instant();
        said.put("region", region.value()).put("at", now.toString());
        own.values().removeIf(told -> !within(OLD, told.at()));
        if (own.containsKey(whose(said))
                || own.keySet().stream().filter(key -> key.startsWith(region + "/")).count() < MOST_AGENTS) {
            own.put(whose(said), new Told(said, now));
            remember(said);
        }
        return said;
    }

    /** A watch over the same nodes, through the same connections; the caller closes it. */
    public NodeWatch nodes(Supplier<NodeWatch.Report> self) {
        return new NodeWatch(others, http, self, clock);
    }

    private static String whose(JsonNode page) {
        return page.path("region").asText() + "/" + page.path("name").asText();
    }

    /** What agents told this node of late, as the objects of a JSON array. */
    public String told() {
        return told(_ -> true, Optional.empty());
    }

    /** @param models those that stay in each page's {@code serving}; empty for all */
    String told(Predicate<String> region, Optional<List<ModelName>> models) {
        return "[" + String.join(",", own.values().stream()
                .filter(told -> within(OLD, told.at()) && region.test(told.page().path("region").asText()))
                .map(told -> models.map(some -> only(some, told.page())).orElse(told.page()).toString()).toList())
                + "]";
    }

    private static JsonNode only(List<ModelName> models, JsonNode page) {
        Set<String> names = models.stream().map(ModelName::value).collect(Collectors.toSet());
        ObjectNode shorter = Json.READER.createObjectNode();
        page.forEachEntry(shorter::set);
        page.path("serving").valueStream().filter(served -> names.contains(served.path("model").asText()))
                .forEach(shorter.putArray("serving")::add);
        return shorter;
    }

    /** The other nodes' APIs. */
    List<URI> others() {
        return others.addresses();
    }

    /** What all agents said, a second or two old. Waits for it only if nobody has looked of late, and not for long. */
    public List<JsonNode> everywhere() {
        Seen last = seen;
        if (within(LATELY, last.at())) {
            at();
            return last.pages();
        }
        try {
            return ask().get(A_MOMENT.toMillis(), TimeUnit.MILLISECONDS).pages();
        } catch (ExecutionException | TimeoutException e) {
            return heard();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return heard();
        }
    }

    /** When {@link #everywhere} was last renewed, which this begins anew if it was a second ago. */
    Instant at() {
        Instant last = seen.at();
        if (!within(RENEWED, last)) {
            var _ = ask();
        }
        return last;
    }

    private synchronized CompletableFuture<Seen> ask() {
        if (asking.isDone()) {
            answers = others.addresses().stream()
                    .map(address -> http
                            .sendAsync(others.request(address.resolve(PATH)).timeout(PATIENCE).build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                            .handle((answer, failure) -> failure == null && answer.statusCode() == 200
                                    ? parsed(answer.body())
                                    : List.<JsonNode>of()))
                    .toList();
            asking = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).thenApply(all -> {
                seen = new Seen(heard(), clock.instant());
                return seen;
            });
        }
        return asking;
    }

    /** What is known without the nodes that have yet to answer. */
    private synchronized List<JsonNode> heard() {
        List<JsonNode> pages = new ArrayList<>(parsed(told()));
        answers.forEach(answer -> pages.addAll(answer.getNow(List.of())));
        seen.pages().stream().filter(page -> recent(page) && pages.stream()
                .noneMatch(other -> whose(other).equals(whose(page)))).forEach(pages::add);
        List<JsonNode> newest = newest(pages);
        newest.forEach(this::remember);
        return newest;
    }

    private synchronized void remember(JsonNode page) {
        lastReports.put(whose(page), toldAt(page));
        if (lastReports.size() > MOST_REMEMBERED) {
            lastReports.remove(Collections.min(lastReports.entrySet(), Map.Entry.comparingByValue()).getKey());
        }
    }

    /** What {@link #everywhere} gives, and when each agent reported last, also one that is silent now. */
    public AgentReports reports() {
        List<JsonNode> ofLate = everywhere();
        synchronized (this) {
            return new AgentReports(ofLate, lastReports, !within(OLD, started));
        }
    }

    /** An agent that has changed its node is known to both for a while. */
    static List<JsonNode> newest(List<JsonNode> pages) {
        return List.copyOf(pages.stream().collect(Collectors.toMap(AgentPages::whose, page -> page,
                BinaryOperator.maxBy(Comparator.comparing(AgentPages::toldAt)), LinkedHashMap::new)).values());
    }

    /** A node that is slow once does not make its region's agent silent. */
    private boolean recent(JsonNode page) {
        return within(OLD, toldAt(page));
    }

    /** On either side of now, since a clock may be set back. */
    private boolean within(Duration span, Instant time) {
        return Duration.between(time, clock.instant()).abs().compareTo(span) < 0;
    }

    private static Instant toldAt(JsonNode page) {
        return Instant.parse(page.path("at").asText("1970-01-01T00:00:00Z"));
    }

    private static List<JsonNode> parsed(String json) {
        List<JsonNode> pages = new ArrayList<>();
        try {
            JsonNode answer = Json.READER.readTree(json);
            (answer.isArray() ? answer : answer.path("items")).forEach(pages::add);
            answer.path("guests").forEach(pages::add);
        } catch (JsonProcessingException e) {
            LOG.debug("another region's node says what cannot be read", e);
        }
        return pages;
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
