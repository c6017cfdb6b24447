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
        SortedMap<Integer, Slice> storedFields = stored.runs();
        SortedMap<Integer, Slice> seenFields = seen.runs();
        SortedMap<Integer, Slice> givenFields = given.runs();
        Set<Integer> numbers = new TreeSet<>(storedFields.keySet());
        numbers.addAll(givenFields.keySet());
        SortedMap<Integer, byte[]> next = new TreeMap<>();
        Set<Integer> setOneofs = new HashSet<>();
        for (int number : numbers) {
            FieldShape field = program.field(number);
            Slice storedField = storedFields.getOrDefault(number, Slice.EMPTY);
            Slice seenField = seenFields.getOrDefault(number, Slice.EMPTY);
            Slice givenField = givenFields.getOrDefault(number, Slice.EMPTY);
            if (field == null) {
                next.put(
                        number,
                        (givenField.isEmpty() || givenField.holdsSame(seenField) ? storedField : givenField)
                                .toByteArray());
                continue;
            }
            FieldShape inTree = tree.known(number);
            next.put(number, new Field(field, inTree, storedField, seenField, givenField).next());
            if (inTree.oneof != FieldShape.NO_ONEOF
                    && !givenField.upTo(givenField.unreadPart(field)).isEmpty()) {
                setOneofs.add(inTree.oneof);
            }
        }
        ByteWriter out = new ByteWriter(given.end() - given.from() + 64);
        next.forEach((number, run) -> {
            FieldShape inTree = tree.field(number);
            // The program set another member of the oneof, and could not clear this one because it does not know it.
            boolean displaced = program.field(number) == null && inTree != null && setOneofs.contains(inTree.oneof);
            if (!displaced) {
                out.raw(run);
            }
        });
        return out.toByteArray();
    }

    /**
     * One field that the program knows, in all three messages. In {@code seen} and {@code given}, the values that the program can read
     * are followed by the unread part, such as unknown numbers of a closed enum.
     */
    private record Field(FieldShape program, FieldShape tree, Slice stored, Slice seen, Slice given) {

        byte[] next() {
            Slice seenUnread = seen.unreadPart(program);
            Slice givenUnread = given.unreadPart(program);
            Slice seenValues = seen.upTo(seenUnread);
            Slice givenValues = given.upTo(givenUnread);
            // A message that was read and then changed still has what the program cannot read; a new message does not.
            boolean keepsUnread = givenUnread.isEmpty() || givenUnread.holdsSame(seenUnread);
            if (keepsUnread && givenValues.holdsSame(seenValues)) {
                return stored.toByteArray();
            }
            ByteWriter out = new ByteWriter();
            if (program.kind == FieldKind.MAP) {
                entries(seenValues, givenValues, keepsUnread ? null : givenUnread, out);
            } else if (program.repeated) {
                elements(seenValues, givenValues, keepsUnread ? null : givenUnread, out);
            } else {
                single(seenValues, givenValues, keepsUnread ? seenUnread : givenUnread, out);
            }
            return out.toByteArray();
        }

        private void single(Slice seenValues, Slice givenValues, Slice unread, ByteWriter out) {
            Slice givenMessage = program.isSingleMessage() ? givenValues.onlyMessage(program) : null;
            if (program.message != null && givenMessage != null) {
                Slice storedMessage = stored.onlyMessage(tree);
                Slice seenMessage = seenValues.onlyMessage(program);
                if (storedMessage == null || seenMessage == null) {
                    storedMessage = Slice.EMPTY;
                    seenMessage = Slice.EMPTY;
                }
                FieldWriter.message(
                        program,
                        message(program.within(), tree.within(), storedMessage, seenMessage, givenMessage),
                        out);
                return;
            }
            if (program.kind == FieldKind.CLOSED_ENUM && !givenValues.isEmpty()) {
                givenValues.writeTo(out);
                return;
            }
            if (givenValues.isEmpty() && !seenValues.isEmpty() && !program.presence && tree.presence) {
                // the program cannot tell unset from default, so other readers get the default
                FieldWriter.zero(program, out);
            }
            givenValues.writeTo(out);
            unread.writeTo(out);
        }

        /**
         * Writes a map. Of several entries with the same key the last one counts, so the program's own entries come
         * last.
         */
        private void entries(Slice seenValues, Slice givenValues, @Nullable Slice unread, ByteWriter out) {
            Map<ByteBuffer, Slice> storedEntries = stored.entries();
            Map<ByteBuffer, Slice> seenEntries = seenValues.entries();
            if (unread == null) {
                storedEntries.forEach((key, entry) -> {
                    if (!seenEntries.containsKey(key)) {
                        FieldWriter.message(tree, entry.toByteArray(), out);
                    }
                });
            } else {
                unread.writeTo(out);
            }
            FieldShape value = program.mapValue();
            givenValues.entries().forEach((key, givenEntry) -> {
                Slice storedEntry =
                        seenEntries.containsKey(key) ? storedEntries.getOrDefault(key, Slice.EMPTY) : Slice.EMPTY;
                Slice seenEntry = seenEntries.getOrDefault(key, Slice.EMPTY);
                if (givenEntry.holdsSame(seenEntry)) {
                    FieldWriter.message(tree, storedEntry.toByteArray(), out);
                } else if (value.message == null) {
                    FieldWriter.message(tree, givenEntry.toByteArray(), out);
                } else {
                    byte[] message = message(
                            value.within(),
                            tree.mapValue().within(),
                            storedEntry.entryMessage(),
                            seenEntry.entryMessage(),
                            givenEntry.entryMessage());
                    FieldWriter.entry(program, givenEntry.entryKey(), message, out);
                }
            });
        }

        private void elements(Slice seenValues, Slice givenValues, @Nullable Slice unread, ByteWriter out) {
            ListUpdate list = new ListUpdate(program, tree, stored);
            if (program.kind == FieldKind.CLOSED_ENUM && unread == null) {
                list.enumValues(seenValues.numbers(), givenValues.numbers(), out);
                return;
            }
            if (program.message != null) {
                list.messages(seenValues.values(), givenValues.values(), out);
            } else {
                givenValues.writeTo(out);
            }
            (unread == null ? seen.unreadPart(program) : unread).writeTo(out);
        }
    }
}
