package io.revtree.server.resource;

import com.google.gson.stream.JsonWriter;
import io.revtree.Reference;
import io.revtree.Violation;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.Reply;
import io.revtree.server.http.StreamedList;
import io.revtree.service.TreeState;
import io.revtree.service.access.Permit;
import io.revtree.service.json.TreeJson;
import io.revtree.service.value.NodeValues;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads about the rules of one state: its {@code violations}, and the {@code references} of a place. */
final class RulesResource {

    private RulesResource() {}

    /** Answers with the violations of the state {@code at}, and with their number. */
    static Reply violations(HttpCall call) {
        TreeState state = call.state();
        int limit = limit(call);
        call.parameters().refuseOthers();
        return Reply.object(out -> {
                    out.name("has_rules").value(state.schema().hasRules());
                    long count = StreamedList.<Violation>write(
                            out.name("violations"),
                            each -> state.checkRules(each::accept),
                            limit,
                            TreeJson.PLAIN::value);
                    out.name("violation_count").value(count);
                })
                .showing(state.commit());
    }

    /** Answers with the references from and to {@code path}, and with the containers to which its node can refer. */
    static Reply references(HttpCall call) {
        TreeState state = call.state();
        String path = call.parameters().required("path");
        boolean isOutgoingOnly = call.parameters().flag("outgoing");
        int limit = limit(call);
        call.parameters().refuseOthers();
        Map<String, String> containers = new TreeMap<>(state.referredContainers(path));
        List<Reference> from = state.referencesFrom(path);
        return Reply.object(out -> {
                    TreeJson.PLAIN.member(out, "containers", containers);
                    out.name("from").beginArray();
                    if (!from.isEmpty()) {
                        outgoing(out, from, state, path, call.permit());
                    }
                    out.endArray();
                    if (isOutgoingOnly) {
                        return;
                    }
                    long count = StreamedList.<Reference>write(
                            out.name("to"),
                            each -> state.referencesTo(path, Integer.MAX_VALUE, each),
                            limit,
                            TreeJson.PLAIN::value);
                    out.name("to_count").value(count);
                })
                .showing(state.commit());
    }

    private static int limit(HttpCall call) {
        return call.parameters().number("limit", Integer.MAX_VALUE, 0, Integer.MAX_VALUE);
    }

    private static void outgoing(
            JsonWriter out, List<Reference> references, TreeState state, String path, Permit permit)
            throws IOException {
        NestedValue node = NodeValues.of(state.schema(), state.get(path, 0));
        for (Reference reference : references) {
            String pointer = node.at(NodeValues.path(reference.field())).pointer();
            TreeJson.PLAIN.members(out.beginObject(), reference);
            out.name("pointer").value(pointer);
            if (permit.mayRead(state.commit().id(), reference.target()) && !state.exists(reference.target())) {
                out.name("dangling").value(true);
            }
            out.endObject();
        }
    }
}
