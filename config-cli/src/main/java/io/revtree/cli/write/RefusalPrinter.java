package io.revtree.cli.write;

import io.revtree.ConfigPreview;
import io.revtree.Conflict;
import io.revtree.MergeConflictException;
import io.revtree.RuleViolationException;
import io.revtree.UnexpectedChangeException;
import io.revtree.Violation;
import io.revtree.cli.command.ExpectOption;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.ConflictLines;
import io.revtree.cli.format.SchemaLines;
import io.revtree.cli.format.ViolationLines;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.text.Text;
import io.revtree.service.value.SourceLocation;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Printer of the particulars of a refused request: its conflicts, its violations, or the change that it did not expect.
 *
 * @param conflictRemedy the remedy for conflicts, as a sentence without a full stop
 * @param conflictLocator finds the value of a conflict in the input of the command
 * @param violationLocator finds the value of a violation there
 */
public record RefusalPrinter(
        TreeConnection tree,
        Output out,
        Terminal terminal,
        String conflictRemedy,
        Function<Conflict, @Nullable SourceLocation> conflictLocator,
        Function<Violation, @Nullable SourceLocation> violationLocator) {

    /** Makes a request. A refusal is printed, and thrown again in the words of the shell. */
    public void run(Runnable request) {
        try {
            request.run();
        } catch (MergeConflictException e) {
            int count = new ConflictLines(tree.json(), out).print(e.conflicts(), conflictLocator);
            out.flush();
            throw new CommandFault(
                    Text.count(count, "conflict", "conflicts") + "; nothing was committed. " + conflictRemedy, e);
        } catch (RuleViolationException e) {
            print(e.violations());
            throw new CommandFault(ViolationLines.refusal(e) + (e.remedy().isEmpty() ? "" : "; " + e.remedy()), e);
        } catch (UnexpectedChangeException e) {
            ConfigPreview now = e.preview();
            SchemaLines.print(now.schemaChanges(), out);
            now.changes().forEach(tree.changeLines(out, false)::print);
            print(now.violations());
            ExpectOption.tell(now.changeId(), terminal);
            throw e;
        }
    }

    private void print(List<Violation> violations) {
        ViolationLines lines = new ViolationLines(out);
        violations.forEach(violation -> lines.print(violation, violationLocator.apply(violation)));
        out.flush();
    }
}
