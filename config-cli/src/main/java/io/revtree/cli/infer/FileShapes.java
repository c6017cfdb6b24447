package io.revtree.cli.infer;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.revtree.cli.draft.StoredFields;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.shape.DataPlace;
import io.revtree.service.shape.DataShape;
import io.revtree.service.shape.InferredNames;
import io.revtree.service.shape.ValueOrigin;
import io.revtree.service.shape.ValueTrait;
import io.revtree.service.text.InputException;
import io.revtree.service.value.FileText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The shape of the nodes for some files, as an import reads them. All documents of a file have the node's own type, so a file that gains
 * one, or whose documents change their order, needs no other fields. Not thread-safe.
 */
final class FileShapes {

    private static final String CONTENT = "file_content";

    /** The stored type of the nodes; null for a new one. */
    private final @Nullable Descriptor type;

    private final DataShape mappings = new DataShape();
    private final DataShape lists = new DataShape();
    private boolean hasSeveralDocuments;

    FileShapes(@Nullable Descriptor type) {
        this.type = type;
    }

    /** Adds a file, and returns those of its documents that are mappings. */
    List<JsonObject> addFile(Path file, JsonSource text) {
        List<? extends JsonSource> documents = FileText.documents(text);
        hasSeveralDocuments |= documents.size() > 1;
        List<JsonObject> objects = new ArrayList<>();
        for (JsonSource document : documents.isEmpty() ? List.of(text) : documents) {
            JsonElement value = document.parse();
            ValueOrigin origin = new ValueOrigin(file.toString(), document);
            if (value instanceof JsonObject members) {
                add(members, origin);
                objects.add(members);
            } else if (value instanceof JsonArray) {
                lists.add(value, origin);
            } else {
                throw new InvalidJsonException(
                        document.positionOf("$"), "it is a single value; put it below a name, as in value: 1");
            }
        }
        return objects;
    }

    /** Adds the mapping of one node. */
    void add(JsonObject members, ValueOrigin origin) {
        FieldDescriptor content = type == null ? null : FileForm.content(type);
        boolean wasMap = areMaps();
        (content != null && FileText.isMap(members, content) ? mappings.member(content.getName()) : mappings)
                .add(members, origin);
        if (type != null && !wasMap && areMaps()) {
            throw new InputException(
                    "its top-level names cannot be fields of "
                            + type.getFullName() + ": there are more than " + DataShape.NAMES_MAX
                            + ", or one is empty or begins with [; import such files into a new container, where each can be a map");
        }
    }

    /** Returns whether the names of the mappings cannot be fields. */
    boolean areMaps() {
        return mappings.entries() != null;
    }

    /** Returns the shape of the mappings alone. */
    DataShape mappings() {
        return mappings;
    }

    /** Returns the shape of the nodes, with members for what the files have besides fields. Called once. */
    DataShape nodes(GuessOptions guesses, DataPlace place) {
        DataShape nodes = type == null && guesses.isMap(mappings, place) ? mappings.asContent(CONTENT) : mappings;
        if (lists.count() > 0) {
            if (nodes.members().isEmpty() && hasOnlyLists()) {
                lists.traits().remove(ValueTrait.EMPTY); // the node itself stands for an empty list
            }
            lists.traits().add(ValueTrait.FILE_ITEMS);
            nodes.setCount(nodes.count() + lists.count());
            nodes.member(name(type == null ? null : FileForm.items(type), "file_items", nodes))
                    .merge(lists);
        }
        if (hasSeveralDocuments && (type == null || FileForm.nextDocuments(type) == null)) {
            nodes.member(name(null, "next_documents", nodes)).traits().add(ValueTrait.NEXT_DOCUMENTS);
        }
        return nodes;
    }

    private boolean hasOnlyLists() {
        return type == null || FileForm.isList(DynamicMessage.getDefaultInstance(type));
    }

    private String name(@Nullable FieldDescriptor stored, String usual, DataShape nodes) {
        return stored != null
                ? stored.getName()
                : InferredNames.numbered(
                        usual,
                        "_",
                        name -> !nodes.members().containsKey(name)
                                && (type == null || StoredFields.named(type, name, false) == null));
    }
}
