package io.althing.raft.request;

/** Carries a result from the leader to the node that forwarded the proposal. */
public interface ResultCodec<R> {

    byte[] encode(R result);

    /** @throws IllegalArgumentException if the bytes are no result */
    R decode(byte[] bytes);
}
