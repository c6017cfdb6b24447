package io.revtree.service.filter;

import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.FaultKind;
import io.revtree.Region;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.fault.ReconcilerException;
import io.revtree.service.access.Permit;
import io.revtree.status.Arrival;
import io.revtree.status.FreedTargets;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.status.Unsent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reconcilers for a caller who is not an admin: with the readable targets alone, of which it retries the writable. The right
 * {@code steer} acts on all targets. Thread-safe.
 */
public final class PermittedReconcilers implements Reconcilers {

    private final ConfigRoot root;
    private final ReadFilter filter;
    private final Permit permit;
    private final Reconcilers readable;

    public PermittedReconcilers(ConfigRoot root, ReadFilter filter) {
        this.root = root;
        this.filter = filter;
        this.permit = filter.permit();
        this.readable = permit.reconcilers();
    }

    @Override
    public List<ReconcilerStatus> list() {
        return readable.list();
    }

    @Override
    public ReconcilerStatus status(String name) {
        return readable.status(name);
    }

    @Override
    public List<TargetStatus> targets(String name, TargetQuery query) {
        require(name, query.below());
        return readable.targets(name, query);
    }

    @Override
    public @Nullable TargetStatus target(String name, String path) {
        require(name, path);
        return readable.target(name, path);
    }

    @Override
    public Unsent unsent(String name, String path) {
        require(name, path);
        return readable.unsent(name, path);
    }

    /** A caller who only steers reads nothing, and gets an empty list for the root. */
    private void require(String name, String path) {
        if (filter.hides() && !path.equals("/")) {
            filter.require(head(status(name)), path);
        }
    }

    /** Returns the state whose schema spells the paths of a reconciler. */
    private ConfigSnapshot head(ReconcilerStatus status) {
        return status.commit() == null
                ? root.head()
                : root.branch(status.branch()).head();
    }

    @Override
    public List<Arrival> arrivals(String name, List<? extends CharSequence> revisions) {
        return readable.arrivals(name, revisions);
    }

    @Override
    public long retry(String name, String path) {
        return writable(name, path).retry(name, path);
    }

    @Override
    public long retryAll(String name) {
        return writable(name, "/").retryAll(name);
    }

    private Reconcilers writable(String name, String path) {
        if (!permit.isByRules() && permit.writesAnywhere()) {
            return readable;
        }
        ReconcilerStatus status = status(name);
        Region writable = permit.writable(status.branch());
        Region.Extent extent = writable.extent(head(status), path);
        boolean isTarget = ConfigPath.parse(path).segments().size()
                >= ConfigPath.parse(status.pattern()).segments().size();
        if (isTarget ? !extent.hasPlace() : extent == Region.Extent.NONE) {
            throw permit.refusal("retry " + path + ", which needs the right to write it");
        }
        return Bridge.CORE.reconcilers(root, writable);
    }

    @Override
    public void pause(String name, String author) {
        requireSteer(name, "pause");
        readable.pause(name, author);
    }

    @Override
    public void resume(String name) {
        requireSteer(name, "resume");
        readable.resume(name);
    }

    @Override
    public void passWave(String name, long rollout, int wave) {
        requireSteerAt(name, "/", "pass a wave of");
        readable.passWave(name, rollout, wave);
    }

    @Override
    public void stopRollouts(String name, String author) {
        requireSteerAt(name, "/", "stop the roll-outs of");
        readable.stopRollouts(name, author);
    }

    @Override
    public FreedTargets free(String name, String path) {
        requireSteerAt(name, path, "free the held targets of");
        FreedTargets all = root.reconcilers().free(name, path);
        List<CommitId> shown = all.commits().stream().filter(this::isShown).toList();
        return new FreedTargets(all.freed(), shown, all.isComplete() && shown.equals(all.commits()));
    }

    private boolean isShown(CommitId id) {
        Commit seen = filter.commit(root.at(id.toString()).commit());
        return !seen.equals(seen.withPlaceOnly());
    }

    @Override
    public long giveUp(String name, String path) {
        requireSteerAt(name, path, "give up a removal of");
        return root.reconcilers().giveUp(name, path);
    }

    private void requireSteer(String name, String verb) {
        if (!permit.isByRules()) {
            permit.requireAdmin(verb + " " + name);
        } else if (!permit.maySteer(name)) {
            throw permit.refusal(verb + " " + name, "steer");
        }
    }

    /** Any path but the root must have a readable target, or the answer would tell whether a hidden one exists. */
    private void requireSteerAt(String name, String path, String verb) {
        requireSteer(name, verb);
        if (!filter.hides()) {
            return;
        }
        ReconcilerStatus status = status(name);
        if (status.commit() == null) { // the ledger's own refusal would give the reason
            throw new ReconcilerException(
                    FaultKind.CONFLICT, "the reconciler " + name + " cannot work; an admin can see why");
        } else if (!ConfigPath.parse(path).isRoot()
                && readable.targets(name, new TargetQuery(path, false, null, 1)).isEmpty()) {
            throw new ReconcilerException(
                    FaultKind.NOT_FOUND,
                    "the reconciler " + name + " has no target at " + path
                            + " that you may read; give one, or / for all targets");
        }
    }

    @Override
    public void forget(String name) {
        permit.requireAdmin("forget a reconciler");
        readable.forget(name);
    }
}
