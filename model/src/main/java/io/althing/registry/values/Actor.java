package io.althing.registry.values;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who asks. The edge that authenticated the caller fills it in; the state machine trusts it and records it.
 *
 * @param id stable pseudonymous identity, never an e-mail address
 * @param region the region an agent or node speaks for; empty for people and services
 * @param roles what the caller may do, sorted, without repetition
 * @param method how the caller was authenticated, for example {@code token} or {@code none}
 * @param onBehalfOf the person a service acts for
 * @param limits to what the roles are limited; empty if they hold everywhere
 */
public record Actor(String id, Kind kind, Optional<Region> region, List<Role> roles,
        @MaxSize(64) String method, @MaxSize(256) Optional<String> onBehalfOf, Optional<Limits> limits) {
    /**
     * Where roles hold.
     *
     * @param models names of models, where {@code *} at the end stands for any rest; empty for all
     * @param regions in which what regions serve may be changed; empty for all
     */
    public record Limits(List<String> models, List<Region> regions) {
        public Limits {
            models = List.copyOf(models);
            regions = List.copyOf(regions);
        }

        /** Whether the roles hold for the model. */
        public boolean include(ModelName model) {
            return models.isEmpty() || names(model.value());
        }

        /** @param model a name, which may end with {@code *} itself */
        private boolean names(String model) {
            return models.stream().anyMatch(name -> name.endsWith("*")
                    ? model.startsWith(name.substring(0, name.length() - 1))
                    : model.equals(name));
        }

        /** Whether they hold in each of the regions. */
        public boolean include(List<Region> wanted) {
            return regions.isEmpty() || regions.containsAll(wanted);
        }

        /** Whether they hold wherever the others do. */
        public boolean contain(Limits others) {
            return (regions.isEmpty() || (!others.regions.isEmpty() && include(others.regions)))
                    && (models.isEmpty() || (!others.models.isEmpty() && others.models.stream().allMatch(this::names)));
        }

        /** For messages: "digits, fraud-* in eu-west". */
        public String words() {
            return (models.isEmpty() ? "all models" : String.join(", ", models)) + (regions.isEmpty()
                    ? ""
                    : " in " + regions.stream().map(Region::value).collect(Collectors.joining(", ")));
        }
    }

    /** An actor whose roles hold everywhere. */
    public Actor(String id, Kind kind, Optional<Region> region, List<Role> roles, String method,
            Optional<String> onBehalfOf) {
        this(id, kind, region, roles, method, onBehalfOf, Optional.empty());
    }

    /** What sort of caller this is. */
    public enum Kind {
        PERSON, SERVICE, AGENT, NODE, CONTROLLER, ANONYMOUS
    }

    /** What a caller may do. */
    public enum Role {
        ADMIN, OPERATOR, APPROVER, AGENT, NODE, CONTROLLER
    }

    /** @throws IllegalArgumentException if the id is blank or longer than 128 characters */
    public Actor {
        if (id.isBlank() || id.length() > 128) {
            throw new IllegalArgumentException("actor id must have 1 to 128 characters");
        }
        roles = roles.size() < 2 ? List.copyOf(roles) : roles.stream().sorted().distinct().toList();
    }

    /** The caller nobody vouched for: may read, never write. */
    public static Actor anonymous() {
        return new Actor("anonymous", Kind.ANONYMOUS, Optional.empty(), List.of(), "none", Optional.empty());
    }

    /** This caller with the person it says it acts for; nothing else about it changes. */
    public Actor actingFor(String person) {
        return new Actor(id, kind, region, roles, method, Optional.of(person), limits);
    }

    /**
     * Who stands behind what this caller does, in lower case: the person a service acts for, else the caller and whomever it names. Two acts
     * are of different people only if no name is behind both, and no service acted in its own name in one of them and for somebody in the other.
     */
    public List<String> people() {
        Stream<String> self = kind == Kind.SERVICE && onBehalfOf.isPresent() ? Stream.empty() : Stream.of(id);
        return Stream.concat(self, onBehalfOf.stream()).map(name -> name.toLowerCase(Locale.ROOT)).sorted().distinct()
                .toList();
    }

    /** Whether the caller holds the role. */
    public boolean has(Role role) {
        return roles.contains(role);
    }

    /** Whether the caller is the agent of the region. */
    public boolean isAgentOf(Region wanted) {
        return has(Role.AGENT) && region.filter(wanted::equals).isPresent();
    }
}
