package io.revtree.service.request;

import io.revtree.Conflict;
import io.revtree.ConflictChoices;
import io.revtree.MergeChoice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The decisions of a caller about conflicts.
 *
 * @param take the sides that win at places, as {@link ConflictChoices} reads them
 * @param decisions the sides that win single conflicts which {@code take} leaves undecided
 * @param onto the commit of the branch in which the caller saw the conflicts. The choices do not hold for a place that has
 *     changed since, so they never replace a value that the caller has not seen. Null if they hold for any state
 * @param isInAdvance whether {@code take} was given before any conflict was known, and so is accepted if there is none
 */
public record Choices(
        List<String> take,
        List<Decision> decisions,
        @Nullable String onto,
        boolean isInAdvance) {

    /** No choices: every conflict refuses the commit. */
    public static final Choices NONE = of(List.of(), null);

    /**
     * The decision of one conflict.
     *
     * @param path the {@link Conflict#path() path} of the conflict
     * @param field its {@link Conflict#field() field}
     * @param side the side that wins
     */
    public record Decision(String path, String field, MergeChoice side) {}

    /** Returns the choices of sides by places. */
    public static Choices of(List<String> take, @Nullable String onto) {
        return new Choices(take, List.of(), onto, false);
    }

    /** Returns whether the caller has made any choice. */
    public boolean isGiven() {
        return !take.isEmpty() || !decisions.isEmpty() || onto != null;
    }
}
