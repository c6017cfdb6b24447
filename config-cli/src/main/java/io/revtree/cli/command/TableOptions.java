package io.revtree.cli.command;

import com.google.protobuf.ByteString;
import io.revtree.cli.terminal.UsageFault;
import io.revtree.service.table.TableFile;
import io.revtree.service.text.TextInput;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the commands that read CSV files. */
public final class TableOptions {
    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The encoding of a table, such as windows-1251; by default UTF-8, UTF-16 or windows-1252.")
    private @Nullable String encoding;

    @Option(
            names = "--skip",
            paramLabel = "HEADING",
            description = "Leave out this column of a table. It can be repeated.")
    private List<String> skipped = List.of();

    public boolean isGiven() {
        return encoding != null || !skipped.isEmpty();
    }

    /** Returns the options as they were typed. */
    public List<String> arguments() {
        return Stream.concat(
                        Stream.ofNullable(encoding).flatMap(name -> Stream.of("--encoding", name)),
                        skipped.stream().flatMap(heading -> Stream.of("--skip", heading)))
                .toList();
    }

    /** Reads a file, or for - the standard input. */
    public TableFile read(String file, InputStream stdin) {
        return new TableFile(
                file.equals("-") ? "stdin" : file,
                ByteString.copyFrom(TextInput.bytes(file, stdin)),
                charset(),
                skipped);
    }

    private @Nullable Charset charset() {
        try {
            return encoding == null ? null : Charset.forName(encoding);
        } catch (IllegalArgumentException e) {
            throw new UsageFault("there is no encoding " + encoding + "; name one such as windows-1251 or Shift_JIS");
        }
    }
}
