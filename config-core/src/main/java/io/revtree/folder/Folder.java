package io.revtree.folder;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.internal.fault.InvalidNameException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The content of a folder of files that mirrors a part of the tree. Immutable.
 *
 * @param name the name by which the tree remembers what the folder last applied
 * @param patterns the patterns of the nodes that have files, as {@link io.revtree.internal.bridge.FilePatterns} reads them
 * @param exported the commit from which the folder was last exported; null if it was written by hand
 * @param files the message of each file by the path of its node: the node, with all below it that has no file of its own
 * @param exportedPatterns the patterns of that export. Nodes of a pattern that was added by hand never had files
 */
public record Folder(
        String name,
        List<String> patterns,
        @Nullable CommitId exported,
        Map<String, Message> files,
        List<String> exportedPatterns) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    /**
     * Checks the name, and copies the collections.
     *
     * @throws io.revtree.ConfigException if no folder can have the name
     */
    public Folder {
        checkName(name);
        patterns = List.copyOf(patterns);
        files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
        exportedPatterns = List.copyOf(exportedPatterns);
    }

    /**
     * Creates a folder whose patterns are those of its export.
     *
     * @param name the name by which the tree remembers what the folder last applied
     * @param patterns the patterns of the nodes that have files
     * @param exported the commit from which the folder was last exported; null if it was written by hand
     * @param files the message of each file by the path of its node
     */
    public Folder(String name, List<String> patterns, @Nullable CommitId exported, Map<String, Message> files) {
        this(name, patterns, exported, files, patterns);
    }

    /**
     * Checks the name of a folder.
     *
     * @param name the name
     * @throws io.revtree.ConfigException if no folder can have it
     */
    public static void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new InvalidNameException("the name of a folder has 1 to 64 letters, digits, dots, hyphens and"
                    + " underscores of ASCII, and begins with a letter or a digit");
        }
    }

    /** Returns the name and the number of files. Values are left out, since they may have plain secrets. */
    @Override
    public String toString() {
        return "folder " + name + " with " + files.size() + " files";
    }
}
