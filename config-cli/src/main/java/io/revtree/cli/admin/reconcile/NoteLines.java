package io.revtree.cli.admin.reconcile;

import io.revtree.reconciler.internal.engine.ErrorText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The search of a program's stdout for its notes, in bounded memory. A line counts once its line feed has come. Not thread-safe. */
final class NoteLines {

    private static final byte[] PREFIX = "revtree-note:".getBytes(StandardCharsets.UTF_8);

    private final Consumer<@Nullable String> notes;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    /** @param notes gets each note; null for one that is too long, since an earlier one must not pass for the last */
    NoteLines(Consumer<@Nullable String> notes) {
        this.notes = notes;
    }

    static boolean isNote(String line) {
        return line.startsWith(new String(PREFIX, StandardCharsets.UTF_8));
    }

    void add(byte[] output) {
        for (byte next : output) {
            if (next == '\n') {
                end(line.toByteArray());
                line.reset();
            } else if (line.size() <= PREFIX.length + ErrorText.CHARS_MAX) {
                line.write(next);
            }
        }
    }

    private void end(byte[] bytes) {
        int length = bytes.length - PREFIX.length;
        if (length >= 0 && Arrays.equals(bytes, 0, PREFIX.length, PREFIX, 0, PREFIX.length)) {
            notes.accept(
                    length > ErrorText.CHARS_MAX
                            ? null
                            : new String(bytes, PREFIX.length, length, StandardCharsets.UTF_8).strip());
        }
    }
}
