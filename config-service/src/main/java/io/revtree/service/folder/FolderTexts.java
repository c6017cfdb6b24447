package io.revtree.service.folder;

import io.revtree.ConfigPath;
import io.revtree.InvalidPathException;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
import io.revtree.service.text.Text;
import io.revtree.service.text.TextInput;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The texts of the YAML and JSON files in a folder, with the errors that were met on the disk. No schema is needed to read them. */
public final class FolderTexts {

    /** Documentation, and the files that editors, merge tools and desktops leave. */
    private static final Pattern IGNORED =
            Pattern.compile("(?is).*[~#]|.*\\.(?:md|rst|adoc|bak|orig|rej|tmp|sw.)|.*(?<!\\.yaml|\\.yml|\\.json)\\.txt"
                    + "|readme|license|(?:code)?owners|thumbs\\.db|desktop\\.ini");

    private final String folder;
    private final SortedMap<String, String> texts = new TreeMap<>();
    private final InputFaults faults = new InputFaults();

    /** The files with other endings than those of nodes. */
    private final List<String> otherFiles = new ArrayList<>();

    /** All entries on the disk. A name that the JVM's locale cannot spell only leads to its file through this map. */
    private final Map<String, Path> entries = new HashMap<>();

    private FolderTexts(String folder) {
        this.folder = folder;
    }

    /** Returns texts that were read before, by their {@link #texts() names}, for a folder that errors call by a name. */
    public static FolderTexts of(String folder, Map<String, String> texts) {
        FolderTexts given = new FolderTexts(folder);
        given.texts.putAll(texts);
        return given;
    }

    /** Reads a folder, which must have a manifest. Progress goes to the listener. */
    public static FolderTexts read(Path folder, InputListener listener) {
        if (!Files.exists(folder.resolve(Manifest.FILE), LinkOption.NOFOLLOW_LINKS)) {
            refusePart(folder);
            throw new InputException(
                    (Files.isDirectory(folder) ? folder + " has no " + Manifest.FILE : folder + " is not a folder")
                            + "; revtree export --dir " + (Files.isRegularFile(folder) ? "DIR" : folder)
                            + " --split PATTERN writes one");
        }
        return readAny(folder, listener);
    }

    /** Refuses a file or a directory within a folder, and names that folder. */
    public static void refusePart(Path part) {
        for (Path above = part.toAbsolutePath().normalize().getParent(); above != null; above = above.getParent()) {
            if (Files.exists(above.resolve(Manifest.FILE))) {
                String whole = (part.isAbsolute()
                                ? above
                                : Path.of("").toAbsolutePath().relativize(above))
                        .toString();
                throw new InputException(part + " is only a part of a folder; name " + (whole.isEmpty() ? "." : whole)
                        + ", which has " + Manifest.FILE);
            }
        }
    }

    /** Reads a directory, which need not be a folder of Revtree yet, or exist. */
    static FolderTexts readAny(Path folder, InputListener listener) {
        FolderTexts read = new FolderTexts(folder.toString());
        if (Files.exists(folder)) {
            read.readDirectory(folder, "", listener.counter("read"));
        }
        return read;
    }

    private void readDirectory(Path directory, String prefix, Runnable counter) {
        List<Path> listed = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            stream.forEach(listed::add);
        } catch (IOException | DirectoryIteratorException e) {
            faults.add(shown(prefix), "the directory cannot be read: " + e.getMessage());
        }
        for (Path entry : listed) {
            String own = nameOf(entry);
            String name = prefix + own;
            entries.put(name, entry);
            if (own.startsWith(".")) {
                continue;
            }
            try {
                BasicFileAttributes kind =
                        Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                boolean isNode = FileNames.withoutEnding(own) != null;
                if (kind.isDirectory() && !kind.isOther()) {
                    readDirectory(entry, name + "/", counter);
                } else if (isNode && kind.isRegularFile()) {
                    readFile(entry, name);
                    counter.run();
                } else if (isNode || Files.isDirectory(entry) || (kind.isSymbolicLink() && !Files.exists(entry))) {
                    // A link in a pull request could lead a pipeline to any file of its machine.
                    faults.add(
                            shown(name),
                            "links and special files are not followed; replace this one with a regular file");
                } else {
                    otherFiles.add(name);
                }
            } catch (IOException e) {
                faults.add(shown(name), "it cannot be read: " + Text.reason(e));
            }
        }
    }

    /** Returns the files with other endings than those of nodes: either documentation and litter, or the rest. */
    List<String> otherFiles(boolean isIgnored) {
        return otherFiles.stream()
                .filter(name -> IGNORED.matcher(name.substring(name.lastIndexOf('/') + 1))
                                .matches()
                        == isIgnored)
                .toList();
    }

    private void readFile(Path file, String name) throws IOException {
        try {
            texts.put(name, TextInput.read(file));
        } catch (InvalidJsonException e) {
            faults.add(shown(name), e);
        }
    }

    /** Returns the name of an entry. Its URI has the bytes of the disk, which are UTF-8 even if the JVM's locale is not. */
    private static String nameOf(Path entry) {
        String name = entry.getFileName().toString();
        if (name.indexOf('\ufffd') < 0) {
            return name;
        }
        String uri = entry.toUri().getRawPath().replaceFirst("/$", "");
        try {
            return ConfigPath.decode(uri.substring(uri.lastIndexOf('/') + 1), name);
        } catch (InvalidPathException e) {
            return name.replace('\ufffd', '%'); // not UTF-8, and refused like a bad escape
        }
    }

    /** Returns the name by which errors call the folder. */
    public String folder() {
        return folder;
    }

    /** Returns the texts, that of the manifest too, by the paths of their files in the folder, with slashes. */
    public SortedMap<String, String> texts() {
        return Collections.unmodifiableSortedMap(texts);
    }

    Map<String, Path> entries() {
        return entries;
    }

    /** Returns the errors that were met on the disk, in a list to which more can be added. */
    InputFaults faults() {
        InputFaults copy = new InputFaults();
        copy.addAll(faults);
        return copy;
    }

    /** Returns the path of a file as the user would type it. */
    String shown(String name) {
        return folder.isEmpty() || folder.equals(".") ? name : folder + "/" + name;
    }
}
