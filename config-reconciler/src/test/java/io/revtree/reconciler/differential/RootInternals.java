package io.revtree.reconciler.differential;

import io.revtree.ConfigRoot;
import io.revtree.internal.commit.repository.Repository;
import java.lang.reflect.Method;

/** The way from a root to its parts, which no public method leads to. */
final class RootInternals {

    private RootInternals() {}

    static Repository repository(ConfigRoot root) {
        return part(root, "repository", Repository.class);
    }

    static <T> T part(ConfigRoot root, String name, Class<T> type) {
        return type.cast(get(get(root, "parts"), name));
    }

    private static Object get(Object owner, String accessor) {
        try {
            Method method = owner.getClass().getDeclaredMethod(accessor);
            method.setAccessible(true);
            return method.invoke(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
