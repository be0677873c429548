package io.althing.resource.artifact;

import io.althing.artifacts.ArtifactSweep;
import io.althing.artifacts.Confirmation;
import io.althing.artifacts.Usage;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.registry.policy.RegionPolicy;
import io.althing.registry.values.Sha256;
import io.althing.store.Consistency;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/** What this node's artifacts take, and their retention. */
public final class StorageResource implements Resource {
    private static final String PRUNE = "/v1/storage/prune";
    private static final int MOST_VERSIONS = 1000;
    private static final int MOST_DAYS = 3650;

    private final ApiContext api;
    private final ArtifactServices artifacts;
    private final ArtifactSweep sweep;

    public StorageResource(ApiContext api, ArtifactServices artifacts) {
        this.api = api;
        this.artifacts = artifacts;
        this.sweep = new ArtifactSweep(api.store(), artifacts.store(),
                new Confirmation.Reporter(api.region(), api.node()), api.clock());
    }

    @Override
    public void bind(Routes routes) {
        routes.plain(HttpMethod.GET, "/v1/storage",
                call -> call.read(state -> true).compose(fresh -> slowly(call, this::usage)));
        routes.plain(HttpMethod.GET, PRUNE, call -> slowly(call, () -> sweep.preview(rule(call), grace(call))));
        routes.plain(HttpMethod.POST, PRUNE, call -> {
            call.requireAdmin();
            return call.confirmCaller()
                    .compose(confirmed -> slowly(call, () -> sweep.sweep(Optional.of(call.actor().id()), grace(call))));
        });
    }

    /** A node whose disk is nearly full registers nothing, so no upload there has anything to wait for. */
    private Duration grace(Call call) {
        boolean full = api.meters().find("althing.disk.low").gauges().stream().anyMatch(low -> low.value() > 0);
        return call.query("now", Boolean::parseBoolean).orElse(false) || full ? Duration.ZERO : ArtifactSweep.GRACE;
    }

    private static Future<Answer> slowly(Call call, Callable<? extends Record> work) {
        return call.search(() -> Answer.ok(call.wire().json(work.call())));
    }

    private Usage usage() throws IOException {
        Set<Sha256> held = artifacts.store().held();
        return api.store()
                .read(new Consistency.Local(), state -> Usage.of(state, artifacts.store(), held, artifacts.price()))
                .join().value();
    }

    private static Optional<RegionPolicy.Retention> rule(Call call) {
        Optional<Integer> versions = call.query("keepVersions", text -> within(text, 1, MOST_VERSIONS));
        Optional<Integer> days = call.query("keepDays", text -> within(text, 0, MOST_DAYS));
        return versions.or(() -> days)
                .map(any -> new RegionPolicy.Retention(versions.orElse(1), Duration.ofDays(days.orElse(0)).toMillis()));
    }

    private static int within(String text, int least, int most) {
        long number = Transfers.count(text);
        if (number < least || number > most) {
            throw new IllegalArgumentException("it must be from " + least + " to " + most);
        }
        return (int) number;
    }
}
