package io.althing.node.process;

import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/**
 * Asks for a full collection when the heap has grown. By itself, the serial collector of Java 25 grows the old generation to its limit before it collects it,
 * so a busy node would fill its largest heap with garbage. A full collection leaves room in proportion to what is alive.
 *
 * <p>What a burst kept alive dies later, so a heap above its first size is collected again, at doubling intervals.
 */
public final class HeapWatch {
    private static final long FIRST_REPEAT_SECONDS = 64;

    private final long firstBytes;
    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long lastBytes;
    private long secondsSinceGrowth;

    HeapWatch(long firstBytes, LongSupplier heapBytes, Runnable collect) {
        this.firstBytes = firstBytes;
        this.heapBytes = heapBytes;
        this.collect = collect;
        this.lastBytes = firstBytes;
    }

    /** Watches this JVM, unless the user chose a collector that sizes the heap by itself. */
    public static void start(Checks checks) {
        if (ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getName().equals("MarkSweepCompact"))) {
            long first = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getInit();
            checks.everySecond("the heap", new HeapWatch(first, Runtime.getRuntime()::totalMemory, System::gc)::check);
        }
    }

    void check() {
        long bytes = heapBytes.getAsLong();
        boolean grown = bytes > lastBytes;
        secondsSinceGrowth = grown ? 0 : secondsSinceGrowth + 1;
        boolean repeat = secondsSinceGrowth >= FIRST_REPEAT_SECONDS && Long.bitCount(secondsSinceGrowth) == 1;
        if (grown || (repeat && bytes > firstBytes)) {
            collect.run();
            bytes = heapBytes.getAsLong();
        }
        lastBytes = bytes;
    }
}
