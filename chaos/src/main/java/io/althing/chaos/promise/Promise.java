package io.althing.chaos.promise;

import io.althing.registry.values.Region;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Something that holds whatever anybody asks. Keeps an account of its own and shares no rule with the code it watches. One thread. */
public interface Promise {
    /** What it is called, for example {@code a-rollback-vote-is-counted-right}. */
    String name();

    /** Looks at what an accepted command led to, and says what is wrong. */
    void after(Moment moment, Consumer<String> wrong);

    /** Looks at what somebody was told instead of having it done. */
    default void refused(Refusal refusal, Consumer<String> wrong) {}

    /** Those that hold whatever callers send, and for which the audit log is enough. */
    static List<Promise> always() {
        return List.of(new OwnPolicies(), new FailedStaysAway(), new BackToWhatWasServed(), new CondemnsWhatItNames(),
                new VotesAreCounted(), new NobodyDecidesAlone(), new OthersApprove(), new NothingWaitsForNobody(),
                new RolledBackServesNobody(), new NoStepWhileHalted(), new PoliciesNeedVotes(),
                new TriedBeforeTraffic(), new WindowsHold(), new FreezesHold(), new LockstepHolds(),
                new SomebodyIsAwaited(), new NeededVersionsStay(), new UrgencyIsGranted(), new QuarantineIsNamed(),
                new MovesAsDrawn());
    }

    /** Those of {@link #always}, and those that need every command and tick of a log in which nobody tampers with commands. */
    static List<Promise> untampered() {
        return Stream.concat(always().stream(),
                Stream.of(new EvidenceForEverybody(), new WaitsAsLongAsItSays(), new VotesReach(), new OthersGoOn()))
                .toList();
    }

    /**
     * Those of {@link #untampered}, and those that hold where nobody means harm.
     *
     * @param regions all that may ever be part of the cluster
     * @param tickMillis the agreed time that each tick lets pass
     */
    static List<Promise> harmless(List<Region> regions, long tickMillis) {
        return Stream.concat(untampered().stream(),
                Stream.of(new AnsweredRollbackHolds(regions), new StoppedStaysAway(regions), new StableUsersStay(),
                        new LimitsHold(regions), new PolicyFits(), new WindowsCloseAgain(), new OneVoiceForAService(),
                        new SilenceEnds(tickMillis), new LocalRollbacksCount(), new FurtherBack(),
                        new WellServedStays()))
                .toList();
    }
}
