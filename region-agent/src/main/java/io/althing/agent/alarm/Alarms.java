package io.althing.agent.alarm;

import io.althing.registry.Alarm;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.rules.ModelView;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.WatchView;
import io.althing.registry.values.ModelName;
import io.althing.telemetry.Watches;
import io.althing.telemetry.meter.Series;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Watches what the region's view says that it serves. For one thread at a time. */
public final class Alarms {
    private final Watches watches;
    private final WatchFiles files;
    private final MeterRegistry meters;
    private final Predicate<ModelName> judgesProbation;
    private final Map<ModelName, ModelWatch> models = new LinkedHashMap<>();
    private Optional<RegionView> followed = Optional.empty();
    private long checkedAt;

    /**
     * @param directory where the watches are kept across restarts
     * @param judgesProbation whether a model's router leaves its probations to the watch
     */
    public Alarms(Watches watches, Path directory, MeterRegistry meters, Predicate<ModelName> judgesProbation) {
        this.judgesProbation = judgesProbation;
        this.watches = watches;
        this.files = new WatchFiles(directory);
        this.meters = meters;
    }

    /**
     * Judges what is due, and returns the unsigned reports that the registry lacks.
     *
     * @param now milliseconds since the epoch
     */
    public List<ReportAlarm> check(RegionView view, long now) {
        follow(view);
        if (now < checkedAt) {
            models.values().forEach(ModelWatch::wake);
        }
        checkedAt = now;
        List<ReportAlarm> news = new ArrayList<>();
        for (ModelWatch model : models.values()) {
            model.check(judgesProbation, now, news);
        }
        return news;
    }

    private void follow(RegionView view) {
        Set<ModelName> changed = new TreeSet<>(
                followed.map(view::differences).orElseGet(() -> view.byModel().keySet()));
        Map<ModelName, ModelView> told = view.only(changed).byModel();
        for (ModelName model : changed) {
            ModelView own = told.getOrDefault(model, ModelView.NONE);
            Optional<ServingTarget> served = own.target()
                    .filter(target -> Alarm.watched(target.stable(), target.canary()).isPresent());
            if (served.isEmpty()) {
                Optional.ofNullable(models.remove(model)).ifPresent(ModelWatch::end);
                continue;
            }
            boolean few = view.targets().size() <= Series.FEW_MODELS;
            models.computeIfAbsent(model, _ -> new ModelWatch(model, watches, files, meters, few)).follow(served.get(),
                    own.terms().orElseGet(() -> WatchView.Terms.usual(model)), own.alarms());
        }
        followed = Optional.of(view);
    }

    /** Stores what has changed, as before a stop. */
    public void keep() {
        models.values().forEach(ModelWatch::keep);
    }
}
