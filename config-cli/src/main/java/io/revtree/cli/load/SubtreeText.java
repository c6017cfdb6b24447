package io.revtree.cli.load;

import com.google.gson.JsonArray;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.DuplicateKeyException;
import io.revtree.Violation;
import io.revtree.cli.command.TreeConnection;
import io.revtree.cli.infer.ExtendedSchema;
import io.revtree.cli.infer.SchemaExtender;
import io.revtree.cli.terminal.CommandFault;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.EmptyLists;
import io.revtree.service.Outcome;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Edit;
import io.revtree.service.request.WriteInput;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.ChildKeys;
import io.revtree.service.text.Json;
import io.revtree.service.value.ParsedValue;
import io.revtree.service.value.SingleFile;
import io.revtree.service.value.SourceLocation;
import io.revtree.service.value.SourceMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * JSON or YAML that replaces a part of the tree: a node with everything below it, or all children of a container.
 */
public final class SubtreeText implements ImportInput {

    private final JsonSource written;
    private JsonSource text;
    private final String name;
    private @Nullable SourceMap map;
    private boolean isMerged;

    /** Creates a text with the name by which errors and locations call it. */
    public SubtreeText(JsonSource text, String name) {
        this.written = text;
        this.text = text;
        this.name = name;
    }

    @Override
    public @Nullable SourceLocation locate(Violation violation) {
        return map == null ? null : map.locate(violation, isMerged);
    }

    @Override
    public ExtendedSchema schema(SchemaExtender extender, String path) {
        return extender.document(name, written, path);
    }

    /** Writes the text to a path as an edit of a base, which is merged with the commits since. */
    public Outcome put(String path, String base, TreeConnection tree, WriteOptions options) {
        isMerged = !base.equals(tree.head().commit().id().toString());
        Supplier<WriteOptions> afterReading = () -> options.readFrom(
                WriteInput.NONE.with(EmptyLists.inTexts(sources(), tree.head().schema())));
        return put(path, ImportTarget.of(tree.head(), base, tree.service().codec(), afterReading));
    }

    @Override
    public Outcome put(String path, ImportTarget tree) {
        TypedPath place = tree.state().place(path);

        try {
            text = place.isContainer()
                    ? written
                    : SingleFile.asNode(written, tree.state().schema(), place.path());
            SourceMap.Source source =
                    new SourceMap.Source(name, text, tree.state().schema());
            if (place.isContainer()) {
                List<Message> children = children(path, place.type(), tree.json());
                keys(tree, place).checkChildren(children);
                map = source.ofChildren(place.path(), children);
                return tree.write(List.of(new Edit.PutChildren(path, children)));
            }
            Message node = tree.json().parseWhole(text, place.type(), name);
            map = source.ofNode(place.path(), node);
            try {
                return tree.write(List.of(new Edit.Put(path, node, true)));
            } catch (DuplicateKeyException e) {
                keys(tree, place).checkNode(node);
                throw e;
            }
        } catch (InvalidJsonException e) {
            throw new CommandFault(name + ", " + e.getMessage(), e);
        }
    }

    private ChildKeys keys(ImportTarget tree, TypedPath place) {
        return new ChildKeys(tree.json(), PathDeclaration.of(tree.state().schema(), place.path()), place.path(), text);
    }

    private List<Message> children(String path, Descriptor type, Json json) {
        if (!(json.element(text, type) instanceof JsonArray list)) {
            throw new CommandFault(
                    path + " is a container; give a list of all its children, or import one child at " + path + "/KEY");
        }
        return IntStream.range(0, list.size())
                .mapToObj(i -> json.parseWhole(new ParsedValue(text, list.get(i), "$[" + i + "]"), type, name))
                .toList();
    }

    @Override
    public Stream<SourceMap> sources() {
        return Stream.ofNullable(map);
    }
}
