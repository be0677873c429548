package io.althing.chaos.users;

import io.althing.chaos.sim.time.Dice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What befalls a rollout, and how many seconds after its request. */
sealed interface Mishap {
    int second();

    /** The agent's process, and the gateway with it, is killed and starts again. */
    record Restart(int second) implements Mishap {}

    /** What both versions depend on is away. */
    record Outage(int second, int millis) implements Mishap {}

    /** What both versions depend on fails this share of the requests. */
    record Brownout(int second, double share, int seconds) implements Mishap {}

    /** So many times as many users come. */
    record Surge(int second, int times, int seconds) implements Mishap {}

    /** A person pauses the rollout and resumes it. */
    record Pause(int second, int seconds) implements Mishap {}

    /** A person aborts the rollout. */
    record Abort(int second) implements Mishap {}

    /** One that hits both versions hard, early in a rollout: most requests fail, or more come than a version can take. */
    static Mishap rough(Dice dice) {
        int second = (int) dice.between(5, 25);
        return dice.chance(0.5)
                ? new Brownout(second, dice.pick(List.of(0.7, 0.9)), (int) dice.between(5, 15))
                : new Surge(second, (int) dice.between(10, 14), (int) dice.between(2, 4));
    }

    /** Draws a few. */
    static List<Mishap> drawn(Dice dice) {
        List<Mishap> all = new ArrayList<>();
        for (int i = dice.pick(List.of(0, 0, 1, 3)); i > 0; i--) {
            int second = (int) dice.between(3, 60);
            all.add(switch (dice.below(10)) {
                case 0, 1, 2 -> new Restart(second);
                case 3, 4, 5 -> new Outage(second, (int) dice.between(200, 3_000));
                case 6, 7 -> new Surge(second, (int) dice.between(3, 8), (int) dice.between(1, 5));
                case 8 -> new Pause(second, (int) dice.between(2, 20));
                default -> new Abort(second);
            });
        }
        all.sort(Comparator.comparingInt(Mishap::second));
        return List.copyOf(all);
    }
}
