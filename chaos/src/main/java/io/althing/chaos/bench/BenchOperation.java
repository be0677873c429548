package io.althing.chaos.bench;

/** What a benchmark asks a registry for. */
enum BenchOperation {
    WRITE("write"), MIXED_WRITE("mixed write"), LINEARIZABLE_READ("linearizable read"), LOCAL_READ("local read");

    private final String label;

    BenchOperation(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
