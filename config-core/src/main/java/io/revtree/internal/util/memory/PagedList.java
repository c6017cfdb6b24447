package io.revtree.internal.util.memory;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An unmodifiable list that holds one page of its elements, and computes the others when they are read. Reading it forwards costs one
 * pass over its source; each step back to an earlier page costs another. Thread-safe.
 */
public final class PagedList<T> extends AbstractList<T> {

    /** An element that is not built yet, with the heap that it will take. */
    public record Element<T>(long bytes, Supplier<T> value) {}

    private final Supplier<Stream<Element<T>>> source;
    private final int size;

    // Guarded by this.
    private List<T> page = List.of();
    private int pageStart;

    /** The elements after the page; null before the first page, and after a fault. */
    private @Nullable Iterator<Element<T>> rest;

    /** Creates a list of a known size, without reading its source. */
    public PagedList(Supplier<Stream<Element<T>>> source, int size) {
        this.source = source;
        this.size = size;
    }

    /**
     * Returns a list of elements. It is an ordinary one if they fit a page, or the thread has no {@link WorkMemory}.
     *
     * @param source returns the same elements at each call
     */
    public static <T> List<T> of(Supplier<Stream<Element<T>>> source) {
        long bytesMax = WorkMemory.current() == null ? Long.MAX_VALUE : WorkMemory.FREE_BYTES;
        Iterator<Element<T>> elements = source.get().iterator();
        List<T> first = nextPage(elements, bytesMax);
        int size = first.size();
        for (; elements.hasNext(); size++) {
            WorkMemory.need(elements.next().bytes()); // so that no later page is refused
        }
        return size == first.size() ? Collections.unmodifiableList(first) : new PagedList<>(source, size);
    }

    /** Returns an unmodifiable copy of a list, or a paged list itself. */
    public static <T> List<T> copyOf(List<T> list) {
        return list instanceof PagedList ? list : List.copyOf(list);
    }

    /** Returns the elements of a list that pass a test, in pages if the list has pages. */
    public static <T> List<T> filter(List<T> list, Predicate<T> test) {
        return list instanceof PagedList<T> paged
                ? of(() -> paged.source
                        .get()
                        .filter(element -> test.test(element.value().get())))
                : list.stream().filter(test).toList();
    }

    private static <T> List<T> nextPage(Iterator<Element<T>> elements, long bytesMax) {
        List<T> values = new ArrayList<>();
        long bytes = 0;
        while (bytes < bytesMax && elements.hasNext()) {
            Element<T> element = elements.next();
            WorkMemory.need(element.bytes());
            bytes += element.bytes();
            values.add(element.value().get());
        }
        return values;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public synchronized T get(int index) {
        Objects.checkIndex(index, size);
        int pageEnd = pageStart + page.size();
        if (index < pageStart || index >= pageEnd) {
            Iterator<Element<T>> elements = rest != null && index == pageEnd
                    ? rest
                    : source.get().skip(index).iterator();
            rest = null;
            page = nextPage(elements, WorkMemory.FREE_BYTES);
            pageStart = index;
            rest = elements;
        }
        return page.get(index - pageStart);
    }

    @Override
    public List<T> subList(int from, int to) {
        Objects.checkFromToIndex(from, to, size);
        return new PagedList<>(() -> source.get().skip(from).limit(to - from), to - from);
    }
}
