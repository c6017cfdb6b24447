package io.revtree.service.folder;

import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The mapping from the files of a folder to their nodes. Immutable. */
final class Layout {

    /**
     * The file of a node.
     *
     * @param name the file's path in the folder, with slashes
     */
    record NodeFile(String name, ConfigPath path, Level level) {}

    static final String WRONG_ENDING = "the file of a node ends in .yaml, .yml or .json; rename it, or move it";

    private static final Pattern NUMBER_PADDING = Pattern.compile("(?<=^|,)\\+?(-?)0*(?=\\d+(?:,|$))");

    final Schema schema;
    final FilePatterns patterns;
    final Level root;
    final TopNames top;
    private final Map<String, String> longKeys = new HashMap<>();

    /** @throws ConfigException for a pattern whose nodes cannot have files */
    Layout(Schema schema, List<String> patterns, Collection<String> longKeys) {
        this.schema = schema;
        this.top = TopNames.of(schema, patterns);
        this.patterns = FilePatterns.of(schema, TopNames.canonical(schema, patterns));
        this.root = Level.root(schema, this.patterns);
        longKeys.forEach(key -> this.longKeys.put(FileNames.shortened(key), key));
    }

    /** Returns this layout with the long keys of some paths too. An export that was interrupted has not put them into the manifest. */
    Layout knowing(Collection<ConfigPath> paths) {
        Set<String> keys = new HashSet<>(longKeys.values());
        paths.forEach(path ->
                path.segments().stream().filter(FileNames::canBeShortened).forEach(keys::add));
        return new Layout(schema, spelledPatterns(), keys);
    }

    /** Returns the patterns as the manifest has them. */
    List<String> spelledPatterns() {
        return top.spelled(patterns.patterns());
    }

    /** Returns the files by the paths of their nodes. A file without a node, or with that of another file, is an error. */
    Map<String, NodeFile> filesOf(Collection<String> names, FolderTexts folder, InputFaults faults) {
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
            } catch (InputException e) {
                faults.add(folder.shown(name), String.valueOf(e.getMessage()));
            }
        }
        // A mistyped ending would look like a node whose file is gone.
        folder.otherFiles(false).stream()
                .filter(this::standsAmongNodes)
                .forEach(name -> faults.add(folder.shown(name), WRONG_ENDING));
        return files;
    }

    /** Returns whether a file stands in a subdirectory for the files of nodes, or at the top with the name of a node. */
    private boolean standsAmongNodes(String name) {
        int slash = name.lastIndexOf('/');
        if (slash < 0) {
            return covers(name.split("[.,]", 2)[0] + ".yaml");
        }
        try {
            Level level = levelOf(name.substring(0, slash), new ArrayList<>(), "");
            return level != null
                    && Stream.concat(Stream.ofNullable(level.others), level.named.values().stream())
                            .anyMatch(below -> below.isFile);
        } catch (InputException e) {
            return false;
        }
    }

    /** Returns whether a file is that of a node. */
    boolean covers(String name) {
        return nodeOf(name) != null;
    }

    /** Returns the path of the node of a file; null if it has none. */
    @Nullable
    String nodeOf(String name) {
        try {
            return name.equals(Manifest.FILE) ? null : file(name).path().toString();
        } catch (InputException e) {
            return null;
        }
    }

    /** Returns the level of a directory or of a file without its ending, and adds its segments; null if no pattern leads there. */
    private @Nullable Level levelOf(String stem, List<String> segments, String ending) {
        Level level = root;
        String[] parts = stem.split("/", -1);
        for (int i = 0; i < parts.length; i++) {
            String name = segment(level, parts[i], i == parts.length - 1 ? ending : "");
            String segment = i == 0 ? top.fieldFor(name) : name;
            segments.add(segment);
            level = level.below(segment);
            if (level == null) {
                break;
            }
        }
        return level;
    }

    /** Returns the level of a node that has a file. */
    Level levelOf(ConfigPath path) {
        Level level = root;
        for (String segment : path.segments()) {
            level = Objects.requireNonNull(level.below(segment));
        }
        return level;
    }

    /** Returns the node whose file holds a place, which may be that place itself; null if no pattern covers it. */
    @Nullable
    ConfigPath fileAbove(ConfigPath place) {
        Level level = root;
        ConfigPath path = ConfigPath.ROOT;
        ConfigPath file = root.isFile ? path : null;
        for (String segment : place.segments()) {
            level = level.below(segment);
            if (level == null) {
                break;
            }
            path = path.with(segment);
            file = level.isFile ? path : file;
        }
        return file;
    }

    /** Returns the node of a file, or throws an {@link InputException} that says why it has none. */
    NodeFile file(String name) {
        String stem = Objects.requireNonNullElse(FileNames.withoutEnding(name), "");
        List<String> segments = new ArrayList<>();
        Level level = stem.equals(FileNames.ROOT) ? root : levelOf(stem, segments, name.substring(stem.length()));
        if (level == null || !level.isFile) {
            throw new InputException("the file matches no pattern of " + Manifest.FILE + " ("
                    + String.join(", ", spelledPatterns()) + "); move it, or add a pattern");
        }
        return new NodeFile(name, ConfigPath.parse("/" + String.join("/", segments)), level);
    }

    private String segment(Level above, String name, String ending) {
        boolean isShortened = FileNames.isShortened(name);
        String segment = isShortened ? longKeys.get(name) : FileNames.segmentOf(name);
        if (segment == null) {
            throw new InputException(
                    isShortened
                            ? "the name abbreviates a long key that is missing from long_keys in " + Manifest.FILE
                                    + "; restore it there"
                            : "a % in a name begins the escape of a byte of UTF-8, such as %2F; a plain % is %25");
        }
        if (!above.isContainer) {
            return segment;
        }
        PathDeclaration container = above.declared;
        String key = container.canonicalKey(segment);
        if (key == null) {
            String meant =
                    container.canonicalKey(NUMBER_PADDING.matcher(segment).replaceAll("$1"));
            String remedy = meant == null
                    ? "a key is " + container.expectedKey()
                    : "rename it to " + FileNames.of(meant).get(0) + ending;
            throw new InputException("the name '" + name + "' is not a key of " + container.name() + "; " + remedy);
        }
        return key;
    }
}
