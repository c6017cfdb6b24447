package io.revtree.cli.load;

import io.revtree.Violation;
import io.revtree.cli.advice.AdviceLines;
import io.revtree.cli.infer.ExtendedSchema;
import io.revtree.cli.infer.SchemaExtender;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.Outcome;
import io.revtree.service.request.Edit;
import io.revtree.service.table.TableFile;
import io.revtree.service.table.TableImport;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFindings;
import io.revtree.service.text.Text;
import io.revtree.service.value.SourceLocation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A CSV file whose rows change or add nodes. */
final class TableInput implements ImportInput {

    private final TableFile file;
    private final boolean appends;
    private final InputFindings findings;
    private final Terminal terminal;

    private @Nullable TableImport table;

    TableInput(TableFile file, boolean appends, InputFindings findings, Terminal terminal) {
        this.findings = findings;
        this.file = file;
        this.appends = appends;
        this.terminal = terminal;
    }

    @Override
    public ExtendedSchema schema(SchemaExtender extender, String path) {
        return extender.table(file, path);
    }

    @Override
    public Outcome put(String path, ImportTarget tree) {
        TableImport rows = new TableImport(file, tree.state(), path, appends);
        table = rows;
        List<Edit> edits;
        try {
            edits = rows.edits(ProgressPrinter.of(terminal, "row", "rows"));
        } catch (InputException e) {
            rows.advice().forEach(each -> note(AdviceLines.line(each))); // a wrong guess may explain the errors
            throw e;
        }
        rows.advice().forEach(findings::add);
        Outcome outcome = tree.write(edits);
        if (outcome.isCommitted() || !outcome.changes().isEmpty()) {
            note(rows.summary());
        }
        return outcome;
    }

    private void note(String text) {
        terminal.errorLineIfOpen("revtree: " + Text.plain(text));
    }

    @Override
    public @Nullable SourceLocation locate(Violation violation) {
        return table == null ? null : table.locate(violation.path(), violation.field());
    }
}
