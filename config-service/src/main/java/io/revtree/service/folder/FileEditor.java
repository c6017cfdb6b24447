package io.revtree.service.folder;

import com.google.gson.JsonElement;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.Json;
import io.revtree.service.value.FileText;
import io.revtree.service.yaml.YamlDocument;
import io.revtree.service.yaml.YamlEditor;
import io.revtree.service.yaml.YamlEditor.Syntax;
import io.revtree.service.yaml.YamlHints;
import io.revtree.service.yaml.YamlText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The writer of new files and editor of existing ones, for an export. It reads each edited text again, so that a wrong edit cannot reach the disk. */
final class FileEditor {
    private final Layout layout;
    private final NodeParser parser;
    private final JsonCodec codec;
    private final boolean hasSecrets;

    FileEditor(Layout layout, FolderTexts folder) {
        this.layout = layout;
        this.parser = new NodeParser(layout, folder);
        this.codec = new JsonCodec(layout.schema.root(), layout.schema.anyTypes()).folderForm();
        this.hasSecrets = !layout.schema.secretFields().isEmpty();
    }

    /** Returns the text of a new file. It has all fields at its top only if its {@link FileForm} would lose a value. */
    String text(String name, ConfigPath path, Message node) {
        Format format = Format.ofFile(name);
        NodeFile file = new NodeFile(name, path, layout.levelOf(path));
        String text = new Json(codec).whole(node, format) + "\n";
        return file.level().hasOnlyFields() || holds(file, text, node)
                ? text
                : new Json(codec.asFile(false)).whole(node, format) + "\n";
    }

    /** Returns the text of a file, changed only where it differs from a node; null if the file must be written anew. */
    @Nullable
    String edit(NodeFile file, String text, Message node) {
        try {
            boolean isJson = Format.ofFile(file.name()) == Format.JSON;
            for (Syntax syntax : isJson ? List.of(Syntax.JSON) : List.of(Syntax.BLOCK, Syntax.FLOW)) {
                Edit edit = new Edit(file, text, syntax);
                String edited =
                        isJson ? edit.document(text, JsonSource.ofJson(text), node, true) : edit.documents(node);
                if (edited != null && holds(file, edited, node)) {
                    return edited;
                }
            }
        } catch (InvalidJsonException e) {
            // The text is too deep, JSON that the YAML parser refuses, or broken and overwritten by --force.
        }
        return null;
    }

    /** One try to edit a file. */
    private final class Edit {

        private final NodeFile file;
        private final String whole;
        private final Syntax syntax;
        private @Nullable Boolean isReadable;

        Edit(NodeFile file, String whole, Syntax syntax) {
            this.file = file;
            this.whole = whole;
            this.syntax = syntax;
        }

        /** Edits, adds and removes the documents of a YAML file; null if it has none. */
        @Nullable
        String documents(Message node) {
            List<YamlDocument> old = new YamlText(whole).documents();
            List<Message> wanted = FileForm.documents(node);
            if (old.isEmpty()) {
                return null;
            }
            int[] places = old.size() == 1 && wanted.size() == 1
                    ? new int[] {0}
                    : FileTarget.places(codec, old.stream().map(this::meaning).toList(), wanted);
            Map<Integer, YamlDocument> partners = new HashMap<>();
            IntStream.range(0, places.length).forEach(i -> partners.put(places[i], old.get(i)));
            String lineBreak = whole.contains("\r\n") ? "\r\n" : "\n";
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < wanted.size(); i++) {
                YamlDocument partner = partners.get(i);
                if (i > 0) {
                    text.append(text.charAt(text.length() - 1) == '\n' ? "" : lineBreak)
                            .append(partner != null && partner.hasMarker() ? "" : "---" + lineBreak);
                }
                text.append(
                        partner != null
                                ? document(partner.text(), partner, wanted.get(i), i == 0)
                                : (new Json(codec).whole(wanted.get(i), Format.YAML) + "\n").replace("\n", lineBreak));
            }
            return text.toString();
        }

        private Message meaning(YamlDocument document) {
            Descriptor type = file.level().declared.type();
            try {
                return codec.readWhole(FileText.asNode(document, type), type);
            } catch (InvalidJsonException e) {
                return DynamicMessage.getDefaultInstance(type);
            }
        }

        String document(String text, JsonSource source, Message wanted, boolean isFirst) {
            JsonSource old = FileText.documents(source).get(0);
            YamlHints hints = new YamlHints();
            JsonElement value =
                    new FileTarget(codec, hints).of(file.level(), isFirst, old, wanted, name -> stays(old, name));
            return YamlEditor.edit(text, value, hints, syntax);
        }

        /** Returns whether a member that is not a field stays in a document: it is meant for editors, or holds anchors. */
        private boolean stays(JsonSource document, String name) {
            if (name.equals(NodeParser.EDITOR_SCHEMA)) {
                return true;
            }
            if (!(name.startsWith("x-") || name.startsWith("."))
                    || !document.definesAnchor(document.parse().getAsJsonObject(), name)) {
                return false;
            }
            if (isReadable == null) {
                isReadable = !hasSecrets || read(file, whole) != null;
            }
            return isReadable; // an anchor may hold the plain secret that this export is meant to remove
        }
    }

    private boolean holds(NodeFile file, String text, Message node) {
        Message meant = read(file, text);
        return meant != null && file.level().isSame(meant, node);
    }

    private @Nullable Message read(NodeFile file, String text) {
        InputFaults faults = new InputFaults();
        Message node = parser.parse(file, Format.ofFile(file.name()).source(text), faults);
        return faults.isEmpty() ? node : null;
    }
}
