package io.revtree.internal.workflow.reconciler.stored;

import com.google.protobuf.ByteString;
import io.revtree.internal.commit.branch.SideTable;
import io.revtree.internal.tree.path.Tree;
import io.revtree.ledger.LedgerProtos.Alarm;
import io.revtree.ledger.LedgerProtos.Header;
import java.util.List;

/** The last alarms of a reconciler, from which notifications come, and the conditions that have one already. Only reads are thread-safe. */
public final class AlarmLog {

    private static final int KEPT_MAX = 100;

    /**
     * The content of a new alarm.
     *
     * @param commit the commit of the halted roll-out; empty for none
     * @param targets the number of targets that have caused it, and {@code paths} the first of them
     */
    public record Content(boolean isBrake, String reason, ByteString commit, long targets, List<String> paths) {}

    private final SideTable<Alarm> rows;
    private List<String> raised;

    AlarmLog(Tree tree, Header header) {
        rows = new SideTable<>(tree, Header.ALARMS_FIELD_NUMBER, Alarm.class);
        raised = header.getRaisedList();
    }

    /** Returns the alarms, the oldest first. */
    public List<Alarm> all() {
        return rows.all().toList();
    }

    /** Returns whether a condition has had an alarm after some time. */
    public boolean hasAlarmAfter(String condition, long time) {
        return rows.all().anyMatch(alarm -> alarm.getCondition().equals(condition) && alarm.getTime() > time);
    }

    /** Returns the conditions that last, and have had their alarm. */
    public List<String> raised() {
        return raised;
    }

    public void setRaised(List<String> conditions) {
        raised = List.copyOf(conditions);
    }

    /** Adds an alarm, and drops the oldest one if the log is full. */
    public void add(String condition, String branch, long now, Content content) {
        List<Alarm> kept = all();
        long previous = kept.isEmpty() ? 0 : kept.get(kept.size() - 1).getTime();
        rows.put(Alarm.newBuilder()
                .setTime(Math.max(now, previous + 1))
                .setPrevious(previous)
                .setCondition(condition)
                .setBranch(branch)
                .setIsBrake(content.isBrake)
                .setReason(content.reason)
                .setCommit(content.commit)
                .setTargets(content.targets)
                .addAllPaths(content.paths)
                .build());
        if (kept.size() >= KEPT_MAX) {
            rows.remove(kept.get(0));
        }
    }

    SideTable<?> table() {
        return rows;
    }

    void writeTo(Header.Builder header) {
        header.clearRaised().addAllRaised(raised);
    }
}
