package io.revtree.cli.write;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.DuplicateKeyException;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.format.Json;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.json.InvalidJsonException;
import io.revtree.json.JsonSource;
import io.revtree.service.Outcome;
import io.revtree.service.Place;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import io.revtree.service.request.WriteOptions;
import java.util.List;
import java.util.stream.IntStream;

/**
 * JSON or YAML that replaces a part of the tree: a node with everything below it, or all children of a container.
 *
 * @param name what error messages call the text
 */
public record SubtreeText(JsonSource text, String name) {

    /**
     * Replaces or adds what is at a path.
     *
     * @param base the commit in which the path is replaced; the write is merged with the commits since
     */
    public Outcome put(String path, String base, TreeConnection tree, WriteOptions options) {
        Place place = tree.head().place(path);
        try {
            if (place.isContainer()) {
                List<Message> children = children(path, place.type(), tree.json());
                new ChildKeys(tree, place.path(), text).checkChildren(children);
                return write(new Edit.PutChildren(path, children), base, tree, options);
            }
            Message node = tree.json().parseWhole(text, place.type(), name);
            try {
                return write(new Edit.Put(path, node, true), base, tree, options);
            } catch (DuplicateKeyException e) {
                new ChildKeys(tree, place.path(), text).checkNode(node);
                throw e;
            }
        } catch (InvalidJsonException e) {
            throw new CommandFault(name + ", " + e.getMessage(), e);
        }
    }

    private static Outcome write(Edit edit, String base, TreeConnection tree, WriteOptions options) {
        return tree.head().write(new Write.Edits(List.of(edit), List.of(), base), options);
    }

    private List<Message> children(String path, Descriptor type, Json json) {
        if (!(text.parse() instanceof JsonArray list)) {
            throw new CommandFault(
                    path + " is a container; give a list of all its children, or import one child at " + path + "/KEY");
        }
        return IntStream.range(0, list.size())
                .mapToObj(i -> json.parseWhole(new Element(text, list.get(i), i), type, name))
                .toList();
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
