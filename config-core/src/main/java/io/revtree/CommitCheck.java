package io.revtree;

/**
 * A condition that every commit of a root must meet, on all its branches. {@link ConfigRoot.Builder#check} adds one.
 * docs/reference/callbacks.md has the rules.
 *
 * <pre>{@code
 * CommitCheck vlans = (commit, out) -> {
 *     for (FoundNode node : commit.changed("/devices/*")) {
 *         if (((Device) node.message()).getVlan() > 4094) {
 *             out.add(node.path(), "vlan", "vlan-range", "a VLAN is at most 4094");
 *         }
 *     }
 * };
 * }</pre>
 */
@FunctionalInterface
public interface CommitCheck {

    /**
     * Checks the state that a commit would give its branch, after merging and after before hooks. It is called for
     * previews too, again for each newer head, and by several threads at once. Other commits to the branch wait
     * meanwhile, so it should read only the changed nodes and those that they depend on.
     *
     * <p>An exception refuses the commit, and so does a call that takes longer than the root's {@code hookTimeout}. A
     * check cannot edit the tree.
     *
     * @param commit the commit, which has not landed
     * @param out takes the violations; a single one refuses the commit
     */
    void check(ProposedCommit commit, Violations out);
}
