package io.revtree.server.resource;

import io.revtree.FoundNode;
import io.revtree.internal.proto.json.JsonPart;
import io.revtree.internal.proto.json.TextParts;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Reply;
import io.revtree.service.TreeState;
import io.revtree.service.request.Search;
import io.revtree.service.request.Write;
import io.revtree.service.table.TableExport;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The download of nodes as CSV: {@code POST /v1/table}. It is a read, whose paths can be too long for a URL. */
final class TableResource {

    private static final int COLUMNS_MAX = 1_000;

    private TableResource() {}

    static Reply reply(HttpCall call) {
        JsonPart body = JsonBody.read(
                call, Reply.JSON, Map.of("$.paths", Write.EDITS_MAX, "$.columns", COLUMNS_MAX, "$.where", COLUMNS_MAX));
        body.refuseOthers("pattern", "where", "columns", "paths");
        TreeState state = call.effectiveIfAsked(call.parameters().text("at") == null ? call.head() : call.state());
        call.parameters().refuseOthers();
        Search search = new Search(body.required("pattern").text(), JsonEdits.texts(body.member("where")), null);
        state.find(search).close(); // a refusal must come before the answer begins
        JsonPart paths = body.member("paths");
        List<String> columns = new ArrayList<>(JsonEdits.texts(body.member("columns")));
        if (!columns.isEmpty()) {
            columns.addAll(0, TableExport.identity(state, search.pattern()));
        }
        TableExport table = new TableExport(
                state, search.pattern(), columns, paths == null ? () -> state.find(search) : listed(state, paths));
        Reply.Content content = stream -> {
            Writer out = new OutputStreamWriter(stream, StandardCharsets.UTF_8);
            StringBuilder text =
                    new StringBuilder("\uFEFF"); // without this mark, Excel takes UTF-8 for an older encoding
            TextParts parts = new TextParts(out);
            table.write(row -> parts.takeIfLong(text.append(row)));
            out.append(text).flush();
        };
        return new Reply(200, Map.of(), "text/csv; charset=utf-8", content).showing(state.commit());
    }

    private static Supplier<Stream<FoundNode>> listed(TreeState state, JsonPart paths) {
        List<String> present =
                JsonEdits.texts(paths).stream().distinct().filter(state::exists).toList();
        state.requireLayers(present::stream, 0);
return () -> present.stream().map(path -> new FoundNode(path, state.get(path, 0)));
    }
}
