package io.althing.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class ConfirmedLogTest {
    private final ConfirmedLog log = new ConfirmedLog();

    private static AppendEntriesRequest.Builder request(long term, long previous, long previousTerm, long committed) {
        return AppendEntriesRequest.newBuilder().setGroupId("registry").setServerId("leader").setPeerId("follower")
                .setTerm(term).setPrevLogIndex(previous).setPrevLogTerm(previousTerm).setCommittedIndex(committed);
    }

    private static AppendEntriesRequest append(long term, long previous, long... terms) {
        AppendEntriesRequest.Builder request = request(term, previous, 1, previous).setData(ByteString.EMPTY);
        for (long each : terms) {
            request.addEntries(EntryMeta.newBuilder().setTerm(each).setType(EntryType.ENTRY_TYPE_DATA).build());
        }
        return request.build();
    }

    @Test
    void a_heartbeat_sent_before_the_confirmation_came_vouches_for_what_was_confirmed() {
        log.confirmed(append(3, 10, 2, 3));

        AppendEntriesRequest heard = log.heard(request(3, 10, 2, 12).build());

        assertThat(heard).isEqualTo(request(3, 12, 3, 12).build());
    }

    @Test
    void a_heartbeat_that_came_before_the_entry_is_heard_again_once_the_entry_is_confirmed() {
        log.confirmed(append(3, 10, 3));
        log.heard(request(3, 10, 2, 12).build());

        assertThat(log.confirmed(append(3, 11, 3))).contains(request(3, 12, 3, 12).build());
    }

    @Test
    void a_heartbeat_that_told_nothing_new_or_of_another_leader_is_not_heard_again() {
        log.heard(request(3, 10, 2, 10).build());
        assertThat(log.confirmed(append(3, 10, 3))).isEmpty();

        log.heard(request(3, 10, 2, 12).build());
        assertThat(log.confirmed(append(4, 11, 4))).isEmpty();
    }

    @Test
    void a_leader_that_has_heard_no_confirmation_yet_is_understood_too() {
        log.confirmed(append(3, 0, 3));

        assertThat(log.heard(request(3, 0, 0, 1).build())).isEqualTo(request(3, 1, 3, 1).build());
    }

    @Test
    void what_another_leader_says_stays_as_it_is() {
        log.confirmed(append(3, 10, 3));
        AppendEntriesRequest next = request(4, 10, 2, 11).build();

        assertThat(log.heard(next)).isSameAs(next);
    }

    @Test
    void an_older_confirmation_takes_nothing_back() {
        log.confirmed(append(3, 11, 3));
        log.confirmed(append(3, 10, 3));
        log.confirmed(append(2, 20, 2));

        assertThat(log.heard(request(3, 10, 3, 12).build()).getPrevLogIndex()).isEqualTo(12);
    }

    @Test
    void appends_probes_and_heartbeats_that_know_as_much_stay_as_they_are() {
        log.confirmed(append(3, 10, 3));
        AppendEntriesRequest append = append(3, 9, 3);
        AppendEntriesRequest probe = request(3, 10, 3, 11).setData(ByteString.EMPTY).build();
        AppendEntriesRequest knows = request(3, 11, 3, 11).build();
        AppendEntriesRequest nothingNew = request(3, 10, 3, 10).build();

        assertThat(log.heard(append)).isSameAs(append);
        assertThat(log.heard(probe)).isSameAs(probe);
        assertThat(log.heard(knows)).isSameAs(knows);
        assertThat(log.heard(nothingNew)).isSameAs(nothingNew);
    }
}
