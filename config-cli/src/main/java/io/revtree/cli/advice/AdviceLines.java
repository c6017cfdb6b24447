package io.revtree.cli.advice;

import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.AdviceException;
import io.revtree.service.text.Text;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Printer of advice on stderr.
 *
 * @param nextCommand spells a command for the same tree
 */
public record AdviceLines(Terminal terminal, UnaryOperator<String> nextCommand) {

    /** Returns the text of some advice with its code. */
    public static String line(Advice advice) {
        return Text.plain(advice.text() + " [" + advice.code() + "]");
    }

    /** Prints each piece of advice, with its command on a line of its own, ready to paste. */
    public void print(List<Advice> all) {
        for (Advice advice : all) {
            terminal.errorLine("revtree: " + line(advice));
            String command = advice.command();
            if (command != null) {
                terminal.errorLine("  " + Text.plain(nextCommand.apply(command)));
            }
        }
    }

    /** Prints the advice that has stopped a write, and returns the fault that ends the command. */
    public CommandFault refusal(AdviceException stopped) {
        print(stopped.advice());
        return failure(stopped);
    }

    /** Ends a dry run, whose advice is printed already, if its commit would be stopped. */
    public static void failIfAny(List<Advice> advice, Set<AdviceCode> codes) {
        try {
            AdviceException.throwIfAny(advice, codes);
        } catch (AdviceException e) {
            throw failure(e);
        }
    }

    private static CommandFault failure(AdviceException stopped) {
        return new CommandFault(
                "stopped by " + stopped.codes()
                        + "; nothing was committed. To allow the change, leave that out of --fail-on, or give --fail-on ''",
                stopped);
    }
}
