package io.althing.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoteFileTest {
    private static final PeerId CANDIDATE = new PeerId("127.0.0.1", 7000);

    private static VoteStorage open(Path directory) {
        var votes = new VoteStorage(directory);
        assertThat(votes.init(new RaftMetaStorageOptions())).isTrue();
        return votes;
    }

    @Test
    void a_vote_that_jraft_stored_is_read_and_the_next_needs_no_new_file(@TempDir Path directory) throws IOException {
        new ProtoBufFile(directory.resolve("raft_meta").toString())
                .save(StablePBMeta.newBuilder().setTerm(7).setVotedfor(PeerId.emptyPeer().toString()).build(), true);
        VoteStorage votes = open(directory);
        assertThat(votes.termFound()).isEqualTo(7);
        Files.createDirectories(directory.resolve("raft_meta.new").resolve("in the way"));

        assertThat(votes.setTermAndVotedFor(1_000, CANDIDATE)).isTrue();

        VoteStorage restarted = open(directory);
        assertThat(restarted.getTerm()).isEqualTo(1_000);
        assertThat(restarted.getVotedFor()).isEqualTo(CANDIDATE);
    }

    @Test
    void a_vote_that_is_not_on_disk_does_not_count(@TempDir Path directory) throws IOException {
        VoteStorage votes = open(directory);
        Files.createDirectories(directory.resolve("raft_meta.new").resolve("in the way"));

        assertThat(votes.setTermAndVotedFor(1, CANDIDATE)).isFalse();
        assertThat(votes.getTerm()).isZero();
    }
}
