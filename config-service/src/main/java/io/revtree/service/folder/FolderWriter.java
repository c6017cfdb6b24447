package io.revtree.service.folder;

import io.revtree.ConfigPath;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.text.Format;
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
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The changes that an export makes on the disk, and the names of its new files. No change follows a link. Not thread-safe. */
final class FolderWriter {

    private final Path top;
    private final FolderTexts folder;
    private final TopNames topNames;
    private final Map<String, Path> entries;
    private final Set<String> directories = new HashSet<>();
    private final String temporary = ".revtree-" + ProcessHandle.current().pid() + ".tmp";

    /** The names in the folder, without endings, as a disk that ignores case compares them. */
    private final Map<String, String> taken = new HashMap<>();

    /** The name that the file and the directory of a place have, without an ending. */
    private final Map<ConfigPath, String> stems = new HashMap<>();

    FolderWriter(Path top, FolderTexts folder, TopNames topNames) {
        this.topNames = topNames;
        this.top = top;
        this.folder = folder;
        this.entries = new HashMap<>(folder.entries());
    }

    /** Removes a file, and the directories that it leaves empty. */
    void remove(String name) {
        for (String gone = name; !gone.isEmpty(); gone = parent(gone)) {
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

    /** Notes the files that stay, and all else in the folder, so that new files get other names and the same directories. */
    void keep(Collection<NodeFile> files) {
        for (String name : entries.keySet()) {
            String stem = Objects.requireNonNullElse(FileNames.withoutEnding(name), name);
            taken.put(FileNames.folded(stem), stem);
        }
        taken.put(FileNames.ROOT, "");
        taken.put(Objects.requireNonNull(FileNames.withoutEnding(Manifest.FILE)), "");
        for (NodeFile file : files) {
            String stem = Objects.requireNonNull(FileNames.withoutEnding(file.name()));
            for (ConfigPath path = file.path(); !path.isRoot(); path = path.above()) {
                stems.putIfAbsent(path, stem);
                stem = parent(stem);
            }
        }
    }

    /** Returns the name for the new file of a node. */
    String newName(ConfigPath path, Format format) {
        return (path.isRoot() ? FileNames.ROOT : stem(path)) + "." + format;
    }

    private String stem(ConfigPath path) {
        String stem = stems.get(path);
        if (stem != null) {
            return stem;
        }
        String directory = path.above().isRoot() ? "" : stem(path.above()) + "/";
        String segment = path.segments().get(path.segments().size() - 1);
        for (String name : FileNames.of(path.above().isRoot() ? topNames.name(segment) : segment)) {
            stem = directory + name;
            String other = taken.putIfAbsent(FileNames.folded(stem), stem);
            if (other == null || other.equals(stem)) {
                break;
            }
        }
        stems.put(path, Objects.requireNonNull(stem));
        return stem;
    }

    /** Writes a file, so that a reader finds either its old text or its new one. */
    void write(String name, String text) {
        try {
            Path directory = directory(parent(name));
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
        Path directory = entry(directory(parent(name)), name);
        if (directories.add(name) && !Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(directory);
        }
        return directory;
    }

    private Path entry(Path directory, String name) {
        Path known = entries.get(name);
        return known != null ? known : directory.resolve(name.substring(name.lastIndexOf('/') + 1));
    }

    private static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    private InputException failed(String name, String done, IOException e) {
        String reason = e instanceof AccessDeniedException
                ? "permission denied"
                : e instanceof FileAlreadyExistsException ? e.getMessage() + " is in the way" : e.getMessage();
        return new InputException(
                folder.shown(name) + " cannot be " + done + ": " + reason + "; fix that, and export again", e);
    }
}
