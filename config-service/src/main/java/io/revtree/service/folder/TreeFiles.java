package io.revtree.service.folder;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.TreeState;
import io.revtree.service.text.InputListener;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The reader of the contents that a state gives the files of a folder. It lists containers whole, so that a server gets a request for
 * each page, and none for each file.
 */
final class TreeFiles {

    private final TreeState state;
    private final Layout layout;
    private final Runnable counter;
    private final Map<ConfigPath, Message> files = new LinkedHashMap<>();

    private TreeFiles(TreeState state, Layout layout, InputListener listener) {
        this.state = state;
        this.layout = layout;
        this.counter = listener.counter("read from the tree");
    }

    /** Returns the message of each file by the path of its node. */
    static Map<ConfigPath, Message> read(TreeState state, Layout layout, InputListener listener) {
        TreeFiles reader = new TreeFiles(state, layout, listener);
        reader.fetch(layout.root, ConfigPath.ROOT);
        return reader.files;
    }

    /** Reads the files at and below a place that no file above it covers. */
    private void fetch(Level level, ConfigPath path) {
        if (level.others != null) {
            try (Stream<Message> children = state.list(path.toString(), -1)) {
                children.forEach(child -> addChild(level, path, child));
            }
        } else if (!level.isContainer && !state.exists(path.toString())) {
            return;
        } else if (level.isFile) {
            add(level, path, assembled(level, path));
        } else {
            level.named.forEach((segment, below) -> fetch(below, path.with(segment)));
        }
    }

    /** Returns a node with all below it. It is read in parts, since only each file must fit into one deep read. */
    private Message assembled(Level level, ConfigPath path) {
        if (level.named.isEmpty()) {
            return state.get(path.toString(), -1);
        }
        Message.Builder node = state.get(path.toString(), 0).toBuilder();
        for (PathDeclaration child : level.declared.children()) {
            FieldDescriptor field = child.fieldIn(node);
            String place = path.field(child.name()).toString();
            if (child.isContainer()) {
                try (Stream<Message> children = state.list(place, -1)) {
                    children.forEach(each -> node.addRepeatedField(field, each));
                }
            } else if (state.exists(place)) {
                node.setField(field, state.get(place, -1));
            }
        }
        return node.buildPartial();
    }

    /** Adds the files in a node that has all below it. */
    private void add(Level level, ConfigPath path, Message node) {
        if (level.isFile) {
            files.put(path, level.named.isEmpty() ? node : layout.patterns.content(path.toString(), node));
            counter.run();
        }
        level.named.forEach((name, below) -> {
            FieldDescriptor field = below.declared.fieldIn(node);
            if (node.getField(field) instanceof List<?> children) {
                children.forEach(child -> addChild(below, path.field(name), (Message) child));
            } else if (node.hasField(field)) {
                add(below, path.field(name), (Message) node.getField(field));
            }
        });
    }

    private void addChild(Level container, ConfigPath path, Message child) {
        String key = container.keyOf(child);
        Level level = container.below(key);
        if (level != null) {
            add(level, path.with(key), child);
        }
    }
}
