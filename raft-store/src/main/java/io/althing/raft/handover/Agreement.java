package io.althing.raft.handover;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.althing.raft.formation.Member;
import io.althing.raft.proto.IdentityResponse;
import io.althing.raft.proto.Standing;
import io.althing.registry.values.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a node with older data does next, by one round of its members' answers. Pure. */
final class Agreement {
    private static final Comparator<Standing> PROGRESS = Comparator.comparingLong(Standing::getApplied)
            .thenComparingInt(Standing::getRules);

    private final Standing own;
    private final int rules;
    private final Map<Member, IdentityResponse> answers;
    /** Those that take part, this node among them. */
    private final Map<Member, Standing> waiting = new HashMap<>();
    private final Standing furthest;
    private final LogOutline log;

    sealed interface Step {
        /** @param why a sentence for the operator */
        record Wait(String why) implements Step {}

        record Seal() implements Step {}

        record Convert(SnapshotMeta at) implements Step {}

        record Fetch(Member from) implements Step {}

        /** No member has applied anything. */
        record Skip() implements Step {}

        /** The others have handed over without entries that this node has applied. */
        record LeftBehind(Member by, long at) implements Step {}
    }

    /**
     * @param rules this build's
     * @param answers of the other nodes that answered
     */
    Agreement(Member self, Standing own, int rules, Map<Member, IdentityResponse> answers) {
        this.own = own;
        this.rules = rules;
        this.answers = answers;
        waiting.put(self, own);
        answers.forEach((member, answer) -> {
            if (answer.getRules() == rules && answer.getStanding().getWaiting()) {
                waiting.put(member, answer.getStanding());
            }
        });
        furthest = waiting.values().stream().max(PROGRESS).orElseThrow();
        log = waiting.values().stream().map(LogOutline::of).max(LogOutline.UP_TO_DATE).orElseThrow()
                .from(furthest.getApplied());
    }

    /** Everybody who may have applied more than the furthest of those that answered. */
    Set<Member> members() {
        return log.members();
    }

    /** Whether so many voters wait that the others can decide nothing, by either rules. */
    boolean majorityWaits() {
        return log.isQuorum(waiting.keySet());
    }

    Step next(Set<NodeId> lost) {
        return follow().or(() -> obstacle(lost).map(Step.Wait::new)).orElseGet(this::advance);
    }

    /** A member that has this build's rules in its data has ended the question. */
    private Optional<Step> follow() {
        return answers.keySet().stream().sorted(Comparator.comparing(Member::node)).filter(member -> {
            Standing theirs = standing(member);
            return !theirs.getWaiting() && theirs.getRules() == rules && theirs.getApplied() > 0;
        }).findFirst().map(member -> own.getApplied() <= standing(member).getHandedOverAt()
                ? new Step.Fetch(member)
                : new Step.LeftBehind(member, standing(member).getHandedOverAt()));
    }

    private Standing standing(Member member) {
        return answers.getOrDefault(member, IdentityResponse.getDefaultInstance()).getStanding();
    }

    private Optional<String> obstacle(Set<NodeId> lost) {
        List<String> missing = members().stream().filter(m -> !waiting.containsKey(m) && !lost.contains(m.node()))
                .map(this::whyMissing).sorted().toList();
        if (!missing.isEmpty()) {
            return Optional.of(String.join("; ", missing) + ". Start this build on every member");
        }
        if (!majorityWaits()) {
            return Optional.of("without the members in raft.lost the voters have no majority. Start more of them");
        }
        long cosigned = waiting.values().stream().mapToLong(Standing::getCosigned).max().orElseThrow();
        if (cosigned > furthest.getAuditSize() || furthest.getApplied() > log.lastIndex()) {
            return Optional.of("the members have signed for " + cosigned
                    + " audit entries, and their furthest state has "
                    + furthest.getAuditSize() + " at log entry " + furthest.getApplied() + " of " + log.lastIndex()
                    + ", as after a loss of power. Run the former build on all members until they are ready, then upgrade again");
        }
        return Optional.empty();
    }

    private String whyMissing(Member member) {
        IdentityResponse answer = answers.get(member);
        return member.node() + (answer == null
                ? " does not answer"
                : answer.getRules() == rules ? " has no data" : " runs a build with rules " + answer.getRules());
    }

    private Step advance() {
        if (!own.getSealed()) {
            return new Step.Seal();
        }
        String unsealed = names(standing -> !standing.getSealed());
        if (!unsealed.isEmpty()) {
            return new Step.Wait(unsealed + " must reach all members too; their logs say what they wait for");
        }
        if (furthest.getApplied() == 0) {
            return new Step.Skip();
        }
        return isFurthest(own)
                ? new Step.Convert(log.at(own.getApplied()))
                : new Step.Wait("the furthest state is being converted by " + names(this::isFurthest));
    }

    private boolean isFurthest(Standing standing) {
        return PROGRESS.compare(standing, furthest) == 0;
    }

    private String names(Predicate<Standing> which) {
        return waiting.entrySet().stream().filter(member -> which.test(member.getValue()))
                .map(member -> member.getKey().node().value()).sorted().collect(Collectors.joining(", "));
    }
}
