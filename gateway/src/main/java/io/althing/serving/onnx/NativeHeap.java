package io.althing.serving.onnx;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/** The C library keeps what ONNX Runtime has freed, so that a process would not shrink when a version leaves it. */
final class NativeHeap {
    /** Only glibc has it. */
    @SuppressWarnings("restricted")
    private static final Optional<MethodHandle> TRIM = Linker.nativeLinker().defaultLookup().find("malloc_trim")
            .map(function -> Linker.nativeLinker().downcallHandle(function,
                    FunctionDescriptor.ofVoid(ValueLayout.JAVA_LONG)));

    private NativeHeap() {}

    /** Gives free memory back to the system. */
    static void trim() {
        try {
            if (TRIM.isPresent()) {
                TRIM.get().invokeExact(0L);
            }
        } catch (Throwable e) {
            throw new IllegalStateException("malloc_trim cannot be called", e);
        }
    }
}
