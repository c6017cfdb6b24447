package io.revtree.server.message;

import io.revtree.ConfigSnapshot.LeafOrigin;
import io.revtree.FieldValue;
import io.revtree.internal.proto.value.ChangedLeaf;
import io.revtree.service.json.LeafJson;
import io.revtree.v1.TreeProtos;
import java.util.List;

/** Translation of the answers about single leaves into the messages of {@code revtree/v1/tree.proto}. */
public final class LeafMessages {

    private LeafMessages() {}

    /** Returns a change with its first leaves. */
    public static TreeProtos.Change withLeaves(TreeProtos.Change change, List<ChangedLeaf> leaves) {
        TreeProtos.Change.Builder built = change.toBuilder().setLeafCount(leaves.size());
        leaves.stream().limit(LeafJson.LEAVES_MAX).forEach(leaf -> built.addLeaves(leaf(leaf)));
        return built.build();
    }

    private static TreeProtos.LeafChange leaf(ChangedLeaf leaf) {
        TreeProtos.LeafChange.Builder built = TreeProtos.LeafChange.newBuilder()
                .setPath(leaf.path())
                .setField(leaf.field().toString())
                .setKind(leaf.kind().name());
        if (leaf.before() != null) {
            built.setBefore(side(leaf.before(), LeafJson.hasValues(leaf)));
        }
        if (leaf.after() != null) {
            built.setAfter(side(leaf.after(), LeafJson.hasValues(leaf)));
        }
        return built.build();
    }

    private static TreeProtos.FieldValue side(FieldValue value, boolean hasValue) {
        return TreeProtos.FieldValue.newBuilder()
                .setField(value.path().toString())
                .setPointer(value.pointer())
                .setJson(hasValue ? value.json() : "")
                .build();
    }

    /** Returns the blame of leaves. */
    public static TreeProtos.BlameResponse origins(List<LeafOrigin> origins) {
        TreeProtos.BlameResponse.Builder response = TreeProtos.BlameResponse.newBuilder();
        for (LeafOrigin origin : origins) {
            String id = origin.commit().id().toString();
            response.addLeaves(TreeProtos.LeafOrigin.newBuilder()
                    .setField(origin.field().toString())
                    .setPointer(origin.pointer())
                    .setCommit(id)
                    .setInexact(origin.isInexact()));
            if (!response.containsCommits(id)) {
                response.putCommits(id, TreeMessages.origin(origin.commit(), origin.isInexact()));
            }
        }
        return response.build();
    }
}
