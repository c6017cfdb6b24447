package io.revtree.it.release;

import io.revtree.Commit;
import io.revtree.ConfigException;
import io.revtree.ConfigRoot;
import io.revtree.Schema;
import io.revtree.folder.FolderStatus;
import io.revtree.status.DeadlineStatus;
import io.revtree.status.ReconcilerStatus;
import io.revtree.status.Reconcilers;
import io.revtree.status.Rollouts;
import io.revtree.status.TargetQuery;
import io.revtree.status.TargetStatus;
import io.revtree.store.BlobId;
import io.revtree.store.KvStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Comparable record of a tree: its branches, tags and commits as lines, its contents as messages. */
final class TreeRecord {

    private TreeRecord() {}

    /** Returns a line for each tag, each branch, and each commit in the log of a branch. */
    static List<String> history(ConfigRoot root) {
        List<String> lines = new ArrayList<>();
        root.tags().forEach((name, commit) -> lines.add("tag " + name + ": " + commit.id()));
        root.branches().forEach((name, head) -> {
            lines.add("branch " + name + ": " + head.id());
            root.branch(name).log().map(TreeRecord::describe).forEach(lines::add);
        });
        return lines;
    }

    private static String describe(Commit commit) {
        return "  " + commit.id() + " " + commit.sequence() + " " + commit.time() + " " + commit.author() + " '"
                + commit.message().replace("\n", "\\n") + "' of " + commit.parents() + ", tree " + commit.revision()
                + ", transaction "
                + commit.transactionId();
    }

    /** Returns a line for each ref, with its value. */
    static List<String> refs(KvStore store) {
        List<String> lines = new ArrayList<>();
        new TreeMap<>(store.listRefs(""))
                .forEach((name, value) -> lines.add(name + ": " + HexFormat.of().formatHex(value)));
        return lines;
    }

    /** Returns lines for the owner's options, the secrets, and the records of reconcilers, deadlines and folders. */
    static List<String> records(ConfigRoot root) {
        List<String> lines = new ArrayList<>();
        Schema schema = root.head().schema();
        lines.add(line("rules", schema.hasRules(), schema.references(), schema.uniqueFields()));
        lines.add(line("merges", schema.isDeepMerge(), schema.mergeKeys()));
        lines.add(line("secrets", schema.secretFields(), schema.sealingKey()));
        for (String revision : List.of("first key", "main")) {
            lines.add(line(
                    "password",
                    revision,
                    root.at(revision)
                            .revealed()
                            .getField("/devices/d1", "password")
                            .value()));
        }
        root.reconcilers().list().forEach(status -> addReconciler(root.reconcilers(), status, lines));
        root.confirmations().unconfirmed().forEach(status -> lines.add(deadline(status)));
        List.of("confirmed", "taken back")
                .forEach(tag -> lines.add(deadline(root.confirmations().status(tag))));
        for (FolderStatus folder : root.folders().list()) {
            Commit exported = folder.exported();
            lines.add(line("folder", folder.name(), exported == null ? null : exported.id()));
            folder.bases()
                    .forEach(base -> lines.add(
                            line("  base", base.branch(), base.commit().id())));
        }
        return lines;
    }

    private static void addReconciler(Reconcilers all, ReconcilerStatus status, List<String> lines) {
        lines.add(line(
                "reconciler",
                status.name(),
                status.pattern(),
                status.branch(),
                status.paused() != null,
                status.lastSeen(),
                status.problem()));
        Rollouts rollouts = status.rollouts();
        if (rollouts != null) {
            lines.add(line("  waves", rollouts.policy(), rollouts.halted() == null ? "open" : "halted"));
        }
        for (TargetStatus target : all.targets(status.name(), TargetQuery.ALL)) {
            lines.add(line(
                    "  target",
                    target.path(),
                    target.state(),
                    target.isRemoved(),
                    target.appliedCommit(),
                    target.appliedAt(),
                    target.attempts(),
                    target.error(),
                    target.nextTry()));
            all.unsent(status.name(), target.path())
                    .changes()
                    .forEach(change -> lines.add(line("    unsent", change.kind(), change.changedFieldPaths())));
        }
    }

    private static String deadline(DeadlineStatus status) {
        return line(
                "deadline",
                status.commit(),
                status.branch(),
                status.author(),
                status.subject(),
                status.state(),
                status.deadline(),
                status.reconciler(),
                status.result(),
                status.problem());
    }

    private static String line(String kind, @Nullable Object... values) {
        return kind + " " + Arrays.toString(values);
    }

    /** Returns the whole content of every readable commit by its id, whether a branch reaches it or not. */
    static Map<String, byte[]> contents(ConfigRoot root, KvStore store) {
        Map<String, byte[]> contents = new TreeMap<>();
        try (Stream<BlobId> ids = store.scanBlobs()) {
            for (BlobId id : ids.toList()) {
                try {
                    contents.put(
                            id.toString(), root.at(id.toString()).getDeep("/").toByteArray());
                } catch (ConfigException e) {
                    // an object of another kind
                }
            }
        }
        return contents;
    }
}
