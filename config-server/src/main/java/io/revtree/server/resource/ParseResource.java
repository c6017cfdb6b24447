package io.revtree.server.resource;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.json.JsonSource;
import io.revtree.server.http.Call;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Reply;
import io.revtree.service.Place;
import io.revtree.service.TreeState;
import io.revtree.service.value.NodeValues;
import io.revtree.value.NestedValue;

/** The JSON that a text stands for at a place of the tree: {@code POST /v1/parse}, for editors. It commits nothing. */
final class ParseResource {

    private ParseResource() {}

    static Reply reply(Call call) {
        TreeState head = call.head();
        TreeState state = call.parameters().text("at") == null ? head : call.state();
        Place place = state.place(call.parameters().required("path"));
        String field = call.parameters().text("field");
        call.parameters().refuseOthers();
        JsonSource text = JsonBody.value(call);
        NestedValue value = field == null
                ? NodeValues.of(state.schema(), call.tree().codec().read(text, place.type()))
                : valueAt(state, place, NodeValues.path(field), text);
        return Reply.object(out -> {
            if (value.value() != null) {
                out.name("value").jsonValue(value.json());
            }
        });
    }

    /** Returns the value that a field would have. The stored node gives the way to it its elements, and each Any its type. */
    private static NestedValue valueAt(TreeState state, Place place, FieldPath field, JsonSource text) {
        Message node = place.isContainer()
                ? DynamicMessage.getDefaultInstance(place.type())
                : state.get(place.path().toString(), 0);
        NestedValue target = NodeValues.toEdit(NodeValues.of(state.schema(), node), field);
        Message changed = target.replacedBy(target.read(text));
        return NodeValues.own(NodeValues.of(state.schema(), changed), target.pathByPositions());
    }
}
