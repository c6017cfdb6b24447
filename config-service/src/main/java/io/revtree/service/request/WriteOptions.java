package io.revtree.service.request;

import io.revtree.ChangeId;
import io.revtree.status.Deadline;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options that every write has.
 *
 * @param message the message of the commit; null for one that describes the write
 * @param isDryRun whether the commit is only previewed
 * @param expect the id that the change must have; null for any change
 * @param choices the decisions of conflicts
 * @param changesMax the number of changes that the outcome shows; with 0, those of a commit are not even counted
 * @param result the path of a node that the outcome of a dry run shows with everything below it; null for none. Only edits
 *     with a base can have one
 * @param ignoresRules whether the rules of the tree refuse nothing. A server allows this to admins only
 * @param keepsViolations whether changed rules are accepted although the data violates them. A server allows this to admins only
 * @param deadline when the commit is rolled back unless it is confirmed; null for never
 * @param passage the way to protected paths
 * @param failOn the advice that refuses the commit. A dry run returns it like any other
 * @param input the facts about the texts of the write, for its advice
 */
public record WriteOptions(
        @Nullable String message,
        boolean isDryRun,
        @Nullable ChangeId expect,
        Choices choices,
        int changesMax,
        @Nullable String result,
        boolean ignoresRules,
        boolean keepsViolations,
        @Nullable Deadline deadline,
        Passage passage,
        Set<AdviceCode> failOn,
        WriteInput input) {

    /**
     * Creates the options of a write that the rules of the tree bind.
     *
     * @param message the message of the commit; null for one that describes the write
     * @param isDryRun whether the commit is only previewed
     * @param expect the id that the change must have; null for any change
     * @param choices the decisions of conflicts
     * @param changesMax the number of changes that the outcome shows
     * @param result the path of a node that the outcome of a dry run shows; null for none
     */
    public WriteOptions(
            @Nullable String message,
            boolean isDryRun,
            @Nullable ChangeId expect,
            Choices choices,
            int changesMax,
            @Nullable String result) {
        this(
                message,
                isDryRun,
                expect,
                choices,
                changesMax,
                result,
                false,
                false,
                null,
                Passage.DIRECT,
                Set.of(),
                WriteInput.NONE);
    }

    /** Returns the options of a dry run whose outcome shows at most so many changes. */
    public static WriteOptions dryRun(Choices choices, int changesMax) {
        return new WriteOptions(null, true, null, choices, changesMax, null);
    }

    /**
     * Returns these options with exceptions from the rules of the tree.
     *
     * @param ignoring the new value of {@link #ignoresRules}
     * @param keeping the new value of {@link #keepsViolations}
     * @return the changed options
     */
    public WriteOptions waiving(boolean ignoring, boolean keeping) {
        return new WriteOptions(
                message,
                isDryRun,
                expect,
                choices,
                changesMax,
                result,
                ignoring,
                keeping,
                deadline,
                passage,
                failOn,
                input);
    }

    /**
     * Returns these options with a deadline.
     *
     * @param within the deadline, or null for none
     * @return the new options
     */
    public WriteOptions confirming(@Nullable Deadline within) {
        return new WriteOptions(
                message,
                isDryRun,
                expect,
                choices,
                changesMax,
                result,
                ignoresRules,
                keepsViolations,
                within,
                passage,
                failOn,
                input);
    }

    /** Returns these options with another way to protected paths. */
    public WriteOptions by(Passage way) {
        return new WriteOptions(
                message,
                isDryRun,
                expect,
                choices,
                changesMax,
                result,
                ignoresRules,
                keepsViolations,
                deadline,
                way,
                failOn,
                input);
    }

    /**
     * Returns these options for one change only.
     *
     * @param change the id of the change that may land
     * @return the options
     */
    public WriteOptions expecting(ChangeId change) {
        return new WriteOptions(
                message,
                isDryRun,
                change,
                choices,
                changesMax,
                result,
                ignoresRules,
                keepsViolations,
                deadline,
                passage,
                failOn,
                input);
    }

    /** Returns these options for an outcome with at most so many changes. */
    public WriteOptions showing(int max) {
        return new WriteOptions(
                message,
                isDryRun,
                expect,
                choices,
                max,
                result,
                ignoresRules,
                keepsViolations,
                deadline,
                passage,
                failOn,
                input);
    }

    /** Returns these options for a dry run of the same write. */
    public WriteOptions previewing() {
        return new WriteOptions(
                message,
                true,
                expect,
                choices,
                changesMax,
                result,
                ignoresRules,
                keepsViolations,
                deadline,
                passage,
                failOn,
                input);
    }

    /** Returns these options with the advice that refuses the commit. */
    public WriteOptions failingOn(Set<AdviceCode> codes) {
        return new WriteOptions(
                message,
                isDryRun,
                expect,
                choices,
                changesMax,
                result,
                ignoresRules,
                keepsViolations,
                deadline,
                passage,
                codes,
                input);
    }

    /** Returns these options with the facts about the texts of the write. */
    public WriteOptions readFrom(WriteInput texts) {
        return new WriteOptions(
                message,
                isDryRun,
                expect,
                choices,
                changesMax,
                result,
                ignoresRules,
                keepsViolations,
                deadline,
                passage,
                failOn,
                texts);
    }

    /**
     * Returns the deadline that the two parameters of a request ask for.
     *
     * @param within the value of {@code confirm_within}, or null
     * @param reconciler the value of {@code confirm_when_applied}, or null
     * @return the deadline; null if neither is given
     * @throws RequestException if only the reconciler is given
     * @throws IllegalArgumentException if the time is too short or too long
     */
    public static @Nullable Deadline deadlineOf(@Nullable Duration within, @Nullable String reconciler) {
        if (within == null && reconciler != null) {
            throw RequestException.malformed("confirm_when_applied needs a deadline; give confirm_within too");
        }
        return within == null ? null : new Deadline(within, reconciler);
    }
}
