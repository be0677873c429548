package io.althing.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.UserError;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** What an emergency rollback or an abort came to: who is rid of the version, and who is not and why. */
final class RollbackNews {
    /** Regions confirm within a second; one that takes so long needs a look. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration BETWEEN = Duration.ofMillis(200);

    private final ApiClient client;
    private final String model;

    RollbackNews(ApiClient client, String model) {
        this.client = client;
        this.model = model;
    }

    /** @param back the answer to the command */
    void print(JsonNode back, PrintWriter out) {
        String what = (model + " " + back.path("version").asText()).strip();
        out.println(what + " rolled back in " + Views.join(back.path("regions")) + "; audit entry "
                + Views.text(back, "auditIndex"));
        back.path("remaining").forEach(region -> out.println(region.asText() + " serves " + what
                + " on: it has served no other version that never failed. To serve nothing there: " + stop(region)));
        out.flush();
    }

    /** Waits a little for the regions' word, names those that do not give it, and tells what the others serve. */
    void printLate(JsonNode back, PrintWriter out) throws InterruptedException {
        String what = (model + " " + back.path("version").asText()).strip();
        Set<String> regions = new TreeSet<>();
        back.path("regions").forEach(region -> regions.add(region.asText()));
        late(regions).forEach(target -> out.println(target.path("region").asText() + " has not confirmed it yet"
                + (target.path("fault").isObject()
                        ? ": it cannot serve " + target.path("fault").path("version").asText() + ": "
                                + target.path("fault").path("why").asText() + ". To serve nothing there: "
                                + stop(target.path("region"))
                        : " and may still serve " + what + ": look at its agent, then at `althing region list`")));
        var now = new TreeMap<String, List<String>>();
        serving().filter(target -> target.path("confirmed").asBoolean())
                .forEach(target -> now.computeIfAbsent(target.path("stable").asText("nothing"), v -> new ArrayList<>())
                        .add(target.path("region").asText()));
        now.forEach((version, where) -> out.println("serving " + version + " now: " + String.join(", ", where)));
    }

    private String stop(JsonNode region) {
        return "althing model stop " + model + " --regions " + region.asText() + " --reason TEXT";
    }

    /** The targets of those regions that did not confirm theirs in time. */
    private List<JsonNode> late(Set<String> regions) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            List<JsonNode> late = serving().filter(target -> regions.contains(target.path("region").asText())
                    && !target.path("confirmed").asBoolean()).toList();
            if (late.isEmpty() || System.nanoTime() > end) {
                return late;
            }
            TimeUnit.MILLISECONDS.sleep(BETWEEN.toMillis());
        }
    }

    /** Empty if nobody can tell: the rollback is done all the same. */
    private Stream<JsonNode> serving() {
        try {
            ApiResponse answer = client.send(ApiRequest.get("/v1/models/" + model + "/serving"));
            return answer.ok()
                    ? StreamSupport.stream(answer.json().path("items").spliterator(), false)
                    : Stream.empty();
        } catch (UserError e) {
            return Stream.empty();
        }
    }
}
