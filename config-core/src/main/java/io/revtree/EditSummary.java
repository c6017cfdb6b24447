package io.revtree;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The default message of a transaction, such as {@code update /devices/olt-01, remove /devices/olt-02}. It names the
 * first edits and counts the others, so its size is bounded. It has no values, because a message can outlive a value,
 * which may be a secret. Not thread-safe.
 */
final class EditSummary {

    private static final int NAMED_MAX = 3;

    private final List<EditDescription> named = new ArrayList<>(NAMED_MAX);
    private long others;

    /** Notes an edit that was made. A repetition of a named edit is left out. */
    void add(EditDescription edit) {
        if (named.contains(edit)) {
            return;
        }
        if (named.size() < NAMED_MAX) {
            named.add(edit);
        } else {
            others++;
        }
    }

    /** Returns the action that forgets all edits from now on. */
    Runnable savepoint() {
        int namedBefore = named.size();
        long othersBefore = others;
        return () -> {
            named.subList(namedBefore, named.size()).clear();
            others = othersBefore;
        };
    }

    /** Returns the message; for one edit, it is that of the same edit outside a transaction. */
    String message() {
        String rest = others == 0 ? "" : " and " + others + (others == 1 ? " more edit" : " more edits");
        return named.stream().map(EditDescription::message).collect(Collectors.joining(", ", "", rest));
    }
}
