package io.revtree.service.text;

import io.revtree.internal.proto.json.InvalidJsonException;
import java.util.Comparator;
import java.util.TreeSet;

/** The errors in the files of a folder or the rows of a table, which are told together. The first thousand are kept. Thread-safe. */
public final class InputFaults {

    private static final int SHOWN_MAX = 1_000;
    private static final int PROBLEM_LENGTH_MAX = 1_000;

    /** An error at a line and a column, which are 0 if they are unknown. */
    private record Fault(String file, int line, int column, String problem) {

        @Override
        public String toString() {
            return file + (line == 0 ? "" : ":" + line) + (column == 0 ? "" : ":" + column) + ": " + problem;
        }
    }

    private final TreeSet<Fault> first = new TreeSet<>(Comparator.comparing(Fault::file)
            .thenComparingInt(Fault::line)
            .thenComparingInt(Fault::column)
            .thenComparing(Fault::problem));
    private long count;
    private boolean lacksFields;

    public void add(String file, String problem) {
        add(file, 0, 0, problem);
    }

    public synchronized void add(String file, InvalidJsonException fault) {
        lacksFields |= fault.lacksField();
        String place = fault.place().isEmpty() || fault.place().equals("$") ? "" : fault.place() + ": ";
        add(file, fault.line(), fault.column(), place + fault.problem());
    }

    public synchronized void add(String file, int line, int column, String problem) {
        String bounded =
                problem.length() > PROBLEM_LENGTH_MAX ? problem.substring(0, PROBLEM_LENGTH_MAX) + "…" : problem;
        if (first.add(new Fault(file, line, column, bounded)) && ++count > SHOWN_MAX) {
            first.pollLast();
        }
    }

    /** Returns whether a file has a member for which its type has no field. */
    public synchronized boolean lacksFields() {
        return lacksFields;
    }

    public synchronized boolean isEmpty() {
        return count == 0;
    }

    public synchronized void addAll(InputFaults others) {
        others.first.forEach(fault -> add(fault.file, fault.line, fault.column, fault.problem));
        count += others.count - others.first.size();
        lacksFields |= others.lacksFields;
    }

    /** Reports the errors and throws, if there are any. */
    public synchronized void refuse(String input, InputListener listener, String remedy) {
        if (count == 0) {
            return;
        }
        listener.errors().accept(first.stream().map(Fault::toString).toList());
        throw new InputException(input + " has " + Text.count(count, "error", "errors")
                + (count > SHOWN_MAX ? ", of which the first " + SHOWN_MAX + " are shown" : "") + remedy);
    }
}
