package io.revtree.service.filter;

import io.revtree.ConfigRoot;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.service.access.Permit;
import io.revtree.status.Confirmations;
import io.revtree.status.DeadlineStatus;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The waiting commits for a caller for whom rules decide. A decision needs the right to write all that the commit changed. Thread-safe. */
public final class PermittedConfirmations implements Confirmations {

    private final ConfigRoot root;
    private final Permit permit;
    private final Confirmations readable;

    public PermittedConfirmations(ConfigRoot root, Permit permit) {
        this.root = root;
        this.permit = permit;
        this.readable = Bridge.CORE.confirmations(root, permit.caller().name(), permit.readable());
    }

    @Override
    public List<DeadlineStatus> unconfirmed() {
        return readable.unconfirmed();
    }

    @Override
    public List<DeadlineStatus> takenBack() {
        return readable.takenBack();
    }

    /** Returns whether the caller may confirm a waiting commit, or roll it back. Nobody may while the commit is damaged. */
    public boolean mayDecide(DeadlineStatus waiting) {
        try {
            return writesAllOf(waiting);
        } catch (CorruptObjectException e) {
            return false;
        }
    }

    private boolean writesAllOf(DeadlineStatus waiting) {
        String id = waiting.commit().toString();
        return Bridge.CORE.firstChange(root.diff(id + "~1", id), Region.ALL, permit.writable(waiting.branch())) == null;
    }

    @Override
    public DeadlineStatus status(@Nullable CharSequence revision) {
        return readable.status(revision);
    }

    @Override
    public DeadlineStatus confirm(@Nullable CharSequence revision) {
        return readable.confirm(decidable(revision, "confirm"));
    }

    @Override
    public DeadlineStatus extend(@Nullable CharSequence revision, Duration more) {
        return readable.extend(decidable(revision, "extend"), more);
    }

    @Override
    public DeadlineStatus rollback(@Nullable CharSequence revision) {
        return readable.rollback(decidable(revision, "roll back"));
    }

    /** Returns the id of a commit that the caller may decide on. One that has ended may be pruned, and nothing changes it. */
    private String decidable(@Nullable CharSequence revision, String action) {
        DeadlineStatus status = status(revision);
        String id = status.commit().toString();
        if (!status.hasEnded() && !writesAllOf(status)) {
            throw permit.refusal(
                    action + " commit " + id + ", which needs the right to write everything that it changed");
        }
        return id;
    }

    @Override
    public List<DeadlineStatus> settle() {
        permit.requireAdmin("settle all deadlines");
        return readable.settle();
    }

    @Override
    public @Nullable String keeper() {
        return readable.keeper();
    }
}
