package io.althing.cli.catalog;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.Answers;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.TextTable;
import io.althing.client.UserError;
import io.althing.registry.catalog.Alias;
import io.althing.registry.values.AliasName;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.VersionId;
import java.io.PrintWriter;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "alias", mixinStandardHelpOptions = true, description = "Manage aliases: movable names of versions, such as champion. They change nothing that is served.")
public final class AliasCommands {

    @Command(description = "List a model's aliases.")
    int list(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model) {
        return cluster.printItems(Listing.all(cluster.readerOf(model), "/v1/models/" + model + "/aliases"), Alias.class,
                AliasCommands::table);
    }

    @Command(description = "Create an alias, or move it to another version.")
    int set(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "ALIAS") AliasName alias, @Parameters(paramLabel = "VERSION") VersionId version) {
        ApiClient client = cluster.client("operator");
        long revision = Answers.find(client, path(model, alias), Alias.class).map(Alias::revision).orElse(0L);
        ObjectNode body = JsonNodes.object().put("version", version.value());
        return cluster.print(client.need(
                ApiRequest.put(path(model, alias), body).ifMatch(revision).withKey(UUID.randomUUID().toString())),
                (json, out) -> out.println(model + " " + alias + " is " + version));
    }

    @Command(description = "Remove an alias.")
    int delete(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "MODEL") ModelName model,
            @Parameters(paramLabel = "ALIAS") AliasName alias) {
        ApiClient client = cluster.client("operator");
        ApiResponse now = client.send(ApiRequest.get(path(model, alias))).found().orElseThrow(() -> UserError
                .notFound(model + " has no alias " + alias + "; `althing alias list " + model + "` shows all"));
        client.need(ApiRequest.delete(path(model, alias)).ifMatch(now.as(Alias.class).revision())
                .withKey(UUID.randomUUID().toString()));
        return cluster.print(now.json(), (json, out) -> out.println(model + " has no alias " + alias + " any more"));
    }

    private static String path(ModelName model, AliasName alias) {
        return "/v1/models/" + model + "/aliases/" + alias;
    }

    private static void table(List<Alias> aliases, PrintWriter out) {
        TextTable table = new TextTable("ALIAS", "VERSION");
        aliases.forEach(alias -> table.row(alias.name(), alias.version()));
        table.print(out, "no aliases yet; `althing alias set MODEL ALIAS VERSION` makes one");
    }
}
