package io.revtree.server.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Schema;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Reply;
import io.revtree.service.proto.SchemaText;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;

/**
 * The schema of the tree: {@code GET /v1/schema}. As .proto text, as a descriptor set, or with {@code path} what it says
 * of one place.
 */
public final class SchemaResource {

    private static final String TEXT = "proto";
    private static final String SET = "descriptor-set";
    private static final String PLACE = "json";

    /** Formats by the media types that clients accept. */
    private static final Map<String, String> FORMATS = Map.of(
            "text/plain",
            TEXT,
            "application/protobuf",
            SET,
            "application/x-protobuf",
            SET,
            "application/octet-stream",
            SET,
            Reply.JSON,
            PLACE);

    private SchemaResource() {}

    public static Reply reply(HttpCall call) {
        Reply reply = switch (format(call)) {
            case TEXT -> text(call);
            case SET -> set(call);
            case PLACE -> PathSchemaResource.reply(call);
            default -> throw HttpFault.badRequest("the format is proto, descriptor-set or json");
        };
        return reply.with("Vary", HttpHeader.ACCEPT.asString());
    }

    private static String format(HttpCall call) {
        String given = call.parameters().text("format");
        if (given != null) {
            return given;
        }
        if (call.parameters().text("path") != null || call.parameters().text("field") != null) {
            return PLACE;
        }
        return call.request().getHeaders().getQualityCSV(HttpHeader.ACCEPT).stream()
                .map(type -> type.split(";", 2)[0].strip())
                .filter(FORMATS::containsKey)
                .findFirst()
                .map(FORMATS::get)
                .orElse(TEXT);
    }

    private static Reply text(HttpCall call) {
        Schema schema = call.state().schema();
        List<String> names = call.parameters().all("name");
        boolean isAll = call.parameters().flag("all");
        call.parameters().refuseOthers();
        SchemaText text = new SchemaText(schema.files(), FileDescriptorSet.getDefaultInstance());
        List<String> wanted = names.isEmpty() ? List.of(schema.root().getFile().getName()) : names;
        return Reply.text("text/plain; charset=utf-8", SchemaText.joined(isAll ? text.all() : text.of(wanted)));
    }

    private static Reply set(HttpCall call) {
        Schema schema = call.state().schema();
        call.parameters().refuseOthers();
        return new Reply(200, Map.of(), "application/protobuf", schema.files()::writeTo);
    }
}
