package io.revtree.cli.confirm;

import io.revtree.Commit;
import io.revtree.service.TreeService;
import io.revtree.service.text.Text;
import io.revtree.status.Arrival;
import io.revtree.status.Deadline;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The warnings for the author of a commit that will not reach its devices by itself. */
public final class DeliveryNotes {

    private DeliveryNotes() {}

    /**
     * Returns a line for each halt that holds a new commit, and one for the targets that keep a reconciler from confirming it.
     *
     * @param nextCommand spells a command for the same tree
     */
    public static List<String> of(
            TreeService service, Commit commit, @Nullable Deadline deadline, UnaryOperator<String> nextCommand) {
        String confirmer = deadline == null ? null : deadline.reconciler();
        List<String> notes = new ArrayList<>();
        try {
            Reconcilers reconcilers = service.reconcilers();
            for (String name : Stream.concat(reconcilers.halted().stream(), Stream.ofNullable(confirmer))
                    .distinct()
                    .toList()) {
                Arrival arrival = reconcilers
                        .arrivals(name, List.of(commit.id().toString()))
                        .get(0);
                if (arrival.halted() > 0) {
                    notes.add(name + ": this commit is held at " + Text.count(arrival.halted(), "target", "targets")
                            + "; " + nextCommand.apply("status " + name) + " says why");
                    remedy(reconcilers.status(name), commit, nextCommand).ifPresent(notes::add);
                }
                if (name.equals(confirmer) && !arrival.stragglers().isEmpty()) {
                    notes.add(name + ": the confirmation waits for absent or failing targets, such as "
                            + Text.plain(String.join(", ", arrival.stragglers()))
                            + "; if they stay so, confirm by hand");
                }
            }
        } catch (RuntimeException e) {
            // The commit has landed, so its command must not fail. The status reports the same fault.
        }
        return notes;
    }

    /** Returns a line with the first remedy of the halt that holds a commit. */
    private static Optional<String> remedy(ReconcilerStatus status, Commit commit, UnaryOperator<String> nextCommand) {
        return Stream.ofNullable(status.rollouts())
                .flatMap(rollouts -> rollouts.halts().stream())
                .filter(halt -> halt.heldCommits().stream()
                        .anyMatch(held -> held.commit().equals(commit.id())))
                .flatMap(halt -> halt.remedies().stream()
                        .limit(1)
                        .filter(remedy -> !remedy.commits().contains(commit.id()))
                        .map(remedy -> Text.plain(status.name() + ": it waits for the halted " + halt.title() + "; "
                                + remedy.purpose() + ": " + nextCommand.apply(remedy.command()))))
                .findFirst();
    }
}
