package io.revtree.service.folder;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.OlderMessages;
import io.revtree.service.TreeState;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads files from before a migration, by the schema of a state that they stem from. Thread-safe. */
final class OlderFiles {

    /** A state from before a migration, with the contents that it gives the files. */
    private record Version(Layout layout, NodeParser parser, OlderMessages messages, Map<ConfigPath, Message> nodes) {}

    private final FolderTexts folder;
    private final Manifest manifest;
    private final Schema schema;
    private final Supplier<List<String>> origins;
    private final Function<String, TreeState> states;
    private final InputListener listener;
    private final SortedSet<String> edited = new TreeSet<>();
    private @Nullable List<Version> versions;
    private boolean hasRead;

    /**
     * @param schema the newest schema
     * @param origins returns the commits that the files may stem from; only asked if a file does not fit that schema
     */
    OlderFiles(
            FolderTexts folder,
            Manifest manifest,
            Schema schema,
            Supplier<List<String>> origins,
            Function<String, TreeState> states,
            InputListener listener) {
        this.folder = folder;
        this.manifest = manifest;
        this.schema = schema;
        this.origins = origins;
        this.states = states;
        this.listener = listener;
    }

    /** Returns the node of a file with the newest type; null if no older schema reads it either. */
    synchronized @Nullable Message read(NodeFile file) {
        Descriptor type = file.level().declared.type();
        for (Version version : versions()) {
            Message node = version.layout.covers(file.name())
                    ? version.parser.parse(version.layout.file(file.name()), new InputFaults())
                    : null;
            if (node != null) {
                hasRead = true;
                if (version.messages.losesEdit(file.path(), node, version.nodes.get(file.path()))) {
                    edited.add(folder.shown(file.name()));
                }
                return version.messages.converted(file.path(), node, type);
            }
        }
        return null;
    }

    /** Returns whether even a file that fits the newest schema has older values. */
    boolean areAllOlder() {
        return manifest.isOutdatedFor(schema);
    }

    /** Returns whether any file has needed an older schema. */
    synchronized boolean hasRead() {
        return hasRead;
    }

    /** Returns the files that were read with another value in a removed field than the tree had. */
    synchronized List<String> edited() {
        return List.copyOf(edited);
    }

    private List<Version> versions() {
        if (versions == null) {
            List<Version> found = new ArrayList<>();
            origins.get().forEach(commit -> add(commit, found));
            versions = found;
        }
        return versions;
    }

    private void add(String commit, List<Version> found) {
        try {
            TreeState state = states.apply(commit);
            OlderMessages messages = OlderMessages.between(state.schema(), schema);
            if (messages != null) {
                Layout layout = new Layout(state.schema(), manifest.patterns(), manifest.longKeys());
                found.add(new Version(
                        layout, new NodeParser(layout, folder), messages, TreeFiles.read(state, layout, listener)));
            }
        } catch (ConfigException e) {
            // The commit was pruned, or the patterns are newer. The errors by the newest schema are reported.
        }
    }
}
