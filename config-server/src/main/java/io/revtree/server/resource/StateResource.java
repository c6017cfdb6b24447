package io.revtree.server.resource;

import io.revtree.PageRequest;
import io.revtree.internal.bridge.Heirs;
import io.revtree.internal.bridge.Heritage;
import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.Reply;
import io.revtree.server.http.TreeUrl;
import io.revtree.server.http.ValueForm;
import io.revtree.service.Page;
import io.revtree.service.Release;
import io.revtree.service.TreeState;
import io.revtree.service.json.BinaryValues;
import io.revtree.service.json.TreeJson;

/** Reads of one state other than those of a single place's content: {@code state}, {@code exists}, {@code inheritance} and {@code keys}. */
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
                    out.name("version").value(Release.VERSION);
                    TreeJson.PLAIN.member(out, "commit", state.commit());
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

    /** Answers with the layers of the node at {@code path}, and on request with its heirs. */
    static Reply inheritance(HttpCall call) {
        TreeState state = call.state();
        String path = call.parameters().required("path");
        boolean hasHeirs = call.parameters().flag("heirs");
        call.parameters().refuseOthers();
        Heritage heritage = state.heritage(path);
        Heirs heirs = hasHeirs ? state.heirs(path) : null;
        return Reply.object(out -> {
                    TreeJson.PLAIN.member(out, "heritage", heritage);
                    TreeJson.PLAIN.member(out, "heirs", heirs);
                })
                .showing(state.commit());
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
}
