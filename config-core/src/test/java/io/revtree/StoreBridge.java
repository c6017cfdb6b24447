package io.revtree;

import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import io.revtree.store.Registration;
import io.revtree.store.StoreException;
import io.revtree.store.StoreLimits;
import io.revtree.store.StoreMoment;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adapter from a store of this build to the {@code KvStore} of an earlier release. Both can then work on one store in memory,
 * although they share no class.
 *
 * @param earlier the loader of the release's classes
 */
record StoreBridge(ClassLoader earlier) {

    /** Returns a store, or a result of one, in the classes of the release; any other value as it is. */
    Object toEarlier(Object value) {
        return convert(value, earlier);
    }

    private Object convert(Object value, ClassLoader to) {
        return switch (value) {
            case Map<?, ?> map -> {
                Map<Object, Object> converted = new LinkedHashMap<>();
                map.forEach((key, bytes) -> converted.put(convert(key, to), bytes));
                yield converted;
            }
            case Collection<?> ids -> ids.stream().map(id -> convert(id, to)).toList();
            case Stream<?> ids -> ids.map(id -> convert(id, to));
            case null, default -> {
                try {
                    yield convertSingle(value, to);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
    }

    private Object convertSingle(Object value, ClassLoader to) throws ReflectiveOperationException {
        String type = value.getClass().getName();
        if (type.equals(BlobId.class.getName())) {
            return to.loadClass(type).getMethod("parse", String.class).invoke(null, value.toString());
        } else if (type.equals(StoreMoment.class.getName())) {
            Object moment = value.getClass().getMethod("value").invoke(value);
            return to.loadClass(type).getConstructor(long.class).newInstance(moment);
        } else if (value instanceof StoreLimits limits) {
            return to.loadClass(type)
                    .getConstructor(long.class, int.class, long.class)
                    .newInstance(limits.blobBytesMax(), limits.blobsPerBatchMax(), limits.batchBytesMax());
        } else if (value instanceof StoreException fault) {
            return to.loadClass(type)
                    .getConstructor(String.class, Throwable.class)
                    .newInstance(fault.getMessage(), fault);
        } else if (value instanceof KvStore) {
            return proxy(KvStore.class, value);
        }
        return value instanceof Registration ? proxy(Registration.class, value) : value;
    }

    @SuppressWarnings("ReferenceEquality") // implements equals of the proxy
    private Object proxy(Class<?> type, Object target) throws ClassNotFoundException {
        return Proxy.newProxyInstance(
                earlier,
                new Class<?>[] {earlier.loadClass(type.getName())},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> target.hashCode();
                    case "toString" -> target.toString();
                    default -> forward(type, target, method, arguments);
                });
    }

    private @Nullable Object forward(Class<?> type, Object target, Method method, Object[] arguments) throws Throwable {
        ClassLoader own = type.getClassLoader();
        Class<?>[] parameters = method.getParameterTypes();
        for (int i = 0; i < parameters.length; i++) {
            if (!parameters[i].isPrimitive()) {
                parameters[i] = Class.forName(parameters[i].getName(), false, own);
            }
            if (arguments[i] != null) {
                arguments[i] = convert(arguments[i], own);
            }
        }
        try {
            Object result = type.getMethod(method.getName(), parameters).invoke(target, arguments);
            return result == null ? null : toEarlier(result);
        } catch (InvocationTargetException e) {
            throw (Throwable) toEarlier(e.getTargetException());
        }
    }
}
