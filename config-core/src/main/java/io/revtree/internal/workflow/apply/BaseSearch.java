package io.revtree.internal.workflow.apply;

import com.google.protobuf.ByteString;
import io.revtree.CommitId;
import io.revtree.InvalidPathException;
import io.revtree.NodeNotFoundException;
import io.revtree.apply.FolderProtos.Application;
import io.revtree.apply.FolderProtos.Content;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.internal.commit.branch.BranchHead;
import io.revtree.internal.commit.graph.CommitObject;
import io.revtree.internal.commit.graph.Commits;
import io.revtree.internal.commit.graph.HistoryCuts;
import io.revtree.internal.commit.graph.MergeBases;
import io.revtree.internal.commit.repository.Repository;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.apply.FolderRecords.Export;
import io.revtree.internal.workflow.records.RecordIds;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The search for the state from which the files of a folder were edited. The files name only their export, so the records can leave
 * several candidates, or none. The search never chooses among them: {@link FolderMerge} refuses each difference whose fate depends on
 * the choice. Not thread-safe.
 */
final class BaseSearch {

    private static final String NEVER =
            "the folder was never applied to this branch, and the tree keeps no commit from which it was exported";
    private static final String UNCOVERED =
            "the patterns of the folder did not cover them before, or another folder has the same name and must be renamed";
    private static final String PRUNED =
            "the commit from which the folder was exported was pruned, or belongs to another tree";
    private static final String OVERTAKEN =
            "after these files were exported, files of another export were applied, or an"
                    + " apply was rolled back (update the checkout; to go back to older files, remove commit from revtree.yaml)";
    private static final String RENAMED =
            "files of the same export were applied under another name (restore it in revtree.yaml)";
    private static final String FORGOTTEN = "the last apply of the folder was forgotten";
    private static final String ROLLED_BACK = "an apply was rolled back, and the base before it is not known";

    /**
     * The result of a search.
     *
     * @param candidates the possible bases; the first is the one that is reported
     * @param isLost whether the base may be none of them, so that the files must change nothing
     * @param whyUncertain the reason for a refusal
     */
    record Found(FolderReport.Base origin, List<Content> candidates, boolean isLost, String whyUncertain) {

        boolean isCertain() {
            return !isLost && candidates.size() == 1;
        }

        @Nullable
        CommitId commit() {
            return origin == FolderReport.Base.NONE
                    ? null
                    : new CommitId(RecordIds.id(candidates.get(0).getAnchor()));
        }
    }

    private final Repository repository;
    private final Commits commits;
    private final CommitObject head;
    private final NodeType root;
    private final Base base;
    private final Folder folder;
    private final Coverage coverage;

    BaseSearch(Repository repository, BranchHead head, Base base, Folder folder) {
        this.repository = repository;
        this.commits = repository.commits();
        this.head = head.commit();
        this.root = head.tree().context().rootType();
        this.base = base;
        this.folder = folder;
        this.coverage = new Coverage(root, folder.patterns());
    }

    Found run() {
        Application applied = base.application();
        CommitId exported = folder.exported();
        if (exported == null) {
            return byApplication(applied);
        }
        ByteString id = RecordIds.bytes(exported.blob());
        if (applied != null && applied.getExported().equals(id) && overlaps(applied)) {
            return byApplication(applied);
        }
        Export kept = base.keptExport();
        if (kept != null && kept.id().equals(id) && commits.descendsFrom(head, kept.anchor())) {
            // Another directory may have exported the same commit with other patterns.
            Content content = kept.isMoved() ? kept.content() : contentOf(kept.anchor());
            return byExport(new Export(id, kept.anchor(), content, kept.isMoved()), applied, List.of());
        }
        HistoryCuts cuts = commits.reloadCuts();
        CommitObject commit = commits.find(exported.blob());
        if (commit == null && cuts.isEmpty()) {
            return byApplication(applied); // an export of another tree counts as an edit of the files
        }
        CommitObject shared =
                commit == null || commit.isSide() || !commits.isKept(commit) ? null : shared(commit, cuts);
        if (shared == null) {
            return lost(applied != null && applied.getEarlierExportsList().contains(id) ? OVERTAKEN : PRUNED);
        }
        List<Application> renamed = base.ofOtherFolders().stream()
                .filter(other -> other.getExported().equals(id) && overlaps(other))
                .toList();
        return byExport(new Export(id, shared, contentOf(shared), false), applied, renamed);
    }

    private Found byApplication(@Nullable Application applied) {
        if (applied == null) {
            return new Found(FolderReport.Base.NONE, List.of(Contents.of(head, List.of())), false, NEVER);
        }
        if (applied.getIsLost() || !overlaps(applied)) {
            return lost(applied.getIsLost() ? ROLLED_BACK : UNCOVERED);
        }
        return new Found(FolderReport.Base.APPLIED, List.of(Contents.of(applied)), false, UNCOVERED);
    }

    private Found byExport(Export export, @Nullable Application applied, List<Application> renamed) {
        if (applied == null && base.hasCommitAfter(export.anchor())) {
            return lost(FORGOTTEN);
        }
        List<Content> candidates = new ArrayList<>(List.of(export.content()));
        renamed.forEach(other -> candidates.add(Contents.of(other)));
        if (applied == null || base.isOlderThan(export)) {
            return new Found(FolderReport.Base.EXPORTED, candidates, false, renamed.isEmpty() ? UNCOVERED : RENAMED);
        }
        Found last = byApplication(applied);
        if (last.isLost) {
            return last;
        }
        // The files may have received the last apply through Git, or not. If their export has had applies of its
        // own, the records of these are gone.
        boolean isLost = applied.getEarlierExportsList().contains(export.id());
        candidates.addAll(0, last.candidates);
        return new Found(FolderReport.Base.APPLIED, isLost ? last.candidates : candidates, isLost, OVERTAKEN);
    }

    /** Returns a result by which every difference from the tree is refused. */
    private Found lost(String whyUncertain) {
        return new Found(FolderReport.Base.NONE, List.of(Contents.of(head, coverage.encoded())), true, whyUncertain);
    }

    private boolean overlaps(Application application) {
        return coverage.overlaps(Coverage.of(root, application.getPatternsList()));
    }

    /** Returns the merge base of an exported commit and the head; null if there are several, or if it may have been pruned. */
    private @Nullable CommitObject shared(CommitObject exported, HistoryCuts cuts) {
        if (commits.descendsFrom(head, exported)) {
            return exported;
        }
        List<CommitObject> bases = new MergeBases(commits).of(head, exported);
        boolean isKnown = bases.size() == 1
                && commits.all(List.of(head, exported))
                        .takeWhile(commit -> Commits.NEWEST_FIRST.compare(commit, bases.get(0)) < 0)
                        .allMatch(commit -> cuts.at(commit.id()) == null);
        return isKnown ? bases.get(0) : null;
    }

    private Content contentOf(CommitObject exported) {
        try {
            return Contents.of(exported, new Coverage(root, folder.exportedPatterns()).encoded());
        } catch (InvalidPathException | NodeNotFoundException e) {
            NodeType before = repository.storedContext(exported.schema()).rootType(); // a field was renamed since
            return Contents.of(exported, new Coverage(before, folder.exportedPatterns()).encoded());
        }
    }
}
