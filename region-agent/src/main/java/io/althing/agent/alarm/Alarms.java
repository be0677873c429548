package io.althing.agent.alarm;

import io.althing.registry.Alarm;
import io.althing.registry.ServingTarget;
import io.althing.registry.command.ReportAlarm;
import io.althing.registry.rules.RegionView;
import io.althing.registry.rules.WatchView;
import io.althing.registry.values.ModelName;
import io.althing.telemetry.Watches;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Watches what the region's view says that it serves. For one thread at a time. */
public final class Alarms {
    private final Watches watches;
    private final WatchFiles files;
    private final MeterRegistry meters;
    private final Predicate<ModelName> judgesProbation;
    private final Map<ModelName, ModelWatch> models = new HashMap<>();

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
        WatchView told = view.reports().watch();
        Map<ModelName, List<Alarm>> known = told.alarms().stream()
                .collect(Collectors.groupingBy(Alarm::model));
        Map<ModelName, WatchView.Terms> terms = told.terms().stream()
                .collect(Collectors.toMap(WatchView.Terms::model, each -> each));
        List<ServingTarget> served = view.targets().stream()
                .filter(target -> Alarm.watched(target.stable(), target.canary()).isPresent()).toList();
        Set<ModelName> names = served.stream().map(ServingTarget::model).collect(Collectors.toSet());
        models.entrySet().stream().filter(model -> !names.contains(model.getKey()))
                .forEach(model -> model.getValue().end());
        models.keySet().retainAll(names);
        List<ReportAlarm> news = new ArrayList<>();
        for (ServingTarget target : served) {
            ModelName model = target.model();
            news.addAll(models.computeIfAbsent(model, _ -> new ModelWatch(model, watches, files, meters)).check(target,
                    terms.getOrDefault(model, WatchView.Terms.usual(model)), known.getOrDefault(model, List.of()),
                    judgesProbation.test(model), now));
        }
        return news;
    }

    /** Stores what has changed, as before a stop. */
    public void keep() {
        models.values().forEach(ModelWatch::keep);
    }
}
