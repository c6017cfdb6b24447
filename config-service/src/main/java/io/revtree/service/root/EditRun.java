package io.revtree.service.root;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.ConfigSnapshot;
import io.revtree.ConfigTransaction;
import io.revtree.Region;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.JsonCodec;
import io.revtree.service.UpgradedState;
import io.revtree.service.request.Edit;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.Write;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conditions and edits of one request, made in a transaction. Each try of the commit runs them again. */
final class EditRun implements Consumer<ConfigTransaction> {

    private final Write.Edits request;
    private final ConfigSnapshot head;
    private final Function<Descriptor, Schema> schemaOf;
    private final JsonCodec codec;

    /** The schema that is stored with the edits, and spells their paths; null for that of the head. */
    private @Nullable Schema upgraded;

    /** The nodes that the transaction lists. A put keeps what is hidden of a child; an add would find it there. */
    private final Region visible;

    private final PositionGuard positions = new PositionGuard();

    /**
     * Creates the run of a request.
     *
     * @param head the state whose schema spells the paths
     * @param schemaOf returns the schema that the type of a node belongs to
     */
    EditRun(
            Write.Edits request,
            ConfigSnapshot head,
            Function<Descriptor, Schema> schemaOf,
            JsonCodec codec,
            Region visible) {
        this.visible = visible;
        this.schemaOf = schemaOf;
        this.request = request;
        this.head = head;
        this.codec = codec;
    }

    /** Returns the run of edits that have the types of a newer schema. */
    static EditRun ofUpgrade(Write.Edits request, ConfigSnapshot head, Schema upgraded, Region visible) {
        EditRun run = new EditRun(request, head, type -> upgraded, UpgradedState.codecOf(upgraded), visible);
        run.upgraded = upgraded;
        return run;
    }

    @Override
    public void accept(ConfigTransaction transaction) {
        if (!request.conditions().isEmpty()) {
            ConditionCheck check = new ConditionCheck(transaction, head, request.edits());
            request.conditions().forEach(check::require);
        }
        if (request.base() == null) {
            request.edits().forEach(edit -> requireReplaced(edit, transaction));
        }
        Bridge.CORE.editEach(
                transaction,
                request.edits(),
                (edit, target) -> apply(edit, target, target == transaction ? positions : new PositionGuard()));
    }

    /**
     * Makes the commit depend on the content that an edit replaces. Otherwise, the new content would be merged field by field
     * with that of another put at the same time. Nodes that two create at the same time are a conflict anyway.
     */
    private static void requireReplaced(Edit edit, ConfigTransaction transaction) {
        if (edit instanceof Edit.Put put && transaction.exists(put.path())) {
            int depth = put.isWhole() ? -1 : 0;
            transaction.require(put.path(), depth, transaction.revision(put.path(), depth));
        }
    }

    private void apply(Edit edit, ConfigTransaction transaction, PositionGuard guard) {
        switch (edit) {
            case Edit.Put put -> {
                if (put.isWhole() || !transaction.exists(put.path())) {
                    transaction.replaceSubtree(put.path(), put.value());
                } else {
                    transaction.update(put.path(), put.value());
                }
            }
            case Edit.PutChildren put -> putChildren(put.path(), put.children(), transaction);
            case Edit.Add add -> add(add, transaction);
            case Edit.Update update ->
                new Patching(transaction, update, schemaOf, codec, guard).apply(() -> transaction.get(update.path()));
            case Edit.Move move -> transaction.move(move.path(), move.newPath());
            case Edit.Remove remove -> transaction.remove(remove.path());
        }
    }

    private static void add(Edit.Add add, ConfigTransaction transaction) {
        boolean isEmptyKeyRefused = add.needsKey() && !hasEmptyKey(add.path(), transaction);
        transaction.add(add.path(), add.value());
        if (isEmptyKeyRefused && hasEmptyKey(add.path(), transaction)) {
            throw RequestException.unfit(
                    add.path() + ": the new child has no key; give the field that is its key a value");
        }
    }

    /** Returns whether a child has the empty text as its key. It is the first one, as children are sorted by key. */
    private static boolean hasEmptyKey(String container, ConfigTransaction transaction) {
        try (Stream<String> keys = transaction.keys(container)) {
            return keys.findFirst().filter(String::isEmpty).isPresent();
        }
    }

    /** Replaces the children one by one, so that one which stays is replaced as a put does it, and not added anew. */
    private void putChildren(String path, List<Message> children, ConfigTransaction transaction) {
        List<String> present;
        // The node above is hidden while it has no visible child.
        boolean isListed = visible == Region.ALL || transaction.exists(path);
        try (Stream<String> found = isListed ? transaction.keys(path) : Stream.empty()) {
            present = found.toList();
        }
        ConfigPath container =
                upgraded == null ? head.canonicalPath(path) : PathDeclaration.canonicalPath(upgraded, path);
        Map<String, Message> wanted = byKey(container, children);
        // Backwards, because removing a child without a key moves those behind it.
        for (int i = present.size() - 1; i >= 0; i--) {
            if (!wanted.containsKey(present.get(i))) {
                transaction.remove(container.with(present.get(i)).toString());
            }
        }
        Set<String> existing = Set.copyOf(present);
        Bridge.CORE.editEach(transaction, wanted.entrySet(), (child, target) -> {
            if (existing.contains(child.getKey())
                    || (visible != Region.ALL && visible.extent(head, path) != Region.Extent.ALL)) {
                target.replaceSubtree(container.with(child.getKey()).toString(), child.getValue());
            } else {
                target.add(path, child.getValue());
            }
        });
    }

    private Map<String, Message> byKey(ConfigPath container, List<Message> children) {
        Map<String, Message> byKey = new LinkedHashMap<>();
        if (children.isEmpty()) {
            return byKey;
        }
        PathDeclaration field = PathDeclaration.of(
                upgraded != null ? upgraded : schemaOf.apply(head.get("/").getDescriptorForType()), container);
        for (Message child : children) {
            String key = field.keyOf(child, byKey.size(), container.toString());
            if (byKey.putIfAbsent(key, child) != null) {
                throw RequestException.unfit(
                        container.with(key) + ": two children have this key; give each child its own");
            }
        }
        return byKey;
    }
}
