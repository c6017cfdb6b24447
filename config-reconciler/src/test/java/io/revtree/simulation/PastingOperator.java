package io.revtree.simulation;

import static io.revtree.simulation.StagedFleet.PUSH;
import static org.assertj.core.api.Assertions.assertThat;

import io.revtree.ConfigRoot;
import io.revtree.MergeChoice;
import io.revtree.status.Rollout;
import io.revtree.status.RolloutHalt.Remedy;
import java.util.List;

/** An operator who runs the command of a remedy as the shell would, and knows nothing else. */
record PastingOperator(StagedFleet fleet) {

    /** Runs the first remedy of the oldest halt, and returns it. */
    Remedy pasteFirst() {
        Remedy first = fleet.rollouts().halts().get(0).remedies().get(0);
        paste(first);
        return first;
    }

    /** Runs a remedy, which must succeed and remove no switch. */
    void paste(Remedy remedy) {
        ConfigRoot root = fleet.root();
        List<String> before = root.refresh().keys("/sites/a/switches").toList();
        List<String> words = List.of(remedy.command().split(" ", -1));
        switch (remedy.action()) {
            case "revert" ->
                root.prepareRevert(
                                words.stream()
                                        .filter(word -> word.matches("[0-9a-f]{12}"))
                                        .toList(),
                                conflict -> words.contains("ours") ? MergeChoice.OURS : MergeChoice.LEAVE)
                        .submit();
            case "rollback" -> root.confirmations().rollback(words.get(1));
            case "restore" -> root.transactVoid(edits -> edits.restore(words.get(1), words.get(2)));
            case "retry" -> retry(words);
            default -> {
                Rollout rollout = fleet.rollouts().open().stream()
                        .filter(each -> each.number() == Long.parseLong(words.get(4)))
                        .findFirst()
                        .orElseThrow();
                fleet.reconcilers().passWave(PUSH, rollout.number(), rollout.wave());
            }
        }
        assertThat(root.refresh().keys("/sites/a/switches"))
                .as(remedy.command())
                .containsAll(before);
    }

    private void retry(List<String> words) {
        if (words.contains("--give-up")) {
            fleet.reconcilers().giveUp(PUSH, words.get(2));
        } else if (words.contains("--all")) {
            fleet.reconcilers().retryAll(PUSH);
        } else {
            fleet.reconcilers().retry(PUSH, words.get(2));
        }
    }
}
