package io.revtree;

import com.google.protobuf.Message;
import io.revtree.internal.check.gate.Candidate;
import io.revtree.internal.check.gate.RulesBySchema;
import io.revtree.internal.commit.repository.ProgramClasses;
import io.revtree.internal.tree.path.PathMistakes;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.pattern.PathPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A commit that has not landed, as a {@link CommitCheck} sees it. Its states have the stored values, without those of
 * read hooks. Thread-safe.
 */
public final class ProposedCommit {

    private final Candidate candidate;
    private final RulesBySchema rules;
    private final Supplier<Tree> stored;

    ProposedCommit(Candidate candidate, RulesBySchema rules, Supplier<Tree> stored) {
        this.candidate = candidate;
        this.rules = rules;
        this.stored = stored;
    }

    /**
     * Returns the branch that gets the commit.
     *
     * @return the name of the branch
     */
    public String branch() {
        return candidate.branch();
    }

    /**
     * Returns the author of the commit.
     *
     * @return the author
     */
    public String author() {
        return candidate.info().author();
    }

    /**
     * Returns the message of the commit.
     *
     * @return the message, which may be empty
     */
    public String message() {
        return candidate.info().message();
    }

    /**
     * Returns whether the commit creates the tree.
     *
     * @return true if it has no parent; {@link #before} is then a root in which nothing is set
     */
    public boolean isFirst() {
        return candidate.schemaBefore() == null;
    }

    /**
     * Returns the state on which the commit would land. It may be newer than the state that reads of the branch show.
     *
     * @return the whole tree before the commit
     */
    public ConfigView before() {
        return view(candidate.before());
    }

    /**
     * Returns the state that the branch would have.
     *
     * @return the whole tree after the commit
     */
    public ConfigView after() {
        return view(candidate.after());
    }

    /**
     * Returns the differences between the two states. {@link ConfigDiff#changes(String)} finds those of a pattern at a
     * cost that follows the change.
     *
     * @return the differences; without nodes for a commit that only changes the schema, or a merge that brings nothing new
     */
    public ConfigDiff diff() {
        return ConfigDiff.of(candidate.before(), candidate.after(), rules.schemasOf(candidate), rules, stored);
    }

    /**
     * Returns the nodes of a pattern that the commit adds or changes, as they would be. The cost follows the change. A
     * container without keys changes as a whole, so all its matching nodes are included. The first commit adds the
     * root. Removed nodes are in {@link #diff} alone.
     *
     * @param pattern a path with wildcards, as for {@link ConfigView#find(String)}
     * @return the nodes with their own fields
     * @throws InvalidPathException if the pattern is malformed
     * @throws NodeNotFoundException if the schema has nothing that matches, which refuses the commit
     */
    @SuppressWarnings(
            "MixedMutabilityReturnType") // runs within commits, where a wrapper would cost an allocation per call
    public List<FoundNode> changed(String pattern) {
        Tree after = candidate.after();
        PathPattern wanted = PathMistakes.checked(after, PathPattern.parse(pattern));
        if (isFirst()) {
            return after.find(wanted, null).toList();
        }
        List<FoundNode> nodes = new ArrayList<>();
        for (ConfigChange change : diff().changes(pattern)) {
            Message node = change.after();
            if (change.kind() == ChangeKind.LIST) {
                after.findWithin(ConfigPath.parse(change.path()), wanted).forEach(nodes::add);
            } else if (node != null) {
                nodes.add(new FoundNode(change.path(), node));
            }
        }
        return nodes;
    }

    /**
     * Returns the typed nodes that the commit adds or changes, as {@link #changed(String)} does.
     *
     * @param <M> the type of the nodes
     * @param nodes the nodes. After {@link NodePattern#deep deep()}, any change below one counts, and its message has the descendants
     * @return the path and the message of each node
     */
    public <M extends Message> List<Map.Entry<NodePath<M>, M>> changed(NodePattern<M> nodes) {
        TreeView after = view(candidate.after());
        CheckedPath<M> pattern = CheckedPath.of(after, nodes.segments.nodes());
        if (pattern.isDeep() && !isFirst()) {
            return diff().changes(nodes).stream()
                    .flatMap(change -> change.after().map(node -> Map.entry(change.path(), node)).stream())
                    .toList();
        }
        return isFirst()
                ? after.find(nodes).toList()
                : changed(pattern.toString()).stream()
                        .map(node -> Map.entry(
                                pattern.pathOf(ConfigPath.parse(node.path())),
                                nodes.type().cast(node.message())))
                        .toList();
    }

    /** Returns the branch, the author and the message, for logs. */
    @Override
    public String toString() {
        return "commit to " + branch() + " by " + author() + ": " + message();
    }

    private TreeView view(Tree state) {
        return new TreeView(state, candidate.schemaAfter(), rules, stored, ProgramClasses.SAME);
    }
}
