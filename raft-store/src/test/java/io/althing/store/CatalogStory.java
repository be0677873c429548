package io.althing.store;

import static io.althing.registry.Town.OPERATOR;

import io.althing.registry.CatalogStoryTest;
import io.althing.registry.TagText;
import io.althing.registry.Town;
import io.althing.registry.access.Subscription;
import io.althing.registry.catalog.DeclaredStage;
import io.althing.registry.command.CatalogCommand;
import io.althing.registry.command.Command;
import io.althing.registry.rules.catalog.GovernedAlias;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Sha256;
import io.althing.registry.values.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** An upgraded cluster in which every command of the catalog is given. */
final class CatalogStory {
    private CatalogStory() {}

    static Town told() {
        Town town = Town.serving(policy -> policy, policy -> policy);
        ModelName model = ModelName.of("Churn (EU)");
        var one = new VersionId("1");
        List<TagText> tags = List.of(new TagText("template", "Answer {{question}}. ".repeat(60)));
        town.does(OPERATOR, new CatalogCommand.AddModel(model, Optional.of("Churn (EU)"), "", "olga", tags));
        town.does(OPERATOR,
                new CatalogCommand.EditModel(model, Optional.of("churn"), Optional.of("anna"), List.of(),
                        List.of("template")));
        town.does(OPERATOR, CatalogStoryTest.elsewhere(model, tags.getFirst()));
        town.does(OPERATOR, new CatalogCommand.EditVersion(model, one, Optional.of("first"),
                List.of(new TagText("checked", "yes")), List.of("template")));
        town.does(OPERATOR, new CatalogCommand.DeclareStage(model, one, DeclaredStage.STAGING, true));
        town.does(Town.ADMIN, new CatalogCommand.Backdate(model, Optional.of(one), Instant.EPOCH, Instant.EPOCH));
        town.does(OPERATOR, new CatalogCommand.RenameVersion(Town.DIGITS, Town.V2, new VersionId("2")));
        town.does(OPERATOR, new CatalogCommand.DeleteVersion(Town.DIGITS, Town.V3, "wrong data"));
        town.does(OPERATOR, new CatalogCommand.RenameModel(model, new ModelName("churn"), Optional.empty()));
        town.does(OPERATOR, new CatalogCommand.EditModel(new ModelName("churn"), Optional.empty(), Optional.empty(),
                IntStream.range(0, 256).mapToObj(i -> new TagText("k" + i, "")).toList(), List.of()));
        town.does(OPERATOR, new CatalogCommand.DeleteModel(new ModelName("churn"), "a trial"));
        town.does(Town.CONTROLLER, new CatalogCommand.TidyCatalog());
        town.does(OPERATOR, new CatalogCommand.PutFile("team/MLmodel", Sha256.of("bytes"), 5));
        town.does(OPERATOR, new CatalogCommand.DeleteFiles("team"));
        town.does(Town.ADMIN, new CatalogCommand.PutWebhook(new Subscription("1", "ci", "", "https://ci.example/hook",
                List.of("model_version.created"), Optional.of("secret"), true), "ci.example", 7));
        town.does(Town.ADMIN, new CatalogCommand.DeleteWebhook("1"));
        town.does(OPERATOR, new Command.SetTag(Town.DIGITS, GovernedAlias.TAG, "1st"));
        return town;
    }
}
