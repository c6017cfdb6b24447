package io.revtree.internal.util.diff3;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** One version of a list, reduced to the properties by which its elements are recognized. Not thread-safe. */
final class Version {

    /** The position of an element that a version does not have. */
    static final int NONE = -1;

    private static final int SEVERAL = -2;

    /** A number for each element, which equal elements of all versions share. */
    final int[] contents;

    final @Nullable String[] keys;

    private final Map<Integer, Integer> byContent = new HashMap<>();
    private final Map<String, Integer> byKey = new HashMap<>();
    private final IntFunction<Leaves> findLeaves;
    private final @Nullable Leaves[] leaves;

    /** @param numbers the numbers of the contents, which all versions of the list share */
    <E> Version(List<E> list, Elements<E> elements, Map<Object, Integer> numbers) {
        contents = new int[list.size()];
        keys = new String[list.size()];
        leaves = new Leaves[list.size()];
        findLeaves = at -> elements.leaves(list.get(at));
        for (int at = 0; at < list.size(); at++) {
            contents[at] = numbers.computeIfAbsent(elements.content(list.get(at)), absent -> numbers.size());
            byContent.merge(contents[at], at, (one, other) -> SEVERAL);
            String key = elements.key(list.get(at));
            keys[at] = key;
            if (key != null) {
                byKey.merge(key, at, (one, other) -> SEVERAL);
            }
        }
    }

    int size() {
        return contents.length;
    }

    Leaves leaves(int at) {
        Leaves known = leaves[at];
        if (known == null) {
            known = findLeaves.apply(at);
            leaves[at] = known;
        }
        return known;
    }

    /** Returns the position of the only element with a content; negative if there is none or there are several. */
    int onlyWithContent(int content) {
        return byContent.getOrDefault(content, NONE);
    }

    /** Returns the position of the only element with a key; negative if there is none or there are several. */
    int onlyWithKey(String key) {
        return byKey.getOrDefault(key, NONE);
    }

    boolean repeatsKey(String key) {
        return onlyWithKey(key) == SEVERAL;
    }

    /** Returns the key of an element, or its content if it has no key. */
    Object identity(int at) {
        String key = keys[at];
        return key == null ? (Object) contents[at] : key;
    }

    /** Returns whether an element has this {@link #identity}. */
    boolean has(Object identity) {
        return identity instanceof String key ? byKey.containsKey(key) : byContent.containsKey((Integer) identity);
    }
}
