package io.revtree.cli.status;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.FaultKind;
import io.revtree.cli.command.Author;
import io.revtree.cli.command.NearMatches;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.CommitLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Table;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.internal.proto.json.Misspelling;
import io.revtree.service.text.Text;
import io.revtree.status.FreedTargets;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollout;
import io.revtree.status.Rollouts;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code rollout} command, which shows and steers the roll-outs of a reconciler. */
@Command(
        name = "rollout",
        customSynopsis = "revtree rollout RECONCILER [next|stop|now [PATH]] [OPTIONS]",
        description = {
            "Show the waves of a reconciler, or steer them.",
            "next passes the current wave without its soak and its check, even if it is halted."
                    + " stop halts all open roll-outs until you run next."
                    + " now lets the held targets at or below PATH get their newest state at once, and prints the commits that"
                    + " this sends; without PATH, it frees all and ends every halt. These three need the role admin or the right steer."
        },
        footer = {
            "",
            "Examples:",
            "  revtree rollout push",
            "  revtree rollout push next",
            "  revtree rollout push now /devices/olt-01"
        })
public final class RolloutCommand extends ReconcilerCommand {

    private static final List<String> ACTIONS = List.of("next", "stop", "now");

    @Parameters(index = "0", paramLabel = "RECONCILER", description = "The name of the reconciler.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "ACTION", description = "next, stop or now.")
    private @Nullable String action;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "PATH",
            description = "For now: a target, or a node above targets.")
    private @Nullable String path;

    @Option(
            names = "--number",
            paramLabel = "N",
            description = "For next: the roll-out; by default the newest halted one, or else the oldest.")
    private @Nullable Long number;

    @Mixin
    private final Author author = new Author();

    @Override
    protected void run(Output out) {
        String unknown = action == null || ACTIONS.contains(action) ? null : action;
        if (unknown != null || (path != null && !"now".equals(action)) || (number != null && !"next".equals(action))) {
            throw usage("after the name, write nothing, or next [--number N], or stop, or now [PATH]"
                    + (unknown == null ? "" : NearMatches.suggestion(unknown, ACTIONS)));
        }
        try (TreeConnection tree = action == null ? openToRead() : openToWrite(author)) {
            Reconcilers reconcilers = tree.service().reconcilers();
            ReconcilerStatus status = status(reconcilers);
            Rollouts rollouts = status.rollouts();
            if (rollouts == null) {
                throw new CommandFault("the reconciler " + name + " has no waves; start it with --waves");
            }
            switch (Objects.requireNonNullElse(action, "")) {
                case "next" -> next(reconcilers, rollouts);
                case "stop" -> reconcilers.stopRollouts(name, author.name(terminal()));
                case "now" -> now(tree, out);
                default -> new RolloutLines(rollouts, out, this::nextCommand).printWaves(status);
            }
            out.flush();
            if (action == null) {
                noteIfIdle(status);
            } else {
                noteIfStopped(reconcilers.status(name));
            }
        }
    }

    /** Returns the status of the reconciler. An unknown name may be an action whose reconciler was left out. */
    private ReconcilerStatus status(Reconcilers reconcilers) {
        try {
            return named(reconcilers, name);
        } catch (ReconcilerException e) {
            String near = FaultKind.of(e) == FaultKind.NOT_FOUND ? Misspelling.nearest(name, ACTIONS) : null;
            throw near == null
                    ? e
                    : new CommandFault(e.getMessage() + "; did you mean rollout RECONCILER " + near + "?", e);
        }
    }

    private void next(Reconcilers reconcilers, Rollouts rollouts) {
        boolean mayBeHidden = rollouts.open().isEmpty() && (rollouts.halted() != null || rollouts.held() > 0);
        Rollout chosen = rollouts.open().stream()
                .filter(each -> number == null || each.number() == number)
                .reduce((older, newer) -> newer.phase() == Rollout.Phase.HALTED ? newer : older)
                .orElseThrow(() -> new CommandFault(name + " has no open roll-out"
                        + (number == null ? "" : " " + number) + " that you can see; " + nextCommand("rollout " + name)
                        + " lists them" + (mayBeHidden ? " for those who have the right steer" : "")));
        reconcilers.passWave(name, chosen.number(), chosen.wave());
        note("roll-out " + chosen.number() + " has passed " + RolloutLines.presentWave(chosen));
        // Without --number, a halted roll-out is chosen even if the caller meant to skip the soak of another.
        if (chosen.phase() == Rollout.Phase.HALTED
                && chosen.waves().get(chosen.wave() - 1).failed() > 0) {
            note("that wave had halted"
                    + (chosen.causes().isEmpty() ? "" : " at " + Text.plain(String.join(", ", chosen.causes())))
                    + ", and further targets may now get the change that failed; to stop that: "
                    + nextCommand("rollout " + name + " stop"));
        }
    }

    private void now(TreeConnection tree, Output out) {
        FreedTargets targets = tree.service().reconcilers().free(name, Objects.requireNonNullElse(path, "/"));
        note(Text.count(targets.freed(), "held target is", "held targets are") + " free"
                + (targets.freed() == 0 ? "" : ", and will pass without a health check")
                + (targets.commits().isEmpty() ? "" : "; this sends these commits:"));
        try (Table table = new Table(out, "COMMIT", "AUTHOR", "MESSAGE")) {
            for (CommitId id : targets.commits()) {
                Commit commit = tree.at(id.toString()).commit();
                table.line(CommitLines.shortId(commit) + "\t" + Text.plain(commit.author()) + "\t"
                        + Text.plain(commit.message().lines().findFirst().orElse("")));
            }
        }
        if (!targets.isComplete()) {
            out.flush();
            note("other commits may be sent too");
        }
    }
}
