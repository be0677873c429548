package io.althing.resource.cluster;

import io.althing.audit.json.Json;
import io.althing.http.Answer;
import io.althing.http.ApiContext;
import io.althing.http.Call;
import io.althing.http.Problem;
import io.althing.http.Resource;
import io.althing.http.Routes;
import io.althing.http.Settings;
import io.althing.registry.Table;
import io.althing.store.Consistency;
import io.althing.store.StoreStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Whether the process lives, and whether it should get requests. */
public final class HealthResource implements Resource {
    private static final Consistency CAUGHT_UP = new Consistency.Linearizable(Duration.ofSeconds(2));
    private static final long LOOK_MILLIS = 1_000;

    private final ApiContext api;
    /** A node hears a leader long before that one's log has arrived; a linearizable read ends only then. */
    private volatile boolean mayBeBehind = true;
    private volatile Instant looked = Instant.EPOCH;

    public HealthResource(ApiContext api) {
        this.api = api;
    }

    @Override
    public void bind(Routes routes) {
        routes.operation("getHealth",
                call -> Future.succeededFuture(Answer.ok(Json.object(Map.of("status", Json.string("alive"))))));
        routes.operation("getReadiness", call -> {
            List<String> against = look();
            if (!against.isEmpty()) {
                return notReady(against);
            }
            return mayBeBehind ? caughtUp(call) : formed(call);
        });
        // an outage may be over before anybody asks
        Vertx vertx = ContextInternal.current().owner();
        vertx.setPeriodic(LOOK_MILLIS, timer -> vertx.executeBlocking(this::look));
    }

    /** What speaks against readiness now. A long gap between two looks means that the process stood still. */
    private List<String> look() {
        List<String> against = against(api.store().status());
        Instant now = api.clock().instant();
        if (!against.isEmpty() || now.isAfter(looked.plus(api.settings().readySilence()))) {
            mayBeBehind = true;
        }
        looked = now;
        return against;
    }

    private Future<Answer> caughtUp(Call call) {
        return call.here(api.store().read(CAUGHT_UP, state -> true).thenRun(() -> mayBeBehind = false)).compose(
                done -> formed(call),
                failure -> notReady(List.of("this node has not caught up with the leader yet")));
    }

    private Future<Answer> formed(Call call) {
        return call.here(api.store().read(new Consistency.Local(), state -> state.get(Table.GENESIS, Table.ONLY)))
                .compose(genesis -> genesis.value().isPresent()
                        ? Future.succeededFuture(Answer.ok(Json.object(Map.of("status", Json.string("ready")))))
                        : notReady(List.of("the cluster has not been formed yet; it is once every seed has started")));
    }

    private static Future<Answer> notReady(List<String> against) {
        return Future.failedFuture(Problem.of("not-ready", 503, String.join("; ", against)).asException());
    }

    private List<String> against(StoreStatus status) {
        Settings bounds = api.settings();
        List<String> reasons = new ArrayList<>();
        if (status.fenced()) {
            reasons.add("this node stopped serving after a fault; see its log");
        }
        if (status.leader().isEmpty() || status.leaderSilence().compareTo(bounds.readySilence()) > 0) {
            reasons.add("no leader was heard of for " + status.leaderSilence().toMillis() + " ms (bound "
                    + bounds.readySilence().toMillis() + ")");
        } else if (status.age().compareTo(bounds.readySilence()) > 0) {
            reasons.add("this node is " + status.age().toMillis() + " ms behind the leader (bound "
                    + bounds.readySilence().toMillis() + "); it is catching up, or its disk hangs");
        }
        long lag = status.lastIndex() - status.appliedIndex();
        if (lag > bounds.readyLag()) {
            reasons.add(lag + " log entries are not applied yet (bound " + bounds.readyLag() + ")");
        }
        return reasons;
    }
}
