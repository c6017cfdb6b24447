package io.revtree.server.resource;

import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.Violation;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Reply;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeState;
import io.revtree.service.TypedPath;
import io.revtree.service.json.TreeJson;
import io.revtree.service.value.NodeValues;
import io.revtree.service.value.SourceLocation;
import io.revtree.service.value.SourceMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The conversions of one value, for editors and files. They commit nothing. */
final class ValueResource {

    private ValueResource() {}

    /** The JSON that a text stands for at a place of the tree: {@code POST /v1/parse}, for editors. It commits nothing. */
    static Reply parse(HttpCall call) {
        TreeState head = call.head();
        TreeState state = call.parameters().text("at") == null ? head : call.state();
        TypedPath place = state.place(call.parameters().required("path"));
        String field = call.parameters().text("field");
        Set<String> located = new LinkedHashSet<>(call.parameters().all("locate"));
        call.parameters().refuseOthers();
        SourceMap.Source source = new SourceMap.Source("the body", JsonBody.value(call), state.schema());
        Parsed parsed = field == null
                ? node(source, place, call.tree().codecFor(head).read(source.text(), place.type()))
                : valueAt(source, state, place, NodeValues.path(field));
        Map<String, Integer> lines = new LinkedHashMap<>();
        for (String one : located) {
            SourceLocation found =
                    parsed.map().locate(new Violation(place.path().toString(), one, "", ""));
            if (found != null) {
                lines.put(one, found.position().line());
            }
        }
        return Reply.object(out -> {
            if (parsed.value().value() != null) {
                out.name("value").jsonValue(parsed.value().json());
            }
            if (!located.isEmpty()) {
                TreeJson.PLAIN.member(out, "lines", lines);
            }
        });
    }

    /** A value, and the places of its parts in its text. */
    private record Parsed(NestedValue value, SourceMap map) {}

    private static Parsed node(SourceMap.Source source, TypedPath place, Message node) {
        return new Parsed(NodeValues.of(source.schema(), node), source.ofNode(place.path(), node));
    }

    /** Returns the value that a field would have. The stored node gives the way to it its elements, and each Any its type. */
    private static Parsed valueAt(SourceMap.Source source, TreeState state, TypedPath place, FieldPath field) {
        Message node = place.isContainer()
                ? DynamicMessage.getDefaultInstance(place.type())
                : state.get(place.path().toString(), 0);
        NestedValue target = NodeValues.toEdit(NodeValues.of(state.schema(), node), field);
        Object read = target.read(source.text());
        return new Parsed(
                NodeValues.own(NodeValues.of(state.schema(), target.replacedBy(read)), target.pathByPositions()),
                source.ofValue(place.path(), target, read));
    }

    /** Answers with the sealed text of a value, for a file. */
    static Reply seal(HttpCall call) {
        TreeHead head = call.head();
        String path = call.parameters().required("path");
        FieldPath field = NodeValues.path(call.parameters().required("field"));
        call.parameters().refuseOthers();
        String sealed = head.seal(path, field, ByteString.copyFrom(call.bytes("application/octet-stream")));
        return Reply.object(out -> out.name("sealed").value(sealed));
    }
}
