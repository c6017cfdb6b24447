package io.revtree.service.json;

import com.google.gson.stream.JsonWriter;
import io.revtree.ConfigChange;
import io.revtree.service.summary.ChangeGroup;
import io.revtree.service.summary.ChangeSummary;
import io.revtree.service.summary.TargetChanges;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;

/** Writer of the member {@code summary} of dry runs and reviews. */
public record SummaryJson(ChangeSummary summary, List<TargetChanges> reconcilers, int groupOffset) {

    /** The number of groups in one answer. */
    private static final int GROUPS_MAX = 100;

    /** Writes the member into an open object. */
    public void write(JsonWriter out, TreeJson json) throws IOException {
        out.name("summary").beginObject();
        out.name("removed").value(summary.count(ChangeGroup.Kind.REMOVE));
        out.name("moved").value(summary.count(ChangeGroup.Kind.MOVE));
        out.name("updated").value(summary.count(ChangeGroup.Kind.UPDATE));
        out.name("added").value(summary.count(ChangeGroup.Kind.ADD));
        out.name("reconcilers").beginArray();
        for (TargetChanges each : reconcilers) {
            out.beginObject().name("name").value(each.reconciler());
            out.name("removed").value(each.removed());
            out.name("added").value(each.added());
            out.name("moved").value(each.moved()).endObject();
        }
        out.endArray();
        out.name("group_count").value(summary.groups().size());
        List<ChangeGroup> groups =
                summary.groups().stream().skip(groupOffset).limit(GROUPS_MAX).toList();
        Iterator<ConfigChange> examples = summary.examples(groups).iterator();
        out.name("groups").beginArray();
        for (ChangeGroup group : groups) {
            out.beginObject().name("kind").value(group.kind().name());
            out.name("count").value(group.count());
            if (group.to() != null) {
                out.name("to").value(group.to());
                out.name("references").value(group.references());
            }
            json.change(out.name("change"), examples.next());
            out.endObject();
        }
        out.endArray().endObject();
    }
}
