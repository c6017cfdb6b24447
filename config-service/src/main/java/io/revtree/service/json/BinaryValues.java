package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.SentSchemas;
import io.revtree.service.request.SchemaId;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Writer of nodes as their bytes, for clients that need each value exactly and with its own schema:
 *
 * <pre>{"@type": "access.Device", "@base64": "…", "@schema": "3f9a…", "@root": "access.Network", "@files": "…"}</pre>
 *
 * <p>{@code @root} and {@code @files} define the schema; one with migrations also has its stored form as {@code @stored}.
 * They stand at its first use in an answer, unless the client has
 * named its id as known. So a server keeps nothing about a client. An instance writes one answer, and is not thread-safe.
 */
public final class BinaryValues implements TreeJson.NodeWriter {

    /** The header with which a request asks for this form. */
    public static final String HEADER = "Revtree-Values";

    /** The value of {@link #HEADER}. */
    public static final String FORM = "binary";

    /** The header with the ids of the schemas that the client has, separated by commas. */
    public static final String KNOWN_HEADER = "Revtree-Schemas";

    private final Function<Descriptor, Schema> schemaOf;
    private final Set<String> known;
    private final Map<Descriptor, String> ids = new HashMap<>();

    /**
     * Creates the writer of one answer.
     *
     * @param schemaOf returns the schema that a message type belongs to
     * @param known the ids of the schemas that the client has
     */
    public BinaryValues(Function<Descriptor, Schema> schemaOf, Set<String> known) {
        this.schemaOf = schemaOf;
        this.known = new HashSet<>(known);
    }

    @Override
    public void write(JsonWriter out, Message node) throws IOException {
        Descriptor type = node.getDescriptorForType();
        out.beginObject();
        out.name("@type").value(type.getFullName());
        if (out.name("@base64") instanceof RawJsonWriter raw) {
            raw.base64Value(node);
        } else {
            out.value(Base64.getEncoder().encodeToString(node.toByteArray()));
        }
        String id = ids.get(type);
        if (id == null) {
            ids.put(type, schemaMembers(out, schemaOf.apply(type)));
        } else {
            out.name("@schema").value(id);
        }
        out.endObject();
    }

    /** Writes the members that name a schema, and that define it if the client lacks it. Returns its id. */
    public String schemaMembers(JsonWriter out, Schema schema) throws IOException {
        String root = schema.root().getFullName();
        byte[] files = schema.files().toByteArray();
        // Two schemas can differ in their migrations alone.
        byte[] stored = Bridge.hasMigrations(schema) ? SentSchemas.storedForm(schema) : null;
        String id = SchemaId.of(root, stored == null ? files : stored);
        out.name("@schema").value(id);
        if (known.add(id)) {
            out.name("@root").value(root);
            out.name("@files").value(Base64.getEncoder().encodeToString(files));
            if (stored != null) {
                out.name("@stored").value(Base64.getEncoder().encodeToString(stored));
            }
        }
        return id;
    }
}
