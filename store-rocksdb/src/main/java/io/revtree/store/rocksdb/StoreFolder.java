package io.revtree.store.rocksdb;

import io.revtree.store.StoreException;
import io.revtree.store.StoreUnavailableException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a store, with the files that Revtree adds to those of RocksDB.
 *
 * <ul>
 *   <li>{@code REVTREE} marks the folder as a store and names its format. It is written first. So a folder with other
 *       files but without this one belongs to another program, and is not touched. Being plain text, it can be read without
 *       opening a database of an unknown format.
 *   <li>{@code REVTREE.owner} has the id and the machine of the process that writes the store, for messages only. RocksDB's
 *       own lock decides whether there is such a process, so a file left by a killed process does no harm.
 *   <li>{@code REVTREE.lock} is the empty file that {@link InProcessLock} locks. It is never deleted.
 * </ul>
 *
 * @param path absolute
 */
record StoreFolder(Path path) {

    static final int FORMAT = 1;

    private static final String MARKER = "REVTREE";
    private static final String MARKER_UNFINISHED = "REVTREE.new";
    private static final String OWNER = "REVTREE.owner";
    private static final String LOCK = "REVTREE.lock";
    private static final String DATABASE = "CURRENT"; // RocksDB writes it when it creates a database
    private static final Pattern MARKER_TEXT = Pattern.compile("revtree rocksdb store, format (\\d{1,9})\\s*");
    private static final Pattern OWNER_TEXT = Pattern.compile("(\\d{1,18}) (\\S+)\\s*");
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");
    private static final int TEXT_BYTES_MAX = 1024;

    /**
     * Prepares a folder for a process that writes the store.
     *
     * @param create whether to create the store if the folder is absent or empty
     */
    static StoreFolder forWriting(Path path, boolean create) {
        StoreFolder folder = new StoreFolder(path);
        if (!create) {
            checkExists(path);
        }
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw notAFolder(path);
        }
        try {
            boolean created = Files.notExists(path);
            Files.createDirectories(path);
            if (!Files.isWritable(path)) {
                throw new StoreException(path
                        + " cannot be written by this user; give it the right, or open the store only for reading");
            }
            if (folder.hasOnlyForeignFiles()) {
                throw new StoreException(
                        path + " is not a Revtree store and is not empty; name an empty or a new folder");
            }
            if (Files.notExists(path.resolve(MARKER))) {
                folder.writeMarker();
            }
            if (created) {
                force(path.getParent());
            }
        } catch (IOException e) {
            throw new StoreException(
                    "the folder " + path + " cannot be created or read: " + e
                            + "; check the path, its permissions and the free space",
                    e);
        }
        folder.checkFormat();
        return folder;
    }

    /** Checks a folder for a process that only reads the store. */
    static StoreFolder forReading(Path path) {
        StoreFolder folder = new StoreFolder(path);
        checkExists(path);
        folder.checkFormat();
        if (Files.notExists(path.resolve(DATABASE))) {
            throw RocksDbFaults.unfinished(folder, null);
        }
        return folder;
    }

    private static void checkExists(Path path) {
        String remedy = "; check the path, or create the store first, as revtree init does";
        if (Files.notExists(path)) {
            throw new StoreException("there is no store at " + path + remedy);
        }
        if (!Files.isDirectory(path)) {
            throw notAFolder(path);
        }
        if (Files.notExists(path.resolve(MARKER))) {
            throw new StoreException(path + " is not a Revtree store" + remedy);
        }
    }

    private static StoreException notAFolder(Path path) {
        return new StoreException(path + " is a file, but a RocksDB store is a folder; name another path");
    }

    /** Returns whether the folder has files, but not the marker of a store. */
    private boolean hasOnlyForeignFiles() throws IOException {
        if (Files.exists(path.resolve(MARKER))) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                if (!file.endsWith(MARKER_UNFINISHED)) {
                    return true;
                }
            }
        }
        return false;
    }

    void writeMarker() throws IOException {
        Path unfinished = path.resolve(MARKER_UNFINISHED);
        Files.writeString(unfinished, "revtree rocksdb store, format " + FORMAT + "\n");
        force(unfinished);
        Files.move(unfinished, path.resolve(MARKER), StandardCopyOption.ATOMIC_MOVE);
        force(path);
    }

    /** Syncs a file or the entries of a folder. Errors for folders are ignored, since some systems cannot sync them. */
    static void force(@Nullable Path path) throws IOException {
        if (path == null) {
            return;
        }
        boolean folder = Files.isDirectory(path);
        try (FileChannel channel =
                FileChannel.open(path, folder ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
            channel.force(true);
        } catch (IOException e) {
            if (!folder) {
                throw e;
            }
        }
    }

    private void checkFormat() {
        String text = read(MARKER);
        Matcher matcher = MARKER_TEXT.matcher(text == null ? "" : text);
        if (!matcher.matches()) {
            throw new StoreException(path + " is not a usable Revtree store: its file " + MARKER
                    + " has unknown content; restore that file, or name another folder");
        }
        int format = Integer.parseInt(matcher.group(1));
        if (format > FORMAT) {
            throw new StoreException("the store at " + path + " has format " + format + ", this program knows up to "
                    + FORMAT + "; open it with a newer version of Revtree");
        }
    }

    Path lockFile() {
        return path.resolve(LOCK);
    }

    /** Records this process as the owner. Call it while RocksDB's lock is held. */
    void writeOwner() throws IOException {
        Files.writeString(path.resolve(OWNER), ProcessHandle.current().pid() + " " + machine() + "\n");
    }

    /** Removes the record of the owner. Call it while RocksDB's lock is still held. */
    void deleteOwner() {
        try {
            Files.deleteIfExists(path.resolve(OWNER));
        } catch (IOException e) {
            // The next owner overwrites the file, as after a kill.
        }
    }

    /**
     * Describes the owner of the store, for messages. Call it only if RocksDB's lock is held by another process.
     *
     * <p>On another machine or in another container, the id of the owner is not one of the processes here.
     */
    String owner() {
        Matcher owner = OWNER_TEXT.matcher(String.valueOf(read(OWNER)));
        if (!owner.matches()) {
            return "another process";
        }
        long pid = Long.parseLong(owner.group(1));
        String machine = owner.group(2);
        if (!machine.equals(machine())) {
            return "process " + pid + " on " + machine;
        }
        boolean running =
                pid != ProcessHandle.current().pid() && ProcessHandle.of(pid).isPresent();
        return running ? "process " + pid : "another process";
    }

    /** Returns the name of this machine or container, or "unknown". A lookup in the network could take seconds. */
    private static String machine() {
        String name = System.getenv("COMPUTERNAME");
        try {
            name = name == null ? Files.readString(HOST_NAME) : name;
        } catch (IOException e) {
            // Not on Linux.
        }
        return name == null || name.isBlank() ? "unknown" : name.strip();
    }

    /** Returns the text of a file, or null if the file is absent or cannot be read. */
    private @Nullable String read(String file) {
        try (var in = Files.newInputStream(path.resolve(file))) {
            return new String(in.readNBytes(TEXT_BYTES_MAX), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns the total size of RocksDB's write-ahead logs. */
    long logBytes() {
        return logs().stream().mapToLong(log -> log.toFile().length()).sum();
    }

    /** Syncs RocksDB's write-ahead logs. Call it while RocksDB's lock is held. */
    void syncLogs() {
        try {
            for (Path log : logs()) {
                force(log);
            }
        } catch (IOException e) {
            throw new StoreUnavailableException(
                    "the log in " + path + " cannot be synced: " + e + "; check its disk", e);
        }
    }

    /**
     * Returns whether a writer has ended without closing the store, which would have emptied its log. Call it only with the
     * {@link InProcessLock}, since closing RocksDB's lock file would release the lock of a writer in this process.
     */
    boolean hasAbandonedLog() {
        if (logBytes() == 0) {
            return false;
        }
        try (FileChannel lock =
                FileChannel.open(path.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            return lock.tryLock() != null;
        } catch (IOException e) {
            return false; // opening the database tells why
        }
    }

    /** Copies RocksDB's write-ahead logs to names that it does not delete. */
    void keepLogs() {
        try {
            for (Path log : logs()) {
                Files.copy(log, Path.of(log + ".damaged"), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new StoreUnavailableException(
                    "the database at " + path + " is damaged, and its log cannot be saved: " + e
                            + "; check its disk and its free space",
                    e);
        }
    }

    private List<Path> logs() {
        List<Path> logs = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path, "*.log")) {
            files.forEach(logs::add);
        } catch (IOException | DirectoryIteratorException e) {
            throw new StoreUnavailableException("the folder " + path + " cannot be read: " + e + "; check its disk", e);
        }
        return logs;
    }

    /** Returns the free space for this user, or {@code Long.MAX_VALUE} if the system does not tell. */
    long freeBytes() {
        try {
            return Files.getFileStore(path).getUsableSpace();
        } catch (IOException e) {
            return Long.MAX_VALUE;
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
