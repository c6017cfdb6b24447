package io.revtree.cli.edit;

import io.revtree.Violation;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.proto.json.TextPosition;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputException;
import io.revtree.service.text.TextInput;
import io.revtree.service.value.SourceLocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Temporary file in which a user edits a node, below an {@link EditHeader}. The file is deleted when its text is committed, or when the
 * user has typed nothing. Otherwise it stays, and the user is told its name.
 *
 * <p>JSON has no comments, and the editor can be a program such as jq. So the header of JSON waits in a second file while the editor is
 * open, unless it has a problem to show.
 *
 * <p>Only its owner can read the file. A text that stays and can have a plain secret is encrypted by a {@link TextLock}.
 */
final class EditedFile implements AutoCloseable {

    private static final String HEADER_SPACE = "\n".repeat(EditHeader.LINES);

    /**
     * A file that stays.
     *
     * @param name its name
     * @param key the key of its lock; null if its text is plain
     * @param isExposed whether it can have a plain secret, because it could not be locked
     */
    record Kept(String name, @Nullable String key, boolean isExposed) {}

    private final Path file;
    private final Format format;
    private final Consumer<Kept> kept;

    /** Does what {@link #close} does when the process is ended from outside. The editor may still save its text, so it writes nothing. */
    private final Thread hook = new Thread(this::leave, "revtree-edited-file");

    private volatile EditHeader header;

    /** The text as the user last got it, without spaces at its end; null if it is from an earlier command. */
    private volatile @Nullable String shown;

    /** The violations that the file shows; null if it shows none. */
    private @Nullable ViolationComments comments;

    /** True if the text is no longer needed. */
    private volatile boolean discarded;

    /** Tells whether a text can have a plain secret. */
    private volatile Predicate<String> hasPlainSecret = text -> false;

    /** The lock that the file has or had; null if it never had one. */
    private volatile @Nullable TextLock lock;

    private EditedFile(Path file, Format format, EditHeader header, Consumer<Kept> kept) {
        this.file = file;
        this.format = format;
        this.header = header;
        this.kept = kept;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Creates a file for a text.
     *
     * @param folder where to put the file
     * @param kept called if the file stays
     */
    static EditedFile create(Path folder, Format format, EditHeader header, String text, Consumer<Kept> kept) {
        EditedFile created;
        try {
            created = new EditedFile(Files.createTempFile(folder, "revtree-", "." + format), format, header, kept);
        } catch (IOException e) {
            throw new CommandFault("no temporary file can be written: " + e.getMessage(), e);
        }
        try {
            created.show(header, text);
            return created;
        } catch (CommandFault e) {
            created.discard();
            created.close();
            throw e;
        }
    }

    /**
     * Continues with a file that an earlier command left.
     *
     * @param key the key of its lock; null if the user has given none
     */
    static EditedFile resume(String name, @Nullable String key, Format format, Consumer<Kept> kept) {
        Path file = Path.of(name);
        EditHeader header = EditHeader.parse(read(file));
        if (header == null && Files.exists(headerFile(file))) {
            header = EditHeader.parse(read(headerFile(file)));
        }
        if (header == null) {
            throw new CommandFault(name + " does not begin with the comment lines of revtree edit, which say where its"
                    + " text belongs; import can take a file without them");
        }
        TextLock lock = key == null ? null : TextLock.of(key);
        String text = EditHeader.remove(read(file));
        if (TextLock.isLocked(text)) {
            if (lock == null) {
                throw new CommandFault(
                        name + " is encrypted, since it may have a secret; add --unlock as edit has printed it");
            }
            String _ = lock.unlock(text, name);
        }
        EditedFile resumed = new EditedFile(file, format, header, kept);
        resumed.lock = lock;
        return resumed;
    }

    /** Lets the file be locked if it stays with a text that passes a test. */
    void lockIf(Predicate<String> test) {
        hasPlainSecret = test;
    }

    private static Path headerFile(Path file) {
        return Path.of(file + ".header");
    }

    Format format() {
        return format;
    }

    EditHeader header() {
        return header;
    }

    /** Returns the problem that this command has found in the text; null if there is none. */
    private @Nullable String problem() {
        return shown == null ? null : header.problem();
    }

    /**
     * Lets the user edit the file.
     *
     * @return the text, with an empty line for each line of the header, so that faults have the line numbers of the file; null if there
     *     is nothing to commit
     * @throws CommandFault if the editor failed, or did not change a text that has a problem
     */
    @Nullable
    String edit(TextEditor editor) {
        TextLock earlier = lock;
        if (earlier != null && isLocked()) {
            write(file, earlier.unlock(text(), file.toString()));
        }
        String problem = problem();
        if (format == Format.JSON && problem == null) {
            write(headerFile(file), header.format());
            // The line that an earlier command named stays where it was.
            write(
                    file,
                    header.problem() == null
                            ? text()
                            : HEADER_SPACE + EditHeader.remove(ViolationComments.blank(content())));
        }
        editor.open(file);
        String text = Files.exists(file) ? text() : "";
        if (!text.isBlank() && !text.stripTrailing().equals(shown)) {
            return HEADER_SPACE + text;
        }
        if (text.isBlank() || problem == null) {
            discard();
        }
        if (problem == null) {
            return null;
        }
        throw new CommandFault("nothing was committed: " + problem);
    }

    /** Returns the text without the header and the comments of violations. Its end stays as it is, because it can be part of a block of YAML. */
    private String text() {
        return EditHeader.remove(ViolationComments.remove(content()));
    }

    private String content() {
        return read(file).replaceAll("\r\n?", "\n");
    }

    private static String read(Path file) {
        return TextInput.read(file.toString(), InputStream.nullInputStream());
    }

    /** Shows a problem on top of the text that the user typed. */
    void showProblem(String problem) {
        show(header.with(problem), text());
    }

    /**
     * Shows a problem on top of the text that the user typed, and its violations at their lines.
     *
     * @param locate returns a location in the text that {@link #edit} has returned
     */
    void showViolations(
            String problem, List<Violation> violations, Function<Violation, @Nullable SourceLocation> locate) {
        ViolationComments shownComments = new ViolationComments(text(), violations, locate);
        show(header.with(problem), shownComments.text());
        comments = shownComments;
    }

    /** Returns where the file has the value of a violation that it shows; null if it does not have the node. */
    @Nullable
    SourceLocation locate(Violation violation) {
        TextPosition position = comments == null ? null : comments.positionOf(violation);
        return position == null ? null : new SourceLocation(file.toString(), position);
    }

    /** Replaces the header and the text. */
    void show(EditHeader newHeader, String text) {
        writeWithHeader(newHeader, text);
        header = newHeader;
        shown = ViolationComments.remove(text).stripTrailing();
        comments = null;
    }

    private void writeWithHeader(EditHeader newHeader, String text) {
        write(file, newHeader.format() + text + (text.endsWith("\n") ? "" : "\n"));
        boolean _ = delete(headerFile(file));
    }

    /** Replaces a file as a whole, so that a full disk loses nothing. */
    private static void write(Path file, String content) {
        try {
            Path next = Files.createTempFile(file.toAbsolutePath().getParent(), "revtree-", ".new");
            try {
                Files.writeString(next, content);
                Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(next);
            }
        } catch (IOException e) {
            throw new CommandFault(file + " cannot be written: " + e.getMessage(), e);
        }
    }

    /** Deletes a file, and returns whether it is gone. */
    private static boolean delete(Path file) {
        try {
            Files.deleteIfExists(file);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Lets the file be deleted, because its text is committed or not wanted. */
    void discard() {
        discarded = true;
    }

    @Override
    public void close() {
        try {
            boolean _ = Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return; // The process is ending, and the hook is running.
        }
        if (isNeeded() && Files.exists(headerFile(file))) {
            try {
                writeWithHeader(header, text());
            } catch (CommandFault | InputException e) {
                // Both files stay, and a later command finds both.
            }
        }
        if (isNeeded() && isExposed()) {
            lock();
        }
        leave();
    }

    private void lock() {
        TextLock next = Objects.requireNonNullElseGet(lock, TextLock::generate);
        lock = next;
        try {
            writeWithHeader(header, next.lock(content()));
        } catch (CommandFault | InputException e) {
            // The text stays as it is, and the user is told.
        }
    }

    private boolean isLocked() {
        try {
            return TextLock.isLocked(text());
        } catch (InputException e) {
            return false;
        }
    }

    /** Returns whether the file can have a plain secret. */
    private boolean isExposed() {
        try {
            return !isLocked() && hasPlainSecret.test(text());
        } catch (InputException e) {
            return hasPlainSecret.test("");
        }
    }

    private void leave() {
        if (isNeeded() || !delete(file)) {
            TextLock used = lock;
            kept.accept(new Kept(file.toString(), used != null && isLocked() ? used.key() : null, isExposed()));
        } else {
            boolean _ = delete(headerFile(file));
        }
    }

    private boolean isNeeded() {
        try {
            return !discarded && (problem() != null || !text().stripTrailing().equals(shown));
        } catch (InputException e) {
            return true;
        }
    }
}
