package io.revtree.server.resource;

import io.revtree.FoundNode;
import io.revtree.PageRequest;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Reply;
import io.revtree.server.http.TreeUrl;
import io.revtree.server.http.ValueForm;
import io.revtree.service.Page;
import io.revtree.service.TextMatches;
import io.revtree.service.TreeState;
import io.revtree.service.json.BinaryValues;
import io.revtree.service.json.TreeJson;
import io.revtree.service.request.Search;
import io.revtree.service.request.TextSearch;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reads of one state other than those of a single place's content: {@code state}, {@code exists}, {@code keys}, {@code find} and {@code search}. */
public final class StateResource {

    private StateResource() {}

    /** Answers with the commit and the schema of the revision {@code at}, or of the newest state of {@code branch}. */
    public static Reply state(HttpCall call) {
        boolean isOfBranch = call.parameters().text("branch") != null;
        if (call.parameters().text("at") != null && isOfBranch) {
            throw HttpFault.badRequest("at and branch both name a state; give one of them");
        }
        call.parameters().refuseOthers();
        TreeState state = isOfBranch ? call.head() : call.state();
        BinaryValues values = new BinaryValues(
                call.tree()::schemaOf, ValueForm.of(call.request()).knownSchemas());
        return Reply.object(out -> {
                    out.name("default_branch").value(call.tree().branch());
                    out.name("store_id").value(call.tree().storeId());
                    TreeJson.commit(out.name("commit"), state.commit());
                    values.schemaMembers(out, state.schema());
                })
                .showing(state.commit());
    }

    /** Answers whether there is a node at {@code path}. */
    public static Reply exists(HttpCall call) {
        TreeState state = call.state();
        String path = call.parameters().required("path");
        call.parameters().refuseOthers();
        boolean exists = state.exists(path);
        return Reply.object(out -> out.name("exists").value(exists)).showing(state.commit());
    }

    /** Answers with one page of the keys in the container {@code path}, and with the number of all. */
    public static Reply keys(HttpCall call) {
        TreeState state = call.state();
        String path = call.parameters().required("path");
        PageRequest page = call.parameters().page();
        call.parameters().refuseOthers();
        Page<String> keys = state.keys(path, page);
        long count = state.count(path);
        return Reply.object(out -> {
                    TreeJson.texts(out, "keys", keys.items());
                    out.name("count").value(count);
                    if (!keys.isLast()) {
                        out.name("next")
                                .value(call.link("/v1/keys?path=") + TreeUrl.parameter(path) + "&"
                                        + TreeUrl.nextPage(state.commit(), keys.last(), page));
                    }
                })
                .showing(state.commit());
    }

    /** Answers with the nodes that match {@code pattern} and each {@code where}, in the order of their paths. */
    public static Reply find(HttpCall call) {
        TreeState state = call.state();
        Parameters parameters = call.parameters();
        Search search = new Search(parameters.required("pattern"), parameters.all("where"), parameters.text("after"));
        int limit = parameters.limit();
        boolean isDryRun = parameters.flag("dry_run");
        parameters.refuseOthers();
        Page<FoundNode> found = Page.ofNodes(state.find(search).limit(isDryRun ? 0 : Long.MAX_VALUE), limit);
        TreeJson json = call.json();
        return Reply.object(out -> {
                    out.name("items").beginArray();
                    for (FoundNode node : found.items()) {
                        out.beginObject();
                        out.name("path").value(node.path());
                        json.member(out, "value", node.message());
                        out.endObject();
                    }
                    out.endArray();
                    if (!found.isLast()) {
                        String where = search.where().stream()
                                .map(condition -> "&where=" + TreeUrl.parameter(condition))
                                .collect(Collectors.joining());
                        out.name("next")
                                .value(call.link("/v1/find?pattern=") + TreeUrl.parameter(search.pattern()) + where
                                        + "&"
                                        + TreeUrl.nextPage(
                                                state.commit(), found.last().path(), PageRequest.first(limit)));
                    }
                })
                .showing(state.commit());
    }

    /** Answers with one part of the search for {@code text} in the keys and values at {@code path} and below it. */
    public static Reply search(HttpCall call) {
        TreeState state = call.state();
        Parameters parameters = call.parameters();
        TextSearch search = new TextSearch(
                parameters.required("text"),
                Objects.requireNonNullElse(parameters.text("path"), "/"),
                parameters.text("after"));
        int limit = parameters.limit();
        parameters.refuseOthers();
        TextMatches part = state.search(search, limit);
        return Reply.object(out -> {
                    out.name("items").beginArray();
                    for (TextMatches.Match match : part.items()) {
                        out.beginObject();
                        out.name("path").value(match.path());
                        out.name("field").value(match.field());
                        out.name("value").value(match.value());
                        out.name("count").value(match.count());
                        out.endObject();
                    }
                    out.endArray();
                    out.name("searched").value(part.searched());
                    String after = part.after();
                    if (after != null) {
                        out.name("after").value(after);
                        out.name("next")
                                .value(call.link("/v1/search?text=") + TreeUrl.parameter(search.text()) + "&path="
                                        + TreeUrl.parameter(search.path()) + "&"
                                        + TreeUrl.nextPage(state.commit(), after, PageRequest.first(limit)));
                    }
                })
                .showing(state.commit());
    }
}
