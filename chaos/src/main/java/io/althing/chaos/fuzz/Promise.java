package io.althing.chaos.fuzz;

import java.util.List;
import java.util.function.Consumer;

/** Something that holds whatever anybody asks. Keeps an account of its own and shares no rule with the code it watches. One thread. */
interface Promise {
    /** What it is called, for example {@code a-rollback-vote-counts-its-own-votes}. */
    String name();

    /** Looks at what an accepted command led to, and says what is wrong. */
    void after(Moment moment, Consumer<String> wrong);

    /** Looks at what somebody was told instead of having it done. */
    default void refused(Refusal refusal, Consumer<String> wrong) {}

    /** All of them, with nothing in their accounts. */
    static List<Promise> all() {
        return List.of(new OwnPolicies(), new FailedStaysAway(), new BackToWhatWasServed(), new CondemnsWhatItNames(),
                new OwnVotes(), new NobodyDecidesAlone(), new OthersApprove(), new NothingWaitsForNobody(),
                new RolledBackServesNobody(), new NoStepWhileHalted(), new PoliciesNeedVotes(),
                new TriedBeforeTraffic(), new WindowsHold(), new LockstepHolds(), new SomebodyIsAwaited());
    }

    /** What the pages say of people, regions and policies where nobody means harm. */
    static List<Promise> ofThePages() {
        return List.of(new AnsweredRollbackHolds(), new StoppedStaysAway(), new StableUsersStay(),
                new EvidenceForEverybody(), new LimitsHold(), new PolicyFits(), new WaitsAsLongAsItSays(),
                new VotesReach(), new WindowsCloseAgain(), new OneVoiceForAService(), new SilenceEnds(),
                new OthersGoOn(), new LocalRollbacksCount(), new FurtherBack());
    }
}
