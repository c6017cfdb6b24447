package io.revtree.internal.upkeep.verify;

import io.revtree.internal.commit.refs.HeadRef;
import io.revtree.internal.commit.refs.SideRefs;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.internal.commit.refs.UnconfirmedTags;

/**
 * The kind of records in a side branch, as far as their deletion needs to know it.
 *
 * @param tags the beginning of the refs of their side tags
 * @param loss the consequence of their deletion, and the way on
 */
record RecordKind(String tags, String loss) {

    static RecordKind of(String ref) {
        String name = ref.substring(HeadRef.PREFIX.length());
        return new RecordKind(
                TagRef.PREFIX + (name.equals(SideRefs.DEADLINES) ? SideRefs.DEADLINE_TAGS : name + "/"), loss(name));
    }

    private static String loss(String name) {
        if (name.equals(SideRefs.DEADLINES)) {
            return "commits that wait for a confirmation stay, and get a tag " + UnconfirmedTags.PREFIX
                    + "ID; revert the unwanted ones";
        } else if (name.equals(SideRefs.PROPOSALS)) {
            return "all proposals and approvals are forgotten; their branches stay, and can be proposed again";
} else if (name.equals(SideRefs.COMMENTS)) { return "all comments are forgotten; the proposals and their approvals stay";
        } else if (name.startsWith(SideRefs.RECONCILER)) {
            return "the reconciler forgets its pause and its pending removals, and calls its driver for all targets";
        } else if (name.startsWith(SideRefs.FOLDER)) {
            return "the folder forgets its base; read revtree plan before the next apply";
        }
        return "the newer release that wrote them begins again without them";
    }
}
