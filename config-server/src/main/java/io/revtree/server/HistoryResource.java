package io.revtree.server;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigDiff;
import io.revtree.ConfigPath;
import io.revtree.FoundNode;
import io.revtree.server.History.CommitPage;
import io.revtree.server.History.Comparison;
import io.revtree.server.History.FoundPage;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads of the history and searches over HTTP: {@code log}, {@code diff}, {@code blame} and {@code find}. */
final class HistoryResource {

    /** Greatest number of changes for each commit of a log. */
    private static final int CHANGES_MAX = 100;

    private final ServedTree tree;
    private final History history;

    HistoryResource(ServedTree tree) {
        this.tree = tree;
        this.history = new History(tree);
    }

    /** Answers {@code GET /v1/log?path=&at=&limit=&changes=}: commits, newest first. */
    Reply log(Call call) {
        int shown = call.parameters().number("changes", 0, 0, CHANGES_MAX);
        CommitPage page = history.log(call);
        String path = call.parameters().text("path");
        int limit = call.parameters().limit();
        List<List<ConfigChange>> changes = shown == 0
                ? List.of()
                : page.commits().stream()
                        .map(commit -> history.summary(commit, path, shown))
                        .toList();
        TreeJson json = tree.json();
        return Reply.json(out -> {
            out.beginObject();
            out.name("commits").beginArray();
            for (int i = 0; i < page.commits().size(); i++) {
                if (shown == 0) {
                    TreeJson.commit(out, page.commits().get(i));
                } else {
                    json.summary(out, page.commits().get(i), changes.get(i));
                }
            }
            out.endArray();
            Commit next = page.next();
            if (next != null) {
                out.name("next")
                        .value(call.link("/v1/log?at=") + next.id() + "&limit=" + limit
                                + (shown == 0 ? "" : "&changes=" + shown)
                                + (path == null ? "" : "&path=" + TreeUrl.parameter(path)));
            }
            out.endObject();
        });
    }

    /** Answers {@code GET /v1/diff?from=&to=&path=&merge_base=&json_patch=}. */
    Reply diff(Call call) {
        String path = call.parameters().text("path");
        boolean isJsonPatch = call.parameters().flag("json_patch");
        Comparison comparison = history.compare(call);
        ConfigDiff diff = comparison.diff();
        if (isJsonPatch) {
            if (path != null) {
                throw HttpFault.badRequest("a JSON Patch covers the whole tree; leave out path");
            }
            return Reply.text("application/json-patch+json", diff.toJsonPatch() + "\n");
        }
        ConfigPath place = History.place(diff, path);
        TreeJson json = tree.json();
        return Reply.json(out -> {
            AtomicInteger count = new AtomicInteger();
            out.beginObject();
            out.name("changes").beginArray();
            History.write(diff, place, change -> {
                json.change(out, change);
                count.incrementAndGet();
            });
            out.endArray();
            out.name("change_count").value(count);
            Commit mergeBase = comparison.mergeBase();
            if (mergeBase != null) {
                TreeJson.commit(out.name("merge_base"), mergeBase);
            }
            out.endObject();
        });
    }

    /** Answers {@code GET /v1/blame?path=&at=&first_parent=}: for each field, the commit that set it. */
    Reply blame(Call call) {
        SortedMap<String, Commit> fields = history.blame(call);
        return Reply.json(out -> {
            out.beginObject();
            out.name("fields").beginObject();
            for (var field : fields.entrySet()) {
                out.name(field.getKey());
                TreeJson.commit(out, field.getValue());
            }
            out.endObject();
            out.endObject();
        });
    }

    /**
     * Answers {@code GET /v1/find?pattern=&where=&at=&limit=&after=}: matching nodes, in the order of their paths. Each
     * {@code where} is a field and its value, as in {@code vlan=7}.
     */
    Reply find(Call call) {
        FoundPage page = history.find(call);
        TreeJson json = tree.json();
        return Reply.json(out -> {
                    out.beginObject();
                    out.name("items").beginArray();
                    for (FoundNode node : page.nodes()) {
                        out.beginObject();
                        out.name("path").value(node.path());
                        out.name("value");
                        json.node(out, node.message());
                        out.endObject();
                    }
                    out.endArray();
                    if (!page.isLast()) {
                        out.name("next").value(next(call, page));
                    }
                    out.endObject();
                })
                .with("Revtree-Commit", page.commit().id().toString());
    }

    private static String next(Call call, FoundPage page) {
        StringBuilder next = new StringBuilder(call.link("/v1/find?pattern="))
                .append(TreeUrl.parameter(call.parameters().required("pattern")));
        History.conditions(call)
                .forEach(condition -> next.append("&where=").append(TreeUrl.parameter(condition.toString())));
        String last = page.nodes().get(page.nodes().size() - 1).path();
        return next.append("&at=")
                .append(page.commit().id())
                .append("&after=")
                .append(TreeUrl.parameter(last))
                .append("&limit=")
                .append(call.parameters().limit())
                .toString();
    }
}
