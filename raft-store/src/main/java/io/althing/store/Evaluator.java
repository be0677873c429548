package io.althing.store;

import io.althing.audit.EntryBundle;
import io.althing.codec.AuditEntryCodec;
import io.althing.codec.ProposalCodec;
import io.althing.registry.BuildTooOld;
import io.althing.registry.Cause;
import io.althing.registry.Clock;
import io.althing.registry.Rejection;
import io.althing.registry.RequestMemory;
import io.althing.registry.StateDelta;
import io.althing.registry.Table;
import io.althing.registry.command.Command;
import io.althing.registry.command.EntryLinks;
import io.althing.registry.command.Event;
import io.althing.registry.command.Outcome;
import io.althing.registry.command.Proposal;
import io.althing.registry.refusal.RequestRefusal;
import io.althing.registry.region.Applied;
import io.althing.registry.rules.Registry;
import io.althing.registry.values.Sha256;
import io.althing.store.kv.KeyValueFault;
import io.althing.store.state.BatchState;
import io.althing.store.state.EncodedRow;
import io.althing.store.state.Indexer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Works out what becomes of a proposal, down to the bytes, before anything is written. What the registry cannot carry out, for whatever
 * reason, is refused with the same words on every replica; only a fault of the disk, or an entry of a newer build, gets through.
 */
public final class Evaluator {
    public static final Rejection IMPOSSIBLE = new Rejection.NotNow("cannot-be-done",
            Cause.Refused.of(RequestRefusal.IMPOSSIBLE));
    private static final Logger LOG = LoggerFactory.getLogger(Evaluator.class);

    private final Registry registry;
    private final AuditEntryCodec entries;

    Evaluator(Registry registry, AuditEntryCodec entries) {
        this.registry = registry;
        this.entries = entries;
    }

    /**
     * @param request its key in the {@link RequestLedger}
     * @param auditSize the place its audit entry would have
     */
    Evaluation evaluate(BatchState batch, ProposalCodec.Decoded decoded, String request, Applied at, long auditSize) {
        var one = new Hearing(batch, decoded, request, at, auditSize);
        return decoded.proposal().command() instanceof Command.Tick ? one.tick() : one.judged();
    }

    /** One proposal before one state. */
    private final class Hearing {
        private final BatchState batch;
        private final ProposalCodec.Decoded decoded;
        private final Proposal proposal;
        private final String request;
        private final Applied at;
        private final long auditSize;

        Hearing(BatchState batch, ProposalCodec.Decoded decoded, String request, Applied at, long auditSize) {
            this.batch = batch;
            this.request = request;
            this.decoded = decoded;
            this.proposal = decoded.proposal();
            this.at = at;
            this.auditSize = auditSize;
        }

        Evaluation judged() {
            return attempt(() -> registry.apply(batch, proposal, at))
                    .map(found -> fitted(found).orElseGet(() -> refused(tooLong(found.entry().orElseThrow().length))))
                    .orElseGet(() -> refused(IMPOSSIBLE));
        }

        /** Time always goes on: if what is due cannot be settled together, the first alone; if not even that, it is given up. */
        Evaluation tick() {
            return attempt(() -> registry.apply(batch, proposal, at)).filter(Evaluator::fits)
                    .or(() -> attempt(() -> registry.tick(batch, proposal, at, 1)).flatMap(this::fitted))
                    .or(() -> attempt(() -> registry.tick(batch, proposal, at, 0)))
                    .orElseGet(() -> refused(IMPOSSIBLE));
        }

        /** Nobody can shorten what the registry puts together from many reasons, so it does that itself before it refuses. */
        private Optional<Evaluation> fitted(Evaluation whole) {
            return fits(whole)
                    ? Optional.of(whole)
                    : Registry.shorter(whole.outcome()).stream()
                            .flatMap(cut -> attempt(() -> registry.evolved(batch, proposal, at, cut)).stream())
                            .filter(Evaluator::fits).findFirst();
        }

        private Optional<Evaluation> attempt(Supplier<Registry.Decision> verdict) {
            try {
                return Optional.of(inBytes(verdict.get()));
            } catch (KeyValueFault | BuildTooOld notTheRequest) {
                throw notTheRequest;
            } catch (RuntimeException e) {
                LOG.warn(
                        "log entry {}, {} by '{}', cannot be carried out and is refused on every node; please report it",
                        at.index(), proposal.command().getClass().getSimpleName(), proposal.actor().id(), e);
                return Optional.empty();
            }
        }

        private Evaluation inBytes(Registry.Decision decision) {
            List<EncodedRow<?>> rows = encoded(Indexer.with(batch, decision.delta().changes()));
            List<Event> events = decision.outcome() instanceof Outcome.Accepted accepted
                    ? accepted.events()
                    : List.of();
            Optional<byte[]> entry = entries.entry(proposal, at, decision.outcome(),
                    () -> digests(rows, EntryLinks.of(batch, events)));
            return new Evaluation(decision.outcome(), rows, entry, memory(decision.outcome(), entry.isPresent()));
        }

        private Evaluation refused(Rejection why) {
            var outcome = new Outcome.Rejected(why);
            return new Evaluation(outcome, List.of(), Optional.empty(), memory(outcome, false));
        }

        /** A refusal of an issued token, or of its rights, is not remembered: its holder may ask again with another. */
        private List<StateDelta.Change<?>> memory(Outcome outcome, boolean audited) {
            Optional<Rejection> rejection = outcome instanceof Outcome.Rejected rejected
                    ? Optional.of(rejected.rejection())
                    : Optional.empty();
            if (proposal.command() instanceof Command.Tick
                    || (proposal.token().isPresent() && rejection.orElse(null) instanceof Rejection.NotPermitted)) {
                return List.of();
            }
            long agreed = batch.get(Table.CLOCK, Table.ONLY).map(Clock::agreedMillis).orElse(0L);
            var memory = new RequestMemory(decoded.body(), at.index(),
                    audited ? Optional.of(auditSize) : Optional.empty(),
                    rejection);
            List<StateDelta.Change<?>> changes = RequestLedger.remember(batch, request, memory,
                    agreed);
            if (rejection.isPresent()) {
                // it quotes the caller: if it cannot be stored, that must show here and not when the batch is written
                var _ = encoded(changes);
            }
            return changes;
        }

        private List<EncodedRow<?>> encoded(List<StateDelta.Change<?>> changes) {
            List<EncodedRow<?>> rows = new ArrayList<>(changes.size());
            for (StateDelta.Change<?> change : changes) {
                rows.add(EncodedRow.of(batch, change));
            }
            return rows;
        }

        private AuditEntryCodec.Change digests(List<EncodedRow<?>> rows, EntryLinks links) {
            MessageDigest before = Sha256.begin();
            MessageDigest after = Sha256.begin();
            for (EncodedRow<?> row : rows) {
                if (row.change().table().audited()) {
                    before.update(row.key());
                    batch.bytes(row.change()).ifPresent(before::update);
                    after.update(row.key());
                    after.update(row.value());
                }
            }
            return new AuditEntryCodec.Change(Sha256.of(before), Sha256.of(after), links);
        }
    }

    private static boolean fits(Evaluation judgement) {
        return judgement.entry().filter(e -> e.length > EntryBundle.MAX_ENTRY_BYTES).isEmpty();
    }

    private static Rejection tooLong(int length) {
        return new Rejection.InvalidField("command", length + " bytes",
                Cause.Refused.of(RequestRefusal.ENTRY_TOO_LONG, length, EntryBundle.MAX_ENTRY_BYTES));
    }
}
