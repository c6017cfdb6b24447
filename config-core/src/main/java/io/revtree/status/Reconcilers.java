package io.revtree.status;

import io.revtree.NodePath;
import io.revtree.store.StoreUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The reconcilers of one tree, in whichever process they run. Answers compare the records in the store with the newest state of the
 * branch, so they are also right while no instance is running. Thread-safe.
 *
 * <p>Every method that takes a name throws {@link io.revtree.ConfigException} if there is no reconciler with it.
 */
public interface Reconcilers {

    /**
     * Returns the status of each reconciler.
     *
     * @return the reconcilers by name; none for a tree of format version 1
     */
    List<ReconcilerStatus> list();

    /**
     * Returns the reconcilers that may have a halt, or hold the targets of agents. On a store, this reads no target,
     * so a writer can afford it after each commit.
     *
     * @return their names, sorted; a halt that the newest commits end may still count
     */
    default List<String> halted() {
        return list().stream()
                .filter(status ->
                        (status.rollouts() != null && status.rollouts().halted() != null)
                                || (status.notFetched() != null && status.drifted() > 0))
                .map(ReconcilerStatus::name)
                .toList();
    }

    /**
     * Returns the status of one reconciler. The cost follows the number of targets that are not applied.
     *
     * @param name the name of the reconciler
     * @return its status
     */
    ReconcilerStatus status(String name);

    /**
     * Returns one page of targets, ordered by the UTF-8 bytes of their paths.
     *
     * @param name the name of the reconciler
     * @param query the targets to return
     * @return the targets, also removed ones whose call has not succeeded yet
     */
    List<TargetStatus> targets(String name, TargetQuery query);

    /**
     * Returns the status of one target.
     *
     * @param name the name of the reconciler
     * @param path the path of a node
     * @return the status; null if the node is not a target
     */
    @Nullable
    TargetStatus target(String name, String path);

    /**
     * Does what {@link #target(String, String)} does, for a typed path.
     *
     * @param name the name of the reconciler
     * @param path the path of a node
     * @return the status; null if the node is not a target
     */
    default @Nullable TargetStatus target(String name, NodePath<?> path) {
        return target(name, path.toString());
    }

    /**
     * Returns the difference between the applied state of a target and the newest one. Secrets are sealed.
     *
     * @param name the name of the reconciler
     * @param path the path of a target
     * @return the difference, which is empty for an applied target
     * @throws io.revtree.ConfigException if the node is not a target
     */
    Unsent unsent(String name, String path);

    /**
     * Does what {@link #unsent(String, String)} does, for a typed path.
     *
     * @param name the name of the reconciler
     * @param path the path of a node
     * @return the difference
     */
    default Unsent unsent(String name, NodePath<?> path) {
        return unsent(name, path.toString());
    }

    /**
     * Returns how far commits have arrived.
     *
     * @param name the name of the reconciler
     * @param revisions branches, tags or ids of commits
     * @return one answer for each revision, in the same order
     * @throws io.revtree.RevisionNotFoundException if a revision does not exist
     */
    List<Arrival> arrivals(String name, List<? extends CharSequence> revisions);

    /**
     * Waits until every target has been applied from a commit or a later one, or needs no call for it. An outage of the store does
     * not end the wait.
     *
     * @param name the name of the reconciler
     * @param revision a branch, a tag or the id of a commit; it is resolved once
     * @param timeout the longest wait
     * @return the last answer, which {@link Arrival#isComplete is complete} unless the time ran out, or the commit is not on the
     *     branch, was rolled back or is {@linkplain Arrival#halted halted}
     * @throws StoreUnavailableException if the store does not answer when the time runs out
     * @throws InterruptedException if the thread is interrupted
     */
    default Arrival await(String name, CharSequence revision, Duration timeout) throws InterruptedException {
        long began = System.nanoTime();
        CharSequence commit = revision;
        for (long pauseMillis = 10; ; pauseMillis = Math.min(2 * pauseMillis, 500)) {
            long leftMillis = TimeUnit.MILLISECONDS.convert(timeout.minusNanos(System.nanoTime() - began));
            try {
                Arrival arrival = arrivals(name, List.of(commit)).get(0);
                if (arrival.waiting() == 0
                        || arrival.halted() > 0
                        || arrival.takenBackBy() != null
                        || leftMillis <= 0) {
                    return arrival;
                }
                commit = arrival.commit();
            } catch (StoreUnavailableException e) {
                if (timeout.minusNanos(System.nanoTime() - began).compareTo(Duration.ZERO) <= 0) {
                    throw e;
                }
            }
            Thread.sleep(Math.max(0, Math.min(pauseMillis, leftMillis)));
        }
    }

    /**
     * Makes the targets at or below a path due at once, also those that are applied or have failed permanently.
     * The halts that they have caused end, and these targets are tried first.
     *
     * @param name the name of the reconciler
     * @param path the path of a target, or of a node or a container above targets
     * @return the number of these targets
     * @throws io.revtree.ConfigException if there is no such target
     */
    long retry(String name, String path);

    /**
     * Does what {@link #retry(String, String)} does, for a typed path.
     *
     * @param name the name of the reconciler
     * @param path the path of a node
     * @return the number of targets
     */
    default long retry(String name, NodePath<?> path) {
        return retry(name, path.toString());
    }

    /**
     * Does the same for all targets that have failed, also in a check, or have drifted or were not reached.
     *
     * @param name the name of the reconciler
     * @return the number of these targets
     */
    long retryAll(String name);

    /**
     * Drops the pending removals at or below a path, for devices that are gone. No call wipes them.
     *
     * @param name the name of the reconciler
     * @param path the path of a removed target, or of a place above such targets
     * @return the number of these targets
     * @throws io.revtree.ConfigException if there is none
     */
    long giveUp(String name, String path);

    /**
     * Does what {@link #giveUp(String, String)} does, for a typed path.
     *
     * @param name the name of the reconciler
     * @param path the path of a node
     * @return the number of targets
     */
    default long giveUp(String name, NodePath<?> path) {
        return giveUp(name, path.toString());
    }

    /**
     * Stops new calls until {@link #resume}. Open calls go on.
     *
     * @param name the name of the reconciler
     * @param author who pauses it, for the status
     */
    void pause(String name, String author);

    /**
     * Ends a pause, also that of a brake. The targets that engaged the brake do not count for it again.
     *
     * @param name the name of the reconciler
     */
    void resume(String name);

    /**
     * Passes the present wave of a roll-out without its soak and its check, also a halted one. Its failures no longer count.
     *
     * @param name the name of the reconciler
     * @param rollout the {@linkplain Rollout#number number} of the roll-out
     * @param wave the {@linkplain Rollout#wave wave} that the caller has seen, so that no other one is passed by accident
     * @throws io.revtree.ConfigException if that is not the present wave of an open roll-out
     */
    void passWave(String name, long rollout, int wave);

    /**
     * Halts all open roll-outs, each until {@link #passWave}. Open calls and rollbacks go on.
     *
     * @param name the name of the reconciler
     * @param author who stops them, for the status
     * @throws io.revtree.ConfigException if no roll-out is open
     */
    void stopRollouts(String name, String author);

    /**
     * Lets the held targets at or below a path get their present state at once, whatever the waves and the window say.
     *
     * @param name the name of the reconciler
     * @param path the path of a target, or of a place above targets; {@code /} also ends all roll-outs and their halts
     * @return the number of these targets, and the commits that they get
     * @throws io.revtree.ConfigException if the reconciler has no waves, or there is no such target
     */
    FreedTargets free(String name, String path);

    /**
     * Does what {@link #free(String, String)} does, for a typed path.
     *
     * @param name the name of the reconciler
     * @param path the path of a node
     * @return the targets and their commits
     */
    default FreedTargets free(String name, NodePath<?> path) {
        return free(name, path.toString());
    }

    /**
     * Deletes all records of a reconciler. The next one with this name calls every target, and knows of no removed one.
     *
     * @param name the name of the reconciler
     * @throws io.revtree.ConfigException if an instance is running
     */
    void forget(String name);
}
