package io.althing.chaos.mutant;

import io.althing.chaos.cluster.Scratch;
import io.althing.chaos.failpoint.AgentJar;
import java.io.IOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The Java agent that plants bugs: one, by its name, in a process of its own, or one after the other in this process. */
public final class PlantingAgent {
    private static volatile @Nullable Instrumentation attached;

    private PlantingAgent() {}

    /** Called by the virtual machine before the process begins. */
    public static void premain(String name, Instrumentation instrumentation) {
        Mutant mutant = Mutants.all().stream().filter(m -> m.name().equals(name)).findFirst().orElseThrow();
        instrumentation.addTransformer(new Planting(mutant));
    }

    /** Called by the virtual machine when the agent is attached to it. */
    public static void agentmain(@Nullable String argument, Instrumentation instrumentation) {
        attached = instrumentation;
    }

    /** Gives a class of this process other code. */
    static synchronized void redefine(Class<?> type, byte[] code) {
        try {
            if (attached == null) {
                try (Scratch scratch = Scratch.in(Path.of("chaos", "drill"), "planting", false)) {
                    AgentJar.attach(PlantingAgent.class, scratch.directory());
                }
            }
            Objects.requireNonNull(attached, "the agent was not loaded")
                    .redefineClasses(new ClassDefinition(type, code));
        } catch (IOException | ClassNotFoundException | UnmodifiableClassException e) {
            throw new IllegalStateException("cannot redefine " + type.getName() + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while attaching the agent", e);
        }
    }

    /** The flag that plants the bug in another process. The archive it needs is written to the directory. */
    static String flag(Mutant mutant, Path directory) throws IOException {
        return AgentJar.flag(PlantingAgent.class, directory, mutant.name());
    }

    /** Rewrites one class as it is loaded. */
    private record Planting(Mutant mutant) implements ClassFileTransformer {
        @Override
        public byte @Nullable [] transform(@Nullable ClassLoader loader, String name, @Nullable Class<?> redefined,
                @Nullable ProtectionDomain domain, byte[] bytes) {
            if (!name.replace('/', '.').equals(mutant.type())) {
                return null;
            }
            return MutantLoader.rewritten(mutant.type(), mutant.plant());
        }
    }
}
