package io.revtree.simulation;

import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.SchemaChange;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.service.Outcome;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeService;
import io.revtree.service.request.Choices;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import io.revtree.status.Deadline;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The users' calls of the service. Each is written down as a command, and its answer and its effect are checked. */
final class CheckedCalls {
    static final int CHANGES_MAX = 1_000;

    private final Installation product;
    private final ServedHistory history;
    private final List<String> transcript;

    CheckedCalls(Installation product, ServedHistory history, List<String> transcript) {
        this.product = product;
        this.history = history;
        this.transcript = transcript;
    }

    static WriteOptions options(boolean isDryRun) {
        return new WriteOptions(null, isDryRun, null, Choices.NONE, CHANGES_MAX, null);
    }

    static String flags(String branch, @Nullable Deadline deadline) {
        return (branch.equals(Installation.MAIN) ? "" : " --branch " + branch)
                + (deadline == null
                        ? ""
                        : " --confirm-within " + deadline.within().toSeconds() + "s")
                + (deadline == null || deadline.reconciler() == null
                        ? ""
                        : " --confirm-when-applied " + deadline.reconciler());
    }

    void log(Step step, User user, String command) {
        transcript.add(String.format("%3d %5s$ %s", step.number(), user, command));
    }

    /** Makes a request whose answer or refusal must tell the caller nothing that is hidden from it. */
    <T> T ask(User user, Function<TreeService, T> request) {
        try {
            T answer = request.apply(product.as(user));
            checkDiscreet(user, String.valueOf(answer));
            return answer;
        } catch (ConfigException e) {
            checkDiscreet(user, String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private static void checkDiscreet(User user, String answer) {
        Promise.TEAMS_ARE_APART.check(
                user == User.ADMIN || !answer.contains(user.otherTeam().marker()), user, "was told", answer);
        Promise.SECRETS_ARE_KEPT.check(!User.hasPassword(answer), user, "was told", answer);
    }

    Outcome write(Step step, String branch, String command, Intent intent, Write write) {
        return write(step, branch, command, intent, (head, options) -> head.write(write, options));
    }

    /** Previews a write, and then commits it. Only commits to the served branch get deadlines. */
    Outcome write(
            Step step,
            String branch,
            String command,
            Intent intent,
            BiFunction<TreeHead, WriteOptions, Outcome> write) {
        Deadline deadline = branch.equals(Installation.MAIN) ? step.deadline() : null;
        log(step, step.user(), "revtree " + command + flags(branch, deadline));
        Outcome shown = ask(
                step.user(),
                service -> write.apply(service.head(branch), options(true).confirming(deadline)));
        return commit(
                step,
                branch,
                intent,
                shown,
                service -> write.apply(service.head(branch), options(false).confirming(deadline)));
    }

    /** Makes a commit that somebody has been shown. */
    Outcome commit(Step step, String branch, Intent intent, Outcome shown, Function<TreeService, Outcome> commit) {
        User user = step.user();
        String old = product.root().at(branch).commit().id().toString();
        Values before = product.plain(old);
        Outcome outcome = ask(user, commit);
        String made = outcome.commit() == null ? old : outcome.commit().id().toString();
        Values after = product.plain(made);

        List<String> removed = product.removedFields(made);
        intent.without(removed).check(before, after);
        Predicate<Cell> isVisible =
                cell -> user == User.ADMIN || !cell.isWithin(user.otherTeam().site());
        checkShown(
                shown,
                old,
                made,
                isVisible.and(cell -> !ProductExemption.DROPPED_FIELD.excuses(removed.contains(cell.field()))));
        if (branch.equals(Installation.MAIN)) {
            intent.required().keySet().stream()
                    .filter(cell -> isVisible.test(cell) && before.get(cell).equals(after.get(cell)))
                    .forEach(cell -> history.checkNamed(cell, outcome));
        }
        if (branch.equals(Installation.MAIN) && outcome.commit() != null) {
            Set<Cell> changed = before.changesTo(after).keySet();
            Promise.TEAMS_ARE_APART.check(changed.stream().allMatch(isVisible), user, "changed", changed);
            history.add(step, user, outcome, after);
        }
        return outcome;
    }

    private void checkShown(Outcome shown, String old, String made, Predicate<Cell> isVisible) {
        Map<Cell, String> announced = new TreeMap<>();
        for (ConfigChange change : shown.changes().shown()) {
            announced.putAll(
                    Values.of(change.path(), change.before()).changesTo(Values.of(change.path(), change.after())));
        }
        Map<Cell, String> landed = product.stored(old).changesTo(product.stored(made));
        for (Map<Cell, String> changes : List.of(announced, landed)) {
            changes.keySet().removeIf(isVisible.negate());
            changes.replaceAll((cell, value) -> SealedText.isSealed(value)
                    ? "sealed " + product.reveal(made, cell, value)
                    : value); // each sealing gives another text
        }
        Promise.LANDS_AS_SHOWN.check(announced.equals(landed), "shown:", announced, "landed:", landed);
        List<String> schema = product.root().diff(old, made).schemaChanges().stream()
                .map(SchemaChange::toString)
                .toList();
        Promise.LANDS_AS_SHOWN.check(
                shown.changes().schema().stream()
                        .map(SchemaChange::toString)
                        .toList()
                        .containsAll(schema),
                "the schema changed unseen:",
                schema);
    }
}
