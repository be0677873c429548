package io.althing.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.page.FieldChange;
import io.althing.registry.Lineage;
import io.althing.registry.ModelVersion;
import io.althing.registry.Town;
import io.althing.registry.command.Command;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DifferenceTest {
    private static ModelVersion trained(String version, Map<String, String> parameters) {
        return trained(version, parameters, Optional.empty());
    }

    private static ModelVersion trained(String version, Map<String, String> parameters,
            Optional<List<Sha256>> datasets) {
        Command.RegisterVersion like = Town.version(Town.V1);
        var lineage = new Lineage(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.empty(), new TreeMap<>(parameters), datasets, Optional.empty(), Optional.empty(),
                Optional.empty());
        return new ModelVersion(like.model(), new VersionId(version), "", like.artifacts(), like.ioSchema(), lineage,
                new TreeMap<>(), List.of(), true, Optional.empty(), Instant.EPOCH, 1);
    }

    @Test
    void the_version_before_is_that_of_a_region_that_has_begun() {
        Town town = Town.serving();
        RolloutId earlier = town.rollout(Town.V2, Town.US);
        town.promote(earlier, Town.US);
        town.confirmAll();
        RolloutId id = town.rollout(Town.V3);
        town.advance(id, Town.US);

        assertThat(Difference.of(town.state(), town.rollout(id))).map(Difference::before).contains(Town.V2);
        assertThat(Difference.replaced(town.state(), town.rollout(id))).containsExactly(
                new Difference.Replaced(Town.V2, "us-east"), new Difference.Replaced(Town.V1, "ap-south, eu-west"));
    }

    @Test
    void versions_differ_in_the_parameters_that_their_training_was_set_to() {
        Difference difference = Difference.between(trained("v2", Map.of("learning_rate", "0.1", "epochs", "10")),
                trained("v3", Map.of("learning_rate", "0.3", "epochs", "10")));

        assertThat(difference.changes()).containsExactly(new FieldChange("parameters.learning_rate", "0.1", "0.3"));
    }

    @Test
    void the_order_of_datasets_is_no_difference() {
        List<Sha256> datasets = List.of(Sha256.of("a"), Sha256.of("b"));

        assertThat(Difference.between(trained("v2", Map.of(), Optional.of(datasets)),
                trained("v3", Map.of(), Optional.of(datasets.reversed()))).changes()).isEmpty();
    }

    @Test
    void an_added_dataset_is_the_only_difference() {
        List<Sha256> datasets = List.of(Sha256.of("a"), Sha256.of("b"), Sha256.of("c"));

        for (Sha256 added : datasets) {
            var others = datasets.stream().filter(each -> !each.equals(added)).toList();
            assertThat(Difference
                    .between(trained("v2", Map.of(), Optional.of(others)),
                            trained("v3", Map.of(), Optional.of(datasets)))
                    .changes()).containsExactly(new FieldChange("datasets.0", "", added.value()));
        }
    }

    @Test
    void white_space_around_a_parameter_shows() {
        assertThat(
                Difference.between(trained("v2", Map.of("solver", "adam")), trained("v3", Map.of("solver", "adam\n")))
                        .changes())
                .containsExactly(new FieldChange("parameters.solver", "adam", "\"adam\\n\""));
    }

    @Test
    void a_removed_parameter_is_named_although_it_was_empty() {
        assertThat(Difference.between(trained("v2", Map.of("seed", "")), trained("v3", Map.of())).changes())
                .contains(new FieldChange("parameters.seed", "(empty)", ""));
    }
}
