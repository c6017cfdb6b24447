package io.revtree;

import io.revtree.store.KvStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The library in the jar of an earlier release, called by reflection. It shares only the interface of stores with this
 * build, so both can work on one store in memory.
 */
public final class EarlierLibrary extends URLClassLoader {

    /** System property with the path of the jar. */
    public static final String PROPERTY = "revtree.it.earlier";

    private static final String SHARED = KvStore.class.getPackageName();

    public EarlierLibrary() {
        super(new URL[] {jar()}, ClassLoader.getPlatformClassLoader());
    }

    private static URL jar() {
        try {
            return Path.of(System.getProperty(PROPERTY)).toRealPath().toUri().toURL();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        boolean isShared = name.startsWith(SHARED + ".") && name.lastIndexOf('.') == SHARED.length();
        return isShared ? KvStore.class.getClassLoader().loadClass(name) : super.findClass(name);
    }

    /** Calls a static method of a class in {@code io.revtree}. */
    public Object callStatic(String type, String method, Object... arguments) {
        try {
            return invoke(loadClass("io.revtree." + type), null, method, arguments);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Calls a method of an object of the earlier release. */
    public Object call(Object target, String method, Object... arguments) {
        return invoke(target.getClass(), target, method, arguments);
    }

    /** Lets a root of the earlier release prune all but the newest and the tagged commits, and collect garbage. */
    public void pruneAndCollect(Object root, Duration grace) {
        call(root, "prune", call(callStatic("Retention", "latestAndTagged"), "grace", grace));
        call(root, "collectGarbage");
    }

    /** Returns the result of a method, or its class for a method without one. */
    private static Object invoke(Class<?> type, @Nullable Object target, String name, Object[] arguments) {
        Method method = Arrays.stream(type.getMethods())
                .filter(each -> each.getName().equals(name) && takes(each, arguments))
                .findFirst()
                .orElseThrow();
        try {
            return Objects.requireNonNullElse(method.invoke(target, arguments), type);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static boolean takes(Method method, Object[] arguments) {
        return method.getParameterCount() == arguments.length
                && IntStream.range(0, arguments.length)
                        .allMatch(i -> method.getParameterTypes()[i].isInstance(arguments[i]));
    }
}
