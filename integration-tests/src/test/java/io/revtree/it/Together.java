package io.revtree.it;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runner for checks that each wait for a timeout, so that they wait at the same time. */
public final class Together {

    private Together() {}

    /** Checks each item in a thread of its own, and waits for all. The failure of a check is the cause of what it throws. */
    public static <T> void forEach(List<T> items, Consumer<T> check) {
        CompletableFuture.allOf(items.stream()
                        .map(item ->
                                CompletableFuture.runAsync(() -> check.accept(item), work -> new Thread(work).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
