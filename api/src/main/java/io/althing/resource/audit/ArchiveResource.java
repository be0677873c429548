package io.althing.resource.audit;

import io.althing.answer.ArchiveStatus;
import io.althing.http.Answer;
import io.althing.http.Call;
import io.althing.http.Problem;
import io.althing.http.Problems;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.store.AuditArchive;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.Optional;

/** The oldest audit entries of this node, which a cold store may hold. */
public final class ArchiveResource implements Resource {
    private static final long MOST = 4096;

    /** How much is to be moved; what is configured where it says nothing. */
    record Wanted(Optional<Long> keep, Optional<Long> bundles) {}

    private final Archive archive;

    public ArchiveResource(Archive archive) {
        this.archive = archive;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("getAuditArchive", call -> Future.succeededFuture(standing(call, Optional.empty())));
        routes.operation("moveToAuditArchive", this::move);
    }

    private Future<Answer> move(Call call) {
        call.requireAdmin();
        Archive.Store store = archive.standing().store()
                .orElseThrow(() -> Problem.of("not-now", 409,
                        "this node has no cold store: name a directory under audit.cold in its configuration and restart"
                                + " it")
                        .with("rule", "no-cold-store").asException());
        Wanted wanted = call.body(Wanted.class);
        long keep = within("keep", wanted.keep().orElse(store.keep()), Long.MAX_VALUE);
        int most = (int) within("bundles", wanted.bundles().orElse(MOST), MOST);
        return call.confirmCaller().compose(caller -> call.aside(() -> moved(keep, most, call.actor().id())))
                .map(moved -> standing(call, Optional.of(moved)));
    }

    private AuditArchive.Moved moved(long keep, int most, String caller) {
        try {
            return archive.move(keep, most, caller);
        } catch (IOException e) {
            throw Problem.of("cold-store", 503, String.valueOf(e.getMessage())).asException();
        }
    }

    private static long within(String name, long number, long most) {
        if (number < 0 || number > most) {
            throw Problems.invalidField(name, "'" + name + "' must be 0 to " + most).asException();
        }
        return number;
    }

    private Answer standing(Call call, Optional<AuditArchive.Moved> moved) {
        Archive.Standing standing = archive.standing();
        return Answer.ok(call.wire()
                .json(new ArchiveStatus(standing.entries(), standing.cold(), standing.store().map(Archive.Store::place),
                        standing.store().map(Archive.Store::keep),
                        moved.map(done -> (long) done.bundles()), moved.map(done -> done.end().why()))));
    }
}
