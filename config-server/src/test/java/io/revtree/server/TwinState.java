package io.revtree.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.CommitId;
import io.revtree.internal.bridge.Bridge;
import io.revtree.proposal.CommentProtos.StoredComment;
import io.revtree.proposal.ProposalProtos.Entry;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.TargetQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a request can change in a tree, and the check that the caller had the right to each change.
 *
 * @param reconcilers the reason of the pause of each reconciler
 * @param targets the record of each target, by its reconciler's name and its path
 */
record TwinState(
        Map<String, Commit> branches,
        Map<String, Commit> tags,
        Map<CommitId, List<Object>> waiting,
        Map<String, String> reconcilers,
        Map<String, Object> targets,
        Map<Long, Entry> proposals,
        List<StoredComment> comments) {

    static TwinState of(Twin twin) {
        Map<String, String> reconcilers = new TreeMap<>();
        Map<String, Object> targets = new TreeMap<>();
        for (ReconcilerStatus each : twin.root().reconcilers().list()) {
            reconcilers.put(each.name(), String.valueOf(each.paused()));
            twin.root()
                    .reconcilers()
                    .targets(each.name(), TargetQuery.ALL)
                    .forEach(target -> targets.put(each.name() + target.path(), target));
        }
        Map<CommitId, List<Object>> waiting = new HashMap<>();
        for (DeadlineStatus each : twin.waiting().values()) {
            waiting.put(each.commit(), List.of(each.branch(), each.state(), each.deadline()));
        }
        return new TwinState(
                twin.root().branches(),
                twin.root().tags(),
                waiting,
                reconcilers,
                targets,
                Bridge.CORE.proposalRecords(twin.root()).list().stream()
                        .collect(Collectors.toMap(Entry::getId, entry -> entry)),
                Bridge.CORE.proposalRecords(twin.root()).list().stream()
                        .flatMap(entry -> Bridge.CORE.proposalRecords(twin.root()).comments().on(entry).stream())
                        .toList());
    }

    /** Fails unless the caller may make all changes from this state to a later one. */
    void checkChangesTo(TwinState after, Twin twin, RandomRules rules, RequestLine request) {
        if (request.kind() != RequestLine.Kind.WRITE
                || request.value("dry_run", "").equals("true")) {
            assertThat(after)
                    .as("the state after a request that must change nothing")
                    .isEqualTo(this);
            return;
        }
        assertThat(after.reconcilers).isEqualTo(reconcilers);
        assertThat(after.tags.entrySet()).containsAll(tags.entrySet());
        for (String tag : changed(tags, after.tags)) {
            assertThat(branches).as("the branches beside a new tag").doesNotContainKey(tag);
        }
        for (String branch : changed(branches, after.branches)) {
            checkBranch(branch, after, twin, rules, request);
        }
        waiting.forEach((commit, status) -> {
            if (!status.equals(after.waiting.get(commit)) && after.branches.containsKey((String) status.get(0))) {
                assertThat(changedNodes(twin, twin.commit(commit).parents().get(0), commit))
                        .as("the nodes of a waiting commit that the caller has decided on")
                        .allMatch(node -> rules.mayWrite((String) status.get(0), node));
            }
        });
        assertThat(after.comments).containsAll(comments);
        assertThat(after.proposals.keySet()).containsAll(proposals.keySet());
        proposals.forEach(
                (id, entry) -> checkProposal(entry, Objects.requireNonNull(after.proposals.get(id)), twin, rules));
        if (after.branches.equals(branches)) {
            assertThat(changed(targets, after.targets))
                    .as("the retried targets")
                    .allMatch(target -> rules.mayWrite("main", target.substring(target.indexOf('/'))));
        }
    }

    private void checkBranch(String branch, TwinState after, Twin twin, RandomRules rules, RequestLine request) {
        Commit from = branches.get(branch);
        Commit to = after.branches.get(branch);
        // The branch that a write with propose has made has the rights of its target, and no protection.
        Entry owner = after.proposals.values().stream()
                .filter(entry -> entry.getBranch().equals(branch) && branch.equals("proposals/" + entry.getId()))
                .findFirst()
                .orElse(null);
        if (owner != null && to == null && !proposals.containsValue(owner)) {
            return; // it ends with its proposal
        } else if (to == null || (from == null && (owner == null || proposals.containsKey(owner.getId())))) {
            assertThat(
                            (owner != null && owner.getOwnsBranch())
                                    ? hasPartIn(owner, twin, rules)
                                    : rules.mayCreateOrDelete(branch))
                    .as("the right to create or delete " + branch)
                    .isTrue();
            assertThat(tags).as("the tags beside a new branch").doesNotContainKey(from == null ? branch : "");
            return;
        }
        String target = owner == null ? branch : owner.getInto();
        CommitId start = Objects.requireNonNull(from == null ? branches.get(target) : from)
                .id();
        Set<String> nodes = changedNodes(twin, start, to.id());
        if (to.parents().size() == 2 && !branch.equals("main")) {
            nodes.removeAll(caughtUp(twin, to).stream()
                    .filter(node -> owner != null || !rules.isProtected(branch, node))
                    .toList());
        }
        assertThat(nodes)
                .as("the changed nodes of " + branch)
                .allMatch(node -> from == null ? rules.mayPropose(target, node) : rules.mayWrite(target, node));
        if (!rules.mayExtend() && (to.parents().size() == 1 || branch.equals("main"))) {
            assertThat(twin.root().diff(start.toString(), to.id().toString()).schemaChanges())
                    .as("the changes of the schema of " + branch)
                    .isEmpty();
        }
        if (twin.inherits && branch.equals("main") && !request.names("rollback")) {
            Map<String, Message> was = twin.nodes(start);
            Map<String, Message> now = twin.nodes(to.id());
            now.forEach((path, node) -> assertThat(EstateTree.layers(path, node))
                    .as("the layers of " + path)
                    .allMatch(layer -> rules.mayRead(layer)
                            || EstateTree.layers(path, was.get(path)).contains(layer)));
            nodes.addAll(changed(EstateTree.effective(was), EstateTree.effective(now)));
        }
        if (owner == null && !request.names("rollback")) {
            assertThat(nodes)
                    .as("the changed nodes of " + branch)
                    .allMatch(node -> rules.isApproved(branch, node, approversOf(after, to)));
        }
        assertThat(twin.root().mergeBase(start.toString(), to.id().toString()).id())
                .as("the commit that the new head of " + branch + " descends from")
                .isEqualTo(start);
    }

    /** Returns the nodes that a merge takes unchanged from main, and that its branch had left alone. */
    private static Set<String> caughtUp(Twin twin, Commit merge) {
        CommitId ours = merge.parents().get(0);
        CommitId main =
                twin.root().mergeBase("main", merge.parents().get(1).toString()).id();
        CommitId base = twin.root().mergeBase(ours.toString(), main.toString()).id();
        Set<String> nodes = changedNodes(twin, base, main);
        nodes.removeAll(changedNodes(twin, base, ours));
        nodes.removeAll(changedNodes(twin, main, merge.id()));
        return nodes;
    }

    /** Returns the approvers of the proposal that a commit lands. */
    private static List<String> approversOf(TwinState after, Commit commit) {
        return after.proposals.values().stream()
                .filter(entry -> entry.getCommit().equals(commit.id().toString()))
                .flatMap(entry -> entry.getApprovalsList().stream())
                .map(approval -> approval.getApprover())
                .toList();
    }

    private static boolean approvesAPart(Set<String> nodes, String into, RandomRules rules) {
        List<String> guarded =
                nodes.stream().filter(node -> rules.isProtected(into, node)).toList();
        return guarded.isEmpty() || guarded.stream().anyMatch(rules::mayApprove);
    }

    /** Returns whether the caller has made a proposal, may write all of its change, or may approve it. */
    private boolean hasPartIn(Entry proposal, Twin twin, RandomRules rules) {
        String into = proposal.getInto();
        Commit newest = branches.get(proposal.getBranch());
        CommitId head = newest == null ? CommitId.parse(proposal.getHead()) : newest.id();
        CommitId base = twin.root().mergeBase(into, head.toString()).id();
        Set<String> nodes = changedNodes(twin, base, head);
        return proposal.getProposer().equals(RandomRules.CALLER)
                || nodes.stream().allMatch(node -> rules.mayWrite(into, node))
                || (nodes.stream().anyMatch(rules::mayApprove) && approvesAReadablePart(nodes, into, rules));
    }

    private boolean approvesAReadablePart(Set<String> nodes, String into, RandomRules rules) {
        Set<String> readable = new TreeSet<>(nodes);
        readable.removeIf(node -> !rules.mayRead(node));
        return (nodes.isEmpty() || !readable.isEmpty()) && approvesAPart(readable, into, rules);
    }

    /** Checks a new approval or comment, and the rejection of another's proposal. */
    private void checkProposal(Entry before, Entry after, Twin twin, RandomRules rules) {
        boolean isOwn = before.getProposer().equals(RandomRules.CALLER);
        boolean isRejected = before.getState() != after.getState() && after.getState() == Entry.State.REJECTED;
        boolean isApproved = after.getState() == Entry.State.OPEN
                && !before.getApprovalsList().containsAll(after.getApprovalsList());
        assertThat(isApproved && isOwn).as("an approval by the proposer").isFalse();
        boolean isDecided = isApproved || (isRejected && !isOwn);
        boolean hasPlainComment = Bridge.CORE.proposalRecords(twin.root()).comments().on(after).stream()
                .anyMatch(each -> !each.getIsShared() && !comments.contains(each));
        if (isDecided || hasPlainComment) {
            Commit head = branches.get(before.getBranch());
            if (head == null || !branches.containsKey(before.getInto())) {
                assertThat(isDecided)
                        .as("a decision on a proposal without its branches")
                        .isFalse();
                return;
            }
            Set<String> nodes = changedNodes(
                    twin,
                    twin.root()
                            .mergeBase(before.getInto(), head.id().toString())
                            .id(),
                    head.id());
            // A change that the target has got meanwhile is not the proposal's any more.
            nodes.retainAll(changed(twin.nodes(before.getInto()), twin.nodes(head.id())));
            assertThat(nodes)
                    .as("the nodes of a discussed proposal")
                    .allMatch(node -> !hasPlainComment || rules.mayRead(node));

            assertThat(!isDecided || approvesAReadablePart(nodes, before.getInto(), rules))
                    .as("the right to approve a part of %s", nodes)
                    .isTrue();
        }
    }

    /** Returns whether a proposal edits a layer of a node whose effective values the caller may not read. */
    boolean reachesHiddenHeir(Entry proposal, Twin twin, RandomRules rules) {
        if (!twin.inherits || proposal.getBase().isEmpty()) {
            return false;
        }
        Commit newest = proposal.getState() == Entry.State.OPEN ? branches.get(proposal.getBranch()) : null;
        CommitId head = newest == null ? CommitId.parse(proposal.getHead()) : newest.id();
        Set<String> edited = changedNodes(twin, CommitId.parse(proposal.getBase()), head);
        return Stream.concat(
                        Stream.of(head),
                        Stream.ofNullable(branches.get(proposal.getInto())).map(Commit::id))
                .flatMap(commit -> twin.nodes(commit).entrySet().stream())
                .anyMatch(node -> {
                    List<String> layers = EstateTree.layers(node.getKey(), node.getValue());
                    return layers.stream().anyMatch(edited::contains)
                            && !(rules.mayRead(node.getKey()) && layers.stream().allMatch(rules::mayRead));
                });
    }

    private static Set<String> changedNodes(Twin twin, CommitId from, CommitId to) {
        Map<String, Message> before = twin.nodes(from);
        return changed(before, twin.nodes(to));
    }

    private static Set<String> changed(Map<String, ?> before, Map<String, ?> after) {
        Set<String> keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.removeIf(key -> Objects.equals(before.get(key), after.get(key)));
        return keys;
    }
}
