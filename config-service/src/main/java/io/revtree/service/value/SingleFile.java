package io.revtree.service.value;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import java.util.List;

/** The file of one node whose path is given, as the native form writes it. */
public final class SingleFile {
    private SingleFile() {}

    /** Returns the text with fields at its top. The path gives it the missing parts of the key that are marked as the name of a file. */
    public static JsonSource asNode(JsonSource file, Schema schema, ConfigPath path) {
        PathDeclaration declared = PathDeclaration.of(schema, path);
        // A list for the root is a forgotten path, for which a new field is the wrong remedy.
        JsonSource text = path.isRoot() && FileForm.hasOnlyFields(declared.type())
                ? file
                : FileText.asNode(file, declared.type());
        List<FieldDescriptor> key = declared.keyFields().stream()
                .map(declared.type()::findFieldByName)
                .toList();
        if (key.stream().noneMatch(FileForm::isName) || !(parsed(text) instanceof JsonObject members)) {
            return text;
        }
        String[] parts = path.segments().get(path.segments().size() - 1).split(",", -1);
        for (int i = 0; i < key.size(); i++) {
            FieldDescriptor field = key.get(i);
            if (FileForm.isName(field) && !members.has(field.getName()) && !members.has(field.getJsonName())) {
                members.addProperty(field.getName(), ConfigPath.decode(parts[i], parts[i]));
            }
        }
        return new ParsedValue(text, members, text.place());
    }

    private static JsonElement parsed(JsonSource text) {
        try {
            return text.parse();
        } catch (InvalidJsonException e) {
            throw e.unquoted(); // the text can have secrets
        }
    }
}
