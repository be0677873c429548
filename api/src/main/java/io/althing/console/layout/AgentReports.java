package io.althing.console.layout;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.answer.AgentPage;
import io.althing.answer.AnswerJson;
import io.althing.answer.Need;
import io.althing.audit.json.CanonicalJson;
import io.althing.codec.RecordJson;
import io.althing.registry.Alarm;
import io.althing.registry.RegistryState;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the regions' agents have told the nodes.
 *
 * @param ofLate the status pages of those that report
 * @param last when each reported last, by {@code REGION/NAME}
 * @param complete whether this node has listened for so long that every running agent is among them
 */
public record AgentReports(List<JsonNode> ofLate, Map<String, Instant> last, boolean complete) {
    public static final AgentReports UNKNOWN = new AgentReports(List.of(), Map.of(), false);

    public AgentReports {
        ofLate = List.copyOf(ofLate);
        last = Map.copyOf(last);
    }

    public Stream<JsonNode> of(Region region) {
        return ofLate.stream().filter(page -> page.path("region").asText().equals(region.value()));
    }

    public boolean heard(Region region) {
        return of(region).findAny().isPresent();
    }

    /** @param name empty for a region's only agent */
    public Optional<Instant> last(Region region, String name) {
        return Optional.ofNullable(last.get(region + "/" + name));
    }

    /** Whether it is known that no agent of the region reports. */
    public boolean silent(Region region) {
        return !heard(region) && (complete || last(region).isPresent());
    }

    /** The region's last report, if its agents have been silent since before that instant. */
    public Optional<Instant> silentBefore(Region region, Instant at) {
        return last(region).filter(last -> silent(region) && last.isBefore(at));
    }

    private Optional<Instant> last(Region region) {
        return last.entrySet().stream().filter(agent -> agent.getKey().startsWith(region + "/"))
                .map(Map.Entry::getValue).max(Comparator.naturalOrder());
    }

    /** For a region that is to serve something. */
    public Optional<Need> silence(Region region) {
        return Optional.of(region).filter(this::silent).map(_ -> new Need("no agent of " + region + " has reported"
                + last(region).map(at -> " since " + at.truncatedTo(ChronoUnit.SECONDS)).orElse(" of late")
                + ", so its users may get no answers, and no rollback reaches them. Start its agent or restore its link;"
                + " until then, send its users to another region", "/console/cluster"));
    }

    /** For each of these models that fails most of its requests somewhere. Also a first version, which no alarm can compare with a past. */
    public Stream<Need> failures(Predicate<String> model) {
        Map<String, SortedSet<String>> regions = new TreeMap<>();
        ofLate.forEach(page -> page.path("failing").valueStream().map(item -> item.path("model").asText()).filter(model)
                .forEach(
                        name -> regions.computeIfAbsent(name, _ -> new TreeSet<>()).add(page.path("region").asText())));
        return regions.entrySet().stream().map(each -> new Need("most requests to " + each.getKey() + " fail in "
                + String.join(", ", each.getValue())
                + ". Check its server and the agent's log; if its version is at fault, roll that back",
                "/console/models/" + Search.encoded(each.getKey())));
    }

    /** That an agent of the region loads the version, in words. */
    public Optional<String> loading(Region region, ModelName model, VersionId version) {
        return items(region, "loading", model).filter(item -> item.path("version").asText().equals(version.value()))
                .findAny().map(_ -> AgentPage.loadingWords(region, version));
    }

    /** The items about the model in a list of the region's status pages. */
    public Stream<JsonNode> items(Region region, String list, ModelName model) {
        return of(region).flatMap(page -> page.path(list).valueStream())
                .filter(item -> item.path("model").asText().equals(model.value()));
    }

    /** Those of these items of {@code splits} that can be read. */
    public static List<AgentPage.Split> splits(Stream<JsonNode> items) {
        return items.flatMap(item -> {
            try {
                return Stream.of(AnswerJson.read(AgentPage.Split.class,
                        CanonicalJson.parse(item.toString().getBytes(StandardCharsets.UTF_8))));
            } catch (RecordJson.Problem | IllegalArgumentException _) {
                return Stream.empty();
            }
        }).toList();
    }

    /** What needs a person where the model is served: regions and agents that are silent, failing requests, and alarms. */
    List<Need> needs(RegistryState state, ModelName model, Function<Region, Optional<Need>> silence) {
        List<ServingTarget> targets = state.all(Table.TARGETS, model + "/");
        return Stream.of(
                targets.stream().filter(target -> target.stable().isPresent() || !target.lingering().isEmpty())
                        .flatMap(target -> silence.apply(target.region()).stream()),
                targets.stream().flatMap(target -> state.get(Table.AGENTS, target.region().value()).stream())
                        .flatMap(agents -> agents.advice().stream()).map(words -> new Need(words, "/console/cluster")),
                failures(model.value()::equals),
                state.all(Table.ALARMS, model + "/").stream().filter(Alarm::open).map(Need::of))
                .flatMap(each -> each).toList();
    }
}
