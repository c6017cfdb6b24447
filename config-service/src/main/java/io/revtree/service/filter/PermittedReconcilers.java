package io.revtree.service.filter;

import io.revtree.ConfigPath;
import io.revtree.ConfigRoot;
import io.revtree.ConfigSnapshot;
import io.revtree.Region;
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

/** The reconcilers for a caller for whom rules decide: with the readable targets alone, of which it retries the writable. Thread-safe. */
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

    private void require(String name, String path) {
        if (filter.hides()) {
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
    public List<Arrival> arrivals(String name, List<String> revisions) {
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
        ReconcilerStatus status = status(name);
        Region writable = permit.writable(status.branch());
        Region.Extent extent = writable.extent(head(status), path);
        boolean isTarget = ConfigPath.parse(path).segments().size()
                >= ConfigPath.parse(status.pattern()).segments().size();
        if (isTarget ? !extent.hasPlace() : extent == Region.Extent.NONE) {
            throw permit.refusal("retry " + path + ", which needs the right to write it");
        }
        return root.reconcilers(writable);
    }

    @Override
    public void pause(String name, String author) {
        permit.requireAdmin("pause a reconciler");
        readable.pause(name, author);
    }

    @Override
    public void resume(String name) {
        permit.requireAdmin("resume a reconciler");
        readable.resume(name);
    }

    @Override
    public void passWave(String name, long rollout, int wave) {
        permit.requireAdmin("pass a wave");
        readable.passWave(name, rollout, wave);
    }

    @Override
    public void stopRollouts(String name, String author) {
        permit.requireAdmin("stop a roll-out");
        readable.stopRollouts(name, author);
    }

    @Override
    public FreedTargets free(String name, String path) {
        permit.requireAdmin("free held targets");
        return readable.free(name, path);
    }

    @Override
    public long giveUp(String name, String path) {
        permit.requireAdmin("give up a removal");
        return readable.giveUp(name, path);
    }

    @Override
    public void forget(String name) {
        permit.requireAdmin("forget a reconciler");
        readable.forget(name);
    }
}
