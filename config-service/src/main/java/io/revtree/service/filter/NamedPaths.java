package io.revtree.service.filter;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.Region.Extent;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.service.TypedPath;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Write;
import java.util.function.Function;

/**
 * The checks of the places that a write names, in its paths and in its messages. They come before the tree is read, since an edit
 * of a hidden node would tell by its result whether that exists, or whether a guess of its value is right. Thread-safe.
 *
 * @param state the filtered state whose schema spells the paths
 * @param schemas returns the schema of a root type, which can have newer names than the one that the state has stored
 */
public record NamedPaths(ReadFilter filter, ConfigSnapshot state, Function<Descriptor, Schema> schemas) {

    /** Refuses a write that names a place which the caller may not read. */
    public void check(Write write) {
        if (!filter.hides()) {
            return;
        }
        if (write instanceof Write.Edits edits) {
            edits.conditions().forEach(condition -> filter.require(state, condition.path()));
            edits.edits().forEach(this::check);
        } else if (write instanceof Write.Restore restore) {
            filter.require(state, restore.path());
        } else if (write instanceof Write.Undo undo && undo.field() == null) {
            filter.require(state, undo.path());
        } else if (write instanceof Write.Undo undo) {
            filter.requireFields(state, undo.path());
        }
    }

    private void check(Edit edit) {
        filter.require(state, edit.path());
        switch (edit) {
            case Edit.PutChildren put -> put.children().forEach(child -> checkContent(put.path(), child));
            case Edit.Add add -> {
                checkContent(add.path(), add.value());
                checkNewChild(add);
            }
            case Edit.Put put -> {
                if (!put.isWhole()) {
                    filter.requireFields(state, put.path());
                }
                checkContent(put.path(), put.value());
            }
            case Edit.Move move -> {
                filter.requireFields(state, move.path());
                filter.requireFields(state, move.newPath());
            }
            case Edit.Update _, Edit.Remove _ -> filter.requireFields(state, edit.path());
        }
    }

    private void checkContent(String path, Message message) {
        String hidden = Bridge.CORE.firstHidden(state, path, message);
        if (hidden != null) {
            throw filter.permit().refusal("read or change " + hidden);
        }
    }

    private void checkNewChild(Edit.Add add) {
        ConfigPath container = state.canonicalPath(add.path());
        Descriptor root = state.get("/").getDescriptorForType();
        if (filter.extent(state, add.path()) != Extent.ALL
                && TypedPath.of(root, container).isContainer()) {
            PathDeclaration field = PathDeclaration.of(schemas.apply(root), container);
            String key = field.keyOf(add.value(), 0, add.path());
            filter.requireFields(state, container.with(key).toString());
        }
    }
}
