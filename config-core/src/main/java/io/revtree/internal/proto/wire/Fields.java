package io.revtree.internal.proto.wire;

import io.revtree.InvalidPathException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares and updates a node's own fields (those that are not children) in their canonical encoding. Fields are named
 * by their proto names, with dots for plain sub-messages ({@code config.log_level}); unknown ones by their numbers.
 * Stateless.
 */
public final class Fields {

    private Fields() {}

    /**
     * Returns the fields that differ. If both sides have a plain sub-message, the fields inside it are named. Repeated
     * fields and maps are named as a whole.
     */
    public static List<String> changedPaths(MessageShape shape, byte[] before, byte[] after) {
        return FieldChanges.all(shape, Slice.canonical(shape, before), Slice.canonical(shape, after));
    }

    /**
     * Returns the READ_ONLY fields that differ, including those in plain sub-messages. Elements of repeated messages
     * are compared by position, and map values by key. An element or entry that only one side has does not count as a
     * change of its fields.
     */
    public static List<String> readOnlyChanges(MessageShape shape, byte[] before, byte[] after) {
        return shape.isGuarded()
                ? FieldChanges.ofReadOnly(shape, Slice.canonical(shape, before), Slice.canonical(shape, after))
                : List.of();
    }

    /**
     * Returns the field of a message that the tree treats as children and the program does not know; null if there is
     * none.
     *
     * @param own canonical by the program's shape
     */
    public static @Nullable String unknownChild(MessageShape program, MessageShape tree, byte[] own) {
        if (program == tree) {
            return null;
        }
        for (int number : Slice.of(own).runs().keySet()) {
            if (program.field(number) == null && tree.role(number) == FieldRole.CHILD) {
                return tree.known(number).name;
            }
        }
        return null;
    }

    /** Returns a child field that is among a node's own fields, as a program without it stores it; null if there is none. */
    public static @Nullable String embeddedChild(MessageShape shape, byte[] own) {
        for (WireCursor field = new WireCursor(own, 0, own.length); field.next(); ) {
            if (shape.role(field.number()) == FieldRole.CHILD) {
                return shape.known(field.number()).name;
            }
        }
        return null;
    }

    /**
     * Returns the stored fields after an update by a program. Data that the program cannot read is kept, except for
     * other members of a oneof that it sets.
     *
     * @param program the shape by which the program reads the message
     * @param tree the program's shape joined with the tree's; see {@link JoinedShapes}
     * @param given the update, canonical by the program's shape
     * @return canonical by the tree's shape; the array {@code stored} itself if nothing changes
     */
    public static byte[] updated(MessageShape program, MessageShape tree, byte[] stored, byte[] given) {
        return FieldUpdate.apply(program, tree, stored, given);
    }

    /**
     * Returns whether an update by a program simply replaces the stored fields between two positions, because the
     * program reads all of them. It can return false where {@link #updated} comes to the same result.
     */
    public static boolean isReplaced(MessageShape program, MessageShape tree, byte[] bytes, int from, int to) {
        return FieldUpdate.readsAll(program, tree, new Slice(bytes, from, to));
    }

    /**
     * Returns the stored fields after an update that is limited to the named fields. A field that {@code given} does
     * not have is cleared; repeated fields and maps are replaced as a whole. Otherwise it works as {@link #updated}
     * does.
     *
     * @param paths the paths of a field mask, with the program's proto names
     * @param place the path of the node, for the message of an exception
     * @throws InvalidPathException if a path does not name a field that is stored with the node
     */
    public static byte[] masked(
            MessageShape program, MessageShape tree, byte[] stored, byte[] given, List<String> paths, String place) {
        MaskedUpdate mask = MaskedUpdate.of(program, paths, place);
        byte[] seen = Canonical.encode(program, Canonical.encodeStored(tree, stored));
        return updated(program, tree, stored, mask.apply(program, Slice.of(seen), Slice.of(given)));
    }
}
