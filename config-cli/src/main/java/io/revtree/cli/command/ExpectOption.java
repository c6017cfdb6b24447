package io.revtree.cli.command;

import io.revtree.ChangeId;
import io.revtree.cli.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option {@code --expect}, which lets only the change of an earlier dry run land. */
public final class ExpectOption {

    @Option(
            names = "--expect",
            paramLabel = "CHANGE",
            converter = Converter.class,
            description =
                    "Commit only if the change has this id, which --dry-run prints; otherwise print the actual change, and commit nothing.")
    private @Nullable ChangeId id;

    /** Returns the id; null if any change may land. */
    public @Nullable ChangeId id() {
        return id;
    }

    /** Tells the id of a change on stderr, unless there is none. */
    public static void tell(@Nullable ChangeId id, Terminal terminal) {
        if (id != null) {
            terminal.errorLine("change " + id);
        }
    }

    /** Reads the value of the option. */
    public static final class Converter implements ITypeConverter<ChangeId> {

        @Override
        public ChangeId convert(String text) {
            try {
                return ChangeId.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
