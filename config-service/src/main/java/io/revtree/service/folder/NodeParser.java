package io.revtree.service.folder;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.Violation;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.value.ShortSecrets;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.text.ChildKeys;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputFindings;
import io.revtree.service.text.Json;
import io.revtree.service.value.FileText;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.ParsedValue;
import io.revtree.service.value.SourceLocation;
import io.revtree.service.value.SourceMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The reader of the text of a node's file, with the checks that need no tree. Thread-safe. */
final class NodeParser {

    /** The member by which a JSON file names its schema for an editor. */
    static final String EDITOR_SCHEMA = "$schema";

    final InputFindings findings = new InputFindings();

    private final Schema schema;
    private final FilePatterns patterns;
    private final FolderTexts folder;
    private final JsonCodec codec;
    private final boolean hasSecrets;
    private final Set<String> emptyFiles = ConcurrentHashMap.newKeySet();

    NodeParser(Layout layout, FolderTexts folder) {
        Set<String> secrets = layout.schema.secretFields();
        this.schema = layout.schema;
        this.patterns = layout.patterns;
        this.folder = folder;
        this.codec = new JsonCodec(schema.root(), schema.anyTypes()).withSecrets(type -> secrets);
        this.hasSecrets = !secrets.isEmpty();
    }

    /** Returns the node of a file, and adds the file's errors; null if it cannot be read as a node. */
    @Nullable
    Message parse(NodeFile file, InputFaults faults) {
        return parse(file, source(file), faults);
    }

    /** Returns the node that a file would have with another text, and adds that text's errors. */
    @Nullable
    Message parse(NodeFile file, JsonSource source, InputFaults faults) {
        String shown = folder.shown(file.name());
        try {
            JsonSource text = completed(file, source);
            Level level = file.level();
            Message node = findings.watching(codec, shown).readWhole(text, level.declared.type());
            Checks checks = new Checks(file, text, node, faults);
            checks.checkKey();
            if (repeatsKey(level.declared, node)) {
                new ChildKeys(new Json(codec), level.declared, file.path(), text).checkNode(node);
            }
            if (!level.named.isEmpty()) {
                checks.checkChildren();
            }
            if (hasSecrets) {
                checks.checkSecrets();
            }
            return node;
        } catch (InvalidJsonException e) {
            faults.add(shown, e);
        } catch (ConfigException e) {
            faults.add(shown, String.valueOf(e.getMessage()));
        }
        return null;
    }

    /** Returns whether two children in one container below a node have the same key. It is much cheaper than finding their lines. */
    private static boolean repeatsKey(PathDeclaration declared, Message node) {
        for (PathDeclaration child : declared.children()) {
            FieldDescriptor field = child.fieldIn(node);
            if (!child.isContainer()) {
                if (node.hasField(field) && repeatsKey(child, (Message) node.getField(field))) {
                    return true;
                }
                continue;
            }
            int count = node.getRepeatedFieldCount(field);
            List<String> names = count < 2 ? List.of() : child.keyFields();
            Set<List<Object>> keys = new HashSet<>();
            for (int i = 0; i < count; i++) {
                Message element = (Message) node.getRepeatedField(field, i);
                List<Object> key = new ArrayList<>(names.size());
                for (String name : names) {
                    Object part = element.getField(field.getMessageType().findFieldByName(name));
                    key.add(part instanceof EnumValueDescriptor named ? named.getNumber() : part);
                }
                if ((!names.isEmpty() && !keys.add(key)) || repeatsKey(child, element)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the map from a file's node, as {@link #parse} has returned it, to the lines of the file. */
    SourceMap map(NodeFile file, Message node) {
        return new SourceMap.Source(folder.shown(file.name()), completed(file, source(file)), schema)
                .ofNode(file.path(), node);
    }

    private JsonSource source(NodeFile file) {
        return DocumentFiles.source(
                file.name(), Objects.requireNonNull(folder.texts().get(file.name())));
    }

    /** Returns whether a file that was parsed has no document. */
    boolean isEmpty(NodeFile file) {
        return emptyFiles.contains(file.name());
    }

    /** Returns the text of a file with the parts of the key that only its name has. */
    private JsonSource completed(NodeFile file, JsonSource text) {
        Level level = file.level();
        JsonSource node = FileText.asNode(withoutEditorSchema(file, text), level.declared.type());
        if (node.parse() instanceof JsonObject members) {
            List<FieldDescriptor> fields = level.keyFields();
            for (int i = 0; i < fields.size(); i++) {
                FieldDescriptor field = fields.get(i);
                if (!members.has(field.getName()) && !members.has(field.getJsonName())) {
                    String part = keyOf(file).split(",", -1)[i];
                    // A key field that is unset in the tree is not exported, and must stay unset.
                    if (!part.equals(level.keyOf(DynamicMessage.getDefaultInstance(level.declared.type()))
                            .split(",", -1)[i])) {
                        members.add(field.getName(), keyValue(field, ConfigPath.decode(part, part)));
                    }
                }
            }
        }
        return node;
    }

    /** Returns a text that is parsed once and for all, without the member that is meant for editors. */
    private JsonSource withoutEditorSchema(NodeFile file, JsonSource text) {
        Level level = file.level();
        List<? extends JsonSource> documents;
        try {
            documents = FileText.documents(text);
        } catch (InvalidJsonException e) {
            throw hasSecrets ? e.unquoted() : e;
        }
        if (documents.isEmpty() && level.hasKeyOutsideFile()) {
            emptyFiles.add(file.name());
            return ParsedValue.of(new JsonObject());
        }
        for (JsonSource document : documents) {
            if (document.parse() instanceof JsonObject written
                    && written.has(EDITOR_SCHEMA)
                    && !storesEditorSchema(level)) {
                written.remove(EDITOR_SCHEMA);
            }
        }
        return documents.size() == 1 ? documents.get(0) : text;
    }

    /** Returns whether {@link #EDITOR_SCHEMA} is a value of the nodes, as in a schema that was inferred from such files. */
    static boolean storesEditorSchema(Level level) {
        return level.declared.type().getFields().stream()
                .anyMatch(field -> field.getJsonName().equals(EDITOR_SCHEMA));
    }

    private static JsonPrimitive keyValue(FieldDescriptor field, String text) {
        return switch (field.getJavaType()) {
            case BOOLEAN -> new JsonPrimitive(Boolean.valueOf(text));
            case ENUM ->
                field.getEnumType().findValueByName(text) == null
                        ? new JsonPrimitive(Integer.valueOf(text))
                        : new JsonPrimitive(text);
            default -> new JsonPrimitive(text);
        };
    }

    private static String keyOf(NodeFile file) {
        List<String> segments = file.path().segments();
        return segments.get(segments.size() - 1);
    }

    /** The checks of one file that has been read. */
    private final class Checks {

        private final NodeFile file;
        private final Message node;
        private final InputFaults faults;
        private final SourceMap lines;

        Checks(NodeFile file, JsonSource text, Message node, InputFaults faults) {
            this.file = file;
            this.node = node;
            this.faults = faults;
            this.lines = new SourceMap.Source(folder.shown(file.name()), text, schema).ofNode(file.path(), node);
        }

        void checkKey() {
            List<FieldDescriptor> fields = file.level().keyFields();
            String written = fields.isEmpty() ? null : file.level().keyOf(node);
            if (written != null && !written.equals(keyOf(file))) {
                refuse(
                        file.path(),
                        fields.get(0).getName(),
                        "the key is '" + written + "', but the name of the file says '" + keyOf(file)
                                + "'; leave the key out, or rename the file to "
                                + FileNames.of(written).get(0) + "." + Format.ofFile(file.name()));
            }
        }

        /** Refuses the descendants that belong in files of their own. */
        void checkChildren() {
            for (String misplaced : patterns.misplaced(file.path().toString(), node)) {
                ConfigPath path = ConfigPath.parse(misplaced);
                List<String> names = path.segments().stream()
                        .map(segment -> FileNames.of(segment).get(0))
                        .toList();
                refuse(
                        path,
                        "",
                        path + " has a file of its own; move it to " + folder.shown(String.join("/", names)) + "."
                                + Format.ofFile(file.name()));
            }
        }

        void checkSecrets() {
            NodeValues.of(schema, node).forEachLeaf(leaf -> {
                if (leaf.isSecretText() && !leaf.text().isEmpty() && !ShortSecrets.isSealed(leaf.text())) {
                    refuse(
                            file.path(),
                            leaf.pathByPositions().toString(),
                            leaf.path()
                                    + " is a secret in plain text; replace it with the text that revtree seal prints");
                }
            });
        }

        private void refuse(ConfigPath path, String field, String problem) {
            SourceLocation at = lines.locate(new Violation(path.toString(), field, "", ""));
            faults.add(
                    folder.shown(file.name()),
                    at == null ? 0 : at.position().line(),
                    at == null ? 0 : at.position().column(),
                    problem);
        }
    }
}
