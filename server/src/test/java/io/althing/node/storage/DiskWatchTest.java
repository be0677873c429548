package io.althing.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.althing.raft.Status;
import io.althing.raft.formation.HostPort;
import io.althing.raft.formation.Member;
import io.althing.raft.machine.FatalError;
import io.althing.registry.values.NodeId;
import io.althing.registry.values.Region;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {
    private final List<String> handedTo = new ArrayList<>();
    private DiskRoom room = gib(50);
    private Set<NodeId> withRoom = Set.of(new NodeId("b"), new NodeId("c"), new NodeId("learner"));
    private Status.Role role = Status.Role.LEADER;

    private Path reserveFile = Path.of("");
    private DiskWatch watch = watch();

    @BeforeEach
    void holdTheReserveElsewhere(@TempDir Path directory) {
        reserveFile = directory.resolve("reserve");
        watch = watch();
    }

    private DiskWatch watch() {
        return new DiskWatch(() -> room, new DiskReserve(reserveFile), this::status,
                () -> CompletableFuture.completedFuture(withRoom), node -> {
                    handedTo.add(node.value());
                    return CompletableFuture.completedFuture(null);
                });
    }

    private static DiskRoom gib(long free) {
        return new DiskRoom(free << 30, 100L << 30);
    }

    private Status status() {
        List<Status.MemberStatus> members = List.of(member("a", true), member("b", true), member("c", true),
                member("learner", false));
        return new Status(new NodeId("a"), role, Optional.empty(), 1, new Status.Positions(1, 1, 1), members,
                Duration.ZERO, Duration.ZERO, false);
    }

    private static Status.MemberStatus member(String name, boolean voter) {
        return new Status.MemberStatus(
                new Member(new NodeId(name), new Region("eu-west"), new HostPort("127.0.0.1", 7000)), voter);
    }

    private void checks(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            watch.check();
        }
    }

    @Test
    void the_metrics_have_what_the_last_check_found() throws IOException {
        var meters = new SimpleMeterRegistry();
        watch.show(meters);
        room = gib(4);
        checks(1);
        assertThat(List.of("low", "free", "size"))
                .map(name -> (long) meters.get("althing.disk." + name).gauge().value())
                .containsExactly(1L, 4L << 30, 100L << 30);
    }

    @Test
    void a_leader_with_room_keeps_leading() throws IOException {
        room = gib(5);
        checks(30);
        assertThat(handedTo).isEmpty();
    }

    @Test
    void a_leader_whose_disk_has_less_than_a_twentieth_free_hands_over_to_a_voter() throws IOException {
        room = gib(4);
        checks(3);
        assertThat(handedTo).as("the others may be filling, too").isEmpty();
        checks(1);
        assertThat(handedTo).containsExactly("b");
    }

    @Test
    void it_asks_the_next_voter_if_it_still_leads_ten_checks_later() throws IOException {
        room = gib(4);
        checks(13);
        assertThat(handedTo).containsExactly("b");
        checks(1);
        assertThat(handedTo).containsExactly("b", "c");
    }

    @Test
    void nodes_whose_disks_fill_together_keep_their_leader_until_a_voter_has_room() throws IOException {
        room = gib(0);
        withRoom = Set.of(new NodeId("learner"));
        checks(30);
        assertThat(handedTo).isEmpty();

        withRoom = Set.of(new NodeId("c"));
        checks(10);
        assertThat(handedTo).containsExactly("c");
    }

    @Test
    void a_failed_write_to_a_full_disk_is_blamed_on_the_disk() {
        var failed = new FatalError(FatalError.Kind.LOG, "Fail to append log entries");

        assertThat(DiskWatch.blame(failed, Path.of("data"), gib(0))).isEqualTo(new FatalError(FatalError.Kind.DISK_FULL,
                "the disk of data is full (0 of 102400 MiB free): Fail to append log entries"));
        assertThat(DiskWatch.blame(failed, Path.of("data"), gib(1))).isEqualTo(failed);
    }

    @Test
    void a_follower_with_a_full_disk_has_nothing_to_hand_over() throws IOException {
        role = Status.Role.FOLLOWER;
        room = gib(0);
        checks(30);
        assertThat(handedTo).isEmpty();
    }

    @Test
    void less_than_512_mib_is_little_however_small_the_disk() throws IOException {
        room = new DiskRoom(511L << 20, 1L << 30);
        checks(4);
        assertThat(handedTo).containsExactly("b");
        assertThat(watch.full()).hasValueSatisfying(text -> assertThat(text).contains("511 of 1024 MiB free"));
        room = new DiskRoom(512L << 20, 1L << 30);
        checks(1);
        assertThat(watch.full()).isEmpty();
    }

    @Test
    void the_reserve_is_held_while_there_is_room_and_given_up_at_the_last_moment() throws IOException {
        checks(1);
        assertThat(reserveFile).exists();
        room = gib(1);
        checks(1);
        assertThat(reserveFile).exists();
        room = new DiskRoom(DiskReserve.BYTES - 1, 100L << 30);
        checks(1);
        assertThat(reserveFile).doesNotExist();
        room = gib(50);
        checks(1);
        assertThat(reserveFile).exists();
    }

    @Test
    void a_reserve_that_a_crash_left_half_written_is_made_again(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("reserve"));
        new DiskReserve(file).hold();
        assertThat(file).hasSize(DiskReserve.BYTES);
    }

    @Test
    void the_reserve_takes_room_on_a_disk_that_compresses(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("reserve");
        new DiskReserve(file).hold();
        var packed = new ByteArrayOutputStream();
        try (var out = new DeflaterOutputStream(packed)) {
            Files.copy(file, out);
        }
        assertThat((long) packed.size()).isGreaterThanOrEqualTo(DiskReserve.BYTES);
    }
}
