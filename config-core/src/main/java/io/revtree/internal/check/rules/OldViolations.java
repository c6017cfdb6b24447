package io.revtree.internal.check.rules;

import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.MarkedFields;
import io.revtree.internal.util.collection.SipHash;
import io.revtree.internal.util.memory.WorkMemory;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The violations of the state before a commit. Each one excuses one violation after it that has the same node, field,
 * rule and value. Positions in lists do not count, since an insertion shifts them, and neither do the keys of a node
 * that only moves. Not thread-safe.
 */
final class OldViolations {

    private static final long ENTRY_BYTES = 80;

    private final Map<Long, Integer> unused = new HashMap<>();
    private final long seed = ThreadLocalRandom.current().nextLong();

    /** @param node the identity of its node */
    void add(Finding old, ValueTypes types, String node) {
        unused.merge(identity(old, types, node), 1, Integer::sum);
        WorkMemory.need(unused.size() * ENTRY_BYTES);
    }

    /** Returns whether the state before had a violation, and uses that one up. */
    boolean excuse(Finding found, ValueTypes types, String node) {
        long identity = unused.isEmpty() ? 0 : identity(found, types, node);
        if (!unused.containsKey(identity)) {
            return false;
        }
        unused.computeIfPresent(identity, (same, count) -> count == 1 ? null : count - 1);
        return true;
    }

    /** Identifies a node by its path without positions. */
    static String inPlace(Finding finding) {
        return finding.place().pattern(LazyPath::hasPosition);
    }

    /**
     * Identifies a node so that a move does not matter. If the other side of the commit lacks its key, or one above it,
     * the node's content stands in for that key, without the fields that a move changes.
     */
    static String nodeIdentity(Finding finding, Tree other, MarkedFields references) {
        LazyPath place = finding.place();
        LazyPath top = place;
        while (!top.isRoot() && top.parent().in(other) == null) {
            top = top.parent();
        }
        LazyPath moved = top;
        String path = moved.pattern(step -> false);
        if (!moved.hasKey() || moved.in(other) != null || !path.equals(moved.pattern(LazyPath::hasPosition))) {
            return inPlace(finding);
        }
        Message.Builder own = finding.node().message().toBuilder();
        references.searched(own.getDescriptorForType()).forEach(own::clearField);
        for (String name : place.equals(moved) ? place.field().key().fieldNames() : List.<String>of()) {
            own.clearField(own.getDescriptorForType().findFieldByName(name));
        }
        return place.pattern(step -> step.equals(moved) || step.hasPosition())
                + '\n'
                + HexFormat.of().formatHex(own.buildPartial().toByteArray());
    }

    /** Returns a hash, since a tree can have a million violations with large values. */
    private long identity(Finding finding, ValueTypes types, String node) {
        FieldPath field = new FieldPath(finding.field().steps().stream()
                .filter(step -> !(step instanceof FieldPath.Index))
                .toList());
        String value = finding.valueWithoutPlaces(types);
        byte[] bytes =
                String.join("\n", node, field.toString(), finding.rule(), value).getBytes(StandardCharsets.UTF_8);
        return SipHash.hash(seed, ~seed, 0, bytes, 0, bytes.length);
    }
}
