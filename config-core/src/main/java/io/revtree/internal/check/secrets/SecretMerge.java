package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.MergeChoice;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.tree.merge.MergeSettings;
import io.revtree.internal.tree.merge.ThreeWayMerge;
import io.revtree.internal.tree.merge.ThreeWayMerge.Merged;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Three-way merge that compares secrets by value. One value has different bytes before and after its field is marked,
 * after a rekeying, and each time that it is sealed. So if there are conflicts, the sides get one stand-in for each
 * value there, as far as {@link SecretForms} knows it, and are merged again. No conflict shows a plain value from history.
 *
 * @param secrets those of the schema that the result links; null if it has none
 * @param history returns the resealings in the history of the sides
 */
public record SecretMerge(
        MergeSettings settings, @Nullable TreeSecrets secrets, CommitKeys keys, Supplier<List<Resealing>> history) {

    /**
     * Returns a tree with old secrets in the forms that they have now, so that bringing it back does not undo a marking or a new key. A
     * secret without a known valid form stays as it is.
     *
     * @param head the hashed tree that the other one replaces, with the same context
     */
    public Tree carried(Tree head, Tree brought) {
        if (secrets == null) {
            return brought;
        }
        Tree sealed = brought.hash();
        List<NodePair> changes = secrets.changes(head, sealed);
        return secrets.replaced(sealed, changes, new SecretForms(secrets, keys, history).carrying(changes));
    }

    /** Returns the own fields of the later node of a pair, carried in the same way. The earlier node is that of the head. */
    public byte[] carried(NodePair pair) {
        byte[] own = Objects.requireNonNull(pair.after()).own();
        return secrets == null
                ? own
                : secrets.replaced(pair.place(), own, new SecretForms(secrets, keys, history).carrying(List.of(pair)));
    }

    /**
     * Returns the tree of a head with a placeholder for each secret that a write may only reseal. The difference between the two is the part
     * of the write that looks like an edit, but is not one. All trees are hashed, and have one context.
     *
     * @param written the result of the write
     * @param sealed that result as the gate has sealed it
     * @param shared an earlier tree of the head whose secrets the other side may have resealed, although the history does not link the
     *     texts; null for none. Any text may then stand for the head's value, unless the head's text is of that tree and still valid.
     */
    public Tree withResealingsAsEdits(Tree head, Tree written, Tree sealed, @Nullable Tree shared, Sealing sealing) {
        if (secrets == null) {
            return head;
        }
        SecretForms forms = new SecretForms(secrets, keys, history);
        Set<ByteString> values = new HashSet<>();
        Set<ByteString> unsealed = new HashSet<>();
        Set<ByteString> contexts = new HashSet<>();
        Set<ByteString> kept = new HashSet<>();
        Set<ByteString> neverResealed = new HashSet<>();
        List<NodePair> nodes = secrets.changes(sealed, head);
        for (NodePair node : nodes) {
            LazyPath place = node.place();
            for (SecretValue value : secrets.in(place, place.in(written))) {
                values.add(forms.identity(value));
                // An edit or a hook seals all plain values of its node before the gate, also those that a new mark
                // finds there.
                unsealed.add(sealing.beforeSealing(value).withContext());
                contexts.add(value.context());
            }
            secrets.in(place, node.before()).forEach(value -> kept.add(value.withContext()));
            if (shared != null) {
                secrets.in(place, place.in(shared)).stream()
                        .filter(forms::isValid)
                        .forEach(value -> neverResealed.add(value.withContext()));
            }
        }
        return secrets.replaced(head, nodes, value -> {
            boolean isUntraceable = shared != null && !neverResealed.contains(value.withContext());
            boolean mayStay = isUntraceable
                    ? contexts.contains(value.context())
                    : values.contains(forms.identity(value)) || unsealed.contains(value.withContext());
            boolean isResealed = mayStay && !kept.contains(value.withContext());
            return isResealed ? SecretsBySchema.HIDDEN : value.bytes();
        });
    }

    /** Merges as {@link ThreeWayMerge#of(Tree, Tree, Tree, MergeSettings)} does. */
    public Merged of(Tree base, Tree ours, Tree theirs) {
        return of(List.of(base), ours, theirs, ThreeWayMerge.UNDECIDED);
    }

    /** Merges as {@link ThreeWayMerge#of(List, Tree, Tree, MergeSettings, Function)} does. */
    public Merged of(List<Tree> bases, Tree ours, Tree theirs, Function<Conflict, MergeChoice> decide) {
        if (secrets == null) {
            return ThreeWayMerge.of(bases, ours, theirs, settings, decide);
        }
        Merged byBytes = ThreeWayMerge.of(bases, ours, theirs, settings, ThreeWayMerge.UNDECIDED);
        if (byBytes.conflicts().isEmpty()) {
            return byBytes;
        }
        // 1. Find the nodes of the conflicts on each side.
        List<Tree> sides = new ArrayList<>(
                List.of(ours, theirs.in(ours.context(), bases.get(0)).hash()));
        bases.forEach(base -> sides.add(base.in(ours.context())));
        Map<LazyPath, Boolean> places = places(ours, byBytes.conflicts());
        List<List<NodePair>> nodes = new ArrayList<>();
        for (Tree side : sides) {
            nodes.add(secrets.nodesAt(side, places));
        }
        // 2. Give equal values equal bytes.
        StandIns standIns = new StandIns(secrets, new SecretForms(secrets, keys, history));
        nodes.forEach(standIns::learn);
        List<Tree> alike = new ArrayList<>();
        for (int i = 0; i < sides.size(); i++) {
            alike.add(secrets.replaced(sides.get(i), nodes.get(i), standIns.forSide()));
        }
        // 3. Merge these, and take the stand-ins out again. The gate seals what is plain, or has a retired key.
        Merged byValue = ThreeWayMerge.of(alike.subList(2, alike.size()), alike.get(0), alike.get(1), settings, decide);
        Tree merged = byValue.tree().hash();
        return new Merged(
                secrets.replaced(merged, secrets.changes(ours, merged), standIns::original),
                byValue.conflicts(),
                byValue.overlaps());
    }

    /** Returns the nodes of conflicts, each with whether all below it takes part. Positions differ between the sides. */
    private static Map<LazyPath, Boolean> places(Tree ours, List<Conflict> conflicts) {
        Map<LazyPath, Boolean> places = new LinkedHashMap<>();
        for (Conflict conflict : conflicts) {
            LazyPath place = LazyPath.of(ours.context().rootType(), ConfigPath.parse(conflict.path()));
            LazyPath top = TreeSecrets.withoutPositions(place);
            places.merge(top, top.equals(place) && conflict.field().isEmpty(), Boolean::logicalOr);
        }
        return places;
    }

    /** The bytes that all sides get for a value: a valid text of it if one is known, or else a short text that only stands for it. */
    private static final class StandIns {

        /** A value with its context, and which of the equal ones on its side it is. */
        private record Identity(ByteString value, int occurrence) {}

        private final TreeSecrets secrets;
        private final SecretForms forms;
        private final Map<Identity, SecretValue> best = new HashMap<>();
        private final Map<ByteString, ByteString> tokens = new HashMap<>();
        private final Map<ByteString, ByteString> originals = new HashMap<>();

        StandIns(TreeSecrets secrets, SecretForms forms) {
            this.secrets = secrets;
            this.forms = forms;
        }

        void learn(List<NodePair> side) {
            forms.revealAhead(forms.in(side));
            Function<SecretValue, Identity> identities = identities();
            for (NodePair node : side) {
                for (SecretValue value : secrets.in(node.place(), node.after())) {
                    best.merge(
                            identities.apply(value),
                            value,
                            (known, other) -> forms.isValid(other) && !forms.isValid(known) ? other : known);
                }
            }
        }

        /** Returns the function from the values of one side, in their order, to their identities. */
        private Function<SecretValue, Identity> identities() {
            Map<ByteString, Integer> seen = new HashMap<>();
            return value -> {
                ByteString same = forms.identity(value);
                return new Identity(same, seen.merge(same, 1, Integer::sum));
            };
        }

        /** Returns the function from the values of one side, in their order, to their stand-ins. */
        Function<SecretValue, ByteString> forSide() {
            Function<SecretValue, Identity> identities = identities();
            return value -> {
                SecretValue chosen = forms.validOrSame(best.getOrDefault(identities.apply(value), value));
                return chosen.isSealed() ? chosen.bytes() : tokens.computeIfAbsent(chosen.bytes(), this::newToken);
            };
        }

        private ByteString newToken(ByteString plain) {
            ByteString token = ByteString.copyFromUtf8(SealedText.PREFIX + "…" + (originals.size() + 1));
            originals.put(token, plain);
            return token;
        }

        ByteString original(SecretValue value) {
            return originals.getOrDefault(value.bytes(), value.bytes());
        }
    }
}
