package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.check.hooks.Hooks;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.Tree;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A subtree of a branch that is used like a whole tree. Its node is {@code /}, and the paths and patterns of the proxy
 * and of its transactions are relative to it. Paths in changes, conflicts and exceptions are absolute. Reads and edits
 * work as on the branch: reads show the newest state, and each edit is a commit of its own.
 *
 * <p>While an exclusive proxy is open, no other proxy of its node can be opened from the same {@link ConfigRoot} and
 * branch. It does not prevent reads and writes by other ways.
 *
 * <p>Every use after {@link #close} throws {@link IllegalStateException}; transactions that were begun before can go
 * on. Thread-safe.
 */
public final class ConfigProxy extends TreeEditor implements AutoCloseable {

    private final ConfigBranch branch;
    private final ConfigPath place;
    private final Hooks hooks;
    private final Shared shared;

    /** State that a proxy shares with those that {@link #with} returns. */
    private static final class Shared {

        final Registration presence;
        final Set<Registration> registrations = new HashSet<>();
        volatile boolean closed;

        Shared(Registration presence) {
            this.presence = presence;
        }
    }

    /**
     * Registration that ends with its proxy.
     *
     * @param ofBranch the registration at the branch, which does the work
     */
    record ProxyRegistration(Shared shared, Registration ofBranch) implements Registration {

        @Override
        public void close() {
            ofBranch.close();
            synchronized (shared) {
                shared.registrations.remove(ofBranch);
            }
        }
    }

    /** Opens a proxy at a path in the tree's own spelling; throws {@link ExclusiveProxyException} if it is taken. */
    ConfigProxy(ConfigBranch branch, Hooks hooks, ConfigPath place, boolean exclusive) {
        this(branch, hooks, place, new Shared(hooks.proxies().enter(place, exclusive)));
    }

    private ConfigProxy(ConfigBranch branch, Hooks hooks, ConfigPath place, Shared shared) {
        super(false);
        this.branch = branch;
        this.hooks = hooks;
        this.place = place;
        this.shared = shared;
    }

    /**
     * Returns this proxy for commits with a given author or message, as {@link ConfigBranch#with} does for a branch.
     *
     * @param more the author and the message
     * @return the same proxy: closing one of the two closes both
     */
    public ConfigProxy with(CommitOptions more) {
        checkOpen();
        return new ConfigProxy(branch.with(more), hooks, place, shared);
    }

    /**
     * Returns the absolute path of the proxy's node.
     *
     * @return the path from the root of the tree
     */
    public String path() {
        return place.toString();
    }

    /**
     * Begins a transaction on the newest state in the store. Its paths are relative to the proxy's node too.
     *
     * @return the transaction, which must be committed or closed
     */
    public ConfigTransaction begin() {
        checkOpen();
        return branch.begin(place);
    }

    /**
     * Begins a transaction on an earlier state, as {@link ConfigBranch#begin(CharSequence)} does. Its paths are relative to
     * the proxy's node too.
     *
     * @param revision a commit of this branch, or one that was merged into it
     * @return the transaction, which must be committed or closed
     * @throws RevisionNotFoundException if there is no such revision, or the branch does not descend from it
     * @throws PrunedRevisionException if the revision was pruned
     */
    public ConfigTransaction begin(CharSequence revision) {
        checkOpen();
        return branch.begin(revision, place);
    }

    /**
     * Calls a hook before each change of one kind at this node: ADD and REMOVE of its keyed children, UPDATE of its own
     * fields, LIST of its lists of children. If the hook throws, the edit or commit is refused with a
     * {@link RejectedChangeException} that has the hook's exception as its cause. If the hook cannot read the tree, as
     * during an outage of the store, the edit or commit fails as if a read of its own had failed.
     *
     * <p>In a transaction the hook runs at the edit. It runs again at the commit if merging gave another value than it
     * saw, and may run more often if others commit meanwhile. Edits made by the hook become part of the change, so they
     * should set the wanted result whatever the state was before.
     *
     * @param kind the kind of change
     * @param hook called with each change; throws to refuse it
     * @return ends the hook, which closing the proxy does too
     * @throws InvalidPathException if this node is in a container without keys; use LIST changes of the container's
     *     owner
     */
    public Registration before(ChangeKind kind, Consumer<ConfigChange> hook) {
        return register(() -> hooks.before(hookable(), kind, hook));
    }

    /**
     * Calls a hook after each commit of this root with a change of one kind at this node; {@link #before} explains the
     * kinds. The hook runs when the commit is durable, in the order of commits, in the thread that made the commit,
     * which waits for it. Edits made by the hook are commits of their own.
     *
     * <p>An exception from the hook is logged and passed to the root's observer, without other effects. An error of the
     * JVM such as {@link OutOfMemoryError} reaches the caller, although the commit was made.
     *
     * @param kind the kind of change
     * @param hook called with each change
     * @return ends the hook, which closing the proxy does too
     * @throws InvalidPathException if this node is in a container without keys; use LIST changes of the container's
     *     owner
     */
    public Registration after(ChangeKind kind, Consumer<ConfigChange> hook) {
        return register(() -> hooks.after(hookable(), kind, hook));
    }

    /**
     * Replaces the fields of this node that readers get by those that a hook returns. This applies to every read of the
     * newest state: by the root, proxies and transactions, in lists, streams and patterns, and in deep reads of nodes
     * above. Snapshots, changes and conflicts show the stored fields.
     *
     * <p>Several hooks run in the order of registration, each on the result of the one before. A hook may be called by
     * many threads at once; its own reads are without hooks.
     *
     * <p>If the hook throws, the reader gets its exception. The reader gets a {@link TypeMismatchException} if the hook
     * returns null, a message of another class or one with children, and a {@link ConfigException} if it changes the
     * key.
     *
     * @param hook gets the node's own fields and returns what readers see
     * @return ends the hook, which closing the proxy does too
     */
    public Registration onRead(UnaryOperator<Message> hook) {
        return register(() -> hooks.onRead(place, hook));
    }

    /**
     * Calls a listener for each commit that changes a matching node below this one, as
     * {@link ConfigBranch#watch(String, Consumer)} does. Paths in changes are absolute.
     *
     * @param pattern a path with wildcards, relative to this node
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch, which closing the proxy does too
     */
    public Registration watch(String pattern, Consumer<ConfigEvent> listener) {
        return register(() -> branch.watch(branch.listeners().of(this, pattern, listener)));
    }

    /**
     * Calls a listener as {@link #watch(String, Consumer)} does, starting after a given commit; see
     * {@link ConfigBranch#watch(String, CommitId, Consumer)}.
     *
     * @param pattern a path with wildcards, relative to this node
     * @param from the last commit that the listener knows
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch, which closing the proxy does too
     */
    public Registration watch(String pattern, CommitId from, Consumer<ConfigEvent> listener) {
        return register(() -> branch.watch(branch.listeners().of(this, pattern, listener), from));
    }

    /**
     * Calls a listener as {@link #watch(String, Consumer)} does, with the whole state first; see
     * {@link ConfigBranch#watchState(String, Consumer)}. The snapshot in the first event is that of the whole tree.
     *
     * @param pattern a path with wildcards, relative to this node
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch, which closing the proxy does too
     */
    public Registration watchState(String pattern, Consumer<ConfigEvent> listener) {
        return register(() -> branch.watchState(branch.listeners().of(this, pattern, listener)));
    }

    /**
     * Calls a listener with the typed changes of each commit, as {@link #watch(String, Consumer)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes a path, or a pattern such as {@link ContainerPath#each}, relative to this node
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch, which closing the proxy does too
     * @throws InvalidPathException if the nodes lie within an element of a container without keys
     */
    public <M extends Message> Registration watch(NodePattern<M> nodes, Consumer<TypedEvent<M>> listener) {
        return register(() -> branch.watch(branch.listeners().of(this, nodes, listener)));
    }

    /**
     * Calls a listener with typed changes, starting after a given commit, as {@link #watch(String, CommitId, Consumer)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes a path or a pattern, as for {@link #watch(NodePattern, Consumer)}
     * @param from the last commit that the listener knows
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch, which closing the proxy does too
     */
    public <M extends Message> Registration watch(
            NodePattern<M> nodes, CommitId from, Consumer<TypedEvent<M>> listener) {
        return register(() -> branch.watch(branch.listeners().of(this, nodes, listener), from));
    }

    /**
     * Calls a listener with all matching nodes first, and then with typed changes, as {@link #watchState(String, Consumer)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes a path or a pattern, as for {@link #watch(NodePattern, Consumer)}
     * @param listener called in a virtual thread, or in one of the root's executor
     * @return ends the watch, which closing the proxy does too
     */
    public <M extends Message> Registration watchState(NodePattern<M> nodes, Consumer<TypedEvent<M>> listener) {
        return register(() -> branch.watchState(branch.listeners().of(this, nodes, listener)));
    }

    private ConfigPath hookable() {
        if (branch.tree().isInList(place)) {
            throw new InvalidPathException(
                    place.toString(),
                    "is in a container without keys, which changes as a whole;"
                            + " hook LIST changes of the container's owner");
        }
        return place;
    }

    private Registration register(Supplier<Registration> registering) {
        synchronized (shared) {
            checkOpen();
            Registration registration = registering.get();
            shared.registrations.add(registration);
            return new ProxyRegistration(shared, registration);
        }
    }

    @Override
    ConfigPath place() {
        return place;
    }

    @Override
    @Nullable
    ReadHooks readHooks() {
        return branch.readHooks();
    }

    @Override
    <R extends @Nullable Object> R reading(Supplier<R> reading) {
        checkOpen();
        return branch.reading(reading);
    }

    @Override
    Tree tree() {
        checkOpen();
        return branch.tree();
    }

    @Override
    Message revealed(String path, int depth) {
        checkOpen();
        return branch.revealed(fromRoot(path), depth);
    }

    @Override
    @Nullable
    ConfigPath lookUp(Tree tree, UniqueValue wanted) {
        return branch.lookUp(tree, wanted);
    }

    @Override
    @Nullable
    ReadSet reads() {
        return branch.reads();
    }

    @Override
    Message compute(ConfigPath path, @Nullable String field, UnaryOperator<Message> change, boolean strict) {
        checkOpen();
        return branch.compute(path, field, change, strict);
    }

    @Override
    void make(EditDescription description, UnaryOperator<Tree> edit) {
        checkOpen();
        branch.make(description, edit);
    }

    private void checkOpen() {
        if (shared.closed) {
            throw new IllegalStateException("the proxy of " + place + " is closed; open another one");
        }
    }

    /**
     * Closes the proxy, its hooks and its watches, and frees the path if the proxy was exclusive. A running hook
     * finishes; running listeners are waited for, as when a single registration is closed. Closing twice does nothing.
     */
    @Override
    public void close() {
        List<Registration> ending;
        synchronized (shared) {
            shared.closed = true;
            ending = List.copyOf(shared.registrations);
            shared.registrations.clear();
        }
        shared.presence.close();
        ending.forEach(Registration::close); // outside the lock: closing may wait for a listener that needs the lock
    }

    /** Returns the absolute path of the proxy's node. */
    @Override
    public String toString() {
        return "proxy of " + place;
    }
}
