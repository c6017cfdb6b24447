package io.revtree.internal.workflow.ledger;

import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.CorruptObjectException;
import io.revtree.FaultKind;
import io.revtree.InvalidPathException;
import io.revtree.PrunedRevisionException;
import io.revtree.ReconcilerException;
import io.revtree.internal.workflow.due.Records;
import io.revtree.internal.workflow.due.Step;
import io.revtree.internal.workflow.due.Timeline;
import io.revtree.internal.workflow.report.LedgerReport;
import io.revtree.internal.workflow.rollout.Holds;
import io.revtree.ledger.LedgerProtos.OpenRollout;
import io.revtree.ledger.LedgerProtos.Pending;
import io.revtree.status.FreedTargets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** One request of an admin to the roll-outs of a reconciler. Its transaction may run again on a state that has its edit already. */
final class RolloutSteering {

    private static final int COMMITS_LISTED_MAX = 20;
    private static final int COMMITS_SEARCHED_MAX = 1_000;

    private final Ledger ledger;
    private boolean hasRun;

    RolloutSteering(Ledger ledger) {
        this.ledger = ledger;
    }

    void pass(long number, int wave) {
        Agenda unused = edit(edit -> {
            OpenRollout.Builder rollout = edit.records().roster().rollout(number);
            if (rollout != null && rollout.getWave() + 1 == wave) {
                edit.rollouts().pass(rollout.clearStop().setAccepted(wave));
            } else if (!hasRun) {
                throw refusal("has no roll-out " + number + " that is in wave " + wave + "; revtree rollout "
                        + ledger.name() + " shows the open ones");
            }
        });
    }

    void stop(String author) {
        Agenda unused = edit(edit -> {
            List<OpenRollout.Builder> open = edit.records().roster().rollouts();
            if (open.isEmpty()) {
                throw refusal("has no open roll-out; revtree pause " + ledger.name() + " stops all calls");
            }
            open.forEach(rollout -> rollout.setStop("stopped by " + author).clearRunningSince());
        });
    }

    FreedTargets free(String path) {
        if (path.isBlank()) { // as from an unset variable of a script
            throw new InvalidPathException(path, "the path is empty; write / to free all targets");
        }
        Map<String, Long> dueSince = new HashMap<>();
        Agenda after = edit(edit -> {
            Records records = edit.records();
            String place = edit.head().tree().spelled(ConfigPath.parse(path)).toString();
            if (place.equals("/")) {
                exempt(edit, place, dueSince);
                records.roster().rollouts().forEach(records.roster()::end);
            } else if (records.targetsAt(place, "", false, 1).isEmpty()) {
                throw LedgerReport.notATarget(ledger.name(), records, place);
            } else {
                exempt(edit, place, dueSince);
            }
        });
        return withCommits(dueSince, after);
    }

    private static void exempt(LedgerEdit edit, String place, Map<String, Long> dueSince) {
        Holds holds = edit.holds();
        for (String target : edit.records().targetsAt(place, "", true, Long.MAX_VALUE)) {
            Pending row = Objects.requireNonNull(edit.records().pending(target));
            // The target of an absent agent leaves its wave, so that another one proves the change.
            boolean waits = holds.of(row) != null
                    || (edit.records().hasAgents()
                            && row.getStage().getRollout() > 0
                            && !row.getStage().getCalled());
            if (row.hasOpen() || waits || place.equals("/")) {
                edit.stages().exempt(target); // the end of a running call or of the window must not hold it again
            }
            if (waits) {
                dueSince.put(target, row.getSince());
            }
        }
    }

    private FreedTargets withCommits(Map<String, Long> dueSince, Agenda agenda) {
        Timeline timeline = new Timeline(ledger.repository(), agenda.head());
        long oldest = dueSince.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
        long next = agenda.head().commit().sequence();
        long end = Math.max(Math.max(1, oldest), next - COMMITS_SEARCHED_MAX);
        List<CommitId> commits = new ArrayList<>();
        try {
            for (; next >= end && commits.size() < COMMITS_LISTED_MAX; next--) {
                Step step = timeline.stepTo(next);
                if (step == null) {
                    break;
                }
                if (step.affected(agenda.records()).stream()
                        .anyMatch(path -> dueSince.getOrDefault(path, Long.MAX_VALUE) <= step.sequence())) {
                    commits.add(new CommitId(step.after().commit().id()));
                }
            }
        } catch (CorruptObjectException | PrunedRevisionException e) {
            // The targets are free all the same, and the answer says that the list is not complete.
        }
        return new FreedTargets(dueSince.size(), List.copyOf(commits), next < oldest);
    }

    private Agenda edit(Consumer<LedgerEdit> edits) {
        return ledger.edit(false, edit -> {
            if (!edit.records().hasWaves()) {
                throw refusal("has no waves; start it with --waves");
            }
            edits.accept(edit);
            hasRun = true;
        });
    }

    private ReconcilerException refusal(String problem) {
        return new ReconcilerException(FaultKind.CONFLICT, "the reconciler " + ledger.name() + " " + problem);
    }
}
