package io.revtree.service.folder;

import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.text.Format;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** The names for the new files of one folder. Of siblings whose keys differ only in case, the first one gets the plain name. Not thread-safe. */
final class FolderNames {

    private final TopNames topNames;

    /** The names in the folder, without endings, as a disk that ignores case compares them. */
    private final Map<String, String> taken = new HashMap<>();

    /** The name that the file and the directory of a place have, without an ending. */
    private final Map<ConfigPath, String> stems = new HashMap<>();

    /** Creates the names for an empty folder. */
    FolderNames(TopNames topNames) {
        this(topNames, List.of(), List.of());
    }

    /**
     * Creates the names for a folder with content. New files get other names than its entries, and the directories of its files.
     *
     * @param files the files of nodes that stay
     */
    FolderNames(TopNames topNames, Collection<String> entries, Collection<NodeFile> files) {
        this.topNames = topNames;
        for (String name : entries) {
            String stem = Objects.requireNonNullElse(FileNames.withoutEnding(name), name);
            taken.put(FileNames.folded(stem), stem);
        }
        taken.put(FileNames.ROOT, "");
        taken.put(Objects.requireNonNull(FileNames.withoutEnding(Manifest.FILE)), "");
        for (NodeFile file : files) {
            String stem = Objects.requireNonNull(FileNames.withoutEnding(file.name()));
            for (ConfigPath path = file.path(); !path.isRoot(); path = path.above()) {
                stems.putIfAbsent(path, stem);
                stem = FileNames.parent(stem);
            }
        }
    }

    /** Returns the name for the new file of a node. */
    String newName(ConfigPath path, Message content, Format wanted) {
        return withEnding(path.isRoot() ? FileNames.ROOT : stem(path), content, wanted);
    }

    /** Returns a name with the ending of a format, or that of YAML if the file has several documents. */
    static String withEnding(String stem, Message content, Format wanted) {
        return stem + "." + (FileForm.documents(content).size() > 1 ? Format.YAML : wanted);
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

    /** Returns the keys that the names of some files abbreviate, sorted. */
    static List<String> longKeys(Map<ConfigPath, String> names) {
        Set<String> keys = new TreeSet<>();
        names.forEach((path, name) -> {
            String[] parts =
                    Objects.requireNonNull(FileNames.withoutEnding(name)).split("/", -1);
            for (int i = 0; i < parts.length; i++) {
                if (FileNames.isShortened(parts[i])) {
                    keys.add(path.segments().get(i));
                }
            }
        });
        return List.copyOf(keys);
    }
}
