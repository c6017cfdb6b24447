package io.revtree.cli.admin.reconcile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The last lines of one output of a process, in bounded memory. Lines stay whole, because the reconciler recognizes only whole
 * secrets in an error. Not thread-safe.
 */
final class OutputTail {

    private static final int BYTES_MAX = 64 << 10;

    /** The length that leaves room for the exit code within the 2,000 characters of an error. */
    private static final int CHARACTERS_MAX = 1_800;

    private final InputStream pipe;
    private final Consumer<byte[]> listener;
    private byte[] kept = new byte[0];
    private boolean hasDropped;

    /** @param listener gets all output, piece by piece */
    OutputTail(InputStream pipe, Consumer<byte[]> listener) {
        this.pipe = pipe;
        this.listener = listener;
    }

    /**
     * Takes what the pipe holds, and returns whether there was anything. It never waits, because a daemon that has inherited the pipe
     * can keep it open for ever.
     */
    boolean read() throws IOException {
        byte[] added = pipe.readNBytes(pipe.available());
        if (added.length == 0) {
            return false;
        }
        listener.accept(added);
        byte[] all = Arrays.copyOf(kept, kept.length + added.length);
        System.arraycopy(added, 0, all, kept.length, added.length);
        hasDropped |= all.length > BYTES_MAX;
        kept = all.length > BYTES_MAX ? Arrays.copyOfRange(all, all.length - BYTES_MAX, all.length) : all;
        return true;
    }

    /**
     * Returns the last lines that fit into an error, and at least one; an empty text if there are none. Notes are left out.
     *
     * @param isCutOff whether the process was killed, so that a last line without a line feed may be incomplete
     */
    String lines(boolean isCutOff) {
        String text = new String(kept, StandardCharsets.UTF_8);
        int end = isCutOff ? text.lastIndexOf('\n') + 1 : text.length();
        String ended = Arrays.stream(text.substring(0, end).split("\n", -1))
                .filter(line -> !NoteLines.isNote(line))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
        int start = ended.lastIndexOf('\n') + 1;
        if (start == 0 && hasDropped) {
            return "(the last line is too long to be shown)";
        }
        if (!hasDropped && ended.length() <= CHARACTERS_MAX) {
            return ended;
        }
        int earliest = ended.indexOf('\n', ended.length() - CHARACTERS_MAX);
        return ended.substring(earliest < 0 ? start : earliest + 1);
    }
}
