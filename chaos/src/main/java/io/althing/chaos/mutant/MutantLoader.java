package io.althing.chaos.mutant;

import java.io.IOException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.scaffold.MethodGraph;
import net.bytebuddy.matcher.ElementMatchers;
import net.bytebuddy.pool.TypePool;

/** A second copy of Althing's classes, in which bugs are planted. All hunts share it, because loading it costs more than most lives. */
final class MutantLoader extends ClassLoader {
    private static final String OURS = "io.althing.";
    private static final ClassFileLocator FILES = ClassFileLocator.ForClassLoader
            .of(MutantLoader.class.getClassLoader());
    private static final TypePool TYPES = TypePool.Default.WithLazyResolution.of(FILES);
    private static final MutantLoader COPY = new MutantLoader();

    private MutantLoader() {
        super(MutantLoader.class.getClassLoader());
    }

    /** What is done with a class of the copy. */
    interface Use<T> {
        T of(Class<?> copy) throws ReflectiveOperationException;
    }

    /** Uses the copy of a class while the bug, if any, is planted. */
    static synchronized <T> T with(Optional<Mutant> bug, Class<?> type, Use<T> use)
            throws ReflectiveOperationException {
        Class<?> copy = COPY.loadClass(type.getName());
        if (bug.isEmpty()) {
            return use.of(copy);
        }
        Class<?> changed = Class.forName(bug.get().type(), true, COPY);
        PlantingAgent.redefine(changed, rewritten(changed.getName(), bug.get().plant()));
        try {
            return use.of(copy);
        } finally {
            PlantingAgent.redefine(changed, shipped(changed.getName()));
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(OURS)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            if (known != null) {
                return known;
            }
            byte[] bytes = shipped(name);
            return defineClass(name, bytes, 0, bytes.length);
        }
    }

    /** A class after a change, which reaches its lambdas too: Byte Buddy passes over all synthetic methods unless told otherwise. */
    static byte[] rewritten(String name, UnaryOperator<DynamicType.Builder<?>> plant) {
        return plant.apply(new ByteBuddy().with(MethodGraph.Compiler.ForDeclaredMethods.INSTANCE)
                .ignore(ElementMatchers.isBridge()).decorate(TYPES.describe(name).resolve(), FILES)).make(TYPES)
                .getBytes();
    }

    private static byte[] shipped(String name) throws ClassNotFoundException {
        try {
            ClassFileLocator.Resolution file = FILES.locate(name);
            if (!file.isResolved()) {
                throw new ClassNotFoundException(name);
            }
            return file.resolve();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
