package io.althing.console.policy;

import com.fasterxml.jackson.databind.JsonNode;
import io.althing.console.cluster.AgentNews;
import io.althing.console.layout.PageLayout;
import io.althing.console.rollout.ModelList;
import io.althing.registry.GlobalPolicyFile;
import io.althing.registry.RegionPolicyFile;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.values.Actor;
import io.althing.registry.values.GitCommit;
import io.althing.registry.values.Region;
import io.althing.registry.values.Sha256;
import java.util.List;
import java.util.Optional;

/**
 * A policy file to edit, as it was proposed last.
 *
 * @param region whose file; empty for the global one
 * @param digest of the text; empty if no file was proposed yet
 */
public record PolicyEditor(PageLayout layout, Optional<Region> region, String text, String digest,
        Optional<GitCommit> commit, List<String> faultyFiles) {

    public PolicyEditor {
        faultyFiles = List.copyOf(faultyFiles);
    }

    /** A copy that tells of files which the region's agents cannot propose. */
    public PolicyEditor with(List<JsonNode> agents) {
        return new PolicyEditor(layout, region, text, digest, commit, AgentNews.faultyFiles(agents.stream()
                .filter(agent -> region.map(Region::value).filter(agent.path("region").asText()::equals).isPresent())
                .toList()));
    }
    public static Optional<PolicyEditor> of(RegistryState state, Optional<Region> region, PageLayout layout) {
        if (region.isPresent() && state.get(Table.REGIONS, region.get().value()).isEmpty()) {
            return Optional.empty();
        }
        Optional<Sha256> file = proposed(state, region);
        Optional<GitCommit> commit = region.isPresent()
                ? state.get(Table.REGION_POLICIES, region.get().value()).flatMap(RegionPolicyFile::commit)
                : state.get(Table.GLOBAL_POLICIES, Table.ONLY).flatMap(GlobalPolicyFile::commit);
        return Optional.of(new PolicyEditor(layout, region,
                file.map(digest -> PoliciesPage.text(state, digest)).orElseGet(() -> first(state, region)),
                file.map(Sha256::value).orElse(""), commit, List.of()));
    }

    /** The digest of the text that was proposed last. */
    static Optional<Sha256> proposed(RegistryState state, Optional<Region> region) {
        return region.isPresent()
                ? state.get(Table.REGION_POLICIES, region.get().value()).map(RegionPolicyFile::file)
                : state.get(Table.GLOBAL_POLICIES, Table.ONLY).map(GlobalPolicyFile::file);
    }

    private static String first(RegistryState state, Optional<Region> region) {
        return "apiVersion: althing.io/v1\n" + region
                .map(own -> "kind: RegionPolicy\nmetadata: {region: " + own + "}\nspec:\n  profile: standard\n")
                .orElseGet(() -> "kind: GlobalPolicy\nspec:\n  waves: [" + ModelList.regions(state) + "]\n");
    }

    /** Whether the reader may propose the file here. A region's file is signed and proposed by its agent alone. */
    public boolean proposes() {
        return region.isEmpty() && layout.actor().has(Actor.Role.ADMIN) && layout.actor().limits().isEmpty();
    }

    /** What a download is called. */
    public String fileName() {
        return region.map(Region::value).orElse("global") + ".yaml";
    }
}
