package io.althing.chaos.promise;

import io.althing.registry.Cause;
import io.althing.registry.RollbackVote;
import io.althing.registry.Vote;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/** The votes of one rollback vote, and what must hold for them whatever the policy is. One thread. */
public final class RollbackTally {
    private final String name;
    private final Map<Region, Vote.Choice> choices = new TreeMap<>();
    private boolean settled;

    /** @param id of the rollback vote */
    public RollbackTally(String id) {
        this.name = "rollback vote " + id;
    }

    /** A region's vote replaces its earlier one. */
    public void cast(Region region, Vote.Choice choice, Consumer<String> wrong) {
        if (settled) {
            wrong.accept(name + " was settled before the vote of " + region);
        }
        choices.put(region, choice);
    }

    /** Ends the vote. Returns whether it was counted: one that ends with its rollout is not. */
    public boolean settle(RollbackVote.Result result, RollbackVote.Counts said, Consumer<String> wrong) {
        if (settled) {
            wrong.accept(name + " was settled twice");
        }
        settled = true;
        return result != RollbackVote.Result.UNDECIDED || said.needed() > 0;
    }

    /**
     * Compares a settled vote's own count with a recount. A result needs its votes, unless evidence or a veto decided.
     *
     * @param recount how many votes there are for a choice
     */
    public void compare(RollbackVote.Result result, RollbackVote.Counts said, ToLongFunction<Vote.Choice> recount,
            Consumer<String> wrong) {
        long rollback = recount.applyAsLong(Vote.Choice.ROLLBACK);
        long keep = recount.applyAsLong(Vote.Choice.KEEP);
        boolean tooFew = switch (result) {
            case ROLLBACK -> rollback < said.needed() && !(said.cause() instanceof Cause.CombinedEvidence);
            case KEEP -> keep < said.needed();
            case OPEN, UNDECIDED -> false;
        };
        if (said.rollback() != rollback || said.keep() != keep) {
            wrong.accept(name + " says that it counted " + said.rollback() + " votes for rollback and " + said.keep()
                    + " to keep; the log has " + choices);
        } else if (tooFew && !vetoed(result, said)) {
            wrong.accept(name + " was settled as " + result + " by " + choices + ", where " + said.needed()
                    + " are needed");
        }
    }

    private boolean vetoed(RollbackVote.Result result, RollbackVote.Counts said) {
        return chose(result == RollbackVote.Result.KEEP ? Vote.Choice.KEEP : Vote.Choice.ROLLBACK).stream()
                .anyMatch(region -> said.cause().main().equals(new Cause.Veto(region)));
    }

    /** The regions whose latest vote is this. */
    public List<Region> chose(Vote.Choice choice) {
        return choices.keySet().stream().filter(region -> choices.get(region) == choice).toList();
    }
}
