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
import org.jspecify.annotations.Nullable;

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
        } else {
            if (level.isFile) {
                files.put(path, content(state, level, path));
                counter.run();
            }
            level.named.forEach((segment, below) -> fetch(below, path.with(segment)));
        }
    }

    /** Returns a node without the descendants that have files of their own, and does not read these. */
    static Message content(TreeState state, Level level, ConfigPath path) {
        if (level.named.isEmpty()) {
            return state.get(path.toString(), -1);
        }
        Message.Builder node = state.get(path.toString(), 0).toBuilder();
        for (PathDeclaration child : level.declared.children()) {
            FieldDescriptor field = child.fieldIn(node);
            ConfigPath place = path.field(child.name());
            Level below = level.named.get(child.name());
            if (child.isContainer()) {
                try (Stream<Message> children = withoutFiles(state, below, place)) {
                    children.forEach(each -> node.addRepeatedField(field, each));
                }
            } else if ((below == null || !below.isFile) && state.exists(place.toString())) {
                node.setField(field, below == null ? state.get(place.toString(), -1) : content(state, below, place));
            }
        }
        return node.buildPartial();
    }

    /** Returns the children in a container that have no files; its level is null if no pattern leads there. */
    private static Stream<Message> withoutFiles(TreeState state, @Nullable Level container, ConfigPath path) {
        if (container == null) {
            return state.list(path.toString(), -1);
        }
        if (container.others != null && container.others.isFile) {
            return Stream.empty();
        }
        return state.keys(path.toString()).flatMap(key -> {
            Level level = container.below(key);
            if (level == null) {
                return Stream.of(state.get(path.with(key).toString(), -1));
            }
            return level.isFile ? Stream.empty() : Stream.of(content(state, level, path.with(key)));
        });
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
