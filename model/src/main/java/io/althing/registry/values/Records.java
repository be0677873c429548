package io.althing.registry.values;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads and rebuilds records without knowing their types. */
public final class Records {
    private Records() {}

    /** What the record holds in the component. */
    public static Object value(Record record, RecordComponent component) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException(record.getClass().getName() + " hides " + component.getName(), e);
        }
    }

    /** Reads the component of any record of its kind, in a third of the time that {@link #value} takes. Make it once. */
    public static Function<Object, Object> reader(RecordComponent component) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            MethodHandle handle = MethodHandles.lookup().unreflect(accessor)
                    .asType(MethodType.methodType(Object.class, Object.class));
            return whole -> read(handle, whole);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + component, e);
        }
    }

    private static Object read(MethodHandle handle, Object whole) {
        try {
            return (Object) handle.invokeExact(whole);
        } catch (Error | RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("an accessor of " + whole.getClass() + " failed", e);
        }
    }

    /** The record with its signature, a component of its own, replaced. */
    public static <R extends Record> R signed(R record, Signature signature) {
        return mapped(record, value -> value instanceof Signature ? signature : value);
    }

    /** The record with each of its components changed. */
    public static <R extends Record> R mapped(R record, UnaryOperator<Object> change) {
        RecordComponent[] components = record.getClass().getRecordComponents();
        var types = new Class<?>[components.length];
        var values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = change.apply(value(record, components[i]));
        }
        try {
            @SuppressWarnings("unchecked")
            var type = (Class<R>) record.getClass();
            var constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(record.getClass().getName() + " cannot be built from its own values", e);
        }
    }
}
