package io.althing.chaos.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Measures contenders in turn under the same loads, A-B-B-A, so that what the machine does besides meets both alike. Both run all the
 * time; the one that is not asked rests.
 */
final class RegistryBench {
    private static final Duration SETTLING = Duration.ofMillis(200);
    private static final Load.Window WARMING = new Load.Window(SETTLING, Duration.ofMillis(800));
    private static final Cell FILLING = new Cell(BenchOperation.WRITE, 64);

    private final List<Cell> cells;
    private final Plan plan;
    private final Consumer<String> progress;

    /**
     * @param rounds how often A-B-B-A is run
     * @param warmUp how long each contender is loaded at most before the first round
     * @param measured how long each load is measured
     */
    record Plan(int rounds, Duration warmUp, Duration measured) {}

    RegistryBench(List<Cell> cells, Plan plan, Consumer<String> progress) {
        this.cells = cells;
        this.plan = plan;
        this.progress = progress;
    }

    /** Runs all rounds; gives each contender's figures by load. */
    Map<String, Map<Cell, BenchFigures>> run(List<Contender> contenders, LoadGenerator generator)
            throws IOException, InterruptedException {
        Map<String, Map<Cell, List<Measurement>>> all = new LinkedHashMap<>();
        for (int round = 0; round < plan.rounds(); round++) {
            for (Contender contender : thereAndBack(contenders)) {
                for (Cell cell : cells) {
                    Measurement measured = measure(contender, cell, new Load.Window(SETTLING, plan.measured()),
                            generator);
                    progress.accept("%s, %s: %.0f/s, p99 %.1f ms".formatted(contender.name(), cell,
                            measured.perSecond(), measured.millisAt(99)));
                    all.computeIfAbsent(contender.name(), name -> new LinkedHashMap<>())
                            .computeIfAbsent(cell, c -> new ArrayList<>()).add(measured);
                }
            }
        }
        Map<String, Map<Cell, BenchFigures>> figures = new LinkedHashMap<>();
        all.forEach((name, byCell) -> {
            Map<Cell, BenchFigures> medians = new LinkedHashMap<>();
            byCell.forEach((cell, runs) -> medians.put(cell, BenchFigures.of(runs)));
            figures.put(name, medians);
        });
        return figures;
    }

    static <T> List<T> thereAndBack(List<T> contenders) {
        List<T> order = new ArrayList<>(contenders);
        order.addAll(contenders.reversed());
        return order;
    }

    /** First writes every key, so that no read misses. */
    WarmUp warmUp(List<Contender> contenders, LoadGenerator generator) throws IOException, InterruptedException {
        Map<String, Contender> named = new LinkedHashMap<>();
        for (Contender contender : contenders) {
            named.put(contender.name(), contender);
            progress.accept(contender.name() + " gets every key");
            long first = generator.next();
            while (generator.next() - first < Keys.COUNT) {
                measure(contender, FILLING, WARMING, generator);
            }
        }
        return WarmUp.of(List.copyOf(named.keySet()), name -> {
            List<Double> rates = new ArrayList<>();
            for (Cell cell : cells) {
                rates.add(measure(Objects.requireNonNull(named.get(name)), cell, WARMING, generator).perSecond());
            }
            return rates;
        }, WARMING.warmUp().plus(WARMING.measured()).multipliedBy(cells.size()), plan.warmUp(), progress);
    }

    private static Measurement measure(Contender contender, Cell cell, Load.Window window, LoadGenerator generator)
            throws IOException, InterruptedException {
        return generator.run(new Load(contender.leader(), cell.connections(), window,
                contender.requests(cell.operation()), contender.acknowledged(cell.operation()), contender.pids()));
    }
}
