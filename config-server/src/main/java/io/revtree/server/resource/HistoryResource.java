package io.revtree.server.resource;

import io.revtree.Commit;
import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldPath;
import io.revtree.LogPage;
import io.revtree.LogQuery;
import io.revtree.TransactionId;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Reply;
import io.revtree.server.http.StreamedList;
import io.revtree.server.http.TreeUrl;
import io.revtree.service.Comparison;
import io.revtree.service.FirstChanges;
import io.revtree.service.TreeState;
import io.revtree.service.json.OriginJson;
import io.revtree.service.json.TreeJson;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.request.LogArguments;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads of the history: {@code log}, one commit, {@code diff}, {@code blame}, and the fate of a transaction. */
public final class HistoryResource {

    /** Greatest number of changes for each commit of a log. */
    private static final int CHANGES_MAX = 100;

    private HistoryResource() {}

    /** Answers with the commits up to {@code at} that {@code path}, {@code author}, {@code message}, {@code since} and {@code until} select. */
    public static Reply log(HttpCall call) {
        Parameters parameters = call.parameters();
        int shown = parameters.number("changes", 0, 0, CHANGES_MAX);
        boolean isEffective = parameters.flag("effective");
        TreeState state = call.effectiveIfAsked(call.state());
        String path = parameters.text("path");
        LogQuery query = new LogArguments(
                        path, parameters.all("author"), parameters.text("since"), parameters.text("until"))
                .query(Instant.now())
                .withMessage(parameters.text("message"));
        int limit = parameters.limit();
        parameters.refuseOthers();
        LogPage page = state.log(query, limit);
        TreeJson json = call.json();
        return Reply.object(out -> {
            out.name("commits").beginArray();
            for (Commit commit : page.commits()) {
                out.beginObject();
                OriginJson.commit(out, commit, path != null && state.isInexact(commit, true));
                if (shown > 0) {
                    TreeJson.schemaChanges(out, call.tree().schemaChanges(commit));
                    json.member(
                            out,
                            "changes",
                            isEffective
                                    ? call.tree().effectiveSummary(commit, path, shown)
                                    : call.tree().summary(commit, path, shown));
                }
                out.endObject();
            }
            out.endArray();
            Commit next = page.next();
            if (next != null) {
                out.name("next")
                        .value(call.link("/v1/log?at=") + next.id() + "&limit=" + limit
                                + (shown == 0 ? "" : "&changes=" + shown)
                                + (isEffective ? "&effective=true" : "") + parameters(query));
            }
        });
    }

    /** Returns a query as parameters of a URL. Ages have become instants, so all pages cover the same period. */
    private static String parameters(LogQuery query) {
        return parameter("path", query.path())
                + query.authors().stream()
                        .map(author -> parameter("author", author))
                        .collect(Collectors.joining())
                + parameter("since", query.since())
                + parameter("until", query.until())
                + parameter("message", query.message());
    }

    private static String parameter(String name, @Nullable Object value) {
        return value == null ? "" : "&" + name + "=" + TreeUrl.parameter(value.toString());
    }

    /** Answers with one commit, and with its changes if its first parent is kept. */
    public static Reply commit(HttpCall call) {
        int changesMax = call.parameters().changesMax();
        call.parameters().refuseOthers();
        Commit commit = call.tree().at(call.nameBelow("/v1/commits")).commit();
        FirstChanges changes = call.tree().changes(commit, changesMax);
        return Reply.json(
                changes == null
                        ? out -> TreeJson.PLAIN.value(out, commit)
                        : out -> call.json().commit(out, commit, changes));
    }

    /** Answers with the changes between {@code from} and {@code to}, which are written while they are computed. */
    public static Reply diff(HttpCall call) {
        Parameters parameters = call.parameters();
        DiffRequest request = new DiffRequest(
                parameters.required("from"),
                parameters.text("to"),
                parameters.text("path"),
                parameters.flag("merge_base"),
                parameters.flag("effective"));
        boolean isJsonPatch = parameters.flag("json_patch");
        int limit =
                isJsonPatch ? Integer.MAX_VALUE : parameters.number("limit", Integer.MAX_VALUE, 1, Integer.MAX_VALUE);
        parameters.refuseOthers();
        if (isJsonPatch) {
            return Reply.text("application/json-patch+json", call.tree().jsonPatch(request) + "\n");
        }
        Comparison comparison = call.tree().diff(request).first(limit);
        return Reply.object(out -> {
            TreeJson.PLAIN.member(out, "merge_base", comparison.mergeBase());
            TreeJson.schemaChanges(out, comparison.schema());
            long count = StreamedList.write(
                    out.name("changes"), comparison.changes()::forEach, Long.MAX_VALUE, call.json()::value);
            out.name("change_count").value(count);
        });
    }

    /** Answers for each field of the node at {@code path} with the commit that set it. */
    public static Reply blame(HttpCall call) {
        TreeState state = call.effectiveIfAsked(call.state());
        String path = call.parameters().required("path");
        boolean isFirstParent = call.parameters().flag("first_parent");
        boolean hasCleared = call.parameters().flag("cleared");
        String field = call.parameters().text("field");
        boolean hasLeaves = call.parameters().flag("leaves");
        call.parameters().refuseOthers();
        Predicate<Commit> isInexact = commit -> state.isInexact(commit, isFirstParent);
        if (field != null) {
            List<LeafOrigin> leaves = state.blame(path, FieldPath.parse(field), isFirstParent);
            return Reply.object(out -> OriginJson.leaves(out, leaves, isInexact));
        }
        SortedMap<String, Commit> fields = state.blame(path, isFirstParent, hasCleared);
        List<LeafOrigin> leaves = hasLeaves ? state.blame(path, FieldPath.NODE, isFirstParent) : null;
        return Reply.object(out -> OriginJson.blame(out, fields, leaves, isInexact));
    }

    /** Answers whether the commit of a transaction has landed. */
    public static Reply transaction(HttpCall call) {
        call.parameters().refuseOthers();
        boolean hasLanded = call.tree().landed(TransactionId.parse(call.nameBelow("/v1/transactions")));
        return Reply.object(out -> out.name("committed").value(hasLanded));
    }
}
