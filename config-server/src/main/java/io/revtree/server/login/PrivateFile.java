package io.revtree.server.login;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Text file that only its owner may read, and that one thread of one process changes at a time. The lock is a file
 * beside it, whose name ends with {@code .lock}. Readers need no lock, since the file is replaced as a whole.
 * Thread-safe.
 *
 * @param path the file, which need not exist yet
 */
public record PrivateFile(Path path) {

    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OTHERS = PosixFilePermissions.fromString("---rwxrwx");
    private static final Set<PosixFilePermission> HANDED_OVER = PosixFilePermissions.fromString("r-xr-x---");

    /** A file lock belongs to the whole process, so its threads need another one. */
    private static final Object THREADS = new Object();

    /** Computes the next lines of the file. */
    @FunctionalInterface
    public interface Change {
        List<String> apply(List<String> lines) throws IOException;
    }

    /** Returns the lines; none if there is no file. */
    public List<String> lines() throws IOException {
        try {
            return Files.readAllLines(path, StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /**
     * Changes the lines, and returns when they are on disk.
     *
     * @return whether they differ from those before
     */
    @SuppressWarnings("try") // the lock ends with the block, which does not use it
    public boolean change(Change change) throws IOException {
        // A rename would replace a link, and leave the file that it leads to as it was.
        Path file = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
        Path lockFile = file.resolveSibling(file.getFileName() + ".lock");
        synchronized (THREADS) {
            try (FileChannel channel =
                            FileChannel.open(lockFile, Set.of(CREATE, WRITE, LinkOption.NOFOLLOW_LINKS), forOwner());
                    FileLock lock = channel.lock()) {
                keepOwner(lockFile);
                List<String> before = lines();
                List<String> after = change.apply(before);
                if (after.equals(before)) {
                    return false;
                }
                replace(file, after);
                return true;
            }
        }
    }

    private void replace(Path file, List<String> lines) throws IOException {
        Path folder = file.getParent();
        Path next = Files.createTempFile(folder, String.valueOf(file.getFileName()), ".new", forOwner());
        try {
            Files.write(next, lines, StandardCharsets.UTF_8);
            try (FileChannel written = FileChannel.open(next, WRITE)) {
                written.force(true);
            }
            keepOwner(next);
            if (isHandedOver()) {
                PosixFileAttributes original = Files.readAttributes(path, PosixFileAttributes.class);
                PosixFileAttributeView copy =
                        Files.getFileAttributeView(next, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
                copy.setGroup(original.group());
                copy.setPermissions(original.permissions());
            }
            try {
                Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            } catch (AtomicMoveNotSupportedException e) {
                Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
            }
        } finally {
            Files.deleteIfExists(next);
        }
        if (isPosix()) {
            try (FileChannel names = FileChannel.open(folder, READ)) {
                names.force(true);
            }
        }
    }

    /** Gives a new file to the owner of this one, who could not read it after a change by root. */
    private void keepOwner(Path created) throws IOException {
        if (isPosix() && Files.exists(path) && !Files.getOwner(created).equals(Files.getOwner(path))) {
            Files.getFileAttributeView(created, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setOwner(Files.getOwner(path));
        }
    }

    /**
     * Checks that nobody but the owner can read the file. The group may read a read-only file of root.
     *
     * @throws IOException if others can, with the remedy in its message
     */
    public void checkPrivate() throws IOException {
        if (Files.exists(path)
                && isPosix()
                && Files.getPosixFilePermissions(path).stream().anyMatch(OTHERS::contains)
                && !isHandedOver()) {
            throw new IOException(path + " can be read by others; run chmod 600 " + path
                    + ", or mount it with the owner root and the mode 440");
        }
    }

    /** Returns whether root lends the file to a group, read-only, as Kubernetes does with a Secret. */
    private boolean isHandedOver() throws IOException {
        return Files.exists(path)
                && isPosix()
                && HANDED_OVER.containsAll(Files.getPosixFilePermissions(path))
                && Set.of("root", "0").contains(Files.getOwner(path).getName());
    }

    private FileAttribute<?>[] forOwner() throws IOException {
        return isPosix()
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNER)}
                : new FileAttribute<?>[0];
    }

    private boolean isPosix() throws IOException {
        return Files.getFileStore(
                        Files.exists(path) ? path : path.toAbsolutePath().getParent())
                .supportsFileAttributeView("posix");
    }
}
