package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.folder.Folder;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.value.SourceMap;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The JSON of a folder, as requests and saved plans have it. */
public final class FolderJson {

    private FolderJson() {}

    /**
     * Writes the members {@code name}, {@code patterns}, {@code exported}, {@code exported_patterns} and {@code files} into an open object.
     *
     * @param out the writer
     * @param folder the folder
     * @param codec the codec for the messages of its files
     * @throws IOException if the writer fails
     */
    public static void folderMembers(JsonWriter out, Folder folder, JsonCodec codec) throws IOException {
        out.name("name").value(folder.name());
        TreeJson.texts(out, "patterns", folder.patterns());
        CommitId exported = folder.exported();
        if (exported != null) {
            out.name("exported").value(exported.toString());
        }
        if (!folder.exportedPatterns().equals(folder.patterns())) {
            TreeJson.texts(out, "exported_patterns", folder.exportedPatterns());
        }
        out.name("files").beginArray();
        for (Map.Entry<String, Message> file : folder.files().entrySet()) {
            out.beginObject().name("path").value(file.getKey());
            out.name("value").jsonValue(codec.line(file.getValue())).endObject();
        }
        out.endArray();
    }

    /**
     * Reads the members that {@link #folderMembers} writes.
     *
     * @param object the object that has them
     * @param codec the codec for the messages of the files
     * @param head the state whose schema gives the files their types
     * @return the folder
     * @throws io.revtree.ConfigException if a member is missing, or does not fit the schema
     */
    public static Folder read(JsonPart object, JsonCodec codec, TreeState head) {
        List<String> patterns =
                object.required("patterns").items().stream().map(JsonPart::text).toList();
        FilePatterns covered = FilePatterns.of(head.schema(), patterns);
        Descriptor root = head.place("/").type();
        Map<String, Message> files = new LinkedHashMap<>();
        for (JsonPart file : object.required("files").items()) {
            file.refuseOthers("path", "value");
            JsonPart path = file.required("path");
            if (!covered.isFile(path.text())) {
                throw path.refusal("the path matches no pattern; correct it, or add its pattern");
            }
            Descriptor type = TypedPath.of(root, ConfigPath.parse(path.text())).type();
            if (files.put(path.text(), codec.read(file.required("value"), type)) != null) {
                throw path.refusal("another file has this path; give each node once");
            }
        }
        JsonPart exported = object.member("exported");
        JsonPart exportedPatterns = object.member("exported_patterns");
        return new Folder(
                object.required("name").text(),
                patterns,
                exported == null ? null : CommitId.parse(exported.text()),
                files,
                exportedPatterns == null
                        ? patterns
                        : exportedPatterns.items().stream().map(JsonPart::text).toList());
    }

    /** Returns the texts of the files that {@link #read} has read, if the tree has inheritance. */
    public static List<SourceMap> sources(JsonPart object, Folder folder, Schema schema) {
        return schema.layers().isEmpty()
                ? List.of()
                : object.required("files").items().stream()
                        .map(file -> {
                            String path = file.required("path").text();
                            return new SourceMap.Source("the body", file.required("value"), schema)
                                    .ofNode(
                                            ConfigPath.parse(path),
                                            Objects.requireNonNull(
                                                    folder.files().get(path)));
                        })
                        .toList();
    }
}
