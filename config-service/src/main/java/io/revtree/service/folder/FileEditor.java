package io.revtree.service.folder;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.Json;
import io.revtree.service.value.MapFile;
import io.revtree.service.yaml.YamlEditor;
import io.revtree.service.yaml.YamlEditor.Syntax;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The writer of new files and editor of existing ones, for an export. It reads each edited text again, so that a wrong edit cannot reach the disk. */
final class FileEditor {
    private final Schema schema;
    private final NodeParser parser;
    private final JsonCodec codec;
    private final boolean hasSecrets;

    FileEditor(Layout layout, FolderTexts folder) {
        this.schema = layout.schema;
        this.parser = new NodeParser(layout, folder);
        this.codec = new JsonCodec(layout.schema.root(), layout.schema.anyTypes());
        this.hasSecrets = !layout.schema.secretFields().isEmpty();
    }

    /** Returns the text of a new file. */
    String text(String name, ConfigPath path, Message node) {
        boolean isMap = FileForm.content(node.getDescriptorForType()) != null
                && MapFile.holds(node, PathDeclaration.of(schema, path).keyFields(), codec);
        return new Json(codec.asFile(isMap)).whole(node, Format.ofFile(name)) + "\n";
    }

    /** Returns the text of a file, changed only where it differs from a node; null if the file must be written anew. */
    @Nullable
    String edit(NodeFile file, String text, Message node) {
        Format format = Format.ofFile(file.name());
        try {
            JsonSource source = format.source(text);
            if (!(source.parse() instanceof JsonObject old)) {
                return null;
            }
            Set<String> staying = old.keySet().stream()
                    .filter(name -> (name.startsWith("x-") || name.startsWith(".")) && source.definesAnchor(old, name))
                    .collect(Collectors.toCollection(HashSet::new));
            if (hasSecrets && !staying.isEmpty() && read(file, text) == null) {
                staying.clear(); // an anchor may hold the plain secret that this export is meant to remove
            }
            if (!NodeParser.storesEditorSchema(file.level())) {
                staying.add(NodeParser.EDITOR_SCHEMA);
            }
            for (Syntax syntax : format == Format.JSON ? List.of(Syntax.JSON) : List.of(Syntax.BLOCK, Syntax.FLOW)) {
                String edited =
                        YamlEditor.edit(text, FileTarget.of(codec, file.level(), old, node, staying::contains), syntax);
                Message meant = read(file, edited);
                if (meant != null && file.level().isSame(meant, node)) {
                    return edited;
                }
            }
        } catch (InvalidJsonException e) {
            // The text is too deep, JSON that the YAML parser refuses, or broken and overwritten by --force.
        }
        return null;
    }

    private @Nullable Message read(NodeFile file, String text) {
        InputFaults faults = new InputFaults();
        Message node = parser.parse(file, Format.ofFile(file.name()).source(text), faults);
        return faults.isEmpty() ? node : null;
    }
}
