package io.althing.registry.command;

import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Actor.Role;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What holds for a {@link Command} whatever the state: who may give it, and what it does to the cluster. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface CommandRule {
    /** Who may give it. */
    By by();

    /** What it does. */
    Effect effect();

    /** Who may give a command. */
    enum By {
        ADMIN(AccessRefusal.AN_ADMIN, Role.ADMIN), OPERATOR(AccessRefusal.AN_OPERATOR, Role.OPERATOR,
                Role.ADMIN), APPROVER(
                        AccessRefusal.AN_APPROVER, Role.APPROVER, Role.ADMIN), CONTROLLER(AccessRefusal.THE_CONTROLLER,
                                Role.CONTROLLER), NODE(AccessRefusal.A_NODE, Role.NODE),
        /** A node, or an administrator in its place. */
        FOUNDER(AccessRefusal.A_NODE, Role.NODE, Role.ADMIN),
        /** An agent or node of the region the command speaks for. */
        REGION(AccessRefusal.THE_REGION, Role.AGENT, Role.NODE);

        private final AccessRefusal words;
        private final Role role;
        private final Role also;

        By(AccessRefusal words, Role role) {
            this(words, role, role);
        }

        By(AccessRefusal words, Role role, Role also) {
            this.words = words;
            this.role = role;
            this.also = also;
        }

        /** For messages: "only … may do this". */
        AccessRefusal words() {
            return words;
        }

        boolean includes(Actor actor) {
            return actor.has(role) || actor.has(also);
        }
    }

    /** What a command does, from what is always taken to what is refused first. */
    enum Effect {
        /** Makes things safer or smaller, or only reports: taken even while the disk is nearly full and while replicas differ. */
        SAFE,
        /** Adds data: refused while this node's disk is nearly full. */
        GROWS,
        /** Brings a version to more users: refused also while replicas differ. */
        FORWARD
    }
}
