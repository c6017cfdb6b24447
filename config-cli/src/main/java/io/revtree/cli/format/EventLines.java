package io.revtree.cli.format;

import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.FoundNode;
import io.revtree.cli.terminal.Output;
import io.revtree.service.TreeState;
import io.revtree.service.WatchEvent;
import io.revtree.service.json.TreeJson;
import io.revtree.service.request.Search;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** Prints events as lines of JSON, one for each change, up to a maximum. Not thread-safe. */
public final class EventLines {

    private final String pattern;
    private final TreeJson json;
    private final Output out;
    private long left;

    public EventLines(String pattern, TreeJson json, Output out, long max) {
        this.pattern = pattern;
        this.json = json;
        this.out = out;
        this.left = max;
    }

    /** Prints an event, and returns whether more lines can follow. */
    public boolean print(WatchEvent event) {
        if (event instanceof WatchEvent.Changed changed) {
            changes(changed);
        } else {
            state(((WatchEvent.Replaced) event).state());
        }
        out.flush();
        return left > 0;
    }

    private void changes(WatchEvent.Changed event) {
        Commit from = event.skippedFrom();
        for (ConfigChange change : event.changes()) {
            print(event.commit(), line -> {
                if (from != null) {
                    line.name("skipped_from").value(from.id().toString());
                }
                json.changeMembers(line, change, TreeJson.FieldNames.JSON);
            });
        }
    }

    private void state(TreeState state) {
        try (Stream<FoundNode> found = state.find(new Search(pattern, List.of(), null))) {
            for (Iterator<FoundNode> nodes = found.iterator(); left > 0 && nodes.hasNext(); ) {
                FoundNode node = nodes.next();
                print(state.commit(), line -> {
                    line.name("path").value(node.path()).name("kind").value("STATE");
                    json.member(line, "after", node.message());
                });
            }
        }
        print(state.commit(), line -> line.name("kind").value("RESYNC"));
    }

    private void print(Commit commit, JsonLine.Members members) {
        if (left == 0) {
            return;
        }
        left--;
        out.line(JsonLine.of(line -> {
            line.name("commit").value(commit.id().toString());
            line.name("time").value(commit.time().toString());
            String age = CommitLines.isHidden(commit) ? null : out.style().age(commit.time());
            if (age != null) {
                line.name("age").value(age);
            }
            line.name("author").value(commit.author());
            line.name("message").value(commit.message());
            members.write(line);
        }));
    }
}
