package io.revtree.service.client;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.Violation;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.service.NodeReader;
import io.revtree.service.Unrevealed;
import io.revtree.service.json.UnrevealedJson;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reads of a served commit with plain secrets. Used by one thread.
 *
 * @param unrevealed takes the values that the answers name as still sealed
 */
record RemoteReveals(RemoteState state, Unrevealed unrevealed) implements NodeReader {

    @Override
    public Message get(String path, int depth) {
        return read(
                state.content(path, depth).with("container", false),
                text -> state.answers.node(state.answers.parse(text)));
    }

    @Override
    public NestedValue get(String path, FieldPath field) {
        // The server reveals and logs this value alone. The sealed one tells the type of its JSON.
        NestedValue sealed = state.get(path, field);
        boolean isUnknownField = sealed.field() == null && sealed.messageType() == null;
        return read(
                state.values("tree", path).with("field", field),
                text -> isUnknownField ? sealed : sealed.holding(sealed.read(JsonSource.ofJson(text))));
    }

    @Override
    public Stream<Message> list(String container, int depth) {
        return state.list(container, depth, true, page -> note(page.get(UnrevealedJson.MEMBER)));
    }

    private <T> T read(ApiRequest request, Function<String, T> content) {
        return state.connection.send(request.flag("reveal", true), "application/json", response -> {
            String header = response.getHeaderField(UnrevealedJson.HEADER);
            note(header == null ? null : JsonParser.parseString(header));
            return content.apply(Connection.text(Connection.body(response)));
        });
    }

    private void note(@Nullable JsonElement named) {
        if (named != null) {
            JsonObject all = named.getAsJsonObject();
            unrevealed.add(state.answers.readAll(Violation.class, all, "values"), Answers.number(all, "count"));
        }
    }
}
