package io.revtree;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.revtree.internal.check.hooks.Worktree;
import io.revtree.internal.check.rules.UniqueValue;
import io.revtree.internal.check.secrets.EditSealer;
import io.revtree.internal.check.secrets.Revealer;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.schema.OutdatedTypes;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTrace;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.diff.ReadSet;
import io.revtree.internal.tree.diff.TrackedRead;
import io.revtree.internal.tree.node.NodeSet;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.path.KeepingPut;
import io.revtree.internal.tree.path.PartialEdit;
import io.revtree.internal.tree.path.Tree;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Implementation of {@link ConfigEditor} that turns each edit into a function from tree to tree. */
abstract class TreeEditor extends AbstractConfigView implements ConfigEditor {

    private final boolean strict;

    TreeEditor(boolean strict) {
        this.strict = strict;
    }

    /**
     * Applies an edit.
     *
     * @param description what the edit does, such as {@code update /devices/olt-01}
     * @param edit throws to refuse, and may be applied again to another tree
     */
    abstract void make(EditDescription description, UnaryOperator<Tree> edit);

    /** Returns the nodes that the editor sees; replacements keep the others. */
    NodeSet visible() {
        return NodeSet.ALL;
    }

    /**
     * Replaces the own fields of a node by what a function makes of the stored ones.
     *
     * @param field the only field that the function uses; null if it may use all
     * @return the new fields
     */
    Message compute(ConfigPath path, @Nullable String field, UnaryOperator<Message> change, boolean strictly) {
        noteEdit(
                field == null
                        ? new TrackedRead.Content(path.toString(), 0)
                        : new TrackedRead.Field(path.toString(), field));
        Tree before = tree();
        Message own = before.read(path, 0);
        Message changed = change.apply(own);
        if (tree() != before && !tree().read(path, 0).equals(own)) {
            throw new RejectedChangeException(
                    path.toString(),
                    "the function passed to edit has itself changed this node, and its result would overwrite that change; make the other edit first");
        }
        attempt(new EditDescription("update", path), tree -> tree.update(path, changed, strictly));
        return changed;
    }

    /** Tells the transaction, if there is one, which part of the tree decides the effect of an edit. */
    final void noteEdit(TrackedRead read) {
        ReadSet reads = reads();
        if (reads != null) {
            reads.addForEdit(read);
        }
    }

    /** Tells the transaction of an edit that inserts a node, or replaces it with everything below it. */
    final void noteReplacement(ConfigPath path) {
        noteEdit(new TrackedRead.Content(path.toString(), -1));
        noteEdit(new TrackedRead.Presence(path.above().toString()));
    }

    /** Makes an edit. A caller that catches its refusal has learned whether a node exists, which then counts as a read. */
    private void attempt(EditDescription description, UnaryOperator<Tree> edit) {
        try {
            make(description, edit);
        } catch (DuplicateKeyException | NodeNotFoundException e) {
            ReadSet reads = reads();
            String path = e.path();
            if (reads != null && path != null) {
                reads.add(new TrackedRead.Presence(path));
            }
            throw e;
        }
    }

    /** Returns a node with plain secrets. */
    abstract Message revealed(String path, int depth);

    /** Returns a node of this editor's tree with the plain values of the secrets that a worktree seals. */
    final Message revealed(Worktree worktree, Repository repository, String path, int depth) {
        noteContent(path, depth);
        return reading(() -> {
            Tree tree = tree();
            ReadHooks revealer = worktree.filter() instanceof EditSealer sealer
                    ? Revealer.withKey(
                            sealer.secrets(),
                            tree.context().rootType(),
                            repository.settings().keyring(),
                            Revealer.REFUSAL)
                    : null;
            return tree.read(absolute(path), depth, revealer);
        });
    }

    @Override
    public <M extends Message> M reveal(String path, Class<M> type) {
        return cast(path, revealed(path, 0), type);
    }

    @Override
    public <M extends Message> M reveal(NodePath<M> node) {
        String path = CheckedPath.text(this, node.segments);
        return cast(path, revealed(path, node.segments.depth()), node.type());
    }

    @Override
    public <M extends Message> M edit(String path, Class<M> type, UnaryOperator<M> change) {
        Message changed = compute(absolute(path), null, own -> change.apply(cast(path, own, type)), strict);
        return type.cast(changed);
    }

    @Override
    public void setField(String path, String field, @Nullable Object value) {
        FieldPath place = FieldPath.parse(field);
        ConfigPath at = absolute(path);
        ValueTypes types = valueTypes();
        AtomicReference<@Nullable NestedValue> first = new AtomicReference<>();
        UnaryOperator<Message> change = own -> {
            NestedValue node = NestedValue.of(types, own).refusingChildren(place);
            first.compareAndSet(null, node);
            ValueTrace.requireSameElements(at.toString(), place, Objects.requireNonNull(first.get()), node);
            NestedValue old = node.toEdit(place);
            if (tree().context().era() > 0) {
                OutdatedTypes.checkValue(value, old.field(), types.root().migrations());
            }
            return old.replacedBy(value);
        };
        Message _ = compute(at, field, change, strict);
    }

    @Override
    public void update(String path, Message message) {
        ConfigPath place = absolute(path);
        noteEdit(new TrackedRead.Content(place.toString(), 0));
        attempt(new EditDescription("update", place), tree -> tree.update(place, message, strict));
    }

    @Override
    public void update(String path, Message message, FieldMask mask) {
        ConfigPath place = absolute(path);
        if (mask.getPathsCount() == 0) {
            throw new InvalidPathException(
                    place.toString(),
                    "the field mask is empty; name the fields to replace, or leave the mask out to replace all");
        }
        mask.getPathsList().forEach(field -> noteEdit(new TrackedRead.Field(place.toString(), field)));
        attempt(new EditDescription("update", place), tree -> tree.update(place, message, mask, strict));
    }

    @Override
    public void add(String container, Message message) {
        ConfigPath place = absolute(container);
        noteEdit(new TrackedRead.Presence(place.toString())); // the merge notices if others add the same key
        attempt(new EditDescription("add to", place), tree -> tree.add(place, message));
    }

    @Override
    public void put(String path, Message message) {
        ConfigPath place = absolute(path);
        put(place, tree -> KeepingPut.apply(tree, place, message, strict));
    }

    @Override
    public void replaceSubtree(String path, Message message) {
        ConfigPath place = absolute(path);
        put(place, tree -> tree.put(place, message, strict));
    }

    private void put(ConfigPath place, UnaryOperator<Tree> edit) {
        noteReplacement(place);
        attempt(new EditDescription("put", place), PartialEdit.of(visible(), place, edit));
    }

    @Override
    public void remove(String path) {
        ConfigPath place = absolute(path);
        noteEdit(new TrackedRead.Content(place.toString(), -1));
        attempt(new EditDescription("remove", place), PartialEdit.of(visible(), place, tree -> tree.remove(place)));
    }

    @Override
    public ConfigEditor strict() {
        return strict ? this : new Strict(this);
    }

    /** An editor of the same tree that refuses changes of READ_ONLY fields. */
    private static final class Strict extends TreeEditor {

        private final TreeEditor editor;

        Strict(TreeEditor editor) {
            super(true);
            this.editor = editor;
        }

        @Override
        Tree tree() {
            return editor.tree();
        }

        @Override
        ConfigPath place() {
            return editor.place();
        }

        @Override
        @Nullable
        ReadHooks readHooks() {
            return editor.readHooks();
        }

        @Override
        NodeSet visible() {
            return editor.visible();
        }

        @Override
        @Nullable
        ReadSet reads() {
            return editor.reads();
        }

        @Override
        Message revealed(String path, int depth) {
            return editor.revealed(path, depth);
        }

        @Override
        @Nullable
        ConfigPath lookUp(Tree tree, UniqueValue wanted) {
            return editor.lookUp(tree, wanted);
        }

        @Override
        Message compute(ConfigPath path, @Nullable String field, UnaryOperator<Message> change, boolean strictly) {
            return editor.compute(path, field, change, strictly);
        }

        @Override
        void make(EditDescription description, UnaryOperator<Tree> edit) {
            editor.make(description, edit);
        }
    }
}
