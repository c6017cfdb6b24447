package io.revtree.internal.proto.wire;

import com.google.protobuf.WireFormat;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link FieldUpdate} for repeated fields that the program changed. Elements that the program cannot read
 * keep their places among the others.
 */
final class ListUpdate {

    private final FieldShape program;
    private final FieldShape tree;
    private final Slice stored;

    /**
     * Creates the update of one field.
     *
     * @param stored all values of the field in the stored message
     */
    ListUpdate(FieldShape program, FieldShape tree, Slice stored) {
        this.program = program;
        this.tree = tree;
        this.stored = stored;
    }

    /** Writes the numbers of a closed enum, including those between them that the program does not know. */
    void enumValues(List<Long> before, List<Long> now, ByteWriter out) {
        int alike = alike(before, now);
        Collections.reverse(before);
        Collections.reverse(now);
        int alikeAtEnd = Math.min(alike(before, now), Math.min(before.size(), now.size()) - alike);
        Collections.reverse(now);
        int written = 0;
        int passed = 0;
        for (long number : stored.numbers()) {
            if (program.knows(number)) {
                passed++;
                continue;
            }
            int place = Math.min(passed, alike);
            if (passed > alike && passed >= before.size() - alikeAtEnd) {
                place = now.size() - (before.size() - passed);
            }
            while (written < place) {
                enumValue(now.get(written++), out);
            }
            enumValue(number, out);
        }
        while (written < now.size()) {
            enumValue(now.get(written++), out);
        }
    }

    /** Returns the length of the common prefix of both lists. */
    private static int alike(List<Long> one, List<Long> other) {
        int alike = 0;
        while (alike < one.size() && alike < other.size() && one.get(alike).equals(other.get(alike))) {
            alike++;
        }
        return alike;
    }

    private void enumValue(long number, ByteWriter out) {
        FieldWriter.tag(program.number, WireFormat.WIRETYPE_VARINT, out);
        out.uvarint(number);
    }

    /**
     * Writes messages. A message that equals an old one, apart from what the program cannot read, stays as it is
     * stored.
     */
    void messages(List<Slice> before, List<Slice> now, ByteWriter out) {
        List<Slice> all = stored.values();
        boolean[] taken = new boolean[before.size()];
        List<@Nullable Slice> found = new ArrayList<@Nullable Slice>(Collections.nCopies(now.size(), null));
        for (int i = 0; i < Math.min(now.size(), before.size()); i++) {
            if (now.get(i).holdsSame(before.get(i))) {
                taken[i] = true;
                found.set(i, all.get(i));
            }
        }
        find(before, now, taken, found, Slice::asKey);
        find(before, now, taken, found, message -> readable(message).asKey());
        for (int i = 0; i < now.size(); i++) {
            Slice same = found.get(i);
            Slice message = now.get(i);
            if (same != null) {
                FieldWriter.message(program, same.toByteArray(), out);
                continue;
            }
            // If the number of messages is the same and this one has parts that the program cannot read, the program
            // changed it in place.
            boolean changed = now.size() == before.size()
                    && !taken[i]
                    && !readable(message).holdsSame(message);
            byte[] next = FieldUpdate.message(
                    program.within(),
                    tree.within(),
                    changed ? all.get(i) : Slice.EMPTY,
                    changed ? before.get(i) : Slice.EMPTY,
                    message);
            FieldWriter.message(program, next, out);
        }
    }

    private Slice readable(Slice message) {
        return Slice.of(Canonical.encodeKnown(program.within(), message.toByteArray()));
    }

    /** Finds an equal old message, by a key, for each message that has none yet. */
    private void find(
            List<Slice> before,
            List<Slice> now,
            boolean[] taken,
            List<@Nullable Slice> found,
            Function<Slice, ByteBuffer> key) {
        Map<ByteBuffer, Deque<Integer>> left = new HashMap<>();
        for (int i = 0; i < before.size(); i++) {
            if (!taken[i]) {
                left.computeIfAbsent(key.apply(before.get(i)), bytes -> new ArrayDeque<>())
                        .add(i);
            }
        }
        List<Slice> all = stored.values();
        for (int i = 0; i < now.size() && !left.isEmpty(); i++) {
            Deque<Integer> equal = found.get(i) == null ? left.get(now.get(i).asKey()) : null;
            Integer at = equal == null ? null : equal.poll();
            if (at != null) {
                taken[at] = true;
                found.set(i, all.get(at));
            }
        }
    }
}
