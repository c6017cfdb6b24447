package io.revtree.cli.agent;

import com.google.gson.JsonObject;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.service.agent.FileHints;
import io.revtree.service.text.Format;
import io.revtree.service.text.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The file of {@code --out}. While a program tries a new one, the old one lies beside it, where it survives a kill. Not thread-safe. */
final class WantedFile implements AutoCloseable {
    /** The limit of Linux. */
    private static final int LINKS_MAX = 40;

    private static final Set<PosixFilePermission> READERS =
            Set.of(PosixFilePermission.GROUP_READ, PosixFilePermission.OTHERS_READ);

    private final Path named;
    private final Format format;
    private final Consumer<String> log;
    private final boolean isForeign;

    /** The last known owners, and the last given mode. A note beside the file keeps them, in case the file or the option goes missing. */
    private FileAccess access;

    /** The place to which the links of the name have led at the last call. A rename would replace a link. */
    private Path file;

    private FileChannel lock;

    /** @param mode null for the last given one */
    WantedFile(Path path, @Nullable Set<PosixFilePermission> mode, Consumer<String> log) throws IOException {
        this.log = log;
        this.named = path.toAbsolutePath();
        this.format = Format.ofFile(path.toString());
        this.file = resolve();
        FileAccess noted = FileAccess.read(note());
        this.access = mode == null ? noted : noted.withMode(mode);
        this.isForeign = !isLost() && !Files.exists(DurableFiles.beside(file, "lock"));
        this.lock = DurableFiles.lock(file);
    }

    /** Follows links as open(2) does, also to a file that does not exist yet. */
    private Path resolve() throws IOException {
        try {
            if (!Files.readAttributes(named, BasicFileAttributes.class).isRegularFile()) {
                throw new CommandFault(named + " is not a regular file; give --out a file that the agent may replace");
            }
            return named.toRealPath();
        } catch (NoSuchFileException e) {
            Path place = named;
            for (int i = 0; i < LINKS_MAX && Files.isSymbolicLink(place); i++) {
                place = place.resolveSibling(Files.readSymbolicLink(place));
            }
            return place.resolveSibling("").toRealPath().resolve(place.getFileName());
        }
    }

    /** Moves to the place that the name has at present, as after a deployment has switched a link. */
    void followLinks() throws IOException {
        noteAccess();
        Path place = resolve();
        if (!place.equals(file)) {
            FileChannel next = DurableFiles.lock(place);
            lock.close();
            lock = next;
            file = place;
        }
    }

    /** Throws if a link was switched during a call, and leads to another content. */
    void checkLinks() throws IOException {
        if (!resolve().equals(file) && !digest(named).equals(digest(file))) {
            throw new CommandFault("a link in " + named + " was switched during the call");
        }
    }

    /** Gives an existing file its mode, since a new option causes no call. Only a call, which can be undone, locks readers out. */
    void applyMode() throws IOException {
        String warning = lockOutWarning();
        if (warning != null) {
            log.accept(warning);
        } else if (Files.exists(file) && !access.mode().equals(DurableFiles.PRIVATE)) {
            DurableFiles.setMode(file, access.mode());
        }
        if (!Files.exists(file) && access.group().isEmpty() && !access.mode().containsAll(READERS)) {
            log.accept(named + " is new, and will belong to " + ownAccess().owners()
                    + "; if another user reads it, create it empty, and run chgrp"
                    + (access.mode().contains(PosixFilePermission.GROUP_READ) ? "" : "; give --mode 640 too"));
        }
    }

    /** Remembers the present owners. A private file of the agent's own needs no note. */
    void noteAccess() {
        try {
            FileAccess before = access;
            access = access.withOwnersOf(file);
            if (!before.owner().isEmpty() && !before.equals(access)) {
                log.accept(named + " belongs to " + access.owners() + " instead of " + before.owners()
                        + ", and the agent keeps that owner; if its program cannot read it, run chown");
            }
            if (access.equals(ownAccess())) {
                DurableFiles.delete(note());
            } else if (!access.equals(FileAccess.read(note()))) {
                DurableFiles.write(note(), access.text());
            }
        } catch (IOException e) {
            // The next call reports a folder that is full or gone.
        }
    }

    private Path note() {
        return DurableFiles.beside(file, "access");
    }

    /** Returns a warning if some users may read the file only until the next call; otherwise null. */
    private @Nullable String lockOutWarning() throws IOException {
        Set<PosixFilePermission> present = DurableFiles.mode(file);
        if (READERS.stream().filter(present::contains).allMatch(access.mode()::contains)) {
            return null;
        }
        return access.mode().contains(PosixFilePermission.GROUP_READ)
                ? "after the next call, only its owner and group, "
                        + access.withOwnersOf(file).owners() + ", can read " + named
                        + "; if another user needs it, run chgrp"
                : "after the next call, only its owner can read " + named
                        + "; if another user needs it, give --mode, such as --mode 640";
    }

    /** Returns whether the file was there before any agent, as that of a package or an image is. */
    boolean isForeign() {
        return isForeign;
    }

    /** Returns whether the file is missing or empty. */
    boolean isLost() {
        return named.toFile().length() == 0;
    }

    /** Returns the digest of the content that a reader finds under the name, and then its owners unless they are the agent's own. */
    String digest() {
        try {
            String owners = FileAccess.PRIVATE.withOwnersOf(named).owners();
            boolean hasLostReaders = READERS.stream()
                    .filter(access.mode()::contains)
                    .anyMatch(Predicate.not(DurableFiles.mode(named)::contains));
            return (hasLostReaders ? "locked " : "")
                    + digest(named)
                    + (owners.equals(ownAccess().owners()) ? "" : " " + owners);
        } catch (IOException e) {
            return "unreadable";
        }
    }

    private FileAccess ownAccess() throws IOException {
        return FileAccess.PRIVATE.withOwnersOf(DurableFiles.beside(file, "lock"));
    }

    /** Returns the place for a {@link LastCall}. */
    Path memory() {
        return DurableFiles.beside(file, "last");
    }

    boolean hasTextOf(JsonObject call) throws IOException {
        return Arrays.equals(Files.readAllBytes(file), (text(call) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static String digest(Path path) {
        if (!Files.isRegularFile(path)) {
            return "missing";
        }
        try (var content = new DigestInputStream(Files.newInputStream(path), MessageDigest.getInstance("SHA-256"))) {
            content.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(content.getMessageDigest().digest());
        } catch (IOException e) {
            return "unreadable";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Keeps a copy of a file that somebody has edited, and returns its place. */
    Path keepEdited() throws IOException {
        followLinks();
        Path copy = DurableFiles.beside(file, "edited");
        DurableFiles.copy(file, copy);
        return copy;
    }

    /** Keeps the old file, and with it the call, which the program needs if a later process restores that file. */
    void backUp(JsonObject call) throws IOException {
        restore();
        if (Files.exists(file)) {
            DurableFiles.write(openCall(), call.toString());
            DurableFiles.copy(file, backup());
        } else {
            DurableFiles.write(absence(), "");
        }
    }

    private String text(JsonObject call) {
        if (format == Format.JSON) {
            return call.get("wanted").toString();
        }
        return call.has(FileHints.YAML) ? call.get(FileHints.YAML).getAsString() : Json.yaml(call.get("wanted"));
    }

    /** Writes the wanted node of a call. */
    void write(JsonObject call) throws IOException {
        try {
            DurableFiles.write(file, text(call) + "\n", access);
        } catch (FileSystemException e) {
            if (e.getOtherFile() == null) {
                throw e;
            }
            dropBackup(); // the rename has failed, so the old file is still in place
            throw notReplaceable(e);
        }
    }

    /** The JDK has no class for EBUSY, and its text depends on the locale. */
    private CommandFault notReplaceable(FileSystemException e) {
        return new CommandFault(
                file + " cannot be replaced (" + Objects.requireNonNullElse(e.getReason(), e.toString())
                        + "); if it is a mount, mount the folder instead of the file",
                e);
    }

    private Path backup() {
        return DurableFiles.beside(file, "old");
    }

    private Path openCall() {
        return DurableFiles.beside(file, "call");
    }

    /** Returns the call that has made the backup; null if there is none, or if release 0.4 has made it. */
    @Nullable
    JsonObject interruptedCall() throws IOException {
        return Files.exists(backup()) && Files.exists(openCall())
                ? DurableFiles.readJson(openCall(), "delete it")
                : null;
    }

    /** Stands for the backup if there was no file. A rejected file must not stay for the next start of its service. */
    private Path absence() {
        return DurableFiles.beside(file, "none");
    }

    void dropBackup() throws IOException {
        DurableFiles.delete(backup());
        DurableFiles.delete(absence());
        DurableFiles.delete(openCall());
    }

    /** Puts the backup in place, if there is one. */
    void restore() throws IOException {
        if (Files.exists(backup())) {
            try {
                DurableFiles.move(backup(), file);
            } catch (FileSystemException e) {
                throw notReplaceable(e);
            }
        } else if (Files.exists(absence())) {
            DurableFiles.delete(file);
        }
        dropBackup();
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
