package io.revtree.cli.read;

import io.revtree.ConfigChange;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.UnifiedDiff;
import io.revtree.cli.terminal.Output;
import io.revtree.cli.terminal.UsageFault;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that choose how changes are printed: by leaves, by whole fields, or as a unified diff. */
final class DiffStyle {

    private static final int CONTEXT_LINES = 3;

    @Option(names = "--whole", description = "Print a changed list, map, Struct or Any whole, instead of its leaves.")
    private boolean isWhole;

    @Option(names = "--unified", description = "Print the changed nodes as a unified diff of their YAML.")
    private boolean unified;

    @Option(
            names = {"-U", "--context"},
            paramLabel = "N",
            converter = Converter.class,
            description = "The same with N lines of context instead of 3.")
    private @Nullable Integer context;

    boolean isUnified() {
        return unified || context != null;
    }

    /** Returns the printer of changes. */
    Consumer<ConfigChange> printer(TreeConnection tree, Output out) {
        if (!isUnified()) {
            return tree.changeLines(out, isWhole)::print;
        }
        if (isWhole) {
            throw new UsageFault("give either --whole or --unified");
        }
        return new UnifiedDiff(tree.service(), context == null ? CONTEXT_LINES : context, out)::print;
    }

    /** Reads a number of lines. */
    static final class Converter implements ITypeConverter<Integer> {

        @Override
        public Integer convert(String text) {
            if (!text.matches("\\d{1,9}")) {
                throw new TypeConversionException("'" + text + "' is not a number of lines; write 0 or more");
            }
            return Integer.valueOf(text);
        }
    }
}
