package io.revtree.internal.workflow.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.apply.FolderProtos.Difference;
import io.revtree.internal.check.secrets.CopySealer;
import io.revtree.internal.check.secrets.FormerTexts;
import io.revtree.internal.proto.key.Key;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.wire.Canonical;
import io.revtree.internal.tree.node.Container;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.util.collection.EditOwner;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.internal.workflow.apply.Coverage.Position;
import io.revtree.internal.workflow.apply.Coverage.Step;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The stored form of a base: the covered nodes in which the files differ from the tree of a commit. Without drift there are none. */
final class Differences {

    private static final int ENTRY_BYTES = 300;

    private final WorkMemory.Tally memory = new WorkMemory.Tally();
    private final List<Difference> found = new ArrayList<>();
    private final List<Step> way = new ArrayList<>();
    private final @Nullable CopySealer sealer;
    private final FormerTexts former;
    private final NodeType root;

    private Differences(NodeType root, @Nullable CopySealer sealer, FormerTexts former) {
        this.root = root;
        this.former = former;
        this.sealer = sealer;
    }

    /**
     * Compares two hashed trees with one context.
     *
     * @param sealer seals the values that have become secrets since the files had them; null for a tree without secrets
     * @param former receives the texts that the sealer replaces
     */
    static List<Difference> between(
            Tree anchor, Tree files, Coverage coverage, @Nullable CopySealer sealer, FormerTexts former) {
        Differences differences = new Differences(files.context().rootType(), sealer, former);
        differences.compare(coverage.start(), anchor.root(), files.root());
        return differences.found;
    }

    private void compare(Position position, @Nullable Node anchor, @Nullable Node file) {
        if (Nodes.isSame(anchor, file) || !position.isCoveredOrAbove()) {
            return;
        }
        memory.add(ENTRY_BYTES + Node.messageBytes(file));
        if (file == null) {
            found.add(here().setIsAbsent(true).build());
            return;
        }
        if (position.isCovered() && (anchor == null || !anchor.ownEquals(file))) {
            found.add(here().setOwnFields(own(file)).build());
        }
        for (ChildField field : file.type().children()) {
            if (!position.isCovered() && !position.leadsInto(field)) {
                continue;
            }
            if (field.isContainer()) {
                Container.differences(Nodes.container(anchor, field), file.container(field))
                        .forEachRemaining(each -> enter(position, field, each.key(), each.left(), each.right()));
            } else {
                enter(position, field, null, Nodes.child(anchor, field, null), file.single(field));
            }
        }
    }

    private void enter(
            Position position, ChildField field, @Nullable Key key, @Nullable Node anchor, @Nullable Node file) {
        way.add(new Step(field, key));
        compare(position.below(field, key), anchor, file);
        way.remove(way.size() - 1);
    }

    private Difference.Builder here() {
        return Difference.newBuilder().addAllSteps(Coverage.encode(way));
    }

    @SuppressWarnings("ReferenceEquality") // the same message means that nothing was sealed
    private ByteString own(Node node) {
        Message own = node.message();
        Message sealed = sealer == null ? own : sealer.seen(own, node.type(), null, () -> Coverage.path(way));
        if (sealed == own) {
            return ByteString.copyFrom(node.own());
        }
        Node next = node.withOwn(Canonical.encode(node.shape(), sealed.toByteArray()));
        former.link(new NodePair(LazyPath.of(root, Coverage.path(way)), node, next));
        return ByteString.copyFrom(next.own());
    }

    /** Returns the hashed tree that differs so from that of a commit. */
    static Tree applied(Tree anchor, List<Difference> differences) {
        EditOwner owner = new EditOwner();
        Node root = anchor.root();
        for (Difference difference : differences) {
            List<Step> steps = Coverage.decode(root.type(), difference.getStepsList());
            if (steps == null) {
                continue; // this program's schema lacks the node, so no file of it has one
            }
            Node empty = anchor.context().unset(Coverage.type(root.type(), steps));
            byte[] own = difference.getOwnFields().toByteArray();
            root = Nodes.change(
                    anchor.context(),
                    root,
                    steps,
                    owner,
                    node -> difference.getIsAbsent() ? null : (node == null ? empty : node).withOwn(own));
        }
        return anchor.withRoot(root).hash();
    }
}
