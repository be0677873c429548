package io.althing.chaos.mutant;

import static io.althing.chaos.mutant.Mutants.woven;

import java.util.List;
import net.bytebuddy.asm.Advice;

/** Bugs in what docs/guides/watch.md promises. */
@SuppressWarnings("UnusedVariable") // the method that an advice is woven into reads what it assigns
final class WatchBugs {
    private static final String WATCH = "io.althing.watch.";

    private WatchBugs() {}

    static List<Mutant> all() {
        return List.of(
                bug("counts-every-label-of-a-user", "a user who returns is taken for many", WATCH + "RecentUsers",
                        "add",
                        Nobody.class),
                bug("judges-labels-as-they-come", "labels do not wait for the others of their moment",
                        WATCH + "LabelOrder", "usualAge", AtOnce.class),
                bug("bets-too-timidly", "a loss counts for a third less than it is", WATCH + "ChangeDetector", "add",
                        Smaller.class),
                bug("never-ends-an-alarm", "an alarm outlasts its cause", WATCH + "MetricWatch", "recover",
                        Advices.Skipped.class));
    }

    private static Mutant bug(String name, String bug, String type, String method, Class<?> advice) {
        return new Mutant(name, bug, type, woven(method, advice), new Where.AfterRollouts());
    }

    static final class Nobody {
        private Nobody() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) long user) {
            user = 0;
        }
    }

    static final class AtOnce {
        private AtOnce() {}

        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) long age) {
            age = 0;
        }
    }

    static final class Smaller {
        private Smaller() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 0, readOnly = false) double loss) {
            loss = loss * 2 / 3;
        }
    }
}
