package io.revtree;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown when two sides changed the same place differently, or others changed data on which a transaction depends. Nothing was committed. */
public final class MergeConflictException extends ConfigException {

    private static final long serialVersionUID = 1L;

    private static final int SHOWN_MAX = 10;

    private final transient List<Conflict> conflicts;

    /**
     * Creates the exception.
     *
     * @param conflicts all conflicts, at least one
     */
    public MergeConflictException(List<Conflict> conflicts) {
        this(conflicts, false);
    }

    /** Creates the exception, with another message if the edits merge but {@code isOutdated}. */
    MergeConflictException(List<Conflict> conflicts, boolean isOutdated) {
        super(FaultKind.CONFLICT, conflicts.get(0).path(), describe(conflicts, isOutdated));
        this.conflicts = List.copyOf(conflicts);
    }

    /**
     * Returns all conflicts.
     *
     * @return the conflicts in path order
     */
    public List<Conflict> conflicts() {
        return conflicts == null ? List.of() : conflicts;
    }

    private static String describe(List<Conflict> conflicts, boolean isOutdated) {
        String shown = conflicts.stream()
                .limit(SHOWN_MAX)
                .map(conflict -> conflict.path()
                        + (conflict.field().isEmpty() ? "" : " " + conflict.field())
                        + (conflict.reverted() == null ? "" : " in reverting " + conflict.reverted()))
                .collect(Collectors.joining(", "));
        String rest = conflicts.size() > SHOWN_MAX ? " and " + (conflicts.size() - SHOWN_MAX) + " more" : "";
        String cause = isOutdated
                ? "others changed data on which this transaction depends"
                : "changed differently on both sides";
        return cause + " (" + shown + rest + "); read the newest state and decide again";
    }
}
