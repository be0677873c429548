package io.althing.store;

import io.althing.registry.StateDelta;
import io.althing.registry.command.Outcome;
import io.althing.store.state.EncodedRow;
import java.util.List;
import java.util.Optional;

/**
 * What becomes of a proposal, in bytes.
 *
 * @param rows what it changes
 * @param entry its audit entry, if it has one
 * @param memory the rows by which the answer is remembered
 */
record Evaluation(Outcome outcome, List<EncodedRow<?>> rows, Optional<byte[]> entry,
        List<StateDelta.Change<?>> memory) {}
