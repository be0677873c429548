package io.althing.resource.cluster;

import io.althing.answer.ClusterStatus;
import io.althing.artifacts.KeptVersions;
import io.althing.history.History;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problem;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.RegionRecord;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.Command.MembershipChange;
import io.althing.registry.region.Genesis;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.althing.store.Consistency;
import io.althing.store.Read;
import io.althing.store.Receipt;
import io.althing.store.StoreFailure;
import io.althing.store.StoreStatus;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The replication group: how it stands and how administrators change it. A change that took effect is recorded in the log. */
public final class ClusterResource implements Resource {
    private static final int NAMED = 10;

    private final ApiContext api;
    private final Membership membership;
    private final History history;
    private final AtomicBoolean removing = new AtomicBoolean();

    /** A body that names a node. */
    record Named(NodeId node) {}

    public ClusterResource(ApiContext api, Membership membership, History history) {
        this.api = api;
        this.membership = membership;
        this.history = history;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("getCluster", call -> {
            call.query("consistency", ClusterResource::own);
            return Future.succeededFuture(status(call));
        });
        routes.operation("transferLeadership", this::transfer);
        routes.operation("addLearner", this::addLearner);
        routes.operation("makeVoter", this::makeVoter);
        routes.operation("removeMember", this::remove);
        routes.operation("takeSnapshot", call -> act(call, membership::snapshot).map(done -> status(call)));
    }

    private static String own(String consistency) {
        if (!consistency.equals("local")) {
            throw new IllegalArgumentException("a node tells what it knows itself: consistency is always local here");
        }
        return consistency;
    }

    private Future<Answer> transfer(Call call) {
        NodeId node = call.body(Named.class).node();
        return act(call, () -> membership.transfer(node)).map(done -> status(call));
    }

    private Future<Answer> addLearner(Call call) {
        call.requireAdmin();
        Genesis.Member asked = call.body(Genesis.Member.class);
        var member = new Genesis.Member(asked.node(), asked.region(),
                Problems.parse("peer", asked.peer(), membership::address));
        return requireRegion(call, member.region()).compose(region -> member(call, member.node()))
                .compose(recorded -> recorded.isPresent() && replicates(member.node())
                        ? call.here(addedBefore(recorded.get(), member)).map(same -> status(call))
                        : change(call, member, MembershipChange.LEARNER_ADDED, () -> joined(member)));
    }

    /** Adds the learner, unless an earlier request did that and could not record it. */
    private CompletionStage<Void> joined(Genesis.Member wanted) {
        return inGroup(wanted.node()).map(status -> addedBefore(membership.member(status.peer()), wanted))
                .orElseGet(() -> membership.addLearner(wanted.node(), wanted.region(), wanted.peer()));
    }

    private static CompletionStage<Void> addedBefore(Genesis.Member added, Genesis.Member wanted) {
        return added.equals(wanted)
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(Problem.of("already-exists", 409, added.node()
                        + " is a member already, in " + added.region() + " at " + added.peer()
                        + "; a node with another region or address needs a name that the cluster has never had")
                        .with("noun", "member").with("id", added.node().value()).asException());
    }

    /** A node of a region that the registry does not know would replicate, and nothing could be recorded of it. */
    private static Future<Boolean> requireRegion(Call call, Region region) {
        return call.read(state -> state.all(Table.REGIONS, "").stream().map(r -> r.region().value()).toList())
                .map(read -> {
                    if (!read.value().contains(region.value())) {
                        throw Problems.invalidField("region", "there is no region '" + region
                                + "'; `althing region add` makes one. This cluster has "
                                + String.join(", ", read.value())).asException();
                    }
                    return true;
                });
    }

    /** Whether the node belongs to the group already, perhaps since a change that could not be recorded. */
    private boolean replicates(NodeId node) {
        return inGroup(node).isPresent();
    }

    private Optional<StoreStatus.MemberStatus> inGroup(NodeId node) {
        return api.store().status().members().stream().filter(member -> member.node().equals(node)).findFirst();
    }

    private Future<Answer> makeVoter(Call call) {
        call.requireAdmin();
        NodeId node = call.body(Named.class).node();
        return member(call, node)
                .map(known -> known.orElseThrow(() -> Problems.notFound("member", node.value()).asException()))
                .compose(member -> votesUnrecorded(call, member).compose(made -> change(call, member,
                        MembershipChange.VOTER_MADE,
                        () -> made ? CompletableFuture.completedFuture(null) : membership.makeVoter(node))));
    }

    /** Whether an earlier request gave the member its vote and could not record that. */
    private Future<Boolean> votesUnrecorded(Call call, Genesis.Member member) {
        return voters().contains(member.node())
                ? call.search(() -> history.lastChange(member).equals(Optional.of(MembershipChange.LEARNER_ADDED)))
                : Future.succeededFuture(false);
    }

    private List<NodeId> voters() {
        return api.store().status().members().stream().filter(StoreStatus.MemberStatus::voter)
                .map(StoreStatus.MemberStatus::node).toList();
    }

    private Future<Answer> remove(Call call) {
        call.requireAdmin();
        NodeId node = call.path("node", NodeId::new);
        return member(call, node).compose(known -> {
            if (known.isEmpty() && !replicates(node)) {
                throw Problems.notFound("member", node.value()).asException();
            }
            return known.map(member -> removeInTurn(call, member))
                    .orElseGet(() -> act(call, () -> membership.remove(node)).map(done -> status(call)));
        });
    }

    /** Two removals at once could each count the other's node as a holder of the last files. */
    private Future<Answer> removeInTurn(Call call, Genesis.Member member) {
        if (!removing.compareAndSet(false, true)) {
            throw Problem.of("not-now", 409, "another member is being removed; ask again when that has ended")
                    .with("rule", Membership.Refused.BUSY).asException();
        }
        return Future.succeededFuture(member).compose(leaving -> requireOtherHolders(call, leaving))
                .compose(safe -> change(call, member, MembershipChange.REMOVED, () -> gone(member.node())))
                .andThen(ended -> removing.set(false));
    }

    private Future<Boolean> requireOtherHolders(Call call, Genesis.Member leaving) {
        Map<NodeId, Boolean> votes = api.store().status().members().stream()
                .collect(Collectors.toMap(StoreStatus.MemberStatus::node, StoreStatus.MemberStatus::voter,
                        Boolean::logicalOr));
        return call.read(state -> true).compose(fresh -> call.aside(
                () -> api.store().read(new Consistency.Local(), state -> heldOnlyBy(state, leaving, votes)).join()))
                .map(read -> {
                    List<String> lost = read.value();
                    if (!lost.isEmpty() && !call.query("acceptLoss", Boolean::parseBoolean).orElse(false)) {
                        throw Problem.of("not-now", 409, leaving.node() + " may be the last node with the files of "
                                + String.join(", ", lost.subList(0, Math.min(NAMED, lost.size())))
                                + (lost.size() > NAMED ? " and " + (lost.size() - NAMED) + " more versions" : "")
                                + ". Let another region fetch them, give a vote to a node of its region that has them, upload them with `althing artifact put FILE`, or give them up with --accept-loss")
                                .with("rule", "last-holder").asException();
                    }
                    return true;
                });
    }

    /**
     * Files are confirmed by region, not by node. A learner beside a voter that leaves may have only begun to fetch them,
     * and an absent region stays listed when its machines are gone.
     *
     * @param votes of each node in the group, whether it votes; the registry hears of a removal only afterwards
     */
    private static List<String> heldOnlyBy(RegistryState state, Genesis.Member leaving, Map<NodeId, Boolean> votes) {
        List<Region> staying = state.all(Table.MEMBERS, "").stream()
                .filter(member -> !member.equals(leaving) && votes.containsKey(member.node()))
                .filter(member -> member.region().equals(leaving.region())
                        ? votes.getOrDefault(member.node(), false) || !votes.getOrDefault(leaving.node(), false)
                        : state.get(Table.REGIONS, member.region().value()).filter(RegionRecord::absent).isEmpty())
                .map(Genesis.Member::region).toList();
        return KeptVersions.withFiles(state, "")
                .filter(version -> version.verifiedIn().contains(leaving.region())
                        && Collections.disjoint(version.verifiedIn(), staying))
                .map(version -> version.model() + " " + version.version()).toList();
    }

    /** Takes the node out, unless an earlier request did that and could not record it. */
    private CompletionStage<Void> gone(NodeId node) {
        return membership.remove(node)
                .exceptionallyCompose(failure -> cause(failure) instanceof Membership.Refused why
                        && !why.rule().equals(Membership.Refused.BUSY) && !replicates(node)
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.failedFuture(failure));
    }

    private static Future<Optional<Genesis.Member>> member(Call call, NodeId node) {
        return call.read(state -> state.get(Table.MEMBERS, node.value())).map(Read::value);
    }

    /** Changes the group and records it; does nothing if the registry would refuse the record. */
    private Future<Answer> change(Call call, Genesis.Member member, MembershipChange change,
            Supplier<CompletionStage<Void>> act) {
        call.requireAdmin();
        String reason = call.query("reason").orElse("asked for by " + call.actor().id());
        var command = new Command.RecordMembership(member.node(), member.region(), member.peer(), change, reason);
        return call.foresee(command).compose(answered -> answered
                ? call.propose(command)
                : act(call, act).compose(done -> call.propose(command).recover(failure -> unrecorded(call, failure))))
                .map(receipt -> Call.written(receipt, status(call)));
    }

    private static Future<Receipt> unrecorded(Call call, Throwable failure) {
        return Future.failedFuture(Problem.of("outcome-unknown", 504,
                "the group was changed, but the audit log may lack it: " + failure.getMessage()
                        + "; ask again with the same Idempotency-Key")
                .with("idempotencyKey", call.requestId()).asException());
    }

    private static Future<Void> act(Call call, Supplier<CompletionStage<Void>> act) {
        call.requireAdmin();
        return call.confirmCaller().compose(caller -> call.here(act.get()))
                .recover(failure -> Future.failedFuture(switch (cause(failure)) {
                    case Membership.Refused why -> Problem.of("not-now", 409, String.valueOf(why.getMessage()))
                            .with("rule", why.rule()).asException();
                    case StoreFailure why when why.reason() == StoreFailure.Reason.OUTCOME_UNKNOWN ->
                        Problems.of(why, call.requestId()).asException();
                    case Throwable other -> other;
                }));
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private Answer status(Call call) {
        StoreStatus status = api.store().status();
        var told = new ClusterStatus(status.node(), status.leader(), status.leads(), status.term(), status.lastIndex(),
                status.appliedIndex(),
                status.leaderSilence().toMillis(), status.auditSize(), status.chainDigest(), status.levels().agreed(),
                status.levels().ofBuild(), status.fenced(),
                status.members().stream()
                        .map(member -> new ClusterStatus.Member(member.node(), member.peer(), member.voter()))
                        .toList());
        return Answer.ok(call.wire().json(told)).with("Althing-Index", Long.toString(status.appliedIndex()));
    }
}
