package io.revtree.internal.proto.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Factory for shapes that join a program's and a tree's schema of a message type. With a joined shape, a program with
 * an older schema writes what readers with a newer one understand: it has the fields, oneof members and enum values of
 * both. Not thread-safe; the shapes are, once all of them are complete.
 */
public final class JoinedShapes {

    /** First number for oneofs that only the program has; the tree's own numbers are lower. */
    private static final int PROGRAM_ONEOFS = 1 << 16;

    /** Joined shapes by the program's and the tree's shape, in this order. */
    private final Map<List<MessageShape>, MessageShape> joined = new HashMap<>();

    /**
     * Returns the joined shape of a message.
     *
     * @param program the shape by the program's schema, which determines the names of the fields that it has
     * @param tree the shape by the tree's stored schema, which determines which fields are packed
     * @return the program's own shape if the tree has the same one
     */
    public MessageShape of(MessageShape program, MessageShape tree) {
        if (program == tree) {
            return program;
        }
        List<MessageShape> both = List.of(program, tree);
        MessageShape known = joined.get(both);
        if (known != null) {
            return known;
        }
        SortedSet<Integer> numbers = new TreeSet<>();
        program.fields().forEach(field -> numbers.add(field.number));
        tree.fields().forEach(field -> numbers.add(field.number));
        MessageShape shape = new MessageShape(
                program.fullName(), numbers.isEmpty() ? 0 : numbers.last(), program.isAtomic() || tree.isAtomic());
        joined.put(both, shape); // before its fields, because a type can contain itself
        Oneofs oneofs = new Oneofs(program, tree);
        for (int number : numbers) {
            FieldShape mine = program.field(number);
            FieldShape theirs = tree.field(number);
            int oneof = oneofs.of(mine, theirs);
            if (theirs == null) {
                shape.add(new FieldShape(
                        program.known(number), program.known(number), oneof, program.known(number).message));
            } else if (mine == null) {
                shape.add(new FieldShape(theirs, oneof));
            } else {
                shape.add(new FieldShape(mine, theirs, oneof, message(mine.message, theirs.message)));
            }
        }
        return shape;
    }

    private @Nullable MessageShape message(@Nullable MessageShape program, @Nullable MessageShape tree) {
        return program == null || tree == null ? (program == null ? tree : program) : of(program, tree);
    }

    /**
     * The oneofs of a joined message. They are those of the tree, except where the program can set two members at the
     * same time. Members that only the program has join the oneof of their neighbours.
     */
    private static final class Oneofs {

        private final Map<Integer, List<Integer>> programOneofs = new HashMap<>();
        private final Map<Integer, Integer> treeOneofs = new HashMap<>();

        Oneofs(MessageShape program, MessageShape tree) {
            for (FieldShape field : program.fields()) {
                FieldShape there = tree.field(field.number);
                if (there != null && there.oneof != FieldShape.NO_ONEOF) {
                    programOneofs
                            .computeIfAbsent(there.oneof, oneof -> new ArrayList<>())
                            .add(field.oneof);
                    if (field.oneof != FieldShape.NO_ONEOF) {
                        treeOneofs.put(field.oneof, there.oneof);
                    }
                }
            }
        }

        int of(@Nullable FieldShape program, @Nullable FieldShape tree) {
            if (tree != null) {
                return tree.oneof == FieldShape.NO_ONEOF || isOne(tree.oneof) ? tree.oneof : FieldShape.NO_ONEOF;
            }
            if (program == null || program.oneof == FieldShape.NO_ONEOF) {
                return FieldShape.NO_ONEOF;
            }
            Integer shared = treeOneofs.get(program.oneof);
            return shared != null && isOne(shared) ? shared : PROGRAM_ONEOFS + program.oneof;
        }

        /**
         * Returns whether the program can set only one member of the tree's oneof at a time, as far as it knows the
         * members.
         */
        private boolean isOne(int treeOneof) {
            List<Integer> members = programOneofs.getOrDefault(treeOneof, List.of());
            return members.size() < 2
                    || (!members.contains(FieldShape.NO_ONEOF)
                            && members.stream().distinct().count() == 1);
        }
    }
}
