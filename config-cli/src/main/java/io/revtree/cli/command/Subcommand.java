package io.revtree.cli.command;

import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Pager;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.util.thread.SecretProgress;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** A command of the program. It prints its results to an {@link Output}, and ends with an exception unless it succeeds. */
public abstract class Subcommand implements Callable<Integer> {

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Program program;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    /** Description of the completed write, in case the results cannot be printed; null if nothing was written. */
    private @Nullable String landed;

    /** Creates a command, whose options picocli sets. */
    protected Subcommand() {}

    @Override
    public Integer call() {
        if (!isPaged() || !terminal().hasReader()) {
            print(terminal().out());
            return exitCode();
        }
        try (Pager pager = new Pager(terminal())) {
            print(pager);
        }
        return exitCode();
    }

    /** Returns the exit code of the command, which has run without an exception. */
    protected int exitCode() {
        return 0;
    }

    private void print(OutputStream stream) {
        Output exact = new Output(stream, program.style());
        Output out = terminal().interactive() ? exact.forPeople() : exact;
        try {
            SecretProgress.run(new ProgressPrinter<String>(terminal(), line -> line), () -> run(out));
            out.flush();
        } catch (Output.NotWrittenException e) {
            if (landed == null) {
                throw e;
            }
            note(landed + ", but " + e.getMessage());
        } catch (Output.ReaderGoneException e) {
            // The exit code stays that of the command.
        }
    }

    /** Does the work of the command. */
    protected abstract void run(Output out);

    /** Returns whether the results can be long, so that a person reads them in a pager. */
    protected boolean isPaged() {
        return false;
    }

    /**
     * Notes what the command has done, as the beginning of a sentence. If its results cannot be printed, the user is
     * told, and the exit code is still 0, so that no script does it twice.
     */
    protected final void landed(String done) {
        landed = done;
    }

    protected final Program program() {
        return program;
    }

    protected final Terminal terminal() {
        return program.terminal();
    }

    /** Returns picocli's model of this command. */
    protected final CommandSpec spec() {
        return spec;
    }

    /** Prints a note for the user on stderr. */
    protected final void note(String text) {
        terminal().errorLine("revtree: " + text);
    }

    /** Returns the exception for wrong arguments, which points to the help of this command. */
    protected final ParameterException usage(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }
}
