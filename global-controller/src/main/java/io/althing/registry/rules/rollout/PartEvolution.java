package io.althing.registry.rules.rollout;

import io.althing.registry.Question;
import io.althing.registry.RegionRollout;
import io.althing.registry.RegionRollout.Phase;
import io.althing.registry.RegionRollout.Recovery;
import io.althing.registry.RegistryState;
import io.althing.registry.Table;
import io.althing.registry.command.Event;
import io.althing.registry.policy.Finding;
import io.althing.registry.values.VersionId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All changes of a region's part in a rollout. Only this class writes a {@link RegionRollout} that has begun. */
final class PartEvolution {
    private final RegionRollout was;
    private Phase phase;
    private Optional<Event.RegionAdvanced> step = Optional.empty();
    private Optional<Event.RegionRolledBack> left = Optional.empty();
    private Recovery recovery;
    private boolean validated;
    private Optional<VersionId> previous;
    private List<Finding> findings;
    private int passed;
    private int lifted;
    private long lastCheck;
    private boolean promotable;
    private boolean slow;
    private Optional<Event.WindowPassed> window = Optional.empty();

    private PartEvolution(RegionRollout was) {
        this.was = was;
        phase = was.phase();
        recovery = was.recovery();
        validated = was.validated();
        previous = was.previous();
        findings = was.findings();
        passed = was.passed();
        lifted = was.lifted();
        lastCheck = was.lastCheck();
        promotable = was.promotable();
        slow = was.slow();
    }

    /** The row after an event that concerns it. */
    static RegionRollout after(RegistryState before, RegionRollout row, Event event, long index) {
        var next = new PartEvolution(row);
        return next.take(before, event) ? next.row(index) : row;
    }

    /** Returns whether the event counts as a change. */
    private boolean take(RegistryState before, Event event) {
        switch (event) {
            case Event.RegionAdvanced e -> {
                phase = e.phase();
                step = Optional.of(e);
            }
            case Event.RegionRolledBack e -> {
                // users who did not recover are no better for another word on the same rollback
                boolean stands = was.recovery() == Recovery.NOT_RECOVERED || was.recovery() == Recovery.UNKNOWN;
                recovery = e.watching() ? Recovery.WATCHING : stands ? was.recovery() : Recovery.NONE;
                phase = Phase.ROLLED_BACK;
                left = Optional.of(e);
                lastCheck = Math.max(lastCheck, e.check());
                promotable = false;
            }
            // only a region's own report is signed; the registry ends a watch without knowing the result
            case Event.RegionRecovery e when was.left() -> recovery = e.signature().isEmpty()
                    ? Recovery.UNKNOWN
                    : e.recovered() ? Recovery.RECOVERED : Recovery.NOT_RECOVERED;
            case Event.StepPassed e -> {
                pass(e.step(), e.promotable());
                lastCheck = Math.max(lastCheck, e.evidence().check());
            }
            case Event.PauseLifted e -> lifted = Math.max(lifted, e.step());
            case Event.WindowPassed e -> window = Optional.of(e);
            case Event.TargetChanged e -> previous = e.stable();
            case Event.RegionCannotServe _ when !findings.contains(Finding.INVALID) -> note(Finding.INVALID);
            case Event.EvidenceWaived e -> {
                Optional<Question> question = before.get(Table.QUESTIONS, Table.key(e.rollout(), e.region()));
                question.ifPresent(answered -> {
                    note(answered.finding());
                    pass(was.step(), true);
                });
                return question.isPresent();
            }
            case Event.FindingReported e when e.effect() == Event.FindingEffect.POSTPONED -> passed = was.step() - 1;
            case Event.FindingReported e when e.effect() != Event.FindingEffect.ASKED
                    && e.finding() != Finding.SETBACK -> {
                note(e.finding());
                switch (e.effect()) {
                    case VALIDATED -> validated = true;
                    case SLOWED -> slow = true;
                    case LET_GO -> pass(was.step(), true);
                    default -> {
                    }
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void pass(int step, boolean proven) {
        passed = Math.max(passed, step);
        promotable |= proven;
    }

    private void note(Finding finding) {
        findings = Stream.concat(findings.stream(), Stream.of(finding)).distinct().toList();
    }

    /** A region that has left keeps the number of its last step, for the record. */
    private RegionRollout row(long index) {
        return new RegionRollout(was.rollout(), was.region(), phase, previous,
                step.map(Event.RegionAdvanced::step).orElse(was.step()),
                left.isPresent()
                        ? 0
                        : step.map(Event.RegionAdvanced::weightBasisPoints).orElse(was.weightBasisPoints()),
                step.map(Event.RegionAdvanced::agreedMillis).orElse(was.stepSince()), passed, lifted,
                window.isPresent() ? was.step() : was.outside(),
                window.isPresent() ? window.get().until() : was.outsideUntil(),
                promotable, lastCheck, was.policy(), validated, findings, slow,
                left.map(Event.RegionRolledBack::gradual).orElse(was.gradual()), recovery,
                left.map(Event.RegionRolledBack::cause).orElse(was.cause()), index);
    }
}
