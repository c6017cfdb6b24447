package io.revtree.service.notify;

import java.util.Locale;

/** The kinds of events that a receiver can ask for, the most urgent first. */
public enum EventKind {
    HALT,
    BRAKE,
    ROLLBACK,
    PROPOSAL,
    READY,
    COMMENT,
    COMMIT;

    /** Returns the word for this kind in files, events and refs. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
