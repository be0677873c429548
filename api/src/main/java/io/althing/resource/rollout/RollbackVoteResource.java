package io.althing.resource.rollout;

import io.althing.answer.VoteStatus;
import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Wire;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.rules.RegionView;
import io.althing.registry.values.RollbackVoteId;
import io.althing.resource.paging.Pages;
import io.althing.resource.paging.Row;
import io.vertx.core.Future;
import java.util.Map;

/** Rollback votes and the votes in them. */
public final class RollbackVoteResource implements Resource {
    @Override
    public void bind(Routes routes) {
        routes.operation("listRollbackVotes", call -> Pages.of(call, Table.ROLLBACK_VOTES, ""));
        routes.operation("openRollbackVote", this::open);
        routes.operation("getRollbackVote", call -> row(call.path("rollbackVote", RollbackVoteId::new)).get(call));
        routes.operation("castVote", this::vote);
        routes.operation("callRollbackVote", call -> {
            var command = call.command(Command.CallRollbackVote.class, Map.of("rollout", call.path("rollout")),
                    Map.of("reason", Json.string("")));
            return call.propose(command).compose(
                    receipt -> row(RollbackVoteId.of(command.rollout(), receipt.index())).after(call, receipt, 201));
        });
    }

    private static Row<RegionView.RollbackVoteView> row(RollbackVoteId id) {
        return new Row<>("rollback vote '" + id + "'",
                state -> state.get(Table.ROLLBACK_VOTES, id.value())
                        .map(rollbackVote -> RegionView.RollbackVoteView.of(state, rollbackVote)),
                RollbackVoteResource::show, view -> view.rollbackVote().revision());
    }

    private static Json show(Wire wire, RegionView.RollbackVoteView view) {
        return wire.json(new VoteStatus(view.rollbackVote(), view.votes()));
    }

    private Future<Answer> open(Call call) {
        var command = call.command(Command.OpenRollbackVote.class, Map.of(), Map.of());
        return call.propose(command).compose(receipt -> row(command.rollbackVote()).after(call, receipt, 201));
    }

    private Future<Answer> vote(Call call) {
        RollbackVoteId id = call.path("rollbackVote", RollbackVoteId::new);
        var command = call.command(Command.CastVote.class, Map.of("rollbackVote", id.value()), Map.of());
        return call.propose(command).compose(receipt -> row(id).after(call, receipt, 200));
    }
}
