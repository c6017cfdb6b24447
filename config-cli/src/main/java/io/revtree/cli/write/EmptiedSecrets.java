package io.revtree.cli.write;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.cli.format.CommitLines;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.Outcome;
import io.revtree.service.TreeService;
import io.revtree.service.text.Text;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The warning of secrets that an empty value has removed. A shell passes one if the command in {@code "$(…)"} has failed. */
final class EmptiedSecrets {

    private EmptiedSecrets() {}

    /**
     * Returns the warning for a commit or a dry run, if any.
     *
     * @param nextCommand spells a command for the same tree
     */
    static List<String> of(
            List<ConfigChange> changes, TreeService service, Outcome outcome, UnaryOperator<String> nextCommand) {
        Commit made = outcome.commit();
        List<String> places = changes.stream()
                .flatMap(change -> service.leaves(change).stream()
                        .filter(leaf -> leaf.subject().isSecret() && !isEmpty(leaf.before()) && isEmpty(leaf.after()))
                        .map(leaf -> change.path() + " " + leaf.field()))
                .limit(2)
                .toList();

        return places.isEmpty()
                ? List.of()
                : List.of("an empty value removes the secret " + Text.plain(places.get(0))
                        + (places.size() > 1 ? " and others" : "")
                        + (made == null || outcome.proposal() != null
                                ? ""
                                : "; if that was not meant, run "
                                        + nextCommand.apply("revert " + CommitLines.shortId(made))));
    }

    private static boolean isEmpty(@Nullable NestedValue side) {
        return side == null || side.value() == null || side.text().isEmpty();
    }
}
