package io.revtree.server.message;

import static io.revtree.server.message.RecordMessages.filled;

import com.google.protobuf.Any;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigException;
import io.revtree.Conflict;
import io.revtree.Maintenance.DeletedBranch;
import io.revtree.SchemaChange;
import io.revtree.Violation;
import io.revtree.service.FirstChanges;
import io.revtree.service.Outcome;
import io.revtree.service.Page;
import io.revtree.service.RepeatedNodes;
import io.revtree.service.Unrevealed;
import io.revtree.service.WatchEvent;
import io.revtree.store.StoreException;
import io.revtree.v1.TreeProtos;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translation of the answers of the service into the messages of {@code revtree/v1/tree.proto}. */
public final class TreeMessages {

    private TreeMessages() {}

    public static TreeProtos.CommitInfo commit(Commit commit) {
        return filled(TreeProtos.CommitInfo.newBuilder(), commit).build();
    }

    /** Returns a commit to which a blame or a path's log attributes a change. */
    public static TreeProtos.CommitInfo origin(Commit commit, boolean isInexact) {
        return filled(TreeProtos.CommitInfo.newBuilder(), commit)
                .setInexact(isInexact)
                .build();
    }

    static Timestamp time(Instant time) {
        return Timestamp.newBuilder()
                .setSeconds(time.getEpochSecond())
                .setNanos(time.getNano())
                .build();
    }

    public static TreeProtos.Ref ref(String name, Commit commit) {
        return TreeProtos.Ref.newBuilder()
                .setName(name)
                .setCommit(commit(commit))
                .build();
    }

    public static TreeProtos.Ref ref(DeletedBranch branch) {
        return ref(branch.name(), branch.commit()).toBuilder()
                .setKeptUntil(time(branch.until()))
                .build();
    }

    public static TreeProtos.CommitResult.Builder result(Commit commit, FirstChanges changes) {
        return filled(TreeProtos.CommitResult.newBuilder(), changes).setCommit(commit(commit));
    }

    public static TreeProtos.SchemaChange schemaChange(SchemaChange change) {
        return filled(TreeProtos.SchemaChange.newBuilder(), change).build();
    }

    public static TreeProtos.CommitResult result(Outcome outcome) {
        return filled(TreeProtos.CommitResult.newBuilder(), outcome).build();
    }

    public static TreeProtos.WatchEvent event(WatchEvent event) {
        String position = event.commit().id().toString();
        TreeProtos.WatchEvent.Builder message =
                TreeProtos.WatchEvent.newBuilder().setPosition(position);
        if (!(event instanceof WatchEvent.Changed changed)) {
            return message.setState(commit(event.commit())).build();
        }
        FirstChanges changes = FirstChanges.of(changed.changes(), FirstChanges.STANDARD_MAX);
        List<TreeProtos.Change> shown = changes(changes.shown());
        if (shown.size() < changes.shown().size()) {
            return message.setState(commit(event.commit())).build();
        }
        Commit from = changed.skippedFrom();
        if (from == null) {
            return message.setCommit(result(changed.commit(), FirstChanges.NONE)
                            .addAllChanges(shown)
                            .setChangeCount(changes.count()))
                    .build();
        }
        return message.setSkipped(TreeProtos.Skipped.newBuilder()
                        .setFrom(from.id().toString())
                        .setTo(position)
                        .addAllChanges(shown)
                        .setChangeCount(changes.count()))
                .build();
    }

    public static TreeProtos.Violation violation(Violation violation) {
        return filled(TreeProtos.Violation.newBuilder(), violation).build();
    }

    /** Returns as many of the first changes as one message has room for. Their count tells of the others. */
    static List<TreeProtos.Change> changes(List<ConfigChange> changes) {
        List<TreeProtos.Change> first = new ArrayList<>();
        Page.Room room = new Page.Room();
        try {
            while (first.size() < changes.size() && !room.isFull()) {
                TreeProtos.Change next = change(changes.get(first.size()));
                first.add(next);
                room.add(next);
            }
        } catch (ConfigException | StoreException e) {
            // A later page is unreadable. A commit that has landed must not appear to fail.
        }
        return first;
    }

    public static TreeProtos.Change change(ConfigChange change) {
        TreeProtos.Change.Builder built = TreeProtos.Change.newBuilder()
                .setPath(change.path())
                .setKind(change.kind().name())
                .addAllFields(change.changedFieldPaths());
        set(change.before(), built::setBefore);
        set(change.after(), built::setAfter);
        return built.build();
    }

    /** Translates conflicts lazily. */
    public static Stream<TreeProtos.Conflict> conflicts(List<Conflict> conflicts) {
        RepeatedNodes repeated = new RepeatedNodes();
        return conflicts.stream().map(conflict -> conflict(conflict, repeated.areShown(conflict)));
    }

    private static TreeProtos.Conflict conflict(Conflict conflict, boolean hasNodes) {
        TreeProtos.Conflict.Builder built =
                TreeProtos.Conflict.newBuilder().setPath(conflict.path()).setField(conflict.field());
        if (hasNodes) {
            set(conflict.base(), built::setBase);
            set(conflict.ours(), built::setOurs);
            set(conflict.theirs(), built::setTheirs);
        }
        setValue(conflict.values().base(), built::setBaseValue);
        setValue(conflict.values().ours(), built::setOursValue);
        setValue(conflict.values().theirs(), built::setTheirsValue);
        return built.build();
    }

    private static void setValue(Conflict.@Nullable Value value, Consumer<TreeProtos.ConflictValue> field) {
        if (value != null) {
            field.accept(TreeProtos.ConflictValue.newBuilder()
                    .setField(value.field())
                    .setPointer(value.pointer())
                    .setCount(value.count())
                    .setJson(value.json())
                    .build());
        }
    }

    private static void set(@Nullable Message value, Consumer<Any> field) {
        if (value != null) {
            field.accept(Any.pack(value));
        }
    }

    /** Returns the values that stayed sealed. */
    public static TreeProtos.Unrevealed unrevealed(Unrevealed unrevealed) {
        return TreeProtos.Unrevealed.newBuilder()
                .setCount(unrevealed.count())
                .addAllValues(
                        unrevealed.first().stream().map(TreeMessages::violation).toList())
                .build();
    }
}
