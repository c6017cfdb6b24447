package io.revtree.reconciler;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigView;
import io.revtree.NodePath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One call for one target: a node of the reconciler's pattern, with all nodes below it. Secrets are revealed, unless the reconciler
 * asks for {@link Reconciler.Builder#sealed sealed texts}. Thread-safe, and valid until the call ends.
 *
 * @param <M> the type of the node
 */
public interface Target<M extends Message> {

    /**
     * Returns the path of the node.
     *
     * @return the path in the tree's own spelling
     */
    String path();

    /**
     * Returns the typed path of the node, with which the driver can edit it.
     *
     * @return the path, whose {@link NodePath#key key} is the plain key of the target
     */
    NodePath<M> node();

    /**
     * Returns whether the tree does not have the node any more.
     *
     * @return true if the device is to be wiped, unless the node has {@link #movedTo moved}
     */
    boolean isRemoved();

    /**
     * Returns the new path of a node that is removed only because it has moved. Its device stays in use: the call for the new path
     * begins after this one has ended.
     *
     * @return the path; null in any other call
     */
    @Nullable
    String movedTo();

    /**
     * Returns the old path of a node that has moved, until a call for its new path has succeeded.
     *
     * @return the path; null in any other call
     */
    @Nullable
    String movedFrom();

    /**
     * Returns the state that the device is to have.
     *
     * @return the node with everything below it
     * @throws IllegalStateException if the target {@link #isRemoved is removed}
     */
    M wanted();

    /**
     * Returns the state of the last successful call. After a failure the device may have any state, so this is not a safe base for
     * sending only a difference unless {@link #isCertain} is true.
     *
     * @return the node with everything below it; null if no call has succeeded, also for a removed target
     */
    @Nullable
    M applied();

    /**
     * Returns the last state that a call was given without success since {@link #applied}. The device may have a part of it, so a
     * removal finds the address of a half-configured device here.
     *
     * @return the node with everything below it; null if there is no such state
     */
    @Nullable
    M tried();

    /**
     * Returns whether the device is known to have the {@link #applied} state.
     *
     * @return false after a failure, a time-out, a crash, drift or a retry, and if no call has succeeded
     */
    boolean isCertain();

    /**
     * Returns the whole tree at {@link #commit}. Reads through it are recorded, also those of absent nodes and listings, and the
     * target is due again when one of them would have another result.
     *
     * @return the view, whose paths begin at the root
     */
    ConfigView view();

    /**
     * Returns the nodes that this node or one below it refers to, for reading them through {@link #view}. The target is due again
     * when a change of the schema gives it other references.
     *
     * @return their paths, each once; none for a removed target and in a tree without rules
     */
    List<String> references();

    /**
     * Returns the commit that all reads of this call see.
     *
     * @return its id
     */
    CommitId commit();

    /**
     * Returns the number of this attempt to apply the present state.
     *
     * @return 1 for the first call after a success or a change; 0 for an observation
     */
    int attempt();

    /**
     * Returns the number of this call, for devices that can fence: a device that refuses numbers below the highest that it has seen
     * is safe from a late call of a former instance.
     *
     * @return a number above those of all earlier calls of this reconciler; 0 for an observation
     */
    long number();
}
