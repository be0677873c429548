package io.althing.chaos.mutant;

import io.althing.registry.CanaryShare;
import io.althing.registry.policy.RegionPolicy;
import io.althing.serving.route.TrafficSplit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner;

/** What is woven into a method: each replaces what the method would return, or keeps it from running. */
@SuppressWarnings("UnusedVariable") // what is assigned to a returned value is returned by the method it is woven into
final class Advices {
    private Advices() {}

    /** The method does nothing and returns an empty optional. */
    static final class Empty {
        private Empty() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Optional<?> returned) {
            returned = Optional.empty();
        }
    }

    /** The method returns an empty list. */
    static final class NoneOfThem {
        private NoneOfThem() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) List<?> returned) {
            returned = List.of();
        }
    }

    /** The method returns everything twice. */
    static final class Twice {
        private Twice() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false, typing = Assigner.Typing.DYNAMIC) List<Object> returned) {
            List<Object> doubled = new ArrayList<>(returned);
            doubled.addAll(returned);
            returned = doubled;
        }
    }

    /** The method returns half of the text. */
    static final class HalfOfIt {
        private HalfOfIt() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) String returned) {
            returned = returned.substring(0, returned.length() / 2);
        }
    }

    /** The method says yes. */
    static final class Yes {
        private Yes() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean returned) {
            returned = true;
        }
    }

    /** The method says no. */
    static final class No {
        private No() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean returned) {
            returned = false;
        }
    }

    /** The method does not run, and says that all is well. */
    static final class Skipped {
        private Skipped() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return true;
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean returned) {
            returned = true;
        }
    }

    /** The method does not run. */
    static final class NotDone {
        private NotDone() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return true;
        }
    }

    /** While requests are copied, nobody's wish is heard. */
    static final class Mirrored {
        private Mirrored() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.This TrafficSplit split,
                @Advice.Argument(value = 1, readOnly = false) Optional<?> wish) {
            if (split.canary().filter(CanaryShare::mirrored).isPresent()) {
                wish = Optional.empty();
            }
        }
    }

    /** A request that any version answered counts. */
    static final class WhoeverAnswered {
        private WhoeverAnswered() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(1) Optional<?> servedBy,
                @Advice.Argument(value = 4, readOnly = false) boolean counts) {
            counts = counts || servedBy.isPresent();
        }
    }

    /** The method says that no time is needed. */
    static final class NoTime {
        private NoTime() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long returned) {
            returned = 0;
        }
    }

    /** The method passes over one step with copies of requests, not over several. */
    static final class PastOneMirror {
        private PastOneMirror() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Argument(0) RegionPolicy policy, @Advice.Return(readOnly = false) int returned) {
            returned = Planted.pastOneMirror(policy);
        }
    }

    /** The method says that the time never comes. */
    static final class Never {
        private Never() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Instant returned) {
            returned = Instant.MAX;
        }
    }

    /** The method asks for at most so many. */
    static final class AtMostTwo {
        private AtMostTwo() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) int returned) {
            returned = Math.min(2, returned);
        }
    }

    /** The method asks for one at most. */
    static final class AtMostOne {
        private AtMostOne() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) int returned) {
            returned = Math.min(1, returned);
        }
    }

    /** The log is written, but not synced. */
    static final class LogUnsynced {
        private LogUnsynced() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(typing = Assigner.Typing.DYNAMIC) Object returned) {
            Planted.off(returned, "setSync");
        }
    }

    /** Who asks is told that it is done as soon as the leader has taken it into its own log. */
    static final class AcknowledgedOnAppend {
        private AcknowledgedOnAppend() {}

        @Advice.OnMethodEnter
        static long enter(@Advice.FieldValue("node") Object node) {
            return Planted.nextIndex(node);
        }

        @Advice.OnMethodExit
        static void exit(@Advice.Enter long index, @Advice.Argument(0) byte[] payload,
                @Advice.Return(readOnly = false) CompletableFuture<?> returned) {
            returned = payload.length == 0 || index < 0 ? returned : Planted.acknowledged(index);
        }
    }
}
