package io.althing.cli.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.althing.answer.TakenBack;
import io.althing.cli.catalog.RollbackNews;
import io.althing.cli.catalog.Withdrawal;
import io.althing.cli.options.ClusterOptions;
import io.althing.client.ApiClient;
import io.althing.client.ApiRequest;
import io.althing.client.ApiResponse;
import io.althing.client.JsonNodes;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.Region;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rollback", description = "Roll a version back at once, everywhere, without a vote; recorded with its reason.", exitCodeListHeading = "Exit codes:%n", exitCodeList = {
        Withdrawal.EXIT_KEPT, Withdrawal.EXIT_UNCONFIRMED})
public final class RollbackCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(index = "0", paramLabel = "MODEL")
    @SuppressWarnings("NullAway.Init") // picocli sets it before the command runs
    private ModelName model;

    @Parameters(index = "1", arity = "0..1", paramLabel = "VERSION", description = "the version to roll back (default: the newest version that users got); must be given for ten minutes after a person has rolled another version back")
    private Optional<VersionId> version = Optional.empty();

    @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "why; kept in the audit log")
    private String reason = "";

    @Option(names = "--to", paramLabel = "VERSION", description = "the rollback target: any version that has served well in some region and is not quarantined (default: the newest version each region served that never failed)")
    private Optional<VersionId> to = Optional.empty();

    @Option(names = "--regions", split = ",", paramLabel = "REGION,…", description = "only these regions; the others go on (default: all)")
    private List<Region> regions = List.of();

    @Override
    public Integer call() throws InterruptedException {
        ObjectNode body = JsonNodes.object().put("reason", reason);
        version.ifPresent(v -> body.put("version", v.value()));
        to.ifPresent(v -> body.put("to", v.value()));
        regions.forEach(region -> body.withArray("regions").add(region.value()));
        ApiRequest call = ApiRequest.post("/v1/models/" + model + "/rollback", body)
                .withKey(UUID.randomUUID().toString());
        ApiClient client = cluster.client("operator").connectedFirst();
        ApiResponse answer = client.need(call);
        var news = new RollbackNews(client, model);
        cluster.print(answer, TakenBack.class, news::print);
        return news.afterRollback(answer.as(TakenBack.class), cluster.toPerson()).exitCode();
    }
}
