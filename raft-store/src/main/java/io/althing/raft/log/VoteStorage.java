package io.althing.raft.log;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** JRaft's term and vote in a {@link VoteFile}. JRaft calls it under its node's lock; the terms may be read from any thread. */
final class VoteStorage implements RaftMetaStorage {
    private static final Logger LOG = LoggerFactory.getLogger(VoteStorage.class);

    private final VoteFile file;
    private Optional<NodeImpl> node = Optional.empty();
    private PeerId votedFor = PeerId.emptyPeer();
    private volatile long term;
    private volatile long termFound;

    VoteStorage(Path directory) {
        this.file = new VoteFile(directory.resolve("raft_meta"));
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = Optional.ofNullable(options.getNode());
        try {
            Files.createDirectories(file.file().toAbsolutePath().getParent());
            Optional<StablePBMeta> found = file.read();
            if (found.isPresent()) {
                if (!votedFor.parse(found.get().getVotedfor())) {
                    return false;
                }
                term = found.get().getTerm();
                termFound = term;
                // so that it fills its sector before the disk is full
                file.write(found.get());
            }
            return true;
        } catch (IOException e) {
            LOG.error("{} cannot be used; check the disk", file.file(), e);
            return false;
        }
    }

    /** The term that was on disk at the start. */
    long termFound() {
        return termFound;
    }

    /** The term that is on disk. */
    @Override
    public long getTerm() {
        return term;
    }

    @Override
    public PeerId getVotedFor() {
        return votedFor;
    }

    @Override
    public boolean setTerm(long next) {
        return setTermAndVotedFor(next, votedFor);
    }

    @Override
    public boolean setVotedFor(PeerId candidate) {
        return setTermAndVotedFor(term, candidate);
    }

    @Override
    public boolean setTermAndVotedFor(long next, PeerId candidate) {
        try {
            file.write(StablePBMeta.newBuilder().setTerm(next).setVotedfor(candidate.toString()).build());
        } catch (IOException e) {
            node.ifPresent(own -> own.onError(new RaftException(ErrorType.ERROR_TYPE_META, RaftError.EIO,
                    "the disk does not take the vote in %s: %s", file.file(), e.getMessage())));
            return false;
        }
        term = next;
        votedFor = candidate;
        return true;
    }

    @Override
    public void shutdown() {
        // every change is on disk already
    }
}
