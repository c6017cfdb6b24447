package io.revtree.cli.terminal;

import java.util.ArrayList;
import java.util.List;

/**
 * A list of records on stdout. A person at a terminal gets headings and straight columns; a pipe gets each line as it is. Rows are aligned
 * in batches, so that a list of any length needs little memory. The headings are repeated where a batch widens a column. Not thread-safe.
 */
public final class Table implements AutoCloseable {

    private static final int BATCH_LINES_MAX = 1_000;
    private static final int BATCH_CHARS_MAX = 1 << 20;

    /** The width of a whole commit id. A wider cell does not widen its column; its row continues on the next line instead. */
    private static final int WIDTH_MAX = 64;

    private static final int GAP = 2;

    private final Output out;
    private final List<String> headings;
    private final int[] widths;
    private final List<List<String>> batch = new ArrayList<>();
    private long batchChars;
    private boolean needsHeadings = true;

    /** Creates a table, which prints nothing unless it gets a row. */
    public Table(Output out, String... headings) {
        this.out = out;
        this.headings = List.of(headings);
        this.widths = new int[headings.length];
        widen(this.headings);
    }

    /** Prints a row whose cells are separated by tabs. A line without a tab is a remark between the rows, and has no columns. */
    public void line(String line) {
        if (out.style().isForReader()) {
            add(List.of(line.split("\t", widths.length)));
        } else {
            out.line(line);
        }
    }

    private void add(List<String> cells) {
        batch.add(cells);
        batchChars += cells.stream().mapToInt(String::length).sum();
        widen(cells);
        if (batch.size() == BATCH_LINES_MAX || batchChars >= BATCH_CHARS_MAX) {
            printBatch();
        }
    }

    private void widen(List<String> cells) {
        // The last cell of a row may be as wide as it likes.
        for (int i = 0; i < cells.size() - 1; i++) {
            int width = widthOf(cells.get(i));
            if (width > widths[i] && width <= WIDTH_MAX) {
                widths[i] = width;
                needsHeadings = true;
            }
        }
    }

    private int widthOf(String cell) {
        return TextWidth.of(out.escaped(cell));
    }

    private void printBatch() {
        List<List<String>> rows = List.copyOf(batch);
        batch.clear();
        batchChars = 0;
        if (needsHeadings) {
            needsHeadings = false;
            print(headings.stream().map(out.style()::heading).toList());
        }
        rows.forEach(this::print);
        out.flush();
    }

    private void print(List<String> cells) {
        StringBuilder line = new StringBuilder();
        int start = 0;
        for (int i = 0; i < cells.size() - 1; i++) {
            line.append(cells.get(i));
            start += widths[i] + GAP;
            int room = widths[i] - widthOf(cells.get(i));
            if (room < 0) {
                out.line(line.toString());
                line.setLength(0);
            }
            line.append(" ".repeat(room < 0 ? start : room + GAP));
        }
        out.line(line.append(cells.get(cells.size() - 1)).toString().stripTrailing());
    }

    /** Prints the remaining rows. */
    @Override
    public void close() {
        if (!batch.isEmpty()) {
            printBatch();
        }
    }
}
