package io.althing.chaos.promise;

import io.althing.codec.AuditEntryCodec;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.store.LogRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Every promise, asked after each command. One thread. */
public final class Watch {
    private final List<Promise> promises;
    private final Past past = new Past();
    private final RegionCheck regions;
    private final BiConsumer<String, String> broken;

    /** @param broken is told the name of each broken promise and what was seen */
    public Watch(List<Promise> promises, BiConsumer<String, String> broken) {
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
    public void sees(Proposal proposal, LogRecord record, Outcome outcome, Set<Table<?>> changed, RegistryState state) {
        switch (outcome) {
            case Outcome.Accepted accepted -> {
                regions.on(proposal, record.stamp(), accepted.events());
                after(new Moment(record.index(), record.stamp(), proposal.command().getClass().getSimpleName(),
                        proposal.actor(), Optional.of(proposal.command()), accepted.events(), changed, state, past));
            }
            case Outcome.Rejected rejected -> {
                var refusal = new Refusal(proposal.actor(), proposal.command(), rejected.rejection(), state);
                promises.forEach(p -> p.refused(refusal, what -> broken.accept(p.name(), what)));
            }
        }
    }

    /** An entry of the audit log and the state after it. That log has no heartbeats, so {@link RegionCheck} is not asked. */
    public void sees(AuditEntryCodec.Entry entry, RegistryState state) {
        after(new Moment(entry.at().index(), entry.at().time(), entry.action(), entry.actor(), Optional.empty(),
                entry.events(), Set.copyOf(Table.all()), state, past));
    }

    /** What concerns regions that come and go. */
    public RegionCheck regions() {
        return regions;
    }

    private void after(Moment moment) {
        promises.forEach(p -> p.after(moment, what -> broken.accept(p.name(), what)));
        past.take(moment);
    }
}
