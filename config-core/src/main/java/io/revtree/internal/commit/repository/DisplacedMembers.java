package io.revtree.internal.commit.repository;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.option.SchemaTypes;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.proto.wire.Fields;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.ForwardConversion.Loss;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Restores the other members of a oneof in which the older side of a merge has set a removed one. That edit has cleared them, and a
 * decision against it must not leave the oneof empty. A oneof within a list or a map returns with that whole field.
 */
final class DisplacedMembers {

    private DisplacedMembers() {}

    /**
     * Returns the converted side with the members that its converted base has.
     *
     * @param older the schema of the side's commit
     */
    static Tree restored(Tree side, Tree base, TreeSchema older, Loss edit) {
        LazyPath place = edit.place();
        LazyPath typed = place.typedBy(older.root());
        Node before = place.in(base);
        if (typed == null || before == null || side.isInList(ConfigPath.parse(place.toString()))) {
            return side;
        }
        List<String> mask = mask(typed.type().descriptor(), place.type().descriptor(), edit);
        return mask.isEmpty()
                ? side
                : side.withRoot(place.changedIn(
                                side.root(),
                                place.key(),
                                node -> node.withOwn(Fields.masked(
                                        node.type().shape(),
                                        node.shape(),
                                        node.own(),
                                        before.own(),
                                        mask,
                                        place.toString()))))
                        .hash();
    }

    /** Returns the paths to restore, with the names of the merge's own types; none unless the removed field was in a oneof. */
    private static List<String> mask(Descriptor older, Descriptor own, Loss edit) {
        String[] names = edit.value().path().split("\\.", -1);
        List<String> steps = new ArrayList<>();
        boolean isWhole = false;
        for (int i = 0; i < names.length - 1; i++) {
            FieldDescriptor field = older.findFieldByName(names[i]);
            FieldDescriptor same = field == null ? null : own.findFieldByNumber(field.getNumber());
            Descriptor olderBelow = field == null ? null : held(field);
            Descriptor ownBelow = same == null ? null : held(same);
            if (same == null || olderBelow == null || ownBelow == null) {
                return List.of();
            }
            if (!isWhole) {
                steps.add(same.getName());
            }
            isWhole |= same.isRepeated();
            older = olderBelow;
            own = ownBelow;
        }
        FieldDescriptor removed = older.findFieldByNumber(edit.value().field().number());
        OneofDescriptor oneof = removed == null ? null : removed.getRealContainingOneof();
        if (oneof == null) {
            return List.of();
        }
        String above = String.join(".", steps);
        return isWhole
                ? List.of(above)
                : own.getFields().stream()
                        .filter(field ->
                                oneof.getFields().stream().anyMatch(member -> member.getNumber() == field.getNumber()))
                        .map(field -> above.isEmpty() ? field.getName() : above + "." + field.getName())
                        .toList();
    }

    /** Returns the type of a field's messages, or of a map's values; null for scalars. */
    private static @Nullable Descriptor held(FieldDescriptor field) {
        FieldDescriptor value = field.isMapField() ? field.getMessageType().findFieldByNumber(2) : field;
        return SchemaTypes.isMessage(value) ? value.getMessageType() : null;
    }
}
