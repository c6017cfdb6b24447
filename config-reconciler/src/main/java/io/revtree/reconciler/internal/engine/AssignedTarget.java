package io.revtree.reconciler.internal.engine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigView;
import io.revtree.NodePath;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.workflow.reconciler.edit.Assignment;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.reconciler.Target;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The target that one call gets for its assignment. Thread-safe. */
public final class AssignedTarget<M extends Message> implements Target<M> {

    private final Assignment assignment;
    private final Class<M> type;
    private final @Nullable Consumer<ByteString> revealed;
    private final @Nullable M wanted;
    private final RecordingView view;

    private volatile @Nullable RuntimeException unrecorded;
    private volatile boolean hasEnded;

    /**
     * Reads the target.
     *
     * @param revealed gets each plain secret; null to leave them sealed
     * @throws io.revtree.SecretException if a secret cannot be revealed
     */
    public AssignedTarget(Assignment assignment, Class<M> type, @Nullable Consumer<ByteString> revealed) {
        this.assignment = assignment;
        this.type = type;
        this.revealed = revealed;
        this.wanted = type.cast(assignment.readWanted(revealed));
        this.view = new RecordingView(assignment.view(revealed), this::record);
        if (wanted == null) {
            // Wiping needs the applied state, so its secrets decide whether there is a call.
            var _ = assignment.readApplied(revealed);
        }
    }

    boolean isNative() {
        return assignment.attempt().isNative();
    }

    /** See {@link Assignment#mayHaveUnfinishedWork}. */
    public boolean mayHaveUnfinishedWork() {
        return assignment.mayHaveUnfinishedWork();
    }

    /** See {@link Assignment#note}. */
    public @Nullable String note() {
        return assignment.note();
    }

    /** Replaces the note of this call; null for none. */
    public void leaveNote(@Nullable String text) {
        assignment.leaveNote(text);
    }

    private void record(Read read) {
        if (hasEnded) {
            throw new IllegalStateException("the call for " + path() + " has ended; read the view within the call");
        }
        try {
            assignment.record(read);
        } catch (RuntimeException e) {
            unrecorded = e;
            throw e;
        }
    }

    /** Ends the call. It throws if a read could not be recorded, because a change of that node would go unnoticed. */
    public void end() {
        hasEnded = true;
        RuntimeException fault = unrecorded;
        if (fault != null) {
            throw fault;
        }
    }

    @Override
    public String path() {
        return assignment.programPath().toString();
    }

    @Override
    public NodePath<M> node() {
        return Bridge.CORE.typedPath(view.wrapped(), assignment.programPath(), type);
    }

    @Override
    public boolean isRemoved() {
        return wanted == null;
    }

    @Override
    public M wanted() {
        if (wanted == null) {
            throw new IllegalStateException(path() + " is removed, so nothing is wanted; ask isRemoved() first");
        }
        return wanted;
    }

    @Override
    public @Nullable M applied() {
        return type.cast(assignment.readApplied(revealed));
    }

    @Override
    public @Nullable M tried() {
        return type.cast(assignment.readTried(revealed));
    }

    @Override
    public @Nullable String movedTo() {
        return assignment.movedTo();
    }

    @Override
    public @Nullable String movedFrom() {
        return assignment.movedFrom();
    }

    @Override
    public boolean isCertain() {
        return assignment.attempt().isCertain();
    }

    @Override
    public ConfigView view() {
        return view;
    }

    @Override
    public List<String> references() {
        return assignment.references();
    }

    @Override
    public CommitId commit() {
        return assignment.commit();
    }

    @Override
    public int attempt() {
        return assignment.attempt().count();
    }

    @Override
    public long number() {
        return assignment.attempt().number();
    }

    /** Returns the path, and no secret. */
    @Override
    public String toString() {
        return path();
    }
}
