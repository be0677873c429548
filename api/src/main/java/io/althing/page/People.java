package io.althing.page;

import io.althing.registry.Rollout;
import java.util.List;
import java.util.stream.Collectors;

/** Names who acted as the history does: "alice by chatops" if one acted for the other. */
public final class People {

    private People() {}

    public static String requester(Rollout rollout) {
        return of(rollout.requestedBy(), rollout.requesters());
    }

    public static String approver(Rollout.Approval approval) {
        return of(approval.by(), approval.people());
    }

    public static String of(String caller, List<String> people) {
        return people.stream().filter(person -> !person.equalsIgnoreCase(caller)).map(person -> person + " by ")
                .collect(Collectors.joining()) + caller;
    }
}
