package io.revtree.cli;

import io.revtree.ConfigException;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.service.request.RequestException;
import io.revtree.service.text.InputException;
import io.revtree.service.text.Text;
import io.revtree.store.InvalidStoreUrlException;
import io.revtree.store.StoreException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints the exception of a command as one line on stderr, and returns the exit code for it. */
final class ErrorReporter {

    private static final int REFUSED = 1;
    private static final int USAGE = 2;
    private static final int STORE = 3;

    private final PrintWriter err;
    private final boolean stackTrace;
    private final TypedValues values;

    /** Creates the reporter for the arguments of the program. */
    ErrorReporter(OutputStream err, List<String> arguments) {
        this.err = new PrintWriter(err, true, StandardCharsets.UTF_8);
        this.stackTrace = arguments.contains("--stacktrace");
        this.values = TypedValues.of(arguments);
    }

    int report(Throwable fault) {
        if (fault instanceof Output.ReaderGoneException) {
            return 0;
        }
        err.println("revtree: " + oneLine(values.hiddenIn(message(fault))));
        // Picocli's own message quotes all arguments that are too many.
        if (stackTrace && (values.isEmpty() || !(fault instanceof UnmatchedArgumentException))) {
            StringWriter trace = new StringWriter();
            fault.printStackTrace(new PrintWriter(trace));
            err.print(values.hiddenIn(trace.toString()));
        }
        err.flush();
        return code(fault);
    }

    private static int code(Throwable fault) {
        if (fault instanceof ParameterException
                || fault instanceof UsageFault
                || fault instanceof InvalidStoreUrlException
                || (fault instanceof RequestException refused
                        && refused.reason() == RequestException.Reason.MALFORMED)) {
            return USAGE;
        }
        return fault instanceof StoreException ? STORE : REFUSED;
    }

    private String message(Throwable fault) {
        String message = String.valueOf(fault.getMessage());
        if (fault instanceof ParameterException usage) {
            String command = usage.getCommandLine().getCommandSpec().qualifiedName();
            return usage(usage, message) + " (see: " + command + " --help)";
        }

        if (fault instanceof OutOfMemoryError) {
            return "out of memory; give the JVM more (REVTREE_JAVA_OPTS=-Xmx4g), or work on smaller parts";
        }
        if (fault instanceof UsageFault
                || fault instanceof CommandFault
                || fault instanceof InputException
                || fault instanceof Output.NotWrittenException) {
            return message;
        }
        if (fault instanceof ConfigException || fault instanceof StoreException) {
            return message;
        }
        return "unexpected " + fault.getClass().getSimpleName() + ": " + message
                + "; --stacktrace shows the place in the program";
    }

    /** Returns the message of picocli, or a plain one where picocli's names its own classes. */
    private String usage(ParameterException fault, String message) {
        if (fault instanceof UnmatchedArgumentException unmatched) {
            String first = unmatched.getUnmatched().get(0);
            boolean command = fault.getCommandLine().getParent() == null;
            if (!command && !values.canName(unmatched)) {
                return "argument " + values.position(first)
                        + (unmatched.isUnknownOption() ? " is not an option" : " is one too many")
                        + "; it is not shown, since it may be a secret";
            }
            if (unmatched.isUnknownOption()) {
                return "there is no option " + first;
            }
            return command ? Commands.unknown(first) : "the argument \"" + first + "\" is one too many";
        }
        return message.replaceFirst("^Error: ", "");
    }

    private static String oneLine(String message) {
        return Text.plain(message.strip().replaceAll("\\s*\\R\\s*", "; "));
    }
}
