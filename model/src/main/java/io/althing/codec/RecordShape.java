package io.althing.codec;

import io.althing.registry.values.Told;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A record class taken apart: its components in order, how to read each, how to make a new one. What is needed for that is made
 * at first use, since the JDK spins classes for it and a process uses few of them. Thread-safe, since two threads would make the same.
 */
final class RecordShape {
    private final Class<?> type;
    private final List<RecordComponent> components;
    private final MethodHandles.Lookup lookup;
    private final @Nullable MethodHandle[] getters;
    private @Nullable Constructor<?> constructor;

    private RecordShape(Class<?> type) throws ReflectiveOperationException {
        this.type = type;
        this.components = List.of(type.getRecordComponents());
        this.lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
        this.getters = new MethodHandle[components.size()];
    }

    static RecordShape of(Class<?> record) {
        try {
            return new RecordShape(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot take apart " + record, e);
        }
    }

    private MethodHandle getter(int component) throws ReflectiveOperationException {
        MethodHandle known = getters[component];
        if (known == null) {
            known = lookup.unreflect(components.get(component).getAccessor())
                    .asType(MethodType.methodType(Object.class, Object.class));
            getters[component] = known;
        }
        return known;
    }

    private Constructor<?> constructor() throws ReflectiveOperationException {
        Constructor<?> known = constructor;
        if (known == null) {
            known = type.getDeclaredConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            known.setAccessible(true);
            constructor = known;
        }
        return known;
    }

    int size() {
        return getters.length;
    }

    String name(int component) {
        return components.get(component).getName();
    }

    Type type(int component) {
        return components.get(component).getGenericType();
    }

    /** The key of the component's sentence, if it is a cause that has one. */
    Optional<String> told(int component) {
        return Optional.ofNullable(components.get(component).getAnnotation(Told.class)).map(Told::value);
    }

    Object get(int component, Object record) {
        try {
            return (Object) getter(component).invokeExact(record);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** @throws IllegalArgumentException if the record's own constructor refuses the values */
    Object make(@Nullable Object[] values) {
        try {
            return constructor().newInstance(values);
        } catch (InvocationTargetException e) {
            throw unchecked(Objects.requireNonNullElse(e.getCause(), e));
        } catch (ReflectiveOperationException e) {
            throw unchecked(e);
        }
    }

    private RuntimeException unchecked(Throwable e) {
        if (e instanceof Error error) {
            throw error;
        }
        return e instanceof RuntimeException runtime ? runtime : new IllegalStateException("reading " + type, e);
    }

    /**
     * True for a record that only gives its one component a type: the component is called {@code value} or the record is
     * {@link Comparable}, and it is no case of a sealed interface. Such a record is written as its component.
     */
    static boolean isValue(Class<?> type) {
        if (!type.isRecord() || type.getRecordComponents().length != 1 || isCase(type)) {
            return false;
        }
        RecordComponent only = type.getRecordComponents()[0];
        return !(only.getGenericType() instanceof ParameterizedType)
                && (only.getName().equals("value") || Comparable.class.isAssignableFrom(type));
    }

    /** The records below a sealed interface, those of sealed interfaces below it included, in order of declaration. */
    static List<Class<?>> cases(Class<?> sealed) {
        List<Class<?>> cases = new ArrayList<>();
        for (Class<?> permitted : sealed.getPermittedSubclasses()) {
            if (permitted.isSealed()) {
                cases.addAll(cases(permitted));
            } else {
                cases.add(permitted);
            }
        }
        return cases;
    }

    private static boolean isCase(Class<?> type) {
        return Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed);
    }
}
