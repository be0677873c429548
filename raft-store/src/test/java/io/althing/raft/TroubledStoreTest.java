package io.althing.raft;

import io.althing.raft.member.AdminFailure;
import io.althing.registry.Town;
import io.althing.registry.values.Region;
import io.althing.store.Consistency;
import io.althing.store.FaultSchedule;
import io.althing.store.RegistryStore;
import io.althing.store.RegistryStoreContract;
import io.althing.store.TroubledStore;
import io.althing.time.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Three real nodes keep the contract under the schedules of faults under which the model keeps it too. */
@ParameterizedClass
@TestInstance(Lifecycle.PER_CLASS)
@MethodSource("schedules")
class TroubledStoreTest extends RegistryStoreContract {
    private static final Poll PATIENTLY = Poll.every(Duration.ofMillis(10)).atMost(Duration.ofMinutes(1));

    @Parameter
    private FaultSchedule schedule = new FaultSchedule("", List.of());

    private StoreCluster cluster;
    private RegistryStore store;
    private Optional<Region> away = Optional.empty();

    static List<FaultSchedule> schedules() {
        return FaultSchedule.all();
    }

    @BeforeAll
    void form(@TempDir Path directory) throws Exception {
        cluster = StoreCluster.formed(directory, Town.REGIONS);
    }

    /** All run, and the store under test has all that came before. */
    @BeforeEach
    void begin() throws Exception {
        cluster.startAll();
        cluster.store(Town.US).read(new Consistency.Linearizable(Duration.ofSeconds(20)), state -> true).get(20,
                TimeUnit.SECONDS);
        away = Optional.empty();
        store = new TroubledStore(cluster.store(Town.US), schedule, this::suffer);
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    private void suffer(FaultSchedule.Fault fault) throws Exception {
        switch (fault) {
            case ANOTHER_STOPS -> stop(Town.AP);
            case LEADER_STOPS -> {
                Region leader = leader();
                if (!leader.equals(Town.US)) {
                    stop(leader);
                }
            }
            case ALL_START -> {
                cluster.startAll();
                away = Optional.empty();
            }
            case LEADER_MOVES -> move();
        }
    }

    private void stop(Region region) {
        if (away.isEmpty()) {
            cluster.stop(region);
            away = Optional.of(region);
        }
    }

    private void move() throws Exception {
        if (!PATIENTLY.until(() -> handedOver(leader()))) {
            throw new IllegalStateException("the lead could not be handed over");
        }
    }

    /** Whether the handover began; a leader that was just elected may not have reached the other yet, and one may be deposed. */
    private boolean handedOver(Region leader) throws Exception {
        Region next = running().stream().filter(r -> !r.equals(leader)).findFirst().orElseThrow();
        try {
            cluster.store(leader).raft().transferLeadership(cluster.store(next).status().node()).get(20,
                    TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AdminFailure failure && (failure.kind() == AdminFailure.Kind.BUSY
                    || failure.kind() == AdminFailure.Kind.NOT_LEADER)) {
                return false;
            }
            throw e;
        }
    }

    private List<Region> running() {
        return Town.REGIONS.stream().filter(r -> !away.equals(Optional.of(r))).toList();
    }

    private Region leader() throws InterruptedException {
        return PATIENTLY.first(() -> running().stream().filter(r -> cluster.store(r).status().leads()).findFirst())
                .orElseThrow(() -> new IllegalStateException("nobody leads"));
    }

    @Override
    protected RegistryStore store() {
        return store;
    }
}
