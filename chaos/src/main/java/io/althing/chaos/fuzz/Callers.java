package io.althing.chaos.fuzz;

import io.althing.registry.values.Actor;
import io.althing.registry.values.Actor.Kind;
import io.althing.registry.values.Actor.Role;
import io.althing.registry.values.Region;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Everybody who has a token, and what the token allows. */
final class Callers {
    static final List<Region> REGIONS = List.of(new Region("ap-south"), new Region("eu-west"), new Region("us-east"));
    /** The first regions, and one that may be added. */
    static final List<Region> WITH_NEWCOMER = Stream.concat(REGIONS.stream(), Stream.of(new Region("sa-east")))
            .toList();
    static final Actor CONTROLLER = new Actor("controller", Kind.CONTROLLER, Optional.empty(),
            List.of(Role.CONTROLLER), "token", Optional.empty());
    static final Actor ADMIN = person("adam", Role.ADMIN, Role.APPROVER);
    static final Actor CI = person("ci", Role.OPERATOR, Role.APPROVER);
    static final Actor CI_7 = person("ci/7", Role.OPERATOR, Role.APPROVER);
    /** All of them may ask and approve. */
    static final List<Actor> PEOPLE = List.of(person("olga", Role.OPERATOR, Role.APPROVER),
            person("anna", Role.OPERATOR, Role.APPROVER), CI, CI_7, service("olga"), service("anna"), ADMIN);

    /** Two whose power ends somewhere: at one region, and at one model. */
    static final List<Actor> LIMITED = List.of(
            limited("emil", new Actor.Limits(List.of(), List.of(new Region("eu-west")))),
            limited("mona", new Actor.Limits(List.of("model-0"), List.of())));

    private Callers() {}

    private static Actor limited(String id, Actor.Limits limits) {
        return new Actor(id, Kind.PERSON, Optional.empty(), List.of(Role.OPERATOR, Role.APPROVER), "token",
                Optional.empty(), Optional.of(limits));
    }

    static Actor person(String id, Role... roles) {
        return new Actor(id, Kind.PERSON, Optional.empty(), List.of(roles), "token", Optional.empty());
    }

    private static Actor service(String person) {
        return new Actor("deployer", Kind.SERVICE, Optional.empty(), List.of(Role.OPERATOR, Role.APPROVER), "token",
                Optional.of(person));
    }

    /** The same token, naming this person or nobody. */
    static Actor naming(Actor service, Optional<String> person) {
        return new Actor(service.id(), service.kind(), service.region(), service.roles(), "token", person);
    }

    static Actor agent(Region region) {
        return new Actor("agent-" + region, Kind.AGENT, Optional.of(region), List.of(Role.AGENT), "token",
                Optional.empty());
    }

    static Actor node(Region region) {
        return new Actor("node-" + region, Kind.NODE, Optional.of(region), List.of(Role.NODE), "token",
                Optional.empty());
    }

    /** All of them, and one without a token. */
    static List<Actor> all() {
        return Stream.of(PEOPLE.stream(), REGIONS.stream().map(Callers::agent), REGIONS.stream().map(Callers::node),
                Stream.of(CONTROLLER, Actor.anonymous())).flatMap(callers -> callers).toList();
    }
}
