package io.revtree.service.agent;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import io.revtree.internal.proto.json.FileForm;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.reconciler.internal.agent.AgentCall;
import io.revtree.service.text.Format;
import io.revtree.service.text.Json;

/** The members of a call that are only for an agent which writes a file. Agents have no schema, so the server compares the spellings. */
public final class FileHints {
    /** The wanted node as YAML, if it has names or values without quotes that JSON cannot express. */
    public static final String YAML = "wanted_yaml";

    /** Present if the schema describes hand-written files, and the wanted node is spelled otherwise. */
    public static final String RESPELLED = "respelled";

    private FileHints() {}

    static void addTo(JsonObject input, AgentCall call, JsonCodec codec) {
        Message wanted = call.wanted();
        if (wanted == null
                || !(call.isNative()
                        || FileForm.hasPlainSpelling(
                                wanted.getDescriptorForType().getFile()))) {
            return;
        }
        String yaml = new Json(codec.nativeForm()).pretty(wanted, Format.YAML);
        if (yaml.equals(Json.yaml(input.get("wanted")))) {
            return;
        }
        if (call.isNative()) {
            input.addProperty(YAML, yaml);
        } else {
            input.addProperty(RESPELLED, true);
        }
    }
}
