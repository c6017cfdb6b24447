package io.revtree.internal.commit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.store.KvStore;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The store that tells an observer of each call. */
class ObservedStoreTest {

    /** A default method that was not forwarded would lose what the real store does better. */
    @Test
    void itForwardsEveryMethodOfAStore() {
        assertThat(Arrays.stream(KvStore.class.getDeclaredMethods()).filter(method -> !method.isSynthetic()))
                .isNotEmpty()
                .allSatisfy(method -> assertThat(own(method)).isNotNull());
    }

    private static Method own(Method method) throws NoSuchMethodException {
        return ObservedStore.class.getDeclaredMethod(method.getName(), method.getParameterTypes());
    }
}
