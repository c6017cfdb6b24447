package io.revtree.cli.folder;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.FilePatterns;
import io.revtree.InvalidPathException;
import io.revtree.Schema;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.schema.Key;
import io.revtree.schema.KeyShape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The mapping from the files of a folder to their nodes. Immutable. */
final class Layout {

    /**
     * The file of a node.
     *
     * @param name the file's path in the folder, with slashes
     */
    record NodeFile(String name, ConfigPath path, Level level) {}

    final Schema schema;
    final FilePatterns patterns;
    final Level root;
    private final Map<String, String> longKeys = new HashMap<>();

    /** @throws ConfigException for a pattern whose nodes cannot have files */
    Layout(Schema schema, List<String> patterns, Collection<String> longKeys) {
        this.schema = schema;
        this.patterns = FilePatterns.of(schema, patterns);
        this.root = Level.root(schema, this.patterns);
        longKeys.forEach(key -> this.longKeys.put(FileNames.shortened(key), key));
    }

    /** Returns this layout with the long keys of some paths too. An export that was interrupted has not put them into the manifest. */
    Layout knowing(Collection<ConfigPath> paths) {
        Set<String> keys = new HashSet<>(longKeys.values());
        paths.forEach(path ->
                path.segments().stream().filter(FileNames::canBeShortened).forEach(keys::add));
        return new Layout(schema, patterns.patterns(), keys);
    }

    /** Returns the files by the paths of their nodes. A file without a node, or with that of another file, is an error. */
    Map<String, NodeFile> filesOf(Collection<String> names, FolderTexts folder, FolderFaults faults) {
        Map<String, NodeFile> files = new LinkedHashMap<>();
        for (String name : names) {
            if (name.equals(Manifest.FILE)) {
                continue;
            }
            try {
                NodeFile file = file(name);
                NodeFile other = files.putIfAbsent(file.path().toString(), file);
                if (other != null) {
                    faults.add(
                            folder.shown(name),
                            folder.shown(other.name()) + " is the file of " + file.path() + " too; remove one of them");
                }
            } catch (CommandFault e) {
                faults.add(folder.shown(name), String.valueOf(e.getMessage()));
            }
        }
        return files;
    }

    /** Returns whether a file is that of a node. */
    boolean covers(String name) {
        try {
            NodeFile unused = file(name);
            return !name.equals(Manifest.FILE);
        } catch (CommandFault e) {
            return false;
        }
    }

    /** Returns the node of a file, or throws a {@link CommandFault} that says why it has none. */
    private NodeFile file(String name) {
        String stem = Objects.requireNonNullElse(FileNames.withoutEnding(name), "");
        Level level = root;
        List<String> segments = new ArrayList<>();
        for (String part : stem.equals(FileNames.ROOT) ? new String[0] : stem.split("/", -1)) {
            String segment = segment(level, part);
            segments.add(segment);
            level = level.below(segment);
            if (level == null) {
                break;
            }
        }
        if (level == null || !level.isFile) {
            throw new CommandFault("the file matches no pattern of " + Manifest.FILE + " ("
                    + String.join(", ", patterns.patterns()) + "); move it, or add a pattern");
        }
        return new NodeFile(name, ConfigPath.parse("/" + String.join("/", segments)), level);
    }

    private String segment(Level above, String name) {
        boolean isShortened = FileNames.isShortened(name);
        String segment = isShortened ? longKeys.get(name) : FileNames.segmentOf(name);
        if (segment == null) {
            throw new CommandFault(
                    isShortened
                            ? "the name stands for a long key that long_keys in " + Manifest.FILE
                                    + " lacks; restore it there"
                            : "a % in a name begins the escape of a byte of UTF-8, such as %2F; a plain % is %25");
        }
        if (!above.isContainer) {
            return segment;
        }
        KeyShape shape = Objects.requireNonNull(above.field).key();
        Key key = parsed(shape, segment);
        if (key == null) {
            throw new CommandFault(
                    "the name '" + name + "' is not a key of " + above.field.name() + "; a key is " + shape.expected());
        }
        return shape.format(key);
    }

    private static @Nullable Key parsed(KeyShape shape, String segment) {
        try {
            return shape.parse(segment);
        } catch (InvalidPathException e) {
            return null; // a long key of the manifest can have a bad escape
        }
    }
}
