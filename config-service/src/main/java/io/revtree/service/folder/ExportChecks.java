package io.revtree.service.folder;

import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.service.FolderOutcome;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeState;
import io.revtree.service.request.Choices;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
import io.revtree.service.text.Text;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks before an export overwrites a folder. Each plans the folder against the head of the branch, and changes nothing. */
final class ExportChecks {

    private static final int EDITS_NAMED_MAX = 5;
    private static final String FORCE = "--force to overwrite them";
    private static final String CORRECT_FILES = "; correct the files, or add " + FORCE;

    private final FolderTexts folder;
    private final TreeHead head;
    private final TreeState state;
    private final Function<String, TreeState> states;
    private final InputListener listener;

    /** Takes the state that is exported, and a function that returns the state of any other commit. */
    ExportChecks(
            FolderTexts folder,
            TreeHead head,
            TreeState state,
            Function<String, TreeState> states,
            InputListener listener) {
        this.folder = folder;
        this.head = head;
        this.state = state;
        this.states = states;
        this.listener = listener;
    }

    /**
     * Refuses patterns that cover nodes which the caller may not read. Their files would be missing beside a commit that has them,
     * so that the next apply by somebody else would take them for removed.
     */
    void refuseHiddenParts(String name, Layout layout) {
        if (!TreeState.isPartial(state.commit())) {
            return;
        }
        try {
            FolderOutcome _ = plan(new Folder(name, layout.patterns.patterns(), null, Map.of()), compared -> {});
        } catch (ConfigException e) {
            if (RequestException.isForbidden(e)) { // rights are judged first; the rest of this plan means nothing
                throw e;
            }
        }
    }

    /** Refuses unreadable files, and edits that were not applied. The files must have been read by the schema of the head. */
    void refuseEdits(FolderFiles files, InputFaults unreadable) {
        unreadable.refuse(folder.folder(), listener, CORRECT_FILES);
        refusePlannedEdits(files, false);
    }

    /** Reads the files by the patterns of their manifest and the schema of their time, and refuses edits that were not applied. */
    void refuseEditsInOlderFiles(Manifest manifest) {
        OlderFiles older = new OlderFiles(folder, manifest, head.schema(), () -> origins(manifest), states, listener);
        FolderFiles all = FolderFiles.of(folder, head.schema(), older, listener, CORRECT_FILES);
        refusePlannedEdits(all, older.hasRead());
        refuse(
                "in values that a migration drops or cannot convert, in ",
                older.edited(),
                "change or delete these values there");
    }

    /** Returns whether files that equal the tree equal their base too, so that a newer commit would only make Git dirty. */
    boolean hasBase(FolderFiles files) {
        Manifest manifest = files.manifest();
        if (state.commit().id().toString().equals(manifest.commit())
                && manifest.exportedPatterns().equals(manifest.patterns())) {
            return true;
        }
        try {
            FolderReport report = plan(files).report();
            return report.base() != FolderReport.Base.NONE && !report.isEdited();
        } catch (ConfigException e) {
            return false; // the new commit is a right base in any case
        }
    }

    /** Returns the commit of the folder's base, and that of its export. */
    private List<String> origins(Manifest manifest) {
        String exported = manifest.commit();
        CommitId base = null;
        try {
            Folder empty = new Folder(
                    manifest.name(),
                    TopNames.canonical(state.schema(), manifest.patterns()),
                    exported == null ? null : CommitId.parse(exported),
                    Map.of(),
                    TopNames.canonical(state.schema(), manifest.exportedPatterns()));
            base = plan(empty, compared -> {}).report().baseCommit();
        } catch (ConfigException e) {
            // The base is not known, or the caller may not see it.
        }
        return Stream.of(Objects.toString(base, null), exported)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /**
     * Refuses files whose plan has changes, conflicts or removals. Any other difference from the tree is drift, which an export is meant to take.
     *
     * @param isMigrated whether the schema was migrated. An apply may then demand an export first, so the remedy must not be to apply
     */
    private void refusePlannedEdits(FolderFiles files, boolean isMigrated) {
        FolderOutcome plan;
        try {
            plan = plan(files);
        } catch (ConfigException e) {
            throw new InputException(
                    folder.folder() + " has files that differ from the tree, perhaps by edits; add " + FORCE
                            + ". Its plan fails: " + e.getMessage(),
                    e);
        }
        List<String> edited = Stream.concat(
                        plan.outcome().changes().shown().stream().map(change -> change.path()),
                        plan.outcome().conflicts().stream().map(conflict -> conflict.path()))
                .map(path -> Objects.requireNonNullElse(files.fileOf(path), path))
                .distinct()
                .toList();
        String redo =
                "set the edits aside, as with git stash, export, and make them again in the form of the migrated schema";
        refuse("in ", edited, isMigrated ? redo : "apply the files first");
        refuse(
                "the deleted files of ",
                plan.report().removals(),
                isMigrated ? redo : "apply the files with --prune first");
    }

    private void refuse(String kind, List<String> places, String remedy) {
        if (!places.isEmpty()) {
            throw new InputException(folder.folder() + " has edits that were not applied, " + kind
                    + places.stream().limit(EDITS_NAMED_MAX).map(Text::plain).collect(Collectors.joining(", "))
                    + (places.size() > EDITS_NAMED_MAX ? " and more" : "") + "; " + remedy + ", or add " + FORCE);
        }
    }

    private FolderOutcome plan(FolderFiles files) {
        return plan(files.folder(), listener.steps().apply("compared"));
    }

    private FolderOutcome plan(Folder content, IntConsumer progress) {
        WriteOptions dryRun = WriteOptions.dryRun(Choices.NONE, 1_000);
        return head.plan(content, ApplyOptions.STANDARD, dryRun, progress);
    }
}
