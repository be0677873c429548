package io.althing.registry.command;

import io.althing.registry.Cause;
import io.althing.registry.Rejection;
import io.althing.registry.refusal.AccessRefusal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.Region;
import java.util.Optional;

/** The {@link CommandRule} of each command, applied. */
public final class CommandRules {
    private static final ClassValue<Rule> RULES = new ClassValue<>() {
        @Override
        protected Rule computeValue(Class<?> type) {
            CommandRule rule = type.getAnnotation(CommandRule.class);
            if (rule == null) {
                throw new IllegalStateException(type.getSimpleName() + " needs a @CommandRule");
            }
            return new Rule(rule.by(), rule.effect());
        }
    };

    /** What the annotation says; reading it there takes a proxy for each value. */
    private record Rule(CommandRule.By by, CommandRule.Effect effect) {}

    private CommandRules() {}

    /** Whether the command adds data, so that it must wait while the disk is nearly full. */
    public static boolean grows(Command command) {
        return effect(command) != CommandRule.Effect.SAFE;
    }

    /** Whether the command brings a version to more users, so that it must wait while replicas differ. */
    public static boolean goesForward(Command command) {
        return effect(command) == CommandRule.Effect.FORWARD;
    }

    /** A rejection only ends a rollout, like an abort. */
    private static CommandRule.Effect effect(Command command) {
        return command instanceof Command.ApproveRollout word && word.meaning() == Command.ApprovalMeaning.REJECT
                ? CommandRule.Effect.SAFE
                : of(command).effect();
    }

    /** Why the actor may not give the command; empty if the actor may. */
    public static Optional<Rejection> forbidden(Actor actor, Command command) {
        CommandRule.By by = of(command).by();
        if (command instanceof CommandScope.OfRegion own) {
            return regional(actor, command, own.region());
        }
        return by.includes(actor)
                ? Optional.empty()
                : Optional.of(refusal(actor, command, Cause.Refused.of(by.words())));
    }

    private static Optional<Rejection> regional(Actor actor, Command command, Region region) {
        boolean speaks = actor.region().filter(region::equals).isPresent() && of(command).by().includes(actor);
        return speaks
                ? Optional.empty()
                : Optional.of(refusal(actor, command, Cause.Refused.of(AccessRefusal.ONLY_THAT_REGION, region)));
    }

    private static Rejection refusal(Actor actor, Command command, Cause who) {
        return new Rejection.NotPermitted(actor.id(), command.getClass().getSimpleName(),
                Cause.Refused.of(AccessRefusal.ROLE_LACKING, who, actor.id()));
    }

    private static Rule of(Command command) {
        return RULES.get(command.getClass());
    }
}
