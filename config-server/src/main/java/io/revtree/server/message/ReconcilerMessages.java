package io.revtree.server.message;

import com.google.protobuf.Timestamp;
import io.revtree.service.Mark;
import io.revtree.status.Arrival;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetStatus;
import io.revtree.v1.TreeProtos;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Translation of the answers about reconcilers into the messages of {@code revtree/v1/tree.proto}. */
public final class ReconcilerMessages {

    private ReconcilerMessages() {}

    /**
     * Translates a reconciler.
     *
     * @param status its status
     * @param marks the marks that the client has asked for
     * @return the message
     */
    public static TreeProtos.ReconcilerInfo status(ReconcilerStatus status, List<Mark> marks) {
        TreeProtos.ReconcilerInfo.Builder built = TreeProtos.ReconcilerInfo.newBuilder()
                .setName(status.name())
                .setPattern(status.pattern())
                .setBranch(status.branch())
                .setCommit(text(status.commit()))
                .setTargets(status.targets())
                .setApplied(status.applied())
                .setDue(status.due())
                .setFailing(status.failing())
                .setDrifted(status.drifted())
                .setArrived(status.hasArrived())
                .setPaused(text(status.paused()))
                .setInstance(text(status.instance()))
                .setProblem(text(status.problem()));
        set(status.oldestDue(), built::setOldestDue);
        set(status.lastSeen(), built::setLastSeen);
        marks.forEach(mark -> built.addMarks(mark(mark)));
        return built.build();
    }

    private static TreeProtos.Mark mark(Mark mark) {
        TreeProtos.Mark.Builder built = TreeProtos.Mark.newBuilder()
                .setPath(mark.path())
                .setDue(mark.due())
                .setFailing(mark.failing())
                .setDrifted(mark.drifted())
                .setExact(mark.isExact());
        Mark.Target target = mark.target();
        if (target != null) {
            built.setTarget(target.path()).setState(target.state().name()).setError(text(target.error()));
        }
        return built.build();
    }

    /**
     * Translates a target.
     *
     * @param target its status
     * @return the message
     */
    public static TreeProtos.TargetInfo target(TargetStatus target) {
        TreeProtos.TargetInfo.Builder built = TreeProtos.TargetInfo.newBuilder()
                .setPath(target.path())
                .setState(target.state().name())
                .setRemoved(target.isRemoved())
                .setAppliedCommit(text(target.appliedCommit()))
                .setAttempts(target.attempts())
                .setError(text(target.error()));
        set(target.appliedAt(), built::setAppliedAt);
        set(target.dueSince(), built::setDueSince);
        set(target.nextTry(), built::setNextTry);
        return built.build();
    }

    /**
     * Translates the arrival of a commit.
     *
     * @param arrival the arrival
     * @return the message
     */
    public static TreeProtos.Arrival arrival(Arrival arrival) {
        return TreeProtos.Arrival.newBuilder()
                .setCommit(arrival.commit().toString())
                .setOnBranch(arrival.isOnBranch())
                .setTargets(arrival.targets())
                .setWaiting(arrival.waiting())
                .setFailing(arrival.failing())
                .setComplete(arrival.isComplete())
                .setTakenBackBy(text(arrival.takenBackBy()))
                .build();
    }

    private static String text(@Nullable Object value) {
        return Objects.toString(value, "");
    }

    private static void set(@Nullable Instant time, Consumer<Timestamp> field) {
        if (time != null) {
            field.accept(TreeMessages.time(time));
        }
    }
}
