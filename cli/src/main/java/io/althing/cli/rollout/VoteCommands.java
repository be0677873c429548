package io.althing.cli.rollout;

import io.althing.answer.VoteStatus;
import io.althing.cli.options.ClusterOptions;
import io.althing.cli.view.Views;
import io.althing.client.ApiRequest;
import io.althing.client.JsonNodes;
import io.althing.client.Listing;
import io.althing.client.TextTable;
import io.althing.registry.RollbackVote;
import io.althing.registry.Vote;
import io.althing.registry.values.Region;
import io.althing.registry.values.RollbackVoteId;
import io.althing.registry.values.RolloutId;
import java.io.PrintWriter;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "vote", mixinStandardHelpOptions = true, description = "Open rollback votes, and see how regions voted.")
public final class VoteCommands {
    @Command(description = "List the rollback votes, the newest first.")
    int list(@Mixin ClusterOptions cluster) {
        return cluster.printItems(Listing.newestFirst(cluster.reader(), "/v1/rollback-votes", "openedAt"),
                RollbackVote.class,
                VoteCommands::table);
    }

    @Command(description = "Show a rollback vote: each region's vote and its evidence.")
    int show(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "VOTE") RollbackVoteId vote) {
        return cluster.print(cluster.reader().need(ApiRequest.get("/v1/rollback-votes/" + vote)), VoteStatus.class,
                VoteCommands::whole);
    }

    @Command(description = "Ask the regions to vote on rolling a rollout back, each by its own checks. No region takes a step meanwhile.")
    int open(@Mixin ClusterOptions cluster, @Parameters(paramLabel = "ROLLOUT") RolloutId rollout,
            @Option(names = "--reason", required = true, description = "why; kept in the audit log") String reason) {
        ApiRequest call = ApiRequest.post("/v1/rollouts/" + rollout + "/vote", JsonNodes.object().put("reason", reason))
                .withKey(UUID.randomUUID().toString());
        return cluster.print(cluster.client("operator").connectedFirst().need(call), VoteStatus.class,
                (opened, out) -> {
                    whole(opened, out);
                    out.println("for the result: althing vote show " + opened.rollbackVote().id());
                });
    }

    private static void table(List<RollbackVote> votes, PrintWriter out) {
        TextTable table = new TextTable("VOTE", "VERSION", "OPENED BY", "AT", "RESULT", "WHY");
        votes.forEach(vote -> table.row(vote.id(), vote.model() + " " + vote.version(), opener(vote), vote.openedAt(),
                Views.word(vote.result()), rule(vote)));
        table.print(out, "no rollback votes; a region opens one when its canary fails");
    }

    private static String rule(RollbackVote vote) {
        return vote.counts().map(RollbackVote.Counts::rule).orElse("");
    }

    private static String opener(RollbackVote vote) {
        return vote.opener().map(Region::value).or(vote::calledBy).orElse("a region's signal");
    }

    private static void whole(VoteStatus status, PrintWriter out) {
        RollbackVote vote = status.rollbackVote();
        String rule = rule(vote);
        out.println(
                vote.model() + " " + vote.version() + ", opened by " + opener(vote) + " at " + vote.openedAt() + ": "
                        + Views.word(vote.result()) + (rule.isEmpty() ? "" : " (" + rule + ")"));
        TextTable table = new TextTable("REGION", "VOTE", "BY WHAT");
        status.votes().forEach(one -> table.row(one.region(), Views.word(one.choice()), one.basis()));
        table.print(out, "no region has voted yet");
        List<Region> voted = status.votes().stream().map(Vote::region).toList();
        List<Region> silent = vote.voters().stream().filter(region -> !voted.contains(region)).toList();
        if (!voted.isEmpty() && !silent.isEmpty()) {
            out.println("no vote from " + Views.join(silent));
        }
    }
}
