package io.revtree.internal.tree.walk;

import io.revtree.RuleViolationException;
import io.revtree.Violation;
import io.revtree.Violations;
import io.revtree.internal.tree.walk.ForwardConversion.Effect;
import io.revtree.internal.tree.walk.ForwardConversion.Rewritten;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The values that a conversion has left out. A read goes on without them, and a write is refused. Not thread-safe. */
public final class UnfitValues implements Consumer<Effect> {

    /** The remedy for a write that takes values from history. */
    public static final String OF_HISTORY =
            "these values are from before a migration; change them on their branch, or set them by hand";

    private static final String RULE = "migration";

    private final List<Violation> listed = new ArrayList<>(0);
    private long count;
    private String field = "";

    @Override
    public void accept(Effect effect) {
        String problem = effect instanceof Rewritten each ? each.value().problem() : null;
        if (effect instanceof Rewritten each && problem != null && count++ < Violations.LISTED_MAX) {
            field = field.isEmpty() ? each.value().field() : field;
            listed.add(new Violation(effect.place().toString(), each.value().path(), RULE, problem));
        }
    }

    /** Returns the full name of the field of the first value; empty if there is none. */
    public String firstField() {
        return field;
    }

    /** Throws {@link RuleViolationException} if there are any. */
    public void refuseAny(String remedy) {
        if (count > 0) {
            throw new RuleViolationException(listed, count, remedy);
        }
    }
}
