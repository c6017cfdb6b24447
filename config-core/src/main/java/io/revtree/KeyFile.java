package io.revtree;

import static java.nio.file.attribute.PosixFilePermission.GROUP_READ;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The file of a {@link Keyring}: a small text that is closed to others. No failure quotes the content.
 *
 * <p>A lock of the operating system could not keep writers apart: it is lost when any thread closes the file, and a write
 * replaces the file.
 */
record KeyFile(Path path) {

    /** Room for more than two thousand keys. */
    private static final int MAX_BYTES = 1 << 20;

    KeyFile {
        // Every other failure has the path, which would put this key into a log.
        if (path.toString().contains("keyData")) {
            throw new SecretException(null, "a key was given in place of the name of its file; give the name");
        }
    }

    /** The attributes that change when a file is rewritten or replaced. */
    record Version(@Nullable Object identity, FileTime modified, long size) {}

    /** Returns the present version; null if the file cannot be read again, as a pipe or a deleted file. */
    @Nullable
    Version version() {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return file.isRegularFile() ? new Version(file.fileKey(), file.lastModifiedTime(), file.size()) : null;
        } catch (IOException e) {
            return null;
        }
    }

    String read() {
        if (Files.isDirectory(path)) {
            throw wrongContent("it is a folder");
        }
        try (InputStream in = Files.newInputStream(path)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw wrongContent("it is larger than 1 MiB");
            }
            String text = decode(bytes);
            if (text.isBlank()) {
                throw wrongContent("it is empty");
            }
            return text;
        } catch (NoSuchFileException e) {
            throw failure("does not exist; name the file that `revtree keygen` wrote");
        } catch (IOException e) {
            throw failure("cannot be read: " + reason(e));
        }
    }

    /** Writes a new file, which is closed to others from its first byte. */
    void create(String content) {
        try {
            FileChannel file = createForOwner(path);
            try (file) {
                write(file, content);
            } catch (IOException e) {
                Files.deleteIfExists(path);
                throw e;
            }
            syncFolderOf(path);
        } catch (FileAlreadyExistsException e) {
            throw failure("exists, and a key is never overwritten; choose another name, or add a key with"
                    + " `revtree rekey`");
        } catch (NoSuchFileException e) {
            throw failure("cannot be written: its folder does not exist");
        } catch (IOException e) {
            throw failure("cannot be written: " + reason(e));
        }
    }

    /**
     * Replaces the content in one step. The next content is written to a lock file, as Git does it. Only one caller can
     * create that file, and reads the present content afterwards, so no change is lost.
     */
    void replace(UnaryOperator<String> change) {
        if (!Files.isRegularFile(path)) {
            throw failure("cannot take a new key: it is not a regular file; name a file that can be replaced");
        }
        try {
            Path target = path.toRealPath();
            Path lock = target.resolveSibling(target.getFileName() + ".lock");
            FileChannel next = createForOwner(lock);
            try {
                try (next) {
                    String content = change.apply(read());
                    copyOwnership(target, lock);
                    write(next, content);
                }
                Files.move(lock, target, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException | RuntimeException e) {
                Files.deleteIfExists(lock);
                throw e;
            }
            syncFolderOf(target);
        } catch (FileAlreadyExistsException e) {
            throw failure("is locked by another program that is adding a key; try again, or delete " + e.getFile()
                    + " if that program has crashed");
        } catch (IOException e) {
            throw failure("cannot take a new key, for which its folder must be writable: " + reason(e));
        }
    }

    SecretException wrongContent(String problem) {
        return failure("is unusable: " + problem + "; name the file that `revtree keygen` wrote");
    }

    private SecretException failure(String problem) {
        return new SecretException(null, "the key file " + path + " " + problem);
    }

    /**
     * Refuses a file that others can read or write. A file of root with the mode 440 is accepted, because Kubernetes and
     * systemd hand secrets to a service in that way.
     */
    void requireClosedToOthers() {
        if (!hasPermissions(path) || !Files.isRegularFile(path)) {
            return;
        }
        PosixFileAttributes file;
        try {
            file = Files.readAttributes(path, PosixFileAttributes.class);
        } catch (IOException e) {
            throw failure("cannot be read: " + reason(e));
        }
        Set<PosixFilePermission> mode = file.permissions();
        boolean isHandedOver = !mode.contains(OWNER_WRITE)
                && Set.of("root", "0").contains(file.owner().getName());
        boolean isReadable = mode.contains(OTHERS_READ) || (mode.contains(GROUP_READ) && !isHandedOver);
        if (isReadable || mode.contains(GROUP_WRITE) || mode.contains(OTHERS_WRITE)) {
            throw failure("can be " + (isReadable ? "read" : "written") + " by others ("
                    + PosixFilePermissions.toString(mode) + "); run `chmod 600 " + path + "`");
        }
    }

    /** Decodes UTF-8, or UTF-16 with a byte order mark, as the shells of Windows write it. */
    private static String decode(byte[] bytes) {
        boolean isUtf16 = bytes.length > 0 && (bytes[0] == (byte) 0xFE || bytes[0] == (byte) 0xFF);
        String text = new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static FileChannel createForOwner(Path file) throws IOException {
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        return hasPermissions(file)
                ? FileChannel.open(file, options, PosixFilePermissions.asFileAttribute(Set.of(OWNER_READ, OWNER_WRITE)))
                : FileChannel.open(file, options);
    }

    /** Keeps the file readable for its service when root adds a key. The owner of the folder can swap in a link. */
    private static void copyOwnership(Path from, Path to) throws IOException {
        if (hasPermissions(from)) {
            PosixFileAttributes original = Files.readAttributes(from, PosixFileAttributes.class);
            PosixFileAttributeView copy =
                    Files.getFileAttributeView(to, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            if (original.permissions().contains(GROUP_READ)) {
                copy.setGroup(original.group());
            }
            copy.setOwner(original.owner());
            copy.setPermissions(original.permissions());
        }
    }

    private static void write(FileChannel file, String content) throws IOException {
        ByteBuffer bytes = StandardCharsets.UTF_8.encode(content);
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
        file.force(true);
    }

    /** Makes the name of a file durable. Windows cannot open a folder for that. */
    private static void syncFolderOf(Path file) throws IOException {
        if (hasPermissions(file)) {
            try (FileChannel folder = FileChannel.open(file.toAbsolutePath().resolveSibling("."))) {
                folder.force(true);
            }
        }
    }

    private static boolean hasPermissions(Path file) {
        return file.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied to the user " + System.getProperty("user.name");
        }
        return String.valueOf(
                e instanceof FileSystemException f && f.getReason() != null ? f.getReason() : e.getMessage());
    }
}
