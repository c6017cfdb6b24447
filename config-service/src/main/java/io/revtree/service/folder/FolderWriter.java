package io.revtree.service.folder;

import io.revtree.service.text.InputException;
import io.revtree.service.yaml.Encoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The changes that an export makes on the disk. No change follows a link. Not thread-safe. */
final class FolderWriter {

    private final Path top;
    private final FolderTexts folder;

    private final Map<String, Path> entries;
    private final Set<String> directories = new HashSet<>();
    private final String temporary = ".revtree-" + ProcessHandle.current().pid() + ".tmp";

    FolderWriter(Path top, FolderTexts folder) {
        this.top = top;
        this.folder = folder;
        this.entries = new HashMap<>(folder.entries());
    }

    /** Removes a file, and the directories that it leaves empty. */
    void remove(String name) {
        for (String gone = name; !gone.isEmpty(); gone = FileNames.parent(gone)) {
            try {
                Files.deleteIfExists(Objects.requireNonNull(entries.get(gone)));
                entries.remove(gone);
            } catch (DirectoryNotEmptyException e) {
                return;
            } catch (IOException e) {
                throw failed(gone, "removed", e);
            }
        }
    }

    /** Returns the names of the files and directories that the folder had, without the removed ones. */
    Set<String> entries() {
        return entries.keySet();
    }

    /** Writes a file, so that a reader finds either its old text or its new one. */
    void write(String name, String text) {
        try {
            Path directory = directory(FileNames.parent(name));
            Path written = directory.resolve(temporary);
            try {
                Encoding encoding = encoding(name);
                String mark = encoding.markLength() > 0 ? "\ufeff" : "";
                Files.writeString(written, mark + text, encoding.charset(), StandardOpenOption.CREATE_NEW);
                Files.move(written, entry(directory, name), StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                Files.deleteIfExists(written);
                throw e;
            }
        } catch (IOException e) {
            throw failed(name, "written", e);
        }
    }

    /** Returns the encoding that a file has; UTF-8 for a new one. */
    private Encoding encoding(String name) throws IOException {
        Path file = entries.get(name);
        if (file == null || !folder.texts().containsKey(name)) {
            return new Encoding(StandardCharsets.UTF_8, 0);
        }
        try (InputStream content = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return Encoding.of(content.readNBytes(3));
        }
    }

    private Path directory(String name) throws IOException {
        if (name.isEmpty()) {
            return directories.add(name) && !Files.isDirectory(top) ? Files.createDirectories(top) : top;
        }
        Path directory = entry(directory(FileNames.parent(name)), name);
        if (directories.add(name) && !Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(directory);
        }
        return directory;
    }

    private Path entry(Path directory, String name) {
        Path known = entries.get(name);
        return known != null ? known : directory.resolve(name.substring(name.lastIndexOf('/') + 1));
    }

    private InputException failed(String name, String done, IOException e) {
        String reason = e instanceof AccessDeniedException
                ? "permission denied"
                : e instanceof FileAlreadyExistsException ? e.getMessage() + " is in the way" : e.getMessage();
        return new InputException(
                folder.shown(name) + " cannot be " + done + ": " + reason + "; fix that, and export again", e);
    }
}
