package io.althing.registry.refusal;

/** Refusals about regions, their agents and their reports. */
public enum RegionRefusal implements Refusal {
    NO_REGION_KEY(
            "a region without a key could say nothing any more; give one, or two while one follows the other"), TOO_MANY_AGENTS(
                    "a region has at most {0} agents"), RESUME_AND("resume rollout {0} and "), AGENT_ROLLED_BACK(
                            "agent {0} of {1} has rolled {2} {3} back, which the region has yet to report; {4}wait for that, or {5}"), LEASE_LOST(
                                    "the agents of {0} are in term {1}, not {2}: the leader has changed"), REGION_EXISTS(
                                            "{0} is a region of this cluster already"), NO_PUBLIC_KEY(
                                                    "give the key with which the region's agent signs"), REGION_NAMED_GLOBAL(
                                                            "is the name of the global policy; choose another"), TOO_MANY_REGIONS(
                                                                    "a cluster has at most {0} regions"), IN_SERVICE(
                                                                            "{0} is in service. First: althing region drain {0} --reason TEXT; if its machines are gone: althing region"
                                                                                    + " absent {0} --reason TEXT"), HAS_NODES(
                                                                                            "{0} has a node. First: althing cluster remove {1}"), LAST_REGION(
                                                                                                    "{0} is the only region that is not absent"), SECOND_PERSON(
                                                                                                            "{0} has asked for this already; another operator must confirm it: althing region absent {1} --reason TEXT"), NOT_SILENT(
                                                                                                                    "no rollout has waited too long for {0}"), NO_POLICY_FOR_REGION(
                                                                                                                            "the regions have not agreed on a policy for {0} yet; `althing policy show` tells why"), TAKES_PART(
                                                                                                                                    "{0} is neither absent nor on hold"), IS_ABSENT(
                                                                                                                                            "{0} is absent: {1}{2}{3}"), MAY_STILL_SERVE(
                                                                                                                                                    ". It may still serve {0}"), RETURN_IT(
                                                                                                                                                            ". When it is back: althing region return {0}"), RETURNS_BY_ITSELF(
                                                                                                                                                                    ". It is back as soon as its agent reaches a quorum"), IS_ON_HOLD(
                                                                                                                                                                            "{0} is on hold: {1}. To let it take part in rollouts: althing region release {0}"), CONTRADICTS_TARGET(
                                                                                                                                                                                    "region {0} is to serve {1}; report that, or less of the canary"), INDEX_REPORTED(
                                                                                                                                                                                            "index {0} was reported before"), NO_CANARY_TAKEN_BACK(
                                                                                                                                                                                                    "region {0} took no canary back; leave it empty"), TARGET_CHANGED(
                                                                                                                                                                                                            "the target of {0} for {1} is at index {2}, not {3}; read it again"), NO_FAULT_GIVEN(
                                                                                                                                                                                                                    "say what is wrong and what to do"), NOT_ITS_TARGET(
                                                                                                                                                                                                                            "region {0} is to serve {1}"), NOT_WATCHING(
                                                                                                                                                                                                                                    "region {0} is not watching for recovery");

    private final String wording;

    RegionRefusal(String wording) {
        this.wording = wording;
    }

    @Override
    public String wording() {
        return wording;
    }
}
