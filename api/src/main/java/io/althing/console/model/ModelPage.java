package io.althing.console.model;

import io.althing.catalog.ModelEntry;
import io.althing.catalog.Stage;
import io.althing.catalog.VersionEntry;
import io.althing.console.action.Preview;
import io.althing.console.action.RegionButton;
import io.althing.console.action.RegionChoice;
import io.althing.console.action.RollbackButtons;
import io.althing.console.action.VersionChoice;
import io.althing.console.layout.PageLayout;
import io.althing.console.layout.Renames;
import io.althing.console.layout.StoryLine;
import io.althing.console.rollout.CanaryWords;
import io.althing.console.rollout.Labelled;
import io.althing.history.Difference;
import io.althing.history.Happened;
import io.althing.history.Names;
import io.althing.history.SuccessRate;
import io.althing.registry.CanaryShare;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.RegistryState;
import io.althing.registry.Segment;
import io.althing.registry.ServingTarget;
import io.althing.registry.Table;
import io.althing.registry.catalog.Alias;
import io.althing.registry.catalog.Model;
import io.althing.registry.rules.catalog.Pointers;
import io.althing.registry.rules.core.Targets;
import io.althing.registry.rules.region.Regions;
import io.althing.registry.values.BasisPoints;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A model: its versions side by side, and which of them served where over time.
 *
 * @param open its rollouts that have not ended
 * @param versions the newest, and those that regions serve or may still serve; the newest first
 * @param more whether there are older ones
 * @param rates how often its rollouts and rollbacks succeeded lately
 * @param unread why the audit log could not be read, so that only the versions that are served are known; empty if it could
 */
public record ModelPage(PageLayout layout, RollbackButtons recall, List<List<RegionButton>> inOneRegion,
        RegionChoice regions,
        ModelEntry entry, List<Labelled> open, List<Alias> aliases,
        Segments segments,
        List<VersionEntry> versions, boolean more,
        List<Place> serving, ServingChart chart, List<SuccessRate> rates, String unread,
        Past past) {
    /** A version that is younger and not ready is taken to be on its way to the regions. */
    private static final Duration COPYING = Duration.ofHours(1);
    public static final String PENDING = "Too few regions hold its files for a rollout or a return to it. Regions fetch a new version's files by themselves."
            + " If retention has deleted an old one's, give it an alias and run: althing artifact put FILE";

    public ModelPage {
        inOneRegion = List.copyOf(inOneRegion);
        open = List.copyOf(open);
        aliases = List.copyOf(aliases);
        versions = List.copyOf(versions);
        serving = List.copyOf(serving);
        rates = List.copyOf(rates);
    }

    /**
     * What the audit log tells of names.
     *
     * @param namesake what became of the model that had the name before, since old links lead here
     * @param parents of the listed versions, in words
     */
    public record Past(Names names, Optional<StoryLine.Link> namesake, Map<VersionId, String> parents) {}

    /** @param held the segment of another model whose users this one answers */
    public record Segments(List<Segment> own, Optional<Segment> held) {
        public Segments {
            own = List.copyOf(own);
        }
    }

    public static Optional<ModelPage> of(RegistryState state, ModelName name, PageLayout layout) {
        return of(state, name, layout, RollbackButtons.of(state, name, layout));
    }

    static Optional<ModelPage> of(RegistryState state, ModelName name, PageLayout layout, RollbackButtons recall) {
        return ModelEntry.find(state, name)
                .map(model -> new ModelPage(layout.about(state, name), recall,
                        RegionButton.of(new Preview(state, layout.actor()), name, recall),
                        RegionChoice.of(state, name, layout), model, open(state, name),
                        state.all(Table.ALIASES, name + "/").stream()
                                .flatMap(alias -> Pointers.resolved(state, alias).stream()).toList(),
                        new Segments(Segment.of(state, name), Segment.heldBy(state, name)),
                        List.of(), false,
                        state.all(Table.TARGETS, name + "/").stream()
                                .map(target -> new Place(target, CanaryWords.share(state, target),
                                        Targets.lingering(state, target), Difference.toBeReplaced(state, target),
                                        layout.agents().silent(target.region()),
                                        target.stable().map(_ -> RegionState.of(state, target, layout.agents()))))
                                .toList(),
                        ServingChart.NONE, List.of(), "", new Past(Names.none(name), Optional.empty(), Map.of())));
    }

    private static List<Labelled> open(RegistryState state, ModelName name) {
        return Stream.of(Table.LATEST_ROLLOUTS, Table.ACTIVE_ROLLOUTS)
                .flatMap(table -> state.get(table, name.value()).stream())
                .flatMap(named -> state.get(Table.ROLLOUTS, named.rollout().value()).stream()).distinct()
                .filter(rollout -> !rollout.ended(state)).map(rollout -> Labelled.of(state, rollout)).toList();
    }

    public Model model() {
        return entry.model();
    }

    /** The versions that any region serves, or may still serve. */
    private Stream<VersionId> served() {
        return serving.stream().flatMap(place -> Stream.of(place.target().stable().stream(),
                place.target().canary().map(CanaryShare::version).stream(), place.lingering().stream())
                .flatMap(each -> each));
    }

    public List<VersionId> servedVersions() {
        return served().distinct().toList();
    }

    public List<String> aliasesOf(VersionId version) {
        return aliases.stream().filter(alias -> alias.version().equals(version)).map(alias -> alias.name().value())
                .toList();
    }

    public MetricColumns metrics() {
        return MetricColumns.of(versions.stream().flatMap(each -> each.version().metrics().keySet().stream()));
    }

    /** Where the version serves now, or may still serve, in words. */
    public List<String> where(VersionId version) {
        return serving.stream().flatMap(place -> place.words(version).stream()).toList();
    }

    /**
     * What a region is to serve.
     *
     * @param share its canary's, in words
     * @param lingering what it may still serve instead
    * @param silent whether no agent of it reports
    * @param state empty if it is to serve nothing
     */
    public record Place(ServingTarget target, String share, List<VersionId> lingering,
            Optional<VersionId> toBeReplaced, boolean silent, Optional<RegionState> state) {
        public Place {
            lingering = List.copyOf(lingering);
        }

        private Optional<String> words(VersionId version) {
            if (!target.names(version)) {
                return Optional.of(target.region() + " (may still serve it)")
                        .filter(words -> lingering.contains(version));
            }
            var notes = new ArrayList<String>();
            target.canary().filter(c -> c.version().equals(version)).ifPresent(c -> notes.add(share));
            target.canary().filter(c -> !c.version().equals(version) && c.live() == BasisPoints.FULL)
                    .ifPresent(c -> notes.add("no users beside " + c.version()));
            if (target.fault().filter(fault -> fault.version().equals(version)).isPresent()) {
                notes.add("cannot serve it");
            } else if (!target.confirmed()) {
                notes.add("not confirmed yet");
            }
            if (silent) {
                notes.add("no agent reports");
            }
            return Optional.of(target.region() + (notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")"));
        }
    }

    /** The form that compares versions; empty while there are not two. */
    public Optional<VersionChoice> choice() {
        List<String> names = versions.stream().map(each -> each.version().version().value()).toList();
        return names.stream().findFirst().flatMap(newest -> VersionChoice.around(model().name(), names, more, newest));
    }

    /** Other former versions have the button on their own page. */
    public boolean offersQuarantine(VersionEntry entry) {
        return entry.quarantine().isEmpty() && (recall.effects().containsKey(Optional.of(entry.version().version()))
                || (!entry.stages().regions().isEmpty()
                        && (recall.stopped() || entry.stages().overall() == Stage.ROLLED_BACK)));
    }

    /** Whether only regions outside the reader's roles have the version. */
    public boolean beyondRoles(VersionId version) {
        return !recall.regions().isEmpty() && serving.stream().filter(place -> place.words(version).isPresent())
                .noneMatch(place -> recall.regions().contains(place.target().region()));
    }

    /** Whether any region is to serve a version. */
    public boolean isServed() {
        return serving.stream()
                .anyMatch(place -> place.target().stable().isPresent() || place.target().canary().isPresent());
    }

    /** What the version was registered without, so that it can never be rolled out. */
    public static Optional<String> lack(ModelVersion version) {
        if (version.lacksFiles()) {
            return Optional.of("files");
        }
        return Optional.of("signature").filter(_ -> version.lacksSignature());
    }

    /** Whether the regions still fetch the files of a new version. */
    public static boolean copying(ModelVersion version) {
        return !version.ready() && version.createdAt().isAfter(Instant.now().minus(COPYING));
    }

    public List<RegionState> regionStates() {
        return serving.stream().flatMap(place -> place.state().stream()).toList();
    }

    /** What a rollout of the version is asked for with. */
    public String request(ModelVersion version) {
        return "{\"model\":\"" + model().name() + "\",\"version\":\"" + version.version() + "\"}";
    }

    /** What a person is told who is about to roll the version out. */
    public String trial(VersionEntry version) {
        VersionId name = version.version().version();
        List<String> have = serving.stream().filter(place -> place.toBeReplaced().equals(Optional.of(name)))
                .map(Place::target)
                .map(target -> target.region().value()).filter(regions.offered()::contains).toList();
        String replaced = serving.stream().filter(place -> regions.offered().contains(place.target().region().value()))
                .filter(place -> place.toBeReplaced().filter(other -> !other.equals(name)).isPresent())
                .collect(Collectors.groupingBy(place -> place.toBeReplaced().orElseThrow(), LinkedHashMap::new,
                        Collectors.mapping(place -> place.target().region().value(), Collectors.joining(", "))))
                .entrySet().stream().map(alike -> alike.getKey() + " in " + alike.getValue())
                .collect(Collectors.joining(", and "));
        return open.stream().map(Labelled::rollout).filter(rollout -> rollout.state().active())
                .map(rollout -> "The rollout of " + rollout.version() + " has to end before a new one of " + name
                        + ". ")
                .findFirst()
                .orElse(regions.unserved().size() + have.size() == regions.offered().size()
                        ? ""
                        : "Regions try " + name + " as their policies say. ")
                + (replaced.isEmpty()
                        ? ""
                        : name + " is to replace " + replaced + ", except where you untick a region. ")
                + (have.isEmpty() ? "" : name + " is already rolled out in " + String.join(", ", have) + ". ")
                + (regions.unserved().isEmpty()
                        ? ""
                        : "A region that does not serve this model gives "
                                + version.version().version() + " to all its users at once, without a canary. ")
                + (regions.away().isEmpty()
                        ? ""
                        : "Absent or on hold, and left out: " + String.join(", ", regions.away()) + ". ")
                + regions.ends() + version.quarantine()
                        .map(why -> version.version().version() + " is quarantined (" + why
                                + "); it is rolled out only if you tick \"Despite its quarantine\".")
                        .orElse("");
    }

    /** The version that a rollout would replace in each region, as {@code REGION=VERSION} with spaces between them. */
    public String stables() {
        return serving.stream()
                .flatMap(place -> place.toBeReplaced().map(version -> place.target().region() + "=" + version).stream())
                .collect(Collectors.joining(" "));
    }

    /** Where the version comes from, as far as somebody said. */
    public List<String> origin(ModelVersion version) {
        Lineage lineage = version.lineage();
        var words = new ArrayList<String>();
        lineage.parent().ifPresent(
                parent -> words.add("parent " + past.parents().getOrDefault(version.version(), parent.value())));
        lineage.base().ifPresent(base -> words.add("base " + base));
        lineage.allComponents().forEach(part -> words.add("component " + part));
        lineage.allFeatures().forEach(set -> words.add("features " + set));

        lineage.code().ifPresent(code -> words.add("code " + code));
        lineage.trainer().filter(trainer -> !trainer.equals(version.description())).ifPresent(words::add);
        lineage.run().ifPresent(run -> words.add("run " + run));
        return words;
    }

    /** With these versions, and with what a quarantine would do for each that gets the button. */
    public ModelPage with(RegistryState state, List<VersionEntry> newest, boolean olderOnes) {
        var preview = new Preview(state, layout.actor());
        RollbackButtons known = recall;
        Map<VersionId, String> parents = new HashMap<>();
        for (VersionEntry each : newest) {
            past.names().parentWords(each.version(), name -> state.get(Table.VERSIONS, Table.key(model().name(), name)))
                    .ifPresent(words -> parents.put(each.version().version(), words));
            if (recall.allowed() && offersQuarantine(each)) {
                known = known.with(preview, model().name(), each.version().version());
            }
        }
        return new ModelPage(layout, known, inOneRegion, regions, entry, open, aliases, segments, newest, olderOnes,
                serving, chart, rates, unread, new Past(past.names(), past.namesake(), parents));
    }

    public ModelPage with(Names names, Renames renames) {
        return new ModelPage(layout, recall, inOneRegion, regions, entry, open, aliases, segments, versions, more,
                serving, chart, rates, unread, new Past(names, renames.namesake(model()), past.parents()));
    }

    public ModelPage with(List<SuccessRate> lately) {
        return new ModelPage(layout, recall, inOneRegion, regions, entry, open, aliases, segments, versions, more,
                serving, chart, lately, unread, past);
    }

    public ModelPage withoutLog(String why) {
        return new ModelPage(layout, recall, inOneRegion, regions, entry, open, aliases, segments, versions, more,
                serving, chart, rates, why, past);
    }

    /** With a band for each region, from what its agent reported until it was removed, oldest first. */
    public ModelPage with(List<Happened.Dated> reports, Instant now) {
        return new ModelPage(layout, recall, inOneRegion, this.regions, entry, open, aliases, segments, versions, more,
                serving,
                ServingChart.of(reports, now),
                rates, unread, past);
    }
}
