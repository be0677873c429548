package io.althing.chaos.bench;

import java.util.List;

/** One kind of load in a benchmark's table. */
record Cell(BenchOperation operation, int connections) {
    /** All loads; a write sets a tag unless it is {@linkplain Keys#mixed mixed}. */
    static List<Cell> all() {
        return List.of(new Cell(BenchOperation.WRITE, 1), new Cell(BenchOperation.WRITE, 64),
                new Cell(BenchOperation.WRITE, 256), new Cell(BenchOperation.MIXED_WRITE, 64),
                new Cell(BenchOperation.LINEARIZABLE_READ, 1), new Cell(BenchOperation.LINEARIZABLE_READ, 64),
                new Cell(BenchOperation.LOCAL_READ, 64));
    }

    @Override
    public String toString() {
        return operation.label() + " × " + connections;
    }
}
