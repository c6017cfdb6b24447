package io.revtree.service.advice;

import com.google.protobuf.Message;
import io.revtree.Commit;
import io.revtree.ConfigChange;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.NodeNotFoundException;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.request.Advice;
import io.revtree.service.request.AdviceCode;
import io.revtree.service.request.Edit;
import io.revtree.service.request.Patch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the recent commits that a write from files undoes: edits that are newer than the files, and rollbacks of their values.
 *
 * <p>Files do not tell their age, so their values must. They predate a commit if they return a value to its state before that commit, and
 * have no other value of it. For an import and another author's commit, one such value is enough. The search examines a bounded number of
 * nodes and commits by ordinary reads of the service, and so has the caller's rights. For one write.
 */
final class Reversals {
    private static final int NODES_MAX = 10;
    private static final int KEPT_VALUES_MAX = 3;
    private static final Set<AdviceCode> CODES = Set.of(AdviceCode.UNDOES_COMMIT, AdviceCode.REPEATS_ROLLBACK);

    /** The factor for the numbers of examined nodes and commits if the write is to fail on this advice, and so relies on it. */
    private static final int EFFORT_TO_FAIL = 50;

    private final int effort;
    private final TreeService service;
    private final TreeState head;
    private final RecentHistory history;
    private final ChangeSample written;
    private final BiPredicate<String, FieldPath> isInFiles;

    /** @param isInFiles tells whether the files decide a field of a node, or with {@link FieldPath#NODE} its existence */
    private Reversals(AdvisedWrite write, BiPredicate<String, FieldPath> isInFiles) {
        this.effort = write.options().failOn().stream().anyMatch(CODES::contains) ? EFFORT_TO_FAIL : 1;
        this.service = write.service();
        this.head = write.before();
        this.history = new RecentHistory(write, effort);
        this.written = ChangeSample.of(service, write.diff(), effort);
        this.isInFiles = isInFiles;
    }

    static Stream<Advice> advice(AdvisedWrite write) {
        Intent.AppliedFolder folder = write.intent().folder();
        if (!write.hasChange()) {
            return Stream.empty();
        } else if (folder != null) {
            return ofFolder(write, folder.files(), folder.report());
        } else if (write.intent().mayBeOutdated()) {
            // An import has no base to merge with, so only this search notices that it overwrites a part of a
            // colleague's edit.
            Reversals reversals = new Reversals(write, coverage(write.intent().edits()));
            return reversals.advice(
                    commit -> !commit.author().equals(write.author())
                            || reversals.keptValues(commit).isEmpty(),
                    "if the input is outdated, give it the values of that commit");
        }
        // A reviewer cannot see the files, and so hears of every value that returns.
        return write.reviewsValues()
                ? new Reversals(write, (path, field) -> false).advice(commit -> true, "check that this is meant")
                : Stream.empty();
    }

    private static Stream<Advice> ofFolder(AdvisedWrite write, Folder folder, FolderReport report) {
        TreeService service = write.service();
        Reversals reversals =
                new Reversals(write, coverage(service, FilePatterns.of(write.schema(), folder.patterns()), report));
        Commit base = report.base() == FolderReport.Base.APPLIED
                ? service.at(String.valueOf(report.baseCommit())).commit()
                : null;
        // Commits after the base are hotfixes, which only an option undoes. A merge may have brought the base itself.
        return reversals.advice(
                commit -> base != null
                        && (commit.sequence() <= base.sequence()
                                || commit.parents().size() > 1)
                        && !reversals.filesStemFrom(base)
                        && reversals.keptValues(commit).isEmpty(),
                "unless this is a git revert, the checkout is outdated; update it and apply it");
    }

    /** Returns the test for the values that some edits decide. */
    private static BiPredicate<String, FieldPath> coverage(List<Edit> edits) {
        Map<String, Edit> byPath = new HashMap<>();
        return (path, field) -> {
            if (byPath.isEmpty()) { // few writes reverse a value at all
                edits.forEach(edit -> byPath.put(ConfigPath.parse(edit.path()).toString(), edit));
            }
            if (byPath.get(path) instanceof Edit.Update update) {
                return field.equals(FieldPath.NODE)
                        || (update.patch() instanceof Patch.Fields fields
                                && fields.names().stream().map(FieldPath::parse).anyMatch(field::startsWith));
            }
            return Bridge.pathAndAncestors(path)
                    .map(byPath::get)
                    .anyMatch(edit -> edit instanceof Edit.PutChildren
                            || edit instanceof Edit.Remove
                            || (edit instanceof Edit.Put put
                                    && (put.isWhole() || put.path().equals(path))));
        };
    }

    /** Returns the test for the values on which the files of a folder and the resulting tree agree. */
    private static BiPredicate<String, FieldPath> coverage(
            TreeService service, FilePatterns patterns, FolderReport report) {
        ChangeSample drift = ChangeSample.of(service, report.drift());
        Set<String> withoutFile = Set.copyOf(report.removals());
        return (path, field) -> {
            List<String> upwards = Bridge.pathAndAncestors(path).toList();
            return upwards.stream().anyMatch(patterns::isFile)
                    && upwards.stream().noneMatch(withoutFile::contains)
                    && drift.keeps(new ValueChange(path, field, null, null));
        };
    }

    private Stream<Advice> advice(Predicate<Commit> isNewer, String remedy) {
        Map<Commit, List<ValueChange>> reversed =
                new TreeMap<>(Comparator.comparingLong(Commit::sequence).reversed());
        nodes().flatMap(path -> written.at(path).stream())
                .forEach(value -> reversedBy(value)
                        .forEach(commit -> reversed.computeIfAbsent(commit, first -> new ArrayList<>())
                                .add(value)));
        return reversed.entrySet().stream().flatMap(entry -> {
            Commit commit = entry.getKey();
            ValueChange value = entry.getValue().get(0);
            Places places = Places.ofSample();
            entry.getValue().forEach(each -> places.add(each.toString()));
            Commit faulty = history.rolledBackBy(commit);
            if (faulty != null) {
                return isCorrected(commit)
                        ? Stream.empty()
                        : places.advice(
                                AdviceCode.REPEATS_ROLLBACK,
                                at -> "this change repeats " + named(faulty) + " at " + at
                                        + ", which was rolled back by commit " + Bridge.shortId(commit.id())
                                        + "; unless the cause is mended, correct the files");
            }
            return isNewer.test(commit) && !isFirstLoad(commit, value) && !refillsContainer(value)
                    ? places.advice(
                            AdviceCode.UNDOES_COMMIT,
                            at -> "this change undoes " + named(commit) + " at " + at + "; " + remedy)
                    : Stream.empty();
        });
    }

    /** Returns the nodes to examine. In a large write, those whose last small edits are overwritten come first. */
    private Stream<String> nodes() {
        Stream<Commit> last = written.paths().size() <= NODES_MAX ? Stream.empty() : history.commits().stream();
        Stream<String> overwritten = last.map(history::changes)
                .filter(ChangeSample::isComplete)
                .sorted(Comparator.comparingInt(edit -> edit.paths().size()))
                .flatMap(edit -> edit.paths().stream()
                        .filter(path -> edit.at(path).stream().anyMatch(this::isReversed))
                        .limit(1));
        return Stream.concat(overwritten, written.paths().stream())
                .filter(path -> !written.followsAncestor(path))
                .distinct()
                .limit((long) NODES_MAX * effort);
    }

    private boolean isReversed(ValueChange earlier) {
        return written.at(earlier.path()).stream().anyMatch(value -> value.reverses(earlier));
    }

    /** Returns the commits since a place last had a written value, or the rollback that took it away; none for a new value. */
    private List<Commit> reversedBy(ValueChange value) {
        List<Commit> since = new ArrayList<>();
        Set<Long> rolledBack = new HashSet<>();
        for (Commit commit : history.commits(value.path())) {
            List<ValueChange> earlier = history.changes(commit).at(value.path());
            boolean isReversed = earlier.stream().anyMatch(value::reverses);
            if (Bridge.rollsBack(commit) > 0) {
                if (isReversed) {
                    return value.addsNode() && !addsSameNode(commit, value.path()) ? List.of() : List.of(commit);
                }
                rolledBack.add(Bridge.rollsBack(commit));
            } else if (!rolledBack.contains(commit.sequence())
                    && earlier.stream().anyMatch(each -> each.field().equals(value.field()))) {
                since.add(commit);
                if (isReversed) {
                    return Collections.unmodifiableList(since);
                }
            }
        }
        return List.of();
    }

    private boolean addsSameNode(Commit removal, String path) {
        return history.changes(removal)
                .change(path)
                .map(ConfigChange::before)
                .map(Message::toString)
                .equals(written.change(path).map(ConfigChange::after).map(Message::toString));
    }

    /**
     * Returns whether the files differ from a rolled-back commit in one of its values. Its other values are then meant to return. If it has
     * failed at a node that it changed, only a value of that node counts.
     */
    private boolean isCorrected(Commit rollback) {
        ChangeSample changes = history.changes(rollback);
        String failed = Bridge.failedTargetOf(rollback);
        List<String> atFailed = failed == null || failed.contains(", ")
                ? List.of()
                : service.summary(rollback, failed, NODES_MAX).stream()
                        .map(ConfigChange::path)
                        .toList();
        return (atFailed.isEmpty() ? changes.paths() : atFailed)
                .stream()
                        .flatMap(path -> changes.at(path).stream())
                        .filter(value -> isInFiles.test(value.path(), value.field()))
                        .anyMatch(value -> written.keeps(value)
                                || written.at(value.path()).stream()
                                        .filter(now -> now.field().equals(value.field()))
                                        .anyMatch(now -> !now.reverses(value)
                                                || (now.addsNode() && !addsSameNode(rollback, now.path()))));
    }

    /** Returns the first values of a commit that the files have too. */
    private List<ValueChange> keptValues(Commit commit) {
        ChangeSample changes = history.changes(commit);
        return changes.paths().stream()
                .flatMap(path -> changes.at(path).stream())
                .filter(value -> isInFiles.test(value.path(), value.field()) && written.keeps(value))
                .limit(KEPT_VALUES_MAX)
                .filter(value -> history.commits(value.path()).stream()
                        .takeWhile(later -> later.sequence() > commit.sequence())
                        .flatMap(later -> history.changes(later).at(value.path()).stream())
                        .noneMatch(later -> later.reverses(value)))
                .toList();
    }

    /** Returns whether the files have a value that a commit was the first to set, and so are at least as new. */
    private boolean filesStemFrom(Commit commit) {
        return keptValues(commit).stream()
                .anyMatch(value -> history.commits(value.path()).stream()
                        .filter(older -> older.sequence() < commit.sequence())
                        .flatMap(older -> history.changes(older).at(value.path()).stream())
                        .noneMatch(value::reverses));
    }

    /** Returns whether a commit has filled an empty part of the tree, of which no older files exist. */
    private boolean isFirstLoad(Commit commit, ValueChange value) {
        ConfigPath top = ConfigPath.parse(value.path());
        while (top.segments().size() > 1) {
            top = top.above();
        }
        try {
            TreeState before = service.at(commit.id() + "~1");
            return value.after() == null
                    && (top.isRoot() ? before.commit().sequence() == 0 : isEmpty(before, top.toString()));
        } catch (NodeNotFoundException e) {
            return true; // the commit has added the part to the schema
        }
    }

    private static boolean isEmpty(TreeState state, String path) {
        return state.place(path).isContainer() ? state.count(path) == 0 : !state.exists(path);
    }

    /** Returns whether a node goes into an empty container. Emptying one is the way to replace its children by a table. */
    private boolean refillsContainer(ValueChange value) {
        if (!value.addsNode()) {
            return false;
        }
        String above = ConfigPath.parse(value.path()).above().toString();
        return head.place(above).isContainer() && (!head.exists(above) || head.count(above) == 0);
    }

    private static String named(Commit commit) {
        return "commit " + Bridge.shortId(commit.id()) + (commit.author().isEmpty() ? "" : " by " + commit.author());
    }
}
