package io.althing.chaos.fuzz;

import io.althing.chaos.sim.promise.RegionCheck;
import io.althing.registry.Event;
import io.althing.registry.Outcome;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Every promise, asked after each command. One thread. */
final class Watch {
    private final List<Promise> promises;
    private final Past past = new Past();
    private final RegionCheck regions;
    private final BiConsumer<String, String> broken;

    /** @param broken is told the name of each broken promise and what was seen */
    Watch(List<Promise> promises, BiConsumer<String, String> broken) {
        this.promises = promises;
        this.broken = broken;
        this.regions = new RegionCheck(broken);
    }

    /**
     * What came of a command.
     *
     * @param changed the tables in which it changed rows
     * @param state what the registry was after it
     */
    void sees(Sent sent, Outcome outcome, Set<Table<?>> changed, RegistryState state) {
        switch (outcome) {
            case Outcome.Accepted accepted -> accepted(sent, accepted.events(), changed, state);
            case Outcome.Rejected rejected -> {
                var refusal = new Refusal(sent.proposal().actor(), sent.proposal().command(), rejected.rejection(),
                        state);
                promises.forEach(p -> p.refused(refusal, what -> broken.accept(p.name(), what)));
            }
        }
    }

    private void accepted(Sent sent, List<Event> events, Set<Table<?>> changed, RegistryState state) {
        regions.on(sent.proposal(), sent.record().stamp(), events);
        var moment = new Moment(sent.record().index(), sent.record().stamp(),
                sent.proposal().command().getClass().getSimpleName(), sent.proposal().actor(),
                Optional.of(sent.proposal().command()), events, changed, state, past);
        promises.forEach(p -> p.after(moment, what -> broken.accept(p.name(), what)));
        past.take(moment);
    }
}
