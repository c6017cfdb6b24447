package io.revtree.internal.proto.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Update of stored fields by a program that may know fewer fields than the tree has. The program's message is compared
 * with what the program can read of the stored one. Equal fields stay as they are stored, with everything that the
 * program cannot read, in its place and order. A changed field becomes what the program wrote, for all readers.
 *
 * <p>All methods process three messages side by side: {@code stored}, canonical by the tree's shape; {@code seen}, the
 * same message as the program reads it; and {@code given}, the program's new message. The latter two are canonical by
 * the program's shape.
 */
final class FieldUpdate {

    private FieldUpdate() {}

    /**
     * Returns the stored fields after the update.
     *
     * @param program the shape by which the program reads and writes the message
     * @param tree the program's shape joined with the tree's; see {@link JoinedShapes}
     * @param stored the fields in the store
     * @param given the update, canonical by the program's shape
     * @return canonical by the tree's shape; the array {@code stored} itself if nothing changes
     */
    static byte[] apply(MessageShape program, MessageShape tree, byte[] stored, byte[] given) {
        if (readsAll(program, tree, Slice.of(stored))) {
            return Arrays.equals(given, stored) ? stored : given;
        }
        byte[] current = Canonical.encodeStored(tree, stored);
        byte[] seen = Canonical.encode(program, current);
        byte[] next = Canonical.encodeStored(
                tree, message(program, tree, Slice.of(current), Slice.of(seen), Slice.of(given)));
        return Arrays.equals(next, current) ? stored : next;
    }

    /** Returns whether the program certainly reads everything in a stored message, so that an update replaces it. */
    static boolean readsAll(MessageShape program, MessageShape tree, Slice stored) {
        return program == tree && stored.isProven(program) && !mayHoldUnread(program, stored);
    }

    /**
     * Returns whether the message may contain something that the program cannot read. One pass with hardly any
     * allocation, which usually avoids the full comparison.
     */
    private static boolean mayHoldUnread(MessageShape shape, Slice stored) {
        WireCursor cursor = stored.cursor();
        while (cursor.next()) {
            FieldShape field = shape.field(cursor.number());
            if (field == null || !field.takes(cursor.wireType()) || field.kind == FieldKind.CLOSED_ENUM) {
                return true;
            }
            if (field.message != null
                    && field.kind != FieldKind.MAP
                    && mayHoldUnread(field.message, stored.part(cursor.from(), cursor.end()))) {
                return true;
            }
            if (field.kind == FieldKind.MAP
                    && (field.mapValue().message != null || field.mapValue().kind == FieldKind.CLOSED_ENUM)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the stored message after the update. It is canonical only after being encoded by the tree's shape. */
    static byte[] message(MessageShape program, MessageShape tree, Slice stored, Slice seen, Slice given) {
        SortedMap<Integer, Slice> before = stored.runs();
        SortedMap<Integer, Slice> read = seen.runs();
        SortedMap<Integer, Slice> now = given.runs();
        Set<Integer> numbers = new TreeSet<>(before.keySet());
        numbers.addAll(now.keySet());
        SortedMap<Integer, byte[]> next = new TreeMap<>();
        Set<Integer> decided = new HashSet<>();
        for (int number : numbers) {
            FieldShape field = program.field(number);
            Slice old = before.getOrDefault(number, Slice.EMPTY);
            Slice was = read.getOrDefault(number, Slice.EMPTY);
            Slice is = now.getOrDefault(number, Slice.EMPTY);
            if (field == null) {
                next.put(number, (is.isEmpty() || is.holdsSame(was) ? old : is).toByteArray());
                continue;
            }
            FieldShape known = tree.known(number);
            next.put(number, new Field(field, known, old, was, is).next());
            if (known.oneof != FieldShape.NO_ONEOF
                    && !is.upTo(is.unreadPart(field)).isEmpty()) {
                decided.add(known.oneof);
            }
        }
        ByteWriter out = new ByteWriter(given.end() - given.from() + 64);
        next.forEach((number, run) -> {
            FieldShape known = tree.field(number);
            // The program set another member of the oneof, and could not clear this one because it does not know it.
            boolean displaced = program.field(number) == null && known != null && decided.contains(known.oneof);
            if (!displaced) {
                out.raw(run);
            }
        });
        return out.toByteArray();
    }

    /** The values of one field that the program knows, in all three messages. */
    private record Field(FieldShape program, FieldShape tree, Slice stored, Slice seen, Slice given) {

        byte[] next() {
            Slice unreadBefore = seen.unreadPart(program);
            Slice unread = given.unreadPart(program);
            Slice before = seen.upTo(unreadBefore);
            Slice now = given.upTo(unread);
            // A message that was read and then changed still has what the program cannot read; a new message does not.
            boolean untouched = unread.isEmpty() || unread.holdsSame(unreadBefore);
            if (untouched && now.holdsSame(before)) {
                return stored.toByteArray();
            }
            ByteWriter out = new ByteWriter();
            if (program.kind == FieldKind.MAP) {
                entries(before, now, untouched ? null : unread, out);
            } else if (program.repeated) {
                elements(before, now, untouched ? null : unread, out);
            } else {
                single(before, now, untouched ? unreadBefore : unread, out);
            }
            return out.toByteArray();
        }

        private void single(Slice before, Slice now, Slice unread, ByteWriter out) {
            Slice message = program.isSingleMessage() ? now.onlyMessage(program) : null;
            if (program.message != null && message != null) {
                Slice old = stored.onlyMessage(tree);
                Slice was = before.onlyMessage(program);
                boolean there = old != null && was != null;
                FieldWriter.message(
                        program,
                        message(
                                program.within(),
                                tree.within(),
                                there && old != null ? old : Slice.EMPTY,
                                there && was != null ? was : Slice.EMPTY,
                                message),
                        out);
                return;
            }
            if (program.kind == FieldKind.CLOSED_ENUM && !now.isEmpty()) {
                now.writeTo(out);
                return;
            }
            if (now.isEmpty() && !before.isEmpty() && !program.presence && tree.presence) {
                // the program cannot tell unset from default, so other readers get the default
                FieldWriter.zero(program, out);
            }
            now.writeTo(out);
            unread.writeTo(out);
        }

        /**
         * Writes a map. Of several entries with the same key the last one counts, so the program's own entries come
         * last.
         */
        private void entries(Slice before, Slice now, @Nullable Slice unread, ByteWriter out) {
            Map<ByteBuffer, Slice> all = stored.entries();
            Map<ByteBuffer, Slice> was = before.entries();
            if (unread == null) {
                all.forEach((key, entry) -> {
                    if (!was.containsKey(key)) {
                        FieldWriter.message(tree, entry.toByteArray(), out);
                    }
                });
            } else {
                unread.writeTo(out);
            }
            FieldShape value = program.mapValue();
            now.entries().forEach((key, entry) -> {
                Slice old = was.containsKey(key) ? all.getOrDefault(key, Slice.EMPTY) : Slice.EMPTY;
                Slice read = was.getOrDefault(key, Slice.EMPTY);
                if (entry.holdsSame(read)) {
                    FieldWriter.message(tree, old.toByteArray(), out);
                } else if (value.message == null) {
                    FieldWriter.message(tree, entry.toByteArray(), out);
                } else {
                    byte[] message = message(
                            value.within(),
                            tree.mapValue().within(),
                            old.entryMessage(),
                            read.entryMessage(),
                            entry.entryMessage());
                    FieldWriter.entry(program, entry.entryKey(), message, out);
                }
            });
        }

        private void elements(Slice before, Slice now, @Nullable Slice unread, ByteWriter out) {
            ListUpdate list = new ListUpdate(program, tree, stored);
            if (program.kind == FieldKind.CLOSED_ENUM && unread == null) {
                list.enumValues(before.numbers(), now.numbers(), out);
                return;
            }
            if (program.message != null) {
                list.messages(before.values(), now.values(), out);
            } else {
                now.writeTo(out);
            }
            (unread == null ? seen.unreadPart(program) : unread).writeTo(out);
        }
    }
}
