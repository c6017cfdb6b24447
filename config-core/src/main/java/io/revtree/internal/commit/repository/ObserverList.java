package io.revtree.internal.commit.repository;

import io.revtree.ChangeKind;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.ConfigObserver;
import io.revtree.ConfigObserver.StoreOperation;
import io.revtree.Maintenance.Collected;
import io.revtree.Pruned;
import io.revtree.RootStatistics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The observers of a root. If one of them throws, the exception is logged, and the others are called. Immutable. */
public final class ObserverList implements ConfigObserver {

    private static final Logger LOG = LoggerFactory.getLogger("io.revtree.repository.ObserverList");

    static final ObserverList EMPTY = new ObserverList(List.of());

    private final List<ConfigObserver> observers;

    private ObserverList(List<ConfigObserver> observers) {
        this.observers = observers;
    }

    /** Returns these observers and another one. */
    public ObserverList with(ConfigObserver another) {
        List<ConfigObserver> all = new ArrayList<>(observers);
        all.add(another);
        return new ObserverList(List.copyOf(all));
    }

    /** Returns whether nobody observes, so that nothing needs to be measured. */
    public boolean isEmpty() {
        return observers.isEmpty();
    }

    private void each(Consumer<ConfigObserver> call) {
        for (ConfigObserver observer : observers) {
            try {
                call.accept(observer);
            } catch (VirtualMachineError e) {
                throw e;
            } catch (Throwable e) {
                LOG.warn("the observer failed", e);
            }
        }
    }

    @Override
    public void hookFailed(String path, ChangeKind kind, Commit commit, Throwable fault) {
        each(observer -> observer.hookFailed(path, kind, commit, fault));
    }

    @Override
    public void hooksSkipped(Commit commit, Throwable fault) {
        each(observer -> observer.hooksSkipped(commit, fault));
    }

    @Override
    public void listenerFailed(String pattern, Commit upTo, Throwable fault) {
        each(observer -> observer.listenerFailed(pattern, upTo, fault));
    }

    @Override
    public void watchDelayed(String branch, Throwable fault) {
        each(observer -> observer.watchDelayed(branch, fault));
    }

    @Override
    public void changesUnreadable(String branch, Throwable fault) {
        each(observer -> observer.changesUnreadable(branch, fault));
    }

    @Override
    public void opened(Supplier<RootStatistics> statistics) {
        each(observer -> observer.opened(statistics));
    }

    @Override
    public void committed(String branch, Commit commit, Duration time, int tries, boolean merged) {
        each(observer -> observer.committed(branch, commit, time, tries, merged));
    }

    @Override
    public void commitFailed(String branch, Throwable fault, Duration time, int tries) {
        each(observer -> observer.commitFailed(branch, fault, time, tries));
    }

    @Override
    public void storeCalled(StoreOperation operation, Duration time, @Nullable Throwable fault) {
        each(observer -> observer.storeCalled(operation, time, fault));
    }

    @Override
    public void deadlineEnded(String branch, CommitId commit, boolean isConfirmed) {
        each(observer -> observer.deadlineEnded(branch, commit, isConfirmed));
    }

    /** Also logs the loss, whether or not anybody observes. */
    @Override
    public void storeWentBack(String evidence) {
        LOG.error(
                "The store has lost acknowledged writes, as after a failover or a restore: {}. Look for missing commits"
                        + " and unwanted rollbacks with revtree log, and run revtree verify",
                evidence);
        each(observer -> observer.storeWentBack(evidence));
    }

    @Override
    public void pruned(Pruned result) {
        each(observer -> observer.pruned(result));
    }

    @Override
    public void collected(Collected result) {
        each(observer -> observer.collected(result));
    }

    @Override
    public void cleaningFailed(Throwable fault) {
        each(observer -> observer.cleaningFailed(fault));
    }
}
