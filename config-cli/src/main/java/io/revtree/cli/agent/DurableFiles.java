package io.revtree.cli.agent;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.text.Text;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;

/** Changes of files that are atomic, and on disk when they return. The caller holds the {@link #lock} for these files. */
final class DurableFiles {
    static final Set<PosixFilePermission> PRIVATE =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    static final boolean IS_POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    private DurableFiles() {}

    /** Returns a hidden name beside a file, which a pattern such as {@code conf.d/*} does not match. */
    static Path beside(Path file, String ending) {
        return file.resolveSibling("." + file.getFileName() + ".revtree-" + ending);
    }

    /** Keeps other agents from a file until the channel is closed. */
    static FileChannel lock(Path file) throws IOException {
        FileChannel channel = openPrivate(beside(file, "lock"), StandardOpenOption.CREATE);
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            // The other agent is in this process.
        }
        channel.close();
        throw new CommandFault("another agent uses " + file + "; stop it first");
    }

    /** Replaces a file by one that only its present owner can read. */
    static void write(Path file, String text) throws IOException {
        write(file, text, FileAccess.PRIVATE);
    }

    /** Replaces a file by one with the same owner and group. A new file gets the given ones. */
    static void write(Path file, String text, FileAccess access) throws IOException {
        Path draft = beside(file, "new");
        Files.deleteIfExists(draft);
        try {
            // Only a copy keeps an access control list. It must be no more readable than the new file.
            boolean isCopy =
                    !access.mode().equals(PRIVATE) && access.mode().equals(mode(file)) && Files.isWritable(file);
            if (isCopy) {
                Files.copy(file, draft, StandardCopyOption.COPY_ATTRIBUTES);
            }
            try (FileChannel channel =
                    openPrivate(draft, isCopy ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.CREATE_NEW)) {
                // A writer passes small parts on. The JDK would keep a native buffer as large as the whole text.
                Writer writer = Channels.newWriter(channel, StandardCharsets.UTF_8);
                writer.write(text);
                writer.flush();
                access.withOwnersOf(file).giveOwners(draft, file);
                if (!access.mode().equals(PRIVATE)) {
                    setMode(draft, access.mode());
                }
                channel.force(true);
            }
            move(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Copies a file with its owner, its group and its mode. */
    static void copy(Path from, Path to) throws IOException {
        Path draft = beside(from, "new");
        try {
            Files.copy(from, draft, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            FileAccess.PRIVATE.withOwnersOf(from).giveOwners(draft, from); // the JDK ignores a failure of this
            sync(draft);
            move(draft, to);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Returns the mode of a file; {@link #PRIVATE} if it has none. */
    static Set<PosixFilePermission> mode(Path file) throws IOException {
        return IS_POSIX && Files.exists(file) ? Files.getPosixFilePermissions(file) : PRIVATE;
    }

    static void setMode(Path file, Set<PosixFilePermission> mode) throws IOException {
        if (IS_POSIX && !mode(file).equals(mode)) {
            attributes(file).setPermissions(mode);
        }
    }

    static PosixFileAttributeView attributes(Path file) {
        return Files.getFileAttributeView(file, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the file and the reason of a fault. For the most common ones, the JDK has the reason only in the name of a class. */
    static String describe(IOException e) {
        if (!(e instanceof FileSystemException named)) {
            return "cannot use its files (" + e.getMessage() + ")";
        }
        String reason = Objects.requireNonNullElse(named.getReason(), Text.reason(e));
        if (e instanceof AccessDeniedException) {
            reason = "permission denied";
        } else if (e instanceof FileAlreadyExistsException || e instanceof DirectoryNotEmptyException) {
            reason = "another file is in the way";
        }
        return "cannot use " + named.getFile() + " (" + reason + ")";
    }

    static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.resolveSibling("."));
    }

    static void delete(Path file) throws IOException {
        if (Files.deleteIfExists(file)) {
            sync(file.resolveSibling("."));
        }
    }

    private static void sync(Path path) throws IOException {
        if (IS_POSIX) {
            try (FileChannel channel = FileChannel.open(path)) {
                channel.force(true);
            }
        }
    }

    private static FileChannel openPrivate(Path file, StandardOpenOption creation) throws IOException {
        Set<OpenOption> options = Set.of(creation, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        return IS_POSIX
                ? FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(PRIVATE))
                : FileChannel.open(file, options);
    }

    static JsonObject readJson(Path file, String remedy) throws IOException {
        try (BufferedReader text = Files.newBufferedReader(file)) {
            return JsonParser.parseReader(text).getAsJsonObject();
        } catch (JsonParseException | IllegalStateException e) { // its message can quote a secret
            throw new CommandFault(file + " is damaged; " + remedy);
        }
    }
}
