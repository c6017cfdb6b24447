package io.revtree.cli;

import io.revtree.cli.completion.CompletionCommand;
import io.revtree.cli.format.FormatOption;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.Style;
import io.revtree.cli.terminal.Terminal;
import io.revtree.cli.terminal.UsageFault;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.logging.LogManager;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.TypeConversionException;

/**
 * The entry point of the {@code revtree} program. The exit code is 0 for success, 1 if something was refused or not
 * found, 2 for wrong usage, and 3 if the store or the server cannot be used. Only results go to stdout. An error is one line on
 * stderr.
 */
public final class Main {

    private Main() {}

    /** Runs one command and ends the JVM with its exit code. */
    public static void main(String[] given) {
        String[] args = WindowsArguments.orElse(given);
        if (args.length == 1 && (args[0].equals("--version") || args[0].equals("-V"))) {
            // Picocli would print the same, but takes several times as long to start as the JVM.
            System.exit(print(Terminal.ofProcess(), Revtree.Version.line() + "\n"));
        }
        // Protobuf logs warnings through java.util.logging, which would mix them with the output.
        LogManager.getLogManager().reset();
        // By default, the JDK would not send the password in HTTPS_PROXY.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
        LogLevels.choose(System.getProperties(), args);
        System.exit(run(Terminal.ofProcess(), args));
    }

    /** Runs one command. */
    static int run(Terminal terminal, String... args) {
        ErrorReporter faults = new ErrorReporter(terminal.err(), List.of(args));
        try {
            refuseUnreadable(args);
            UserClassPath.install(terminal);
            StringWriter help = new StringWriter();
            int code = commandLine(terminal, help, args)
                    .setParameterExceptionHandler((e, arguments) -> faults.report(e))
                    .setExecutionExceptionHandler((e, command, parsed) -> faults.report(e))
                    .execute(args);
            return help.getBuffer().isEmpty() ? code : print(terminal, help.toString());
        } catch (UsageFault | Error e) {
            return faults.report(e);
        }
    }

    /** Prints help. Picocli would not notice that it was not written. */
    private static int print(Terminal terminal, String text) {
        Output out = new Output(terminal.out());
        try {
            text.lines().forEach(out::line);
            out.flush();
            return 0;
        } catch (Output.NotWrittenException | Output.ReaderGoneException e) {
            return new ErrorReporter(terminal.err(), List.of()).report(e);
        }
    }

    private static CommandLine commandLine(Terminal terminal, Writer help, String[] args) {
        CommandLine line = Revtree.commandLine(terminal, args);
        line.setOut(new PrintWriter(help, true));
        line.setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8));
        line.setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
        line.setExpandAtFiles(false);
        line.setUsageHelpWidth(100);
        line.registerConverter(int.class, text -> number(text, Integer::parseInt));
        line.registerConverter(Integer.class, text -> number(text, Integer::parseInt));
        line.registerConverter(long.class, text -> number(text, Long::parseLong));
        line.registerConverter(Long.class, text -> number(text, Long::parseLong));
        line.registerConverter(Style.Coloring.class, text -> choice(text, Style.Coloring.values()));
        line.registerConverter(CompletionCommand.Shell.class, text -> choice(text, CompletionCommand.Shell.values()));
        line.registerConverter(FormatOption.Layout.class, text -> choice(text, FormatOption.Layout.values()));
        return line;
    }

    private static <E extends Enum<E>> E choice(String text, E[] all) {
        List<String> names = Arrays.stream(all)
                .map(each -> each.name().toLowerCase(Locale.ROOT))
                .toList();
        if (!names.contains(text)) {
            throw new TypeConversionException("'" + text + "' is none of " + String.join(", ", names));
        }
        return all[names.indexOf(text)];
    }

    private static <N> N number(String text, Function<String, N> parse) {
        try {
            return parse.apply(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException("'" + text + "' is not a whole number, or it is too large");
        }
    }

    /** Refuses arguments in which the JVM replaced characters, because the locale does not use UTF-8. */
    private static void refuseUnreadable(String[] args) {
        if (Arrays.stream(args).anyMatch(arg -> arg.indexOf('\uFFFD') >= 0)) {
            throw new UsageFault("an argument has characters that this locale cannot represent; run the command with"
                    + " LC_ALL=C.UTF-8");
        }
    }
}
