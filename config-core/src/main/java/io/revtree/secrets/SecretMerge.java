package io.revtree.secrets;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.Conflict;
import io.revtree.Keyring;
import io.revtree.MergeChoice;
import io.revtree.SealedText;
import io.revtree.merge.MergeSettings;
import io.revtree.merge.ThreeWayMerge;
import io.revtree.merge.ThreeWayMerge.Merged;
import io.revtree.schema.ChildField;
import io.revtree.tree.Node;
import io.revtree.tree.Tree;
import io.revtree.walk.NodePair;
import io.revtree.walk.NodePlace;
import io.revtree.walk.NodeWalk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Three-way merge that compares secrets by value. One value has different bytes before and after its field is marked,
 * after a rekeying, and each time that it is sealed. So if there are conflicts, the sides get one stand-in for each
 * value there, as far as the keys reveal it, and are merged again. No conflict shows a plain value from history.
 *
 * @param secrets those of the schema that the result links; null if it has none
 * @param keyring null for a writer who may not reveal
 */
public record SecretMerge(
        MergeSettings settings,
        @Nullable TreeSecrets secrets,
        @Nullable Keyring keyring) {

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
                List.of(ours, theirs.in(ours.context(), bases.get(0)).seal()));
        bases.forEach(base -> sides.add(base.in(ours.context())));
        Map<NodePlace, Boolean> places = places(ours, byBytes.conflicts());
        NodeWalk walk = secrets.walkOf(ours);
        List<List<NodePair>> nodes =
                sides.stream().map(side -> nodes(walk, side, places)).toList();
        // 2. Give equal values equal bytes.
        StandIns standIns = new StandIns(secrets, keyring);
        nodes.forEach(standIns::learn);
        List<Tree> alike = new ArrayList<>();
        for (int i = 0; i < sides.size(); i++) {
            alike.add(secrets.replaced(sides.get(i), nodes.get(i), standIns.forSide()));
        }
        // 3. Merge these, and take the stand-ins out again. The gate seals what is plain, or has a retired key.
        Merged byValue = ThreeWayMerge.of(alike.subList(2, alike.size()), alike.get(0), alike.get(1), settings, decide);
        Tree merged = byValue.tree().seal();
        return new Merged(
                secrets.replaced(merged, secrets.changes(ours, merged), standIns::original), byValue.conflicts());
    }

    /** Returns the nodes of conflicts, each with whether all below it takes part. Positions differ between the sides. */
    private static Map<NodePlace, Boolean> places(Tree ours, List<Conflict> conflicts) {
        Map<NodePlace, Boolean> places = new LinkedHashMap<>();
        for (Conflict conflict : conflicts) {
            NodePlace place = NodePlace.of(ours.context().rootType(), ConfigPath.parse(conflict.path()));
            NodePlace top = place;
            for (NodePlace above = place; !above.isRoot(); above = above.parent()) {
                top = above.hasPosition() ? above.parent() : top;
            }
            places.merge(top, top.equals(place) && conflict.field().isEmpty(), Boolean::logicalOr);
        }
        return places;
    }

    /** Returns the nodes at some places of a tree, with their children without keys, or with all below them. */
    private static List<NodePair> nodes(NodeWalk walk, Tree side, Map<NodePlace, Boolean> places) {
        Map<NodePlace, NodePair> nodes = new LinkedHashMap<>();
        places.forEach((place, isWhole) -> {
            Node node = place.in(side);
            if (node != null) {
                nodes.put(place, new NodePair(place, null, node));
                for (ChildField field : place.type().children()) {
                    if (isWhole || field.form() == ChildField.Form.LISTED) {
                        walk.within(place, node, field)
                                .forEach(below -> nodes.put(below, new NodePair(below, null, below.in(side))));
                    }
                }
            }
        });
        return List.copyOf(nodes.values());
    }

    /** The bytes that all sides get for a value: a valid text of it if a side has one, or else a short text that only stands for it. */
    private static final class StandIns {

        /** A value with its context, and which of the equal ones on its side it is. */
        private record Identity(ByteString value, int occurrence) {}

        private final TreeSecrets secrets;
        private final @Nullable Keyring keyring;
        private final Map<ByteString, ByteString> revealed = new HashMap<>();
        private final Map<Identity, SecretValue> best = new HashMap<>();
        private final Map<ByteString, ByteString> tokens = new HashMap<>();
        private final Map<ByteString, ByteString> originals = new HashMap<>();

        StandIns(TreeSecrets secrets, @Nullable Keyring keyring) {
            this.secrets = secrets;
            this.keyring = keyring;
        }

        void learn(List<NodePair> side) {
            Function<SecretValue, Identity> identities = identities();
            for (NodePair node : side) {
                for (SecretValue value : secrets.in(node.place(), node.after())) {
                    best.merge(
                            identities.apply(value),
                            value,
                            (known, other) -> isValid(other) && !isValid(known) ? other : known);
                }
            }
        }

        private boolean isValid(SecretValue value) {
            return value.state(secrets.keyId()) == SecretValue.State.VALID;
        }

        /** Returns the function from the values of one side, in their order, to their identities. */
        private Function<SecretValue, Identity> identities() {
            Map<ByteString, Integer> seen = new HashMap<>();
            return value -> {
                ByteString plain = revealed.computeIfAbsent(value.withContext(), same -> {
                    ByteString found = value.revealed(keyring);
                    return found == null ? same : value.holding(found).withContext();
                });
                return new Identity(plain, seen.merge(plain, 1, Integer::sum));
            };
        }

        /** Returns the function from the values of one side, in their order, to their stand-ins. */
        Function<SecretValue, ByteString> forSide() {
            Function<SecretValue, Identity> identities = identities();
            return value -> {
                SecretValue chosen = best.getOrDefault(identities.apply(value), value);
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
