package io.althing.node;

import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/**
 * Asks for a full collection when the heap has grown. By itself, the serial collector of Java 25 grows the old generation to its limit before it collects it,
 * so a busy node would fill its largest heap with garbage. A full collection leaves room in proportion to what is alive.
 */
final class HeapWatch {
    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long afterCollection;

    HeapWatch(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        this.afterCollection = heapBytes.getAsLong();
    }

    /** Watches this JVM, unless the user chose a collector that sizes the heap by itself. */
    static void start(Checks checks) {
        if (ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().equals("MarkSweepCompact"))) {
            checks.everySecond("the heap", new HeapWatch(Runtime.getRuntime()::totalMemory, System::gc)::check);
        }
    }

    void check() {
        if (heapBytes.getAsLong() > afterCollection) {
            collect.run();
            afterCollection = heapBytes.getAsLong();
        }
    }
}
