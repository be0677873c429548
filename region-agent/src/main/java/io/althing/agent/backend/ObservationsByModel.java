package io.althing.agent.backend;

import io.althing.agent.port.Observations;
import io.althing.registry.policy.Agreement;
import io.althing.registry.values.Blob;
import io.althing.registry.values.ModelName;
import io.althing.registry.values.RolloutId;
import io.althing.registry.values.VersionId;
import io.althing.serving.route.ActualWeights;
import io.althing.telemetry.Sighting;
import io.althing.telemetry.Telemetry;
import io.althing.telemetry.count.ArmWindow;
import io.althing.telemetry.count.ArmWindows;
import io.althing.telemetry.count.Visits;
import io.althing.telemetry.feedback.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes each model's numbers from the source of its entry. What names no model is to be asked of {@link #of}. */
public final class ObservationsByModel implements Observations {
    private final Backends backends;

    public ObservationsByModel(Backends backends) {
        this.backends = backends;
    }

    @Override
    public Observations of(ModelName model) {
        return backends.steering(model).observations();
    }

    @Override
    public void watchOnly(Set<RolloutId> rollouts) {
        backends.steerings().forEach(steering -> steering.observations().watchOnly(rollouts));
    }

    @Override
    public boolean isAvailable(ModelName model, RolloutId rollout) {
        return of(model).isAvailable(model, rollout);
    }

    @Override
    public ArmWindows ofRollout(ModelName model, RolloutId rollout) {
        return of(model).ofRollout(model, rollout);
    }

    @Override
    public ArmWindows atOnce(ModelName model, RolloutId rollout) {
        return of(model).atOnce(model, rollout);
    }

    @Override
    public Optional<String> mirrored(ModelName model, RolloutId rollout) {
        return of(model).mirrored(model, rollout);
    }

    @Override
    public Optional<String> unequal(ModelName model) {
        return of(model).unequal(model);
    }

    @Override
    public ArmWindow outsideRollouts(ModelName model) {
        return of(model).outsideRollouts(model);
    }

    @Override
    public void watch(ModelName model, RolloutId rollout, Optional<VersionId> left) {
        of(model).watch(model, rollout, left);
    }

    @Override
    public void labelWindow(ModelName model, Duration window) {
        of(model).labelWindow(model, window);
    }

    @Override
    public void judge(ModelName model, Set<String> metrics) {
        of(model).judge(model, metrics);
    }

    @Override
    public void gate(ModelName model, Set<String> metrics) {
        of(model).gate(model, metrics);
    }

    @Override
    public void agreeWithin(ModelName model, Agreement rule) {
        of(model).agreeWithin(model, rule);
    }

    @Override
    public void serves(ActualWeights actual) {
        of(actual.model()).serves(actual);
    }

    @Override
    public Optional<Visits> visits(ModelName model, RolloutId rollout) {
        return of(model).visits(model, rollout);
    }

    @Override
    public void newStep(ModelName model, RolloutId rollout) {
        of(model).newStep(model, rollout);
    }

    @Override
    public Optional<Snapshot> counted(ModelName model, RolloutId rollout) {
        return of(model).counted(model, rollout);
    }

    @Override
    public void resume(ModelName model, RolloutId rollout, Blob counted) {
        of(model).resume(model, rollout, counted);
    }

    @Override
    public Telemetry.Shares shares(ModelName model, RolloutId rollout) {
        return of(model).shares(model, rollout);
    }

    @Override
    public List<Sighting> sightings(ModelName model, RolloutId rollout) {
        return of(model).sightings(model, rollout);
    }

    @Override
    public double requestsPerSecond(ModelName model) {
        return of(model).requestsPerSecond(model);
    }

    @Override
    public boolean mostlyFails(ModelName model) {
        return of(model).mostlyFails(model);
    }

    @Override
    public void forget(ModelName model, RolloutId rollout) {
        of(model).forget(model, rollout);
    }
}
