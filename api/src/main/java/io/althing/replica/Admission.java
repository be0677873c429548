package io.althing.replica;

import io.althing.registry.command.Command;
import io.althing.registry.command.CommandRules;
import io.althing.registry.command.Proposal;
import io.althing.registry.rules.policy.FirstPolicies;
import io.althing.store.Consistency;
import io.althing.store.ForwardingStore;
import io.althing.store.Receipt;
import io.althing.store.RegistryStore;
import io.althing.store.StoreFailure;
import io.althing.store.StoreFailure.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A store that refuses, before they enter the log, commands that cannot be taken now: those that add data while this node's disk is nearly
 * full; those that bring a version to more users while replicas differ; rollouts
 * before the first policies. What makes things safer always passes.
 */
public final class Admission extends ForwardingStore {
    private final Conditions conditions;

    /**
     * How things stand. Asked at each proposal, on any thread.
     *
     * @param full how full the disk is; empty if there is room
     * @param differ how replicas differ; empty if they do not
     */
    public record Conditions(Supplier<Optional<String>> full,
            Supplier<Optional<String>> differ) {}

    /** @param store takes what is admitted */
    public Admission(RegistryStore store, Conditions conditions) {
        super(store);
        this.conditions = conditions;
    }

    @Override
    public CompletableFuture<Receipt> propose(Proposal proposal, Duration deadline) {
        return against(proposal.command()).map(CompletableFuture::<Receipt>failedFuture)
                .orElseGet(() -> proposal.command() instanceof Command.RequestRollout
                        ? underPolicies(proposal, deadline)
                        : super.propose(proposal, deadline));
    }

    /** A cluster never loses its policies, so only a refusal needs a quorum's word. */
    private CompletableFuture<Receipt> underPolicies(Proposal proposal, Duration deadline) {
        return read(new Consistency.Local(), FirstPolicies::refusal)
                .thenCompose(here -> here.value().isEmpty()
                        ? CompletableFuture.completedFuture(here)
                        : read(new Consistency.Linearizable(deadline), FirstPolicies::refusal))
                .thenCompose(now -> now.value().isEmpty()
                        ? super.propose(proposal, deadline)
                        : CompletableFuture
                                .completedFuture(new Receipt(now.index(), Optional.empty(), now.value(), false)));
    }

    @Override
    public CompletableFuture<Receipt> proposeInTerm(Proposal proposal, long term) {
        return against(proposal.command()).map(CompletableFuture::<Receipt>failedFuture)
                .orElseGet(() -> super.proposeInTerm(proposal, term));
    }

    private Optional<StoreFailure> against(Command command) {
        return conditions.full().get().filter(how -> CommandRules.grows(command))
                .map(how -> new StoreFailure(Reason.DISK_FULL, how))
                .or(() -> conditions.differ().get().filter(how -> CommandRules.goesForward(command))
                        .map(how -> new StoreFailure(Reason.REPLICAS_DIFFER, how)));
    }
}
