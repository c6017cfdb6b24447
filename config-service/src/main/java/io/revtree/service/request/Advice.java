package io.revtree.service.request;

import io.revtree.internal.bridge.Bridge;
import io.revtree.status.DeadlineStatus;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A warning about a write: an effect that its author may not have meant.
 *
 * @param code the stable name of the kind of warning, such as {@code undoes-commit}; more may come
 * @param place the first place that it concerns: a path, perhaps with a field, or else a file, a field of the schema, a branch, a commit or
 *     a reconciler
 * @param text a sentence for people with the effect and the remedy
 * @param command the arguments of a {@code revtree} command that goes with the remedy; null if there is none
 */
public record Advice(
        String code, String place, String text, @Nullable String command) {

    /** Returns the advice for a write that asks for values which a waiting commit has set. Scripts parse the first four words. */
    public static Advice relyingOn(DeadlineStatus waiting) {
        return AdviceCode.RELIES_ON_UNCONFIRMED
                .at(
                        waiting.commit().toString(),
                        "relies on commit " + waiting.commit()
                                + ", which has set some of these values and can still be rolled back; wait for its confirmation")
                .running("unconfirmed --wait " + Bridge.shortId(waiting.commit()));
    }

    /** Returns this advice with a command. */
    public Advice running(@Nullable String arguments) {
        return new Advice(code, place, text, arguments);
    }

    /** Returns whether this advice has one of some codes. */
    public boolean isAnyOf(Set<AdviceCode> codes) {
        return codes.stream().anyMatch(each -> each.toString().equals(code));
    }
}
