package io.revtree.histories;

import com.google.protobuf.FieldMask;
import io.revtree.ConfigBranch;
import io.revtree.ConfigEditor;
import io.revtree.ConfigProxy;
import io.revtree.ConfigRoot;
import io.revtree.ConfigTransaction;
import io.revtree.DuplicateKeyException;
import io.revtree.MergeConflictException;
import io.revtree.NodeNotFoundException;
import io.revtree.sample.Adapter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A public way to write, with its sequential model. The state of the model has the version of each adapter, by its key. The tree has a tag
 * for each version, at which all adapters have that version.
 *
 * @param mayConflict true if a concurrent commit may refuse the call, because nothing repeats it
 */
record WayToWrite(
        String name, Consumer<Use> call, BiFunction<Use, Map<String, String>, Expected> model, boolean mayConflict) {

    private static final FieldMask VERSION =
            FieldMask.newBuilder().addPaths("version").build();

    /**
     * The arguments of one call.
     *
     * @param id a text that no other call has
     * @param isAlone true if no other call runs meanwhile
     */
    record Use(
            ConfigRoot root, String id, String key, String otherKey, String value, String otherValue, boolean isAlone) {

        String path() {
            return "/adapters/" + key;
        }

        String otherPath() {
            return "/adapters/" + otherKey;
        }

        Adapter adapter() {
            return Adapter.newBuilder().setId(key).setVersion(value).build();
        }
    }

    /** The state after a call, and the exception that it throws, if any. */
    record Expected(Map<String, String> state, @Nullable Class<?> refusal) {}

    /** @param readsFirst true if two concurrent transactions from {@code begin} could both make the edit, unless they require its node */
    private record EditKind(
            String name,
            BiConsumer<Use, ConfigEditor> call,
            BiFunction<Use, Map<String, String>, Expected> model,
            boolean readsFirst) {}

    static List<WayToWrite> all() {
        List<WayToWrite> ways = new ArrayList<>();
        for (EditKind edit : edits()) {
            ways.add(way(edit.name, use -> edit.call.accept(use, use.root), edit.model));
            ways.add(way(
                    edit.name + " by a proxy",
                    use -> {
                        try (ConfigProxy proxy = use.root.proxy("/")) {
                            edit.call.accept(use, proxy);
                        }
                    },
                    edit.model));
            ways.add(way(
                    edit.name + " through the root in transact",
                    use -> use.root.transactVoid(tx -> edit.call.accept(use, use.root)),
                    edit.model));
            ways.add(way(
                    edit.name + " in a function that fails",
                    use -> fail(use, edit),
                    (use, state) -> new Expected(state, null)));
            ways.addAll(inTransactions(edit.name, edit.call::accept, edit.readsFirst, edit.model));
        }
        ways.add(way(
                "update by a proxy of the node",
                use -> {
                    try (ConfigProxy proxy = use.root.proxy(use.path())) {
                        proxy.update("/", use.adapter());
                    }
                },
                WayToWrite::updated));
        ways.addAll(inTransactions(
                "put and a further edit",
                (use, tx) -> {
                    tx.put(use.path(), use.adapter());
                    tx.setField("/", "version", use.id);
                },
                false,
                WayToWrite::put));
        ways.add(way(
                "reveal and update",
                use -> use.root.transactVoid(tx -> {
                    if (use.root.reveal(use.path(), Adapter.class).getVersion().equals(use.otherValue)) {
                        tx.update(use.path(), use.adapter());
                    }
                }),
                WayToWrite::swapped));
        ways.add(way("restore", use -> use.root.restore(use.path(), use.value), WayToWrite::put));
        ways.addAll(inTransactions("restore", (use, tx) -> tx.restore(use.path(), use.value), false, WayToWrite::put));
        ways.add(way("move", use -> use.root.move(use.path(), use.otherPath()), WayToWrite::moved));
        ways.add(way("merge", use -> use.root.merge(branch(use, use.otherValue, use.value)), WayToWrite::merged));
        ways.add(way(
                "merge into",
                use -> use.root.merge(branch(use, use.otherValue, use.value), "main"),
                WayToWrite::merged));
        ways.add(way(
                "cherry-pick", use -> use.root.cherryPick(branch(use, use.otherValue, use.value)), WayToWrite::merged));
        ways.add(way("revert", use -> use.root.revert(branch(use, use.value, use.otherValue)), WayToWrite::merged));
        return ways;
    }

    private static List<EditKind> edits() {
        return List.of(
                new EditKind("put", (use, to) -> to.put(use.path(), use.adapter()), WayToWrite::put, false),
                new EditKind("update", (use, to) -> to.update(use.path(), use.adapter()), WayToWrite::updated, false),
                new EditKind(
                        "masked update",
                        (use, to) -> to.strict().update(use.path(), use.adapter(), VERSION),
                        WayToWrite::updated,
                        false),
                new EditKind(
                        "setField",
                        (use, to) -> to.setField(use.path(), "version", use.value),
                        WayToWrite::updated,
                        false),
                new EditKind(
                        "edit",
                        (use, to) -> to.edit(
                                use.path(),
                                Adapter.class,
                                old -> old.getVersion().equals(use.otherValue) ? use.adapter() : old),
                        WayToWrite::swapped,
                        false),
                new EditKind("add", (use, to) -> to.add("/adapters", use.adapter()), WayToWrite::added, true),
                new EditKind("remove", (use, to) -> to.remove(use.path()), WayToWrite::removed, true));
    }

    private static List<WayToWrite> inTransactions(
            String name,
            BiConsumer<Use, ConfigTransaction> edit,
            boolean readsFirst,
            BiFunction<Use, Map<String, String>, Expected> model) {
        BiConsumer<Use, ConfigTransaction> commit = (use, tx) -> {
            try (tx) {
                edit.accept(use, readsFirst && !use.isAlone ? tx.require(use.path()) : tx);
                tx.commit();
            }
        };
        return List.of(
                way(name + " in transact", use -> use.root.transactVoid(tx -> edit.accept(use, tx)), model),
                way(
                        name + " in commit",
                        use -> use.root.commit(tx -> {
                            edit.accept(use, tx);
                            return use;
                        }),
                        model),
                way(
                        name + " in a nested function",
                        use -> use.root.transactVoid(outer -> use.root.transactVoid(tx -> edit.accept(use, tx))),
                        model),
                way(
                        name + " in prepare",
                        use -> use.root.prepare(tx -> edit.accept(use, tx)).submit(),
                        model),
                new WayToWrite(name + " after begin", use -> commit.accept(use, use.root.begin()), model, true),
                new WayToWrite(
                        name + " after a proxy's begin",
                        use -> {
                            try (ConfigProxy proxy = use.root.proxy("/")) {
                                commit.accept(use, proxy.begin());
                            }
                        },
                        model,
                        true));
    }

    private static WayToWrite way(
            String name, Consumer<Use> call, BiFunction<Use, Map<String, String>, Expected> model) {
        return new WayToWrite(name, call, model, false);
    }

    /** Makes an edit through the root in a nested function, which then fails. The outer one goes on. */
    private static void fail(Use use, EditKind edit) {
        use.root.transactVoid(outer -> {
            try {
                use.root.transactVoid(tx -> {
                    edit.call.accept(use, use.root);
                    throw new IllegalStateException();
                });
            } catch (IllegalStateException | NodeNotFoundException | DuplicateKeyException expected) {
                outer.setField("/", "version", use.id);
            }
        });
    }

    /** Returns the name of a new branch whose only commit changes the version of the adapter. */
    private static String branch(Use use, String from, String to) {
        ConfigBranch branch = use.root.branch(use.id, from);
        branch.setField(use.path(), "version", to);
        return branch.name();
    }

    // The model

    private static Expected put(Use use, Map<String, String> state) {
        return new Expected(with(state, use.key, use.value), null);
    }

    private static Expected updated(Use use, Map<String, String> state) {
        return state.containsKey(use.key) ? put(use, state) : new Expected(state, NodeNotFoundException.class);
    }

    private static Expected swapped(Use use, Map<String, String> state) {
        return state.getOrDefault(use.key, use.otherValue).equals(use.otherValue)
                ? updated(use, state)
                : new Expected(state, null);
    }

    private static Expected added(Use use, Map<String, String> state) {
        return state.containsKey(use.key) ? new Expected(state, DuplicateKeyException.class) : put(use, state);
    }

    private static Expected removed(Use use, Map<String, String> state) {
        return new Expected(
                with(state, use.key, null), state.containsKey(use.key) ? null : NodeNotFoundException.class);
    }

    private static Expected moved(Use use, Map<String, String> state) {
        if (!state.containsKey(use.key)) {
            return new Expected(state, NodeNotFoundException.class);
        }
        return state.containsKey(use.otherKey)
                ? new Expected(state, DuplicateKeyException.class)
                : new Expected(with(with(state, use.key, null), use.otherKey, state.get(use.key)), null);
    }

    private static Expected merged(Use use, Map<String, String> state) {
        String ours = state.get(use.key);
        return use.otherValue.equals(ours) || use.value.equals(ours)
                ? put(use, state)
                : new Expected(state, MergeConflictException.class);
    }

    private static Map<String, String> with(Map<String, String> state, String key, @Nullable String value) {
        Map<String, String> next = new HashMap<>(state);
        next.compute(key, (same, old) -> value);
        return next;
    }
}
