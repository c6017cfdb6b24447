package io.revtree.store.http;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Operations of a store, each a URL of the server. */
enum StoreRoute {
    LIMITS,
    READ,
    WRITE,
    MOMENT,
    DELETE,
    SCAN,
    REF,
    REFS,
    MOVE,
    PUBLISH,
    WATCH;

    static @Nullable StoreRoute of(String segment) {
        for (StoreRoute operation : values()) {
            if (operation.segment().equals(segment)) {
                return operation;
            }
        }
        return null;
    }

    /** Returns the last segment of the operation's URL. */
    String segment() {
        return name().toLowerCase(Locale.ROOT);
    }
}
