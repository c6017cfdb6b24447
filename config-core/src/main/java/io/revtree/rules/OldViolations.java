package io.revtree.rules;

import com.google.protobuf.Message;
import io.revtree.FieldPath;
import io.revtree.collection.SipHash;
import io.revtree.schema.ChildField;
import io.revtree.value.ValueTypes;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The violations of the state before a commit. Each one excuses one violation after it that has the same node, field,
 * rule and value. Positions in lists do not count, since an insertion shifts them, and neither do the keys of a node
 * that only moves. Not thread-safe.
 */
final class OldViolations {

    private final Map<Long, Integer> unused = new HashMap<>();
    private final long seed = ThreadLocalRandom.current().nextLong();

    /** @param mayHaveMoved true if the commit removes the node */
    void add(Finding old, ValueTypes types, boolean mayHaveMoved) {
        unused.merge(identity(old, types, inPlace(old)), 1, Integer::sum);
        if (mayHaveMoved) {
            unused.merge(identity(old, types, anywhere(old)), 1, Integer::sum);
        }
    }

    /**
     * Returns whether the state before had a violation, and uses that one up.
     *
     * @param mayHaveMoved true if the commit adds the node
     */
    boolean excuse(Finding found, ValueTypes types, boolean mayHaveMoved) {
        return !unused.isEmpty()
                && (use(identity(found, types, inPlace(found)))
                        || (mayHaveMoved && use(identity(found, types, anywhere(found)))));
    }

    private boolean use(long identity) {
        if (!unused.containsKey(identity)) {
            return false;
        }
        unused.computeIfPresent(identity, (same, count) -> count == 1 ? null : count - 1);
        return true;
    }

    private static String inPlace(Finding finding) {
        return finding.place().pattern(field -> field.form() == ChildField.Form.LISTED);
    }

    /** Identifies a node by the pattern of its place, and its own fields but for the key. */
    private static String anywhere(Finding finding) {
        NodePlace place = finding.place();
        Message.Builder own = finding.node().message().toBuilder();
        if (place.hasKey()) {
            for (String name : place.field().key().fieldNames()) {
                own.clearField(own.getDescriptorForType().findFieldByName(name));
            }
        }
        return place.pattern(field -> true)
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
