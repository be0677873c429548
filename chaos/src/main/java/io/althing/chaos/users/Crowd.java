package io.althing.chaos.users;

import io.althing.chaos.sim.time.Agenda;
import io.althing.chaos.sim.time.Dice;
import io.althing.registry.values.ModelName;
import io.althing.serving.gateway.FeedbackSink;
import io.althing.serving.gateway.FeedbackSink.Feedback;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A region's users of one model: they come, ask, come back, and leave. One thread. */
final class Crowd {
    /** The header by which testers ask for the new version. */
    static final String TESTER = "x-tester";
    private static final double NANOS = 1e9;
    private static final long SECOND = 1_000_000_000L;
    private static final long RETRY = SECOND / 20;
    private static final long SOON = 10 * SECOND;
    private static final double HALF = 0.5;
    private static final Map<String, Double> PRICE = Map.of("revenue", 100.0);
    private static final List<Buffer> BODIES = bodies();

    private final Agenda agenda;
    private final Dice dice;
    private final ModelName model;
    private final Habits habits;
    private final Nature next;
    private final Supplier<Optional<Served>> gateway;
    private final Account account;
    private final List<User> regulars = new ArrayList<>();
    private final String path;
    private long strangers;
    private boolean gone;
    private int surge = 1;

    Crowd(Agenda agenda, Dice dice, ModelName model, Plan plan, Supplier<Optional<Served>> gateway,
            Account account) {
        this.agenda = agenda;
        this.dice = dice;
        this.model = model;
        this.habits = plan.habits();
        this.next = plan.next();
        this.gateway = gateway;
        this.account = account;
        this.path = "/v2/models/" + model + "/infer";
    }

    private static List<Buffer> bodies() {
        List<Buffer> all = new ArrayList<>();
        for (int question = 0; question < 40; question++) {
            all.add(Buffer.buffer("{\"inputs\":[{\"name\":\"input\",\"shape\":[1,1],\"datatype\":\"BYTES\",\"data\":[\""
                    + question + "\"]}]}"));
        }
        return List.copyOf(all);
    }

    /** From now on they come. */
    void come() {
        if (!gone) {
            agenda.after((long) (-StrictMath.log(1 - dice.share()) / habits.perSecond() / surge * NANOS), "user",
                    () -> {
                        visit(somebody(), habits.stubborn());
                        come();
                    });
        }
    }

    /** From now on so many times as many come. */
    void surge(int times) {
        surge = times;
    }

    /** Nobody comes any more. */
    void leave() {
        gone = true;
    }

    private User somebody() {
        if (dice.chance(habits.testers())) {
            return new User("tester-" + dice.below(3), true, true, 0);
        }
        if (!dice.chance(habits.loyal())) {
            return made("s" + strangers++);
        }
        int which = dice.below(habits.regulars());
        while (regulars.size() <= which) {
            regulars.add(made("r" + regulars.size()));
        }
        return regulars.get(which);
    }

    private User made(String name) {
        int traits = (dice.chance(habits.unlucky()) ? Models.UNANSWERABLE : 0)
                + (dice.chance(habits.slow()) ? Models.LONG : 0);
        return new User(name, !dice.chance(habits.nameless()), false, traits);
    }

    private void visit(User user, int tries) {
        Optional<Served> served = gateway.get();
        if (gone || served.isEmpty()) {
            return;
        }
        int right = dice.below(10);
        MultiMap headers = MultiMap.caseInsensitiveMultiMap();
        if (user.named) {
            headers.set("x-althing-unit", user.name);
        }
        if (user.tester) {
            headers.set(TESTER, "yes");
        }
        Account.Visit visit = account.begins(user);
        Call.Asked asked = Call.post(path, headers, BODIES.get(right + user.traits),
                answer -> answered(visit, answer, right, tries));
        if (served.get().receive(asked)) {
            asked.send();
        }
    }

    private void answered(Account.Visit visit, Call.Answer answer, int right, int tries) {
        boolean well = answer.digit() == right;
        User user = visit.user();
        account.ended(visit, answer);
        if (!answer.good() && tries > 0) {
            agenda.after(RETRY, "retry", () -> visit(user, tries - 1));
        } else if (answer.good()) {
            String id = answer.requestId().orElseThrow();
            if (dice.chance(habits.labels())) {
                later(visit,
                        new Feedback(model, new FeedbackSink.Key.ByRequest(id), Optional.of("" + right), Map.of()));
            }
            Nature nature = answer.version().filter(v -> v.equals(Town.NEXT.value())).isPresent() ? next : Nature.GOOD;
            if (user.named && dice.chance(nature.buyers())) {
                later(visit, new Feedback(model,
                        dice.chance(HALF) ? new FeedbackSink.Key.ByRequest(id) : new FeedbackSink.Key.ByUnit(user.name),
                        Optional.empty(), PRICE));
            }
        }
        if (answer.good() && !well && user.named && dice.chance(habits.insistent())) {
            agenda.after(dice.between(SOON / 10, SOON), "again", () -> visit(user, tries));
        }
    }

    private void later(Account.Visit visit, Feedback feedback) {
        agenda.after(dice.between(1, 5) * SECOND, "feedback", () -> gateway.get()
                .flatMap(served -> served.tell(feedback)).ifPresent(fate -> account.told(visit, feedback, fate)));
    }
}
