package io.revtree.cli.load;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.cli.terminal.ProgressPrinter;
import io.revtree.cli.terminal.Terminal;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import io.revtree.service.text.InputFaults;
import io.revtree.service.value.SourceLocation;
import java.util.List;

/** The search for the numbers and bools in secret free JSON. A commit that cannot seal them names only the first, and knows no file. */
final class UnsealableValues {
    private static final String PROBLEM = "is secret, but a number or a bool cannot be sealed";

    private final Schema schema;
    private final ImportInput input;
    private final InputFaults faults = new InputFaults();

    private UnsealableValues(Schema schema, ImportInput input) {
        this.schema = schema;
        this.input = input;
    }

    /** Lists all such values with their lines and throws, if the schema cannot seal them. */
    static void refuseAny(List<Edit> edits, Schema schema, ImportInput input, Terminal terminal) {
        if (!FileForm.hasPlainSpelling(schema.root().getFile())) {
            UnsealableValues search = new UnsealableValues(schema, input);
            edits.forEach(search::edit);
            search.faults.refuse(
                    "the input",
                    ProgressPrinter.ofFolders(terminal),
                    "; nothing was committed. Write these values as texts in quotes,"
                            + " or give the schema the option (revtree.plain_spelling), which seals them with their types");
        }
    }

    private void edit(Edit edit) {
        ConfigPath path = PathDeclaration.canonicalPath(schema, edit.path());
        if (edit instanceof Edit.Put put) {
            nodes(path, put.value());
        } else if (edit instanceof Edit.PutChildren put) {
            nodes(path, put.children());
        } else if (edit instanceof Edit.Add add) {
            nodes(path, List.of(add.value()));
        } else if (edit instanceof Edit.Update update && update.patch() instanceof Patch.Fields fields) {
            nodes(path, fields.values());
        }
    }

    /** Searches a node, or the children of a container. */
    private void nodes(ConfigPath path, Object content) {
        PathDeclaration declared = PathDeclaration.of(schema, path);
        if (content instanceof List<?> children) {
            for (int i = 0; i < children.size(); i++) {
                nodes(path.with(declared.keyOf((Message) children.get(i), i, path.toString())), children.get(i));
            }
            return;
        }
        ((Message) content).getAllFields().forEach((field, value) -> {
            if (declared.child(field.getName()) == null) {
                field(path, FieldPath.NODE, field, value, false);
            } else {
                nodes(path.field(field.getName()), value);
            }
        });
    }

    private void field(ConfigPath node, FieldPath owner, FieldDescriptor field, Object value, boolean isBelowMark) {
        boolean isSecret = isBelowMark || schema.isSecret(field);
        boolean isNamed = JsonCodec.hasFieldsAsMembers(field.getContainingType());
        FieldPath path = isNamed ? owner.with(new FieldPath.Name(field.getName())) : owner;
        if (isSecret && field.getFullName().matches("google.protobuf.Value.(number|bool)_value")) {
            SourceLocation at = input.locate(new Violation(node.toString(), path.toString(), "", ""));
            if (at != null) {
                faults.add(at.file(), at.position().line(), at.position().column(), path + " " + PROBLEM);
            }
        } else if (value instanceof List<?> items) {
            for (int i = 0; i < items.size(); i++) {
                if (field.isMapField()) {
                    Message entry = (Message) items.get(i);
                    String key = entry.getField(field.getMessageType().findFieldByName("key"))
                            .toString();
                    value(
                            node,
                            path.with(isNamed ? new FieldPath.Key(key) : new FieldPath.Name(key)),
                            entry.getField(field.getMessageType().findFieldByName("value")),
                            isSecret);
                } else {
                    value(node, path.with(new FieldPath.Index(i)), items.get(i), isSecret);
                }
            }
        } else {
            value(node, path, value, isSecret);
        }
    }

    private void value(ConfigPath node, FieldPath path, Object value, boolean isSecret) {
        if (value instanceof Message message) {
            message.getAllFields().forEach((field, inner) -> field(node, path, field, inner, isSecret));
        }
    }
}
