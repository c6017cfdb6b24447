package io.revtree.server.resource;

import io.revtree.server.http.HttpCall;
import io.revtree.server.http.HttpFault;
import io.revtree.server.http.JsonBody;
import io.revtree.server.http.Parameters;
import io.revtree.server.http.Reply;
import io.revtree.server.http.TreeUrl;
import io.revtree.service.FirstChanges;
import io.revtree.service.Mark;
import io.revtree.service.Marks;
import io.revtree.service.Page;
import io.revtree.service.ReconcilerReads;
import io.revtree.service.json.ReconcilerJson;
import io.revtree.service.json.TreeJson;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.Unsent;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** The reconcilers of the tree, in whichever process they run: their status and targets, and retry, pause, resume and forget. */
final class ReconcilersResource {

    private static final String PREFIX = "/v1/reconcilers";

    private ReconcilersResource() {}

    /** Answers with all reconcilers, and with their marks for {@code path} and each {@code child}. */
    static Reply list(HttpCall call) {
        String path = call.parameters().text("path");
        List<String> children = call.parameters().all("child");
        call.parameters().refuseOthers();
        Marks wanted = path == null && children.isEmpty()
                ? null
                : new Marks(call.parameters().required("path"), children);
        Reconcilers reconcilers = call.tree().reconcilers();
        List<ReconcilerStatus> all = reconcilers.list();
        List<List<Mark>> marks = wanted == null
                ? null
                : all.stream().map(status -> wanted.of(reconcilers, status)).toList();
        return Reply.object(out -> {
            out.name("now").value(Instant.now().toString());
            out.name("items").beginArray();
            for (int i = 0; i < all.size(); i++) {
                ReconcilerJson.status(out.beginObject(), all.get(i));
                if (marks != null) {
                    ReconcilerJson.marks(out, marks.get(i));
                }
                out.endObject();
            }
            out.endArray();
        });
    }

    static Reply status(HttpCall call) {
        call.parameters().refuseOthers();
        ReconcilerStatus status = call.tree().reconcilers().status(name(call));
        return Reply.object(out -> ReconcilerJson.status(out, status));
    }

    /** Answers with one page of the targets that {@code below} and {@code pending} select. */
    static Reply targets(HttpCall call) {
        Parameters parameters = call.parameters();
        TargetQuery query = new TargetQuery(
                Objects.requireNonNullElse(parameters.text("below"), "/"),
                parameters.flag("pending"),
                parameters.text("after"),
                parameters.limit());
        parameters.refuseOthers();
        Page<TargetStatus> page = ReconcilerReads.page(call.tree().reconcilers(), name(call), query);
        return Reply.object(out -> {
            out.name("items").beginArray();
            for (TargetStatus target : page.items()) {
                ReconcilerJson.target(out.beginObject(), target);
                out.endObject();
            }
            out.endArray();
            if (!page.isLast()) {
                out.name("next")
                        .value(call.link(call.path()) + "?below=" + TreeUrl.parameter(query.below())
                                + (query.isPendingOnly() ? "&pending=true" : "") + "&after="
                                + TreeUrl.parameter(page.last().path()) + "&limit=" + query.limit());
            }
        });
    }

    /** Answers with the target at {@code path}, and with the changes that it has not got yet. */
    static Reply target(HttpCall call) {
        String path = call.parameters().required("path");
        int max = call.parameters().changesMax();
        call.parameters().refuseOthers();
        Reconcilers reconcilers = call.tree().reconcilers();
        TargetStatus target = ReconcilerReads.target(reconcilers, name(call), path);
        Unsent unsent = reconcilers.unsent(name(call), path);
        List<String> reads = unsent.changedReads();
        TreeJson json = call.json();
        return Reply.object(out -> {
            ReconcilerJson.target(out, target);
            json.changes(out, FirstChanges.of(unsent.changes(), max));
            out.name("changed_read_count").value(reads.size());
            TreeJson.texts(out, "changed_reads", reads.subList(0, Math.min(reads.size(), max)));
        });
    }

    /** Answers for each {@code rev} how far it has arrived. */
    static Reply arrivals(HttpCall call) {
        List<String> revisions = call.parameters().all("rev");
        call.parameters().refuseOthers();
        List<Arrival> all = ReconcilerReads.arrivals(call.tree().reconcilers(), name(call), revisions);
        return Reply.object(out -> {
            out.name("items").beginArray();
            for (int i = 0; i < all.size(); i++) {
                out.beginObject().name("rev").value(revisions.get(i));
                ReconcilerJson.arrival(out, all.get(i));
                out.endObject();
            }
            out.endArray();
        });
    }

    /** Makes the target at {@code path} due, or with {@code all} those that have failed or drifted. */
    static Reply retry(HttpCall call) {
        String path = call.parameters().text("path");
        boolean isAll = call.parameters().flag("all");
        String name = nameOfWrite(call);
        if (isAll == (path != null)) {
            throw HttpFault.badRequest("give either the parameter path or all");
        }
        Reconcilers reconcilers = call.tree().reconcilers();
        long retried = path == null ? reconcilers.retryAll(name) : reconcilers.retry(name, path);
        return Reply.object(out -> out.name("retried").value(retried));
    }

    static Reply pause(HttpCall call) {
        call.tree().reconcilers().pause(nameOfWrite(call), call.caller().name());
        return status(call);
    }

    static Reply resume(HttpCall call) {
        call.tree().reconcilers().resume(nameOfWrite(call));
        return status(call);
    }

    static Reply forget(HttpCall call) {
        call.tree().reconcilers().forget(nameOfWrite(call));
        return Reply.empty(204);
    }

    private static String nameOfWrite(HttpCall call) {
        call.parameters().refuseOthers();
        JsonBody.refuse(call);
        return name(call);
    }

    private static String name(HttpCall call) {
        return call.nameBelow(PREFIX).split("/", 2)[0];
    }
}
