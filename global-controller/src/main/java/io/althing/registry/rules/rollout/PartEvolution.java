package io.althing.registry.rules.rollout;

import io.althing.registry.Part;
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

/** All changes of a region's {@link Part} in a rollout, and of what is noted beside it. Only this class writes the flat {@link RegionRollout}. */
final class PartEvolution {
    private final RegionRollout was;
    private Part state;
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
        state = was.state();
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
                var step = new Part.Step(e.step(), e.weightBasisPoints(), e.agreedMillis());
                state = switch (e.phase()) {
                    case MONITORING -> new Part.Monitoring(step);
                    case PROMOTED -> new Part.Promoted(step);
                    default -> new Part.Canary(step);
                };
            }
            case Event.RegionRolledBack e -> {
                // users who did not recover are no better for another word on the same rollback
                boolean stands = was.recovery() == Recovery.NOT_RECOVERED || was.recovery() == Recovery.UNKNOWN;
                state = new Part.Left(e.cause(), e.gradual(),
                        e.watching() ? Recovery.WATCHING : stands ? was.recovery() : Recovery.NONE);
                lastCheck = Math.max(lastCheck, e.check());
                promotable = false;
            }
            // only a region's own report is signed; the registry ends a watch without knowing the result
            case Event.RegionRecovery e when state instanceof Part.Left left ->
                state = new Part.Left(left.cause(), left.gradual(),
                        e.signature().isEmpty()
                                ? Recovery.UNKNOWN
                                : e.recovered() ? Recovery.RECOVERED : Recovery.NOT_RECOVERED);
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
                    case VALIDATED -> state = new Part.Waiting(true);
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
        Part.Step step = state instanceof Part.Serving serving
                ? serving.step()
                : new Part.Step(was.step(), 0, was.stepSince());
        Part.Left left = state instanceof Part.Left own ? own : new Part.Left(was.cause(), false, Recovery.NONE);
        Phase phase = switch (state) {
            case Part.Waiting _ -> Phase.WAITING;
            case Part.Canary _ -> Phase.CANARY;
            case Part.Monitoring _ -> Phase.MONITORING;
            case Part.Promoted _ -> Phase.PROMOTED;
            case Part.Left _ -> Phase.ROLLED_BACK;
        };
        return new RegionRollout(was.rollout(), was.region(), phase, previous, step.number(), step.basisPoints(),
                step.since(),
                passed, lifted, window.isPresent() ? was.step() : was.outside(),
                window.isPresent() ? window.get().until() : was.outsideUntil(), promotable, lastCheck, was.policy(),
                was.validated() || state.equals(new Part.Waiting(true)), findings, slow, left.gradual(),
                left.recovery(), left.cause(), index);
    }
}
