package io.althing.chaos.promise;

import io.althing.registry.Table;
import io.althing.registry.command.Event;
import java.util.Optional;
import java.util.function.Consumer;

/** A region that cannot load the version to which a rollback sends it is sent on to the next that was good there. */
final class FurtherBack implements Promise {
    @Override
    public String name() {
        return "a-rollback-passes-over-what-cannot-be-served";
    }

    @Override
    public void after(Moment moment, Consumer<String> wrong) {
        moment.each(Event.RegionCannotServe.class, e -> moment.state()
                .get(Table.TARGETS, Table.key(e.model(), e.region()))
                .filter(target -> target.stable().equals(Optional.of(e.version())) && Rest.bad(moment.state(), target))
                .ifPresent(target -> wrong
                        .accept(e.region() + " keeps a version that was rolled back, though another was good there")));
    }
}
