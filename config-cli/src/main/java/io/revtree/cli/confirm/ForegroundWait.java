package io.revtree.cli.confirm;

import io.revtree.DeadlineException;
import io.revtree.FaultKind;
import io.revtree.cli.format.DeadlineLines;
import io.revtree.cli.terminal.Keyboard;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * The wait of a command for the end of its commit. The root that made the commit keeps the deadline in a thread of its own, so this class
 * only holds the process, and passes on what the user types. No failure of the store or of the terminal ends the wait.
 *
 * <p>The answer that confirms is the beginning of the commit's id. Nobody can type that ahead, and it shows that the line to the user
 * worked in both directions after the commit.
 *
 * <p>A forked keeper would hold the lock of a RocksDB store unnoticed, and could not set the exit code.
 */
final class ForegroundWait {

    private static final int DIGITS_TO_CONFIRM = 6;
    private static final int POLL_MILLIS = 250;
    private static final int ANSWERS_MAX = 16;

    private final Confirmations confirmations;
    private final String id;
    private final @Nullable Keyboard keyboard;
    private final StopSignals signals;
    private final Notes notes;
    private final BlockingQueue<String> answers = new ArrayBlockingQueue<>(ANSWERS_MAX);
    private DeadlineStatus status;

    /** The last problem that was told, so that one which lasts is told once. */
    private String problem = "";

    ForegroundWait(
            Confirmations confirmations,
            DeadlineStatus waiting,
            @Nullable Keyboard keyboard,
            StopSignals signals,
            Notes notes) {
        this.confirmations = confirmations;
        this.id = waiting.commit().toString();
        this.status = waiting;
        this.keyboard = keyboard;
        this.signals = signals;
        this.notes = notes;
    }

    /** Waits until the commit is confirmed or rolled back, and returns its last state. */
    DeadlineStatus run() {
        if (keyboard != null) {
            keyboard.listen(line -> {
                boolean _ = answers.offer(line);
            });
        }
        ask();
        while (!status.hasEnded()) {
            String answer = nextAnswer();
            boolean isStopped = signals.isRequested();
            try {
                status = confirmations.status(id);
                if (isStopped && status.state() == DeadlineStatus.State.WAITING) {
                    status = confirmations.rollback(id);
                } else if (answer != null) {
                    obey(answer);
                }
                tellOnce(status.problem() == null ? "" : DeadlineLines.sentence(status));
            } catch (RuntimeException e) {
                if (e instanceof DeadlineException && FaultKind.of(e) == FaultKind.NOT_FOUND) {
                    throw e; // There is no record any more, and so no deadline to keep.
                }
                problem = answer == null ? problem : "";
                tellOnce(Notes.reason(e));
            }
            if (answer != null) {
                ask();
            }
        }
        return status;
    }

    private @Nullable String nextAnswer() {
        try {
            return answers.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private void obey(String answer) {
        List<String> words = List.of(answer.toLowerCase(Locale.ROOT).split("\\s+", -1));
        String last = words.get(words.size() - 1);
        if (words.size() == 1 && last.length() >= DIGITS_TO_CONFIRM && id.startsWith(last)) {
            status = confirmations.confirm(id);
        } else if (words.equals(List.of("rollback"))) {
            status = confirmations.rollback(id);
        } else if (words.equals(List.of("extend", last))) {
            try {
                status = confirmations.extend(id, new TimeToConfirm().convert(last));
            } catch (TypeConversionException e) {
                notes.tell(Notes.reason(e));
            }
        }
    }

    private void ask() {
        if (keyboard != null && status.state() == DeadlineStatus.State.WAITING) {
            keyboard.show(DeadlineLines.left(status) + " left. Type " + id.substring(0, DIGITS_TO_CONFIRM)
                    + " to confirm, \"rollback\" to roll the commit back, or \"extend 10m\":");
        }
    }

    private void tellOnce(String text) {
        if (!text.isEmpty() && !text.equals(problem)) {
            notes.tell(text);
        }
        problem = text;
    }
}
