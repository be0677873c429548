package io.althing.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.registry.Dependency;
import io.althing.registry.Town;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ForeignComponentTest {
    @Test
    void only_a_token_for_both_models_keeps_a_component_from_being_deleted() {
        Town town = Town.withModel();
        var mine = new ModelName("mine");
        town.does(Town.OPERATOR, Catalogs.create(mine));
        Command ensemble = Catalogs.version(mine, Catalogs.lineage(Optional.empty(),
                Optional.of(Dependency.on(Town.DIGITS, Town.V3)), Optional.empty()), Optional.empty(), List.of());
        var delete = new CatalogCommand.DeleteVersion(Town.DIGITS, Town.V3, "");

        assertThat(town.refused(tokenFor("mine"), ensemble).detail()).contains("use a token for both models");

        town.does(tokenFor("mine", "dig*"), ensemble);
        assertThat(town.refused(Town.ADMIN, delete).detail()).contains("component of mine 1");
    }

    private static Actor tokenFor(String... models) {
        return new Actor("emil", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty(), Optional.of(new Actor.Limits(List.of(models), List.of())));
    }
}
