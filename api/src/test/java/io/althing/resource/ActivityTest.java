package io.althing.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.althing.codec.AuditEntryCodec;
import io.althing.registry.Town;
import io.althing.registry.command.Activity;
import io.althing.registry.command.Event;
import io.althing.registry.command.Proposal;
import io.althing.registry.values.ModelName;
import io.althing.resource.cluster.StateResource;
import io.althing.store.ActivityLog;
import io.althing.store.ForwardingStore;
import io.althing.store.Receipt;
import io.althing.store.StoreFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the audit log holds beside accepted changes. */
class ActivityTest extends ArtifactSetUp {
    private List<String> written(ActivityLog log) {
        log.write().join();
        return region.store().audit().entries(0, (int) region.store().audit().size()).stream()
                .flatMap(entry -> new AuditEntryCodec().events(entry).stream())
                .filter(Event.OfNode.class::isInstance).map(event -> ((Event.OfNode) event).activity().words())
                .toList();
    }

    @Test
    void equal_refusals_are_joined_and_hold_no_text_of_the_request() {
        for (int i = 0; i < 3; i++) {
            region.as(Town.APPROVER).post("/v1/models", "{\"model\": \"churn\"}");
            region.anyone().with("Authorization", "Bearer guess" + i).get("/v1/models/secret" + i);
        }
        region.as(Town.OPERATOR).post("/v1/models", "secret");
        region.as(Town.OPERATOR).get("/v1/models/missing");

        assertThat(written(region.activity())).hasSize(3).noneMatch(words -> words.contains("secret"))
                .anyMatch(words -> words.contains("POST /v1/models: 400")).contains(
                        "attempts refused: create-model: 403 not-permitted, model churn, asked by anna, 3 times",
                        "attempts refused: a read: 401 bad-token, 3 times");
    }

    @Test
    void a_flood_by_one_caller_is_counted_and_hides_no_other() {
        ActivityLog log = region.activity();
        IntStream.range(0, 20_020).forEach(
                n -> log.refused(Optional.of("mal"), Optional.of(new ModelName("m" + n)), "x"));
        log.refused(Optional.of("ada"), Optional.empty(), "y");

        assertThat(written(log)).hasSize(22).endsWith("attempts refused: further requests, asked by mal, 20000 times",
                "attempts refused: y, asked by ada");
    }

    @Test
    void a_download_of_the_state_is_in_the_log_before_it_begins() {
        long entries = region.store().audit().size();

        assertThat(region.as(Town.ADMIN).get(StateResource.PATH).status()).isEqualTo(200);

        assertThat(region.store().audit().entries(entries, 10)).anySatisfy(
                entry -> assertThat(new String(entry, StandardCharsets.UTF_8)).contains("state-exported"));
    }

    @Test
    void a_download_without_a_quorum_reaches_the_log_after_a_restart(@TempDir Path disk) throws IOException {
        var alone = new ForwardingStore(region.store()) {
            @Override
            public CompletableFuture<Receipt> propose(Proposal proposal, Duration deadline) {
                return CompletableFuture.failedFuture(new StoreFailure(StoreFailure.Reason.OUTCOME_UNKNOWN, "cut"));
            }
        };
        new ActivityLog(alone, TestRegion.NODE, Town.EU, InstantSource.system(), () -> "one", disk)
                .record(Activity.Kind.STATE_EXPORTED, Optional.of("adam"), "all");
        var restarted = new ActivityLog(region.store(), TestRegion.NODE, Town.EU, InstantSource.system(), () -> "two",
                disk);

        restarted.writeFromDisk().join();

        assertThat(written(restarted)).containsExactly("state exported: all, asked by adam");
        assertThat(disk).isEmptyDirectory();
    }

    @Test
    void an_upload_is_recorded_with_its_caller() {
        put(PATH, BYTES);

        assertThat(written(region.activity())).containsExactly("artifact uploaded: " + DIGEST + ", asked by olga");
    }

    @Test
    void after_a_lost_answer_everything_is_recorded_once(@TempDir Path disk) {
        var cut = new AtomicBoolean(true);
        var log = new ActivityLog(new ForwardingStore(region.store()) {
            @Override
            public CompletableFuture<Receipt> propose(Proposal proposal, Duration deadline) {
                return super.propose(proposal, deadline).thenCompose(receipt -> cut.getAndSet(false)
                        ? CompletableFuture.failedFuture(new StoreFailure(StoreFailure.Reason.OUTCOME_UNKNOWN, "cut"))
                        : CompletableFuture.completedFuture(receipt));
            }
        }, TestRegion.NODE, Town.EU, InstantSource.system(), () -> UUID.randomUUID().toString(), disk);
        IntStream.range(0, 120).forEach(n -> log.refused(Optional.of("c".repeat(125) + n),
                Optional.of(new ModelName("m".repeat(128))), "w".repeat(300)));

        assertThatThrownBy(log.write()::join).hasCauseInstanceOf(StoreFailure.class);
        assertThat(written(log)).hasSize(120).doesNotHaveDuplicates();
    }
}
