package io.revtree.internal.workflow.apply;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.CommitOutcome;
import io.revtree.ConfigBranch;
import io.revtree.ConfigChange;
import io.revtree.ConfigRoot;
import io.revtree.MergeChoice;
import io.revtree.Retention;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.folder.PreparedApply;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.commit.refs.TagRef;
import io.revtree.sample.Gateways.Gateway;
import io.revtree.sample.Gateways.Listener;
import io.revtree.sample.Gateways.Probe;
import io.revtree.store.KvStores;
import io.revtree.store.tck.FaultyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A tree with the listeners a and b at port 1, two processes, and an export of the listeners that tests edit. */
abstract class Applying {

    static final String A = "/listeners/a";
    static final String B = "/listeners/b";
    static final String C = "/listeners/c";
    static final String LISTENERS = "/listeners/*";
    static final String PROBES = "/listeners/*/probes/*";
    static final ApplyOptions PRUNE = new ApplyOptions(true, false, false);
    static final ApplyOptions EXACT = new ApplyOptions(false, true, false);

    FaultyStore store;
    ConfigRoot root;
    ConfigRoot other;

    final Map<String, Message> files = new TreeMap<>();
    List<String> patterns = List.of();
    List<String> exportedPatterns = List.of();

    @Nullable
    CommitId exported;

    @BeforeEach
    void open() {
        store = FaultyStore.over(KvStores.open("memory:"), 1);
        root = ConfigRoot.create(
                store,
                Gateway.newBuilder()
                        .addListeners(listener("a", 1))
                        .addListeners(listener("b", 1))
                        .build());
        other = ConfigRoot.load(store, Gateway.getDefaultInstance());
        export(LISTENERS);
    }

    @AfterEach
    void close() {
        other.close();
        root.close();
        store.close();
    }

    static Listener listener(String name, int port) {
        return Listener.newBuilder().setName(name).setPort(port).build();
    }

    static Probe probe(String name) {
        return Probe.newBuilder().setName(name).build();
    }

    void export(String... split) {
        var head = other.refresh();
        patterns = List.of(split);
        exportedPatterns = patterns;
        exported = head.commit().id();
        FilePatterns layout = FilePatterns.of(head.schema(), patterns);
        files.clear();
        for (String pattern : patterns) {
            head.find(pattern)
                    .forEach(node -> files.put(node.path(), layout.content(node.path(), head.get(node.path(), -1))));
        }
    }

    Listener.Builder file(String path) {
        return ((Listener) files.getOrDefault(path, listener(path.substring("/listeners/".length()), 0))).toBuilder();
    }

    void edit(String path, int port) {
        files.put(path, file(path).setPort(port).build());
    }

    void hotfix(String path, int port) {
        other.setField(path, "port", port);
    }

    int port(String path) {
        return other.refresh().get(path, Listener.class).getPort();
    }

    Folder folder() {
        return new Folder("config", patterns, exported, files, exportedPatterns);
    }

    PreparedApply prepare(ConfigBranch branch, ApplyOptions options, MergeChoice side) {
        return branch.prepareApply(folder(), options, conflict -> side, done -> {});
    }

    PreparedApply prepare(ConfigBranch branch) {
        return prepare(branch, ApplyOptions.STANDARD, MergeChoice.LEAVE);
    }

    CommitOutcome apply() {
        return prepare(root).submit();
    }

    CommitOutcome apply(ApplyOptions options) {
        return prepare(root, options, MergeChoice.LEAVE).submit();
    }

    FolderReport report() {
        PreparedApply plan = prepare(root);
        var _ = plan.preview();
        return plan.report();
    }

    List<String> plan() {
        return plan(root, ApplyOptions.STANDARD);
    }

    /** Returns a plan as lines. */
    List<String> plan(ConfigBranch branch, ApplyOptions options) {
        PreparedApply plan = prepare(branch, options, MergeChoice.LEAVE);
        var preview = plan.preview();
        List<String> lines = new ArrayList<>();
        preview.changes().forEach(change -> lines.add(line(change)));
        preview.conflicts().forEach(each -> lines.add(("conflict " + each.path() + " " + each.field()).strip()));
        plan.report().drift().forEach(change -> lines.add("drift " + line(change)));
        plan.report().removals().forEach(path -> lines.add("listed " + path));
        return lines;
    }

    private static String line(ConfigChange change) {
        return change.kind() + " " + change.path();
    }

    /** Drops all history that nothing holds, and deletes its objects. */
    void pruneAll() {
        other.prune(Retention.lastCommits(1).grace(Duration.ZERO));
        other.collectGarbage();
    }

    /** Returns the tags of folders, without those that a crash has left pending until they expire. */
    List<String> tags() {
        return store.listRefs("tags/~folder/").entrySet().stream()
                .filter(tag -> TagRef.parse(tag.getKey(), tag.getValue()).commit() != null)
                .map(Map.Entry::getKey)
                .toList();
    }
}
