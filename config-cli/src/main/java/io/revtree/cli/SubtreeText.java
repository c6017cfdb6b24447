package io.revtree.cli;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigTransaction;
import io.revtree.DuplicateKeyException;
import io.revtree.json.InvalidJsonException;
import io.revtree.json.JsonSource;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * JSON or YAML that replaces a part of the tree: a node with everything below it, or all children of a container.
 *
 * @param name what error messages call the text
 */
record SubtreeText(JsonSource text, String name) {

    /** Replaces or adds what is at a path. */
    void put(String path, OpenTree tree, ConfigTransaction transaction) {
        PathType target = PathType.of(tree, path);
        try {
            if (target.container()) {
                putChildren(path, target, tree, transaction);
            } else {
                putNode(path, target, tree, transaction);
            }
        } catch (InvalidJsonException e) {
            throw new CommandFault(name + ", " + e.getMessage(), e);
        }
    }

    private void putNode(String path, PathType target, OpenTree tree, ConfigTransaction transaction) {
        Message node = tree.json().parseWhole(text, target.type(), name);
        try {
            transaction.put(path, node);
        } catch (DuplicateKeyException e) {
            new ChildKeys(tree, path, text).checkNode(node);
            throw e;
        }
    }

    private void putChildren(String path, PathType target, OpenTree tree, ConfigTransaction transaction) {
        if (!(text.parse() instanceof JsonArray list)) {
            throw new CommandFault(
                    path + " is a container; give a list of all its children, or import one child at " + path + "/KEY");
        }
        List<Message> children = IntStream.range(0, list.size())
                .mapToObj(i -> tree.json().parseWhole(new Element(text, list.get(i), i), target.type(), name))
                .toList();
        List<String> keys = new ChildKeys(tree, path, text).ofContainer(children);
        ConfigPath container = ConfigPath.parse(path);
        List<String> present;
        try (Stream<String> found = transaction.keys(path)) {
            present = found.toList();
        }
        Set<String> staying = Set.copyOf(keys);
        // Backwards, because removing a child without a key moves those behind it.
        for (int i = present.size() - 1; i >= 0; i--) {
            if (!staying.contains(present.get(i))) {
                transaction.remove(container.with(present.get(i)).toString());
            }
        }
        Set<String> existing = Set.copyOf(present);
        for (int i = 0; i < children.size(); i++) {
            if (existing.contains(keys.get(i))) {
                transaction.put(container.with(keys.get(i)).toString(), children.get(i));
            } else {
                transaction.add(path, children.get(i));
            }
        }
    }

    /** An element of the list that is the whole text. */
    private record Element(JsonSource list, JsonElement value, int position) implements JsonSource {

        @Override
        public JsonElement parse() {
            return value;
        }

        @Override
        public String place() {
            return "$[" + position + "]";
        }

        @Override
        public String positionOf(String place) {
            return list.positionOf(place);
        }

        @Override
        public JsonElement key(JsonObject object, String member) {
            return list.key(object, member);
        }
    }
}
