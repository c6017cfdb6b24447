package io.revtree.cli.format;

import io.revtree.SchemaChange;
import io.revtree.cli.terminal.Output;
import io.revtree.service.text.Text;
import java.util.List;

/** Printer of the changes of a schema, which stand before those of nodes. */
public final class SchemaLines {

    private SchemaLines() {}

    /** Prints a line for each change. One that weakens a rule or a secret has the colour of a conflict. */
    public static void print(List<SchemaChange> changes, Output out) {
        for (SchemaChange change : changes) {
            String line = Text.plain(change.toString());
            out.line(change.weakens() ? out.style().conflict(line) : line);
        }
    }
}
