package io.althing.chaos.power;

import io.althing.chaos.stores.Stores;
import io.althing.raft.registry.JraftStore;
import io.althing.registry.command.Command;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.Actor;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.NodeId;
import io.althing.store.Receipt;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Requests to a node. Each is refused, since nothing is formed; that the refusal is remembered shows that the request is in the log. */
record LogWork() implements Work {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final List<String> ONE = List.of("one");

    @Override
    public String name() {
        return "log";
    }

    @Override
    public String promise() {
        return "what-is-acknowledged-survives-a-loss-of-power";
    }

    private static Receipt ask(JraftStore store, long number) throws Exception {
        var actor = new Actor("olga", Actor.Kind.PERSON, Optional.empty(), List.of(Actor.Role.OPERATOR), "token",
                Optional.empty());
        return store
                .propose(new Proposal("request-" + number, actor, new NodeId("one"), Optional.empty(),
                        new Command.SetTag(new ModelName("digits"), "n", "" + number)), PATIENCE)
                .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** A cluster of one: its log is that of any other. */
    private static Stores leading(Path directory) throws Exception {
        Stores alone = Stores.on(directory, ONE);
        alone.start(ONE);
        alone.awaitLeader(ONE);
        return alone;
    }

    @Override
    public void work(Path directory, LongConsumer kept) throws Exception {
        Stores alone = leading(directory);
        for (long number = 1;; number++) {
            ask(alone.store("one"), number);
            kept.accept(number);
        }
    }

    @Override
    public long left(Path directory, long least) throws Exception {
        try (Stores alone = leading(directory)) {
            for (long number = 1; number <= least; number++) {
                if (!ask(alone.store("one"), number).repeated()) {
                    return number - 1;
                }
            }
            return least;
        }
    }
}
