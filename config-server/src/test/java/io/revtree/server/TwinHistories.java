package io.revtree.server;

import static io.revtree.server.EstateTree.MARKER;
import static io.revtree.server.EstateTree.ancestors;
import static io.revtree.server.EstateTree.isWithin;
import static io.revtree.server.RandomRules.pick;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.CommitOptions;
import io.revtree.ConfigBranch;
import io.revtree.MergeChoice;
import io.revtree.internal.bridge.Bridge;
import io.revtree.reconciler.PermanentFailure;
import io.revtree.reconciler.Reconciler;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writer of two random histories that have the same commits, and differ only in what the caller may not read: hidden nodes, and
 * the messages, authors and times that go with them.
 */
final class TwinHistories {

    /** What a commit is meant to change. Adding or removing a readable node can change hidden ones too. */
    private enum Reach {
        WRITABLE,
        READABLE,
        HIDDEN,
        BOTH
    }

    private final Random random;
    private final RandomRules rules;
    private final List<Twin> twins;
    private final List<String> readable;
    private final List<String> hidden;

    /** A hidden node that every commit with hidden changes changes in both trees, so that neither commit is empty. */
    private final @Nullable String anchor;

    private int counter;
    private String lastPut = "/";
    private boolean hasNewSchema;
    private boolean removes = true;

    TwinHistories(Random random, RandomRules rules, List<Twin> twins) {
        this.random = random;
        this.rules = rules;
        this.twins = twins;
        this.readable = EstateTree.UNMARKED.stream().filter(rules::mayRead).toList();
        this.hidden =
                EstateTree.NODES.stream().filter(node -> !rules.mayRead(node)).toList();
        this.anchor = hidden.stream()
                .filter(node -> ancestors(node).stream().noneMatch(above -> above.contains(MARKER)))
                .min(Comparator.comparingInt(node -> ancestors(node).size()))
                .orElse(null);
    }

    void write() {
        commit("main", Reach.BOTH, 20, CommitOptions.standard());
        commits("main", 2);
        twins.forEach(twin -> twin.root().tag("v1"));
        branch("team/old");
        twins.forEach(Twin::upgradeSchema);
        hasNewSchema = true;
        commit("main", Reach.BOTH, 12, CommitOptions.standard());
        commits("main", 2);
        merge();
        twins.forEach(twin -> reconcile(twin, "push", "/sites/*/switches/*"));
        twins.forEach(twin -> reconcile(twin, "spare", "/sites/*"));
        branch("team/x");
        commits("team/x", 2);
        branch("other");
        commits("other", 2);
        branch("team/gone");
        commits("team/gone", 1);
        twins.forEach(twin -> twin.root().deleteBranch("team/gone"));
        commits("main", 2);
        twins.forEach(twin -> twin.root().tag("v2"));
        CommitOptions waiting = CommitOptions.standard().confirmWithin(Duration.ofHours(20));
        commit("main", pick(random, List.of(Reach.values())), 2, waiting);
        commit(pick(random, List.of("main", "team/x")), Reach.WRITABLE, 1, waiting);
        branch("team/y");
        commit("team/y", Reach.WRITABLE, 2, CommitOptions.standard());
        commits("main", 1);
        // Nothing but the right to write hidden nodes keeps a caller from merging this one.
        branch("team/z");
        commit("team/z", Reach.HIDDEN, 1, CommitOptions.standard());
        undoOnBranch();
    }

    /** Makes a commit with readable and hidden changes, and a branch that undoes it and removes all secrets, for the advice of its review. */
    private void undoOnBranch() {
        commit("main", Reach.BOTH, 2, CommitOptions.standard());
        branch("team/back");
        for (Twin twin : twins) {
            SortedMap<String, Message> earlier =
                    new TreeMap<>(twin.nodes(twin.firstParents("main").get(1).id()));
            earlier.replaceAll((path, node) -> withoutPassword(node));
            String message = anchor == null ? "undo" : MARKER + random.nextInt();
            twin.root()
                    .branch("team/back")
                    .with(CommitOptions.standard().ignoreRules().author("carl").message(message))
                    .replaceSubtree(
                            "/", EstateTree.as(twin.root().head().schema().root(), EstateTree.joined("/", earlier)));
            twin.noteCommits();
        }
    }

    private static Message withoutPassword(Message node) {
        FieldDescriptor password = node.getDescriptorForType().findFieldByName("password");
        return password == null ? node : node.toBuilder().clearField(password).build();
    }

    /** Opens proposals on the running servers, and approves some. */
    void propose() {
        for (String branch : List.of("team/y", "team/x", "other", "team/back")) {
            Twin one = twins.get(0);
            boolean hasHidden = !only(one.nodes(branch), hidden::contains)
                    .equals(only(one.nodes(one.root().mergeBase("main", branch).id()), hidden::contains));
            sendToBoth(
                    RandomRules.COLLEAGUE,
                    "POST /v1/proposals branch=" + branch + " title=" + (hasHidden ? MARKER : "plain"));
            Bridge.CORE.proposalRecords(one.root()).list().stream()
                    .filter(entry -> entry.getBranch().equals(branch))
                    .forEach(entry -> sendToBoth(
                            RandomRules.COLLEAGUE,
                            "POST /v1/proposals/" + entry.getId() + "/comments body={\"text\":\""
                                    + (hasHidden ? MARKER : "plain") + "\"}"));
        }
        for (String caller : List.of(RandomRules.CALLER, RandomRules.COLLEAGUE)) {
            String node = pick(random, writable("main", twins.get(0).nodes("main")));
            sendToBoth(caller, "PATCH /v1/tree" + node + " propose=true body={\"size\":9}");
        }
        proposeHazards();
        for (int id = 1; id <= 8; id++) {
            if (random.nextBoolean()) {
                sendToBoth(RandomRules.ADMIN, "POST /v1/proposals/" + id + "/approve expect=<change>");
            }
        }
    }

    /** Opens proposals that store the advice about their requests, one of them with a hidden part. Settings have no nodes below them. */
    private void proposeHazards() {
        List<String> nodes = writable("main", twins.get(0).nodes("main"));
        String emptied = nodes.stream()
                .filter(node -> EstateTree.last(node).equals("settings"))
                .limit(1)
                .map("{\"op\":\"put\",\"path\":\"%s\",\"depth\":\"all\",\"value\":{}},"::formatted)
                .collect(Collectors.joining());
        String misread = nullForNote(pick(random, nodes));
        proposeEdits(emptied + misread);
        hidden.stream()
                .filter(node ->
                        twins.stream().allMatch(twin -> twin.nodes("main").containsKey(node)))
                .max(Comparator.comparing(node -> readable.stream().noneMatch(each -> isWithin(each, node))))
                .ifPresent(node -> proposeEdits(nullForNote(node) + "," + misread));
    }

    private static String nullForNote(String node) {
        return "{\"op\":\"assign\",\"path\":\"%s\",\"value\":[\"note=null\"]}".formatted(node);
    }

    private void proposeEdits(String edits) {
        sendToBoth(RandomRules.COLLEAGUE, "POST /v1/commits propose=true body={\"edits\":[" + edits + "]}");
    }

    private void sendToBoth(String caller, String request) {
        twins.forEach(twin -> twin.send(caller, RequestLine.of(request)));
    }

    private void branch(String name) {
        twins.forEach(twin -> twin.root().branch(name, "main"));
    }

    private void commits(String branch, int count) {
        for (int i = 0; i < count; i++) {
            commit(branch, pick(random, List.of(Reach.values())), random.nextInt(1, 4), CommitOptions.standard());
        }
    }

    /** Merges a branch. Neither side removes a node, since a conflict about a hidden one would decide those below it. */
    private void merge() {
        removes = false;
        branch("merged");
        commit("merged", Reach.BOTH, 2, CommitOptions.standard());
        commits("main", 1);
        for (Twin twin : twins) {
            String message = anchor == null ? "merge" : MARKER + random.nextInt();
            twin.root()
                    .with(CommitOptions.standard().ignoreRules().author("carl").message(message))
                    .merge("merged", conflict -> MergeChoice.THEIRS);
            twin.noteCommits();
        }
        removes = true;
    }

    private void commit(String branch, Reach wanted, int edits, CommitOptions options) {
        Reach reach = anchor == null && wanted != Reach.WRITABLE ? Reach.READABLE : wanted;
        List<SortedMap<String, Message>> before =
                twins.stream().map(twin -> twin.nodes(branch)).toList();
        List<SortedMap<String, Message>> after =
                before.stream().<SortedMap<String, Message>>map(TreeMap::new).toList();
        if (anchor != null && !before.get(0).containsKey(anchor)) {
            ancestors(anchor).stream().filter(rules::mayRead).forEach(node -> putInBoth(after, node));
        }
        for (int i = 0; i < edits && reach != Reach.HIDDEN; i++) {
            editReadable(after, reach == Reach.WRITABLE ? writable(branch, after.get(0)) : readable, i > 0);
        }
        boolean hasHidden = reach == Reach.HIDDEN || reach == Reach.BOTH;
        for (int i = 0; i < 2; i++) {
            hasHidden |= !only(before.get(i), hidden::contains).equals(only(after.get(i), hidden::contains));
        }
        String message = "change " + ++counter;
        for (int i = 0; i < 2; i++) {
            Twin twin = twins.get(i);
            if (hasHidden && anchor != null) {
                for (int edit = 0; edit < edits + 2; edit++) {
                    editHidden(after.get(i), anchor);
                }
                put(after.get(i), anchor, value(anchor));
            }
            twin.clock.nextMinute(reach == Reach.HIDDEN ? random.nextInt(50) : 0);
            ConfigBranch target = twin.root()
                    .branch(branch)
                    .with(options.ignoreRules()
                            .author(reach == Reach.HIDDEN ? MARKER + i : "carl")
                            .message(hasHidden ? MARKER + random.nextInt() : message));
            target.replaceSubtree(
                    "/", EstateTree.as(target.head().schema().root(), EstateTree.joined("/", after.get(i))));
            twin.clock.nextMinute(0);
            twin.noteCommits();
        }
        assertThat(only(twins.get(0).nodes(branch), rules::mayRead))
                .as("the readable nodes of the two histories")
                .isEqualTo(only(twins.get(1).nodes(branch), rules::mayRead));
    }

    private List<String> writable(String branch, Map<String, Message> nodes) {
        List<String> writable = readable.stream()
                .filter(node -> nodes.containsKey(node) && rules.mayWrite(branch, node))
                .toList();
        return writable.isEmpty() ? readable : writable;
    }

    private static Map<String, Message> only(SortedMap<String, Message> nodes, Predicate<String> test) {
        Map<String, Message> part = new TreeMap<>(nodes);
        part.keySet().removeIf(test.negate());
        return part;
    }

    private void editReadable(List<SortedMap<String, Message>> trees, List<String> candidates, boolean mayRemove) {
        String node = pick(random, candidates);
        boolean isNeeded = node.equals("/") || (anchor != null && isWithin(anchor, node));
        // The first edit of a commit must stay, or the commit could be empty.
        if (mayRemove && removes && !isNeeded && random.nextInt(4) == 0 && !isWithin(lastPut, node)) {
            trees.forEach(nodes -> nodes.keySet().removeIf(each -> isWithin(each, node)));
            return;
        }
        for (String above : ancestors(node)) {
            if (rules.mayRead(above) && !trees.get(0).containsKey(above)) {
                putInBoth(trees, above);
            }
        }
        putInBoth(trees, node);
    }

    private void putInBoth(List<SortedMap<String, Message>> trees, String node) {
        Message value = value(node);
        trees.forEach(nodes -> put(nodes, node, value));
        lastPut = node;
    }

    /** Sets a node, and adds the hidden ones that are missing above it. */
    private void put(SortedMap<String, Message> nodes, String node, Message value) {
        nodes.put(node, value);
        ancestors(node).stream().filter(hidden::contains).forEach(above -> nodes.computeIfAbsent(above, this::value));
    }

    private void editHidden(SortedMap<String, Message> nodes, String kept) {
        String node = pick(random, hidden);
        boolean isNeeded = isWithin(kept, node)
                || nodes.keySet().stream().anyMatch(each -> isWithin(each, node) && rules.mayRead(each));
        if (removes && !isNeeded && random.nextInt(3) == 0) {
            nodes.keySet().removeIf(each -> isWithin(each, node));
        } else if (ancestors(node).stream().allMatch(above -> nodes.containsKey(above) || !rules.mayRead(above))) {
            put(nodes, node, value(node));
        }
    }

    private Message value(String node) {
        return value(node, !rules.mayRead(node));
    }

    /** Returns new own fields for a node. Hidden and readable switches compete for addresses and refer to the same profiles. */
    Message value(String node, boolean isHidden) {
        Message.Builder own = EstateTree.keyOnly(node).toBuilder();
        set(own, "note", pick(random, List.of("red", "green")) + (isHidden ? MARKER : "") + ++counter);
        set(own, "size", random.nextInt(3));
        if (own.getDescriptorForType().getName().equals("Switch")) {
            set(own, "profile", pick(random, List.of("", "", "", "p", "q", isHidden ? MARKER : "")));
            set(own, "address", pick(random, List.of("", "", "10.0.0.1", "10.0.0.2", "10.0.1." + counter)));
            if (hasNewSchema && random.nextBoolean()) {
                // Sealing is random, so both trees get the same sealed text.
                ByteString plain = ByteString.copyFromUtf8((rules.mayReveal(node) ? "secret" : MARKER) + counter);
                String sealed = twins.get(0).root().head().seal(node, "password", plain);
                twins.forEach(twin -> twin.commonSecrets.add(sealed));
                set(own, "password", sealed);
            }
        }
        String type = own.getDescriptorForType().getName();
        if (twins.get(0).inherits && List.of("Site", "Switch").contains(type) && random.nextBoolean()) {
            own.clearField(own.getDescriptorForType().findFieldByName("size"));
            if (type.equals("Switch")) {
                own.clearField(own.getDescriptorForType().findFieldByName("note"));
                set(own, "address", "10.0.1." + counter); // so that the value is still a new one
            }
        }
        return own.build();
    }

    private static void set(Message.Builder node, String field, Object value) {
        node.setField(node.getDescriptorForType().findFieldByName(field), value);
    }

    /** Leaves the records of a reconciler. Some targets fail, with an error that quotes all of their state. */
    private void reconcile(Twin twin, String name, String pattern) {
        int salt = random.nextInt();
        try (Reconciler running = Reconciler.builder(twin.root(), name, pattern, Message.class)
                .instance("pusher")
                .sealed(true)
                .start(target -> {
                    boolean isReadable = rules.mayReadAllOf(target.path());
                    if ((target.path().hashCode() + (isReadable ? 0 : salt)) % 2 == 0) {
                        throw new PermanentFailure(
                                isReadable
                                                && twin.layers(target.path()).stream()
                                                        .allMatch(rules::mayRead)
                                        ? "refused"
                                        : MARKER);
                    }
                })) {
            long began = System.nanoTime();
            while (!running.isActive()
                    || !twin.root().reconcilers().targets(name, TargetQuery.PENDING).stream()
                            .allMatch(target -> target.state() == TargetStatus.State.FAILED)) {
                assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(2));
                LockSupport.parkNanos(2_000_000);
            }
        }
    }
}
