package io.revtree.service.folder;

import com.google.protobuf.Message;
import io.revtree.CommitId;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.folder.ApplyOptions;
import io.revtree.folder.Folder;
import io.revtree.folder.FolderReport;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.FolderOutcome;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeState;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.request.Choices;
import io.revtree.service.request.RequestException;
import io.revtree.service.request.WriteOptions;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
import io.revtree.service.text.Text;
import io.revtree.service.yaml.YamlEditor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One export of a state into a folder. It touches only files whose content differs, and refuses before it touches any. */
public final class FolderExport {

    private static final int EDITS_NAMED_MAX = 5;
    private static final String FORCE = "--force to overwrite them";

    /**
     * The choices of the user.
     *
     * @param name the name of the folder; null for that in its manifest, or else that of the directory
     * @param patterns the patterns; none for those in the manifest
     * @param format the format of new files; null for that of the files that exist, or else YAML
     * @param isForced whether edits that were not applied are overwritten
     */
    public record Options(
            @Nullable String name,
            List<String> patterns,
            @Nullable Format format,
            boolean isForced) {}

    /**
     * The numbers of the files of nodes, by what has happened to them.
     *
     * @param lostComments the written files that have lost comments, as the user would type them
     * @param lostFiles the files without a node that a forced export has removed. The tree may never have had their content
     */
    public record Result(int written, int removed, int unchanged, List<String> lostComments, List<String> lostFiles) {}

    /** The step that records a new export in the tree. It runs before any file is touched, and may refuse. */
    @FunctionalInterface
    public interface Keeper {

        /**
         * Records the export.
         *
         * @param previous the patterns that the directory had under this name; none if the name is new to it
         */
        void keep(String name, List<String> patterns, List<String> previous);
    }

    private final Path directory;
    private final Options options;
    private final TreeHead head;

    private final TreeState state;
    private final Function<String, TreeState> states;
    private final InputListener listener;
    private final FolderTexts folder;
    private final List<String> lostComments = new ArrayList<>();

    /** The manifest that the folder has; null if it has none, or a broken one that is replaced. */
    private final @Nullable Manifest old;

    private FolderExport(
            Path directory,
            Options options,
            TreeHead head,
            TreeState state,
            Function<String, TreeState> states,
            InputListener listener) {
        this.states = states;
        this.directory = directory;
        this.options = options;
        this.head = head;

        this.state = state;
        this.listener = listener;
        this.folder = FolderTexts.readAny(directory, listener);
        String text = folder.texts().get(Manifest.FILE);
        InputFaults faults = new InputFaults();
        this.old = text == null ? null : Manifest.parse(text, folder.shown(Manifest.FILE), faults);
        if (!options.isForced || options.patterns.isEmpty()) {
            faults.refuse(folder.folder(), listener, "; nothing was exported");
        }
    }

    /**
     * Exports a state of a tree. Errors in files and progress go to the listener.
     *
     * @param states returns the state of a commit, by whose schema files from before a migration are read
     */
    public static Result run(
            Path directory,
            Options options,
            TreeHead head,
            TreeState state,
            Function<String, TreeState> states,
            Keeper keeper,
            InputListener listener) {
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new InputException(directory + " is not a directory; name one for --dir, or a new one");
        }
        if (options.patterns.isEmpty() && !Files.exists(directory.resolve(Manifest.FILE))) {
            throw RequestException.malformed(directory + " has no " + Manifest.FILE
                    + " yet; say which nodes get files, as in --split / or --split '/sites/*'");
        }
        return new FolderExport(directory, options, head, state, states, listener).export(keeper);
    }

    private Result export(Keeper keeper) {
        // Read both sides.
        String name = name();
        List<String> patterns = options.patterns.isEmpty() && old != null ? old.patterns() : options.patterns;
        Layout layout = new Layout(state.schema(), spelledAsOnDisk(patterns), old == null ? List.of() : old.longKeys());
        refuseHiddenParts(name, layout);
        Map<ConfigPath, Message> wanted = TreeFiles.read(state, layout, listener);

        List<String> spelled = layout.spelledPatterns();
        Manifest unexported = new Manifest(name, spelled, null, spelled, List.of(), null);
        List<String> gone = new ArrayList<>();
        Map<String, NodeFile> present = presentFiles(layout.knowing(wanted.keySet()), gone);
        InputFaults unreadable = new InputFaults();
        FolderFiles files = new FolderFiles(
                folder, Objects.requireNonNullElse(old, unexported), layout, present, unreadable, null, listener);

        // Compare them.
        List<NodeFile> kept = new ArrayList<>();
        Map<ConfigPath, Message> due = new LinkedHashMap<>(wanted);
        for (NodeFile file : present.values()) {
            Message content = wanted.get(file.path());
            Message written = files.nodes().get(file.path().toString());
            if (content == null) {
                gone.add(file.name());
            } else {
                kept.add(file);
                if (written != null && file.level().isSame(written, content)) {
                    due.remove(file.path());
                }
            }
        }
        boolean isSameFolder = old != null && old.name().equals(name) && hasPatterns(layout);
        boolean isOutdated = old != null && old.isOutdatedFor(state.schema());
        int unchanged = wanted.size() - due.size();
        boolean mayRestoreFiles =
                wanted.size() > kept.size() && old != null && (old.commit() != null || !present.isEmpty());
        if (!options.isForced && (!gone.isEmpty() || unchanged < kept.size() || mayRestoreFiles)) {
            String remedy = "; correct the files, or add " + FORCE;
            // A plan reads the files by their own patterns, and by the newest schema.
            if (old == null
                    || (isSameFolder
                            && !isOutdated
                            && state.commit().id().equals(head.commit().id())
                            && unreadable.isEmpty())) {
                unreadable.refuse(folder.folder(), listener, remedy);
                refuseEdits(files, false);
            } else {
                OlderFiles older = new OlderFiles(folder, old, head.schema(), () -> origins(old), states, listener);
                FolderFiles all = FolderFiles.of(folder, head.schema(), older, listener, remedy);
                refuseEdits(all, older.hasRead());
                refuseEdits(
                        "in values that a migration drops or cannot convert, in ",
                        older.edited(),
                        "change or delete these values there");
            }
        }
        boolean keepsCommit = isSameFolder && !isOutdated && gone.isEmpty() && due.isEmpty() && hasBase(files);
        if (!keepsCommit) {
            keeper.keep(
                    name,
                    layout.patterns.patterns(),
                    old == null || !old.name().equals(name)
                            ? List.of()
                            : Stream.of(old.patterns(), old.exportedPatterns())
                                    .flatMap(each -> canonical(each).stream())
                                    .distinct()
                                    .toList());
        }

        // Write the manifest last: its commit must never be ahead of the files.
        FolderWriter writer = new FolderWriter(directory, folder);
        gone.forEach(writer::remove);
        Map<ConfigPath, String> names = write(writer, layout, files, kept, due);
        String commit =
                keepsCommit && old != null ? old.commit() : state.commit().id().toString();
        writeManifest(
                writer,
                new Manifest(
                        name,
                        spelled,
                        commit,
                        keepsCommit && old != null ? old.exportedPatterns() : spelled,
                        FolderNames.longKeys(names),
                        Bridge.mappingsHash(state.schema())),
                isSameFolder);
        List<String> lostFiles = present.values().stream()
                .filter(file -> options.isForced && !wanted.containsKey(file.path()))
                .map(file -> folder.shown(file.name()))
                .toList();
        return new Result(due.size(), gone.size(), unchanged, List.copyOf(lostComments), lostFiles);
    }

    /**
     * Refuses patterns that cover nodes which the caller may not read. Their files would be missing beside a commit that has them,
     * so that the next apply by somebody else would take them for removed.
     */
    private void refuseHiddenParts(String name, Layout layout) {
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

    /** Returns the commit of the folder's base, and that of its export. */
    private List<String> origins(Manifest manifest) {
        String exported = manifest.commit();
        CommitId base = null;
        try {
            Folder empty = new Folder(
                    manifest.name(),
                    canonical(manifest.patterns()),
                    exported == null ? null : CommitId.parse(exported),
                    Map.of(),
                    canonical(manifest.exportedPatterns()));
            base = plan(empty, compared -> {}).report().baseCommit();
        } catch (ConfigException e) {
            // The base is not known, or the caller may not see it.
        }
        return Stream.of(Objects.toString(base, null), exported)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    private List<String> canonical(List<String> patterns) {
        return TopNames.canonical(state.schema(), patterns);
    }

    /** Returns patterns with the names that their directories have, or have had. */
    private List<String> spelledAsOnDisk(List<String> patterns) {
        List<String> known = Stream.concat(
                        Stream.ofNullable(old).flatMap(each -> each.patterns().stream()), patterns.stream())
                .toList();
        return TopNames.of(state.schema(), known, folder.texts().keySet()).spelled(canonical(patterns));
    }

    private String name() {
        Path own = directory.toAbsolutePath().normalize().getFileName();
        String name = options.name != null ? options.name : old != null ? old.name() : Objects.toString(own, "");
        try {
            Folder.checkName(name);
            return name;
        } catch (ConfigException e) {
            throw RequestException.malformed(e.getMessage() + "; give a valid name with --name");
        }
    }

    private boolean hasPatterns(Layout layout) {
        Layout before = oldLayout();
        return before != null && Set.copyOf(before.spelledPatterns()).equals(Set.copyOf(layout.spelledPatterns()));
    }

    /** Returns the layout of the manifest; null if there is none, or if the schema no longer has its nodes. */
    private @Nullable Layout oldLayout() {
        try {
            return old == null ? null : new Layout(state.schema(), old.patterns(), old.longKeys());
        } catch (ConfigException e) {
            return null;
        }
    }

    /** Returns the files that the new patterns cover, adds those that only the old ones cover to a list, and refuses all others. */
    private Map<String, NodeFile> presentFiles(Layout layout, List<String> uncovered) {
        Layout before = oldLayout();
        List<String> names = new ArrayList<>();
        for (String name : folder.texts().keySet()) {
            boolean wasCovered = before != null ? before.covers(name) : old != null && old.matches(name);
            (wasCovered && !layout.covers(name) ? uncovered : names).add(name);
        }
        InputFaults faults = folder.faults();
        Map<String, NodeFile> files = layout.filesOf(names, folder, faults);
        faults.refuse(folder.folder(), listener, "; nothing was exported");
        return files;
    }

    /**
     * Refuses files whose plan has changes, conflicts or removals. Any other difference from the tree is drift, which an export is meant to take.
     *
     * @param isMigrated whether the schema was migrated. An apply may then demand an export first, so the remedy must not be to apply
     */
    private void refuseEdits(FolderFiles files, boolean isMigrated) {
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
        refuseEdits("in ", edited, isMigrated ? redo : "apply the files first");
        refuseEdits(
                "the deleted files of ",
                plan.report().removals(),
                isMigrated ? redo : "apply the files with --prune first");
    }

    private void refuseEdits(String kind, List<String> places, String remedy) {
        if (!places.isEmpty()) {
            throw new InputException(folder.folder() + " has edits that were not applied, " + kind
                    + places.stream().limit(EDITS_NAMED_MAX).map(Text::plain).collect(Collectors.joining(", "))
                    + (places.size() > EDITS_NAMED_MAX ? " and more" : "") + "; " + remedy + ", or add " + FORCE);
        }
    }

    /** Returns whether files that equal the tree equal their base too, so that a newer commit would only make Git dirty. */
    private boolean hasBase(FolderFiles files) {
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

    private FolderOutcome plan(FolderFiles files) {
        return plan(files.folder(), listener.steps().apply("compared"));
    }

    private FolderOutcome plan(Folder content, IntConsumer progress) {
        WriteOptions dryRun = WriteOptions.dryRun(Choices.NONE, 1_000);
        return head.plan(content, ApplyOptions.STANDARD, dryRun, progress);
    }

    /** Writes the files that are due, and returns the names of all files. */
    private Map<ConfigPath, String> write(
            FolderWriter writer, Layout layout, FolderFiles files, List<NodeFile> kept, Map<ConfigPath, Message> due) {
        Map<ConfigPath, String> names = new HashMap<>();
        kept.forEach(file -> names.put(file.path(), file.name()));
        FolderNames free = new FolderNames(layout.top, writer.entries(), kept);
        FileEditor editor = new FileEditor(layout, folder);
        Format format = options.format != null ? options.format : usualFormat(names.values());
        Runnable counter = listener.counter("of " + due.size() + " written");
        Map<ConfigPath, NodeFile> existing = kept.stream()
                .filter(file -> due.containsKey(file.path()))
                .collect(Collectors.toMap(NodeFile::path, file -> file));
        due.forEach((path, content) -> {
            String name = names.computeIfAbsent(path, _ -> free.newName(path, content, format));
            NodeFile file = existing.get(path);
            String before = folder.texts().get(name);
            Message written = files.nodes().get(path.toString());
            // A file that is as an export wrote it has nothing to keep, and writing is faster than editing.
            String edited = file == null
                            || before == null
                            || (written != null && before.equals(editor.text(name, path, written)))
                    ? null
                    : editor.edit(file, before, content);
            writeFile(writer, name, edited != null ? edited : inStyleOf(name, editor.text(name, path, content)));
            counter.run();
        });
        return names;
    }

    private void writeFile(FolderWriter writer, String name, String text) {
        String before = folder.texts().getOrDefault(name, "");
        if (Format.ofFile(name) == Format.YAML
                && before.contains("#")
                && YamlEditor.commentSigns(text) < YamlEditor.commentSigns(before)) {
            lostComments.add(folder.shown(name));
        }
        writer.write(name, text);
    }

    private static Format usualFormat(Collection<String> names) {
        long json = names.stream()
                .filter(name -> Format.ofFile(name) == Format.JSON)
                .count();
        return 2 * json > names.size() ? Format.JSON : Format.YAML;
    }

    private String inStyleOf(String name, String text) {
        String before = folder.texts().get(name);
        return before == null ? text : FileHeads.kept(Format.ofFile(name), before, text);
    }

    private void writeManifest(FolderWriter writer, Manifest manifest, boolean isSameFolder) {
        String before = folder.texts().get(Manifest.FILE);
        if (old != null
                && before != null
                && isSameFolder
                && Objects.equals(old.mappings(), manifest.mappings())
                && old.longKeys().equals(manifest.longKeys())
                && old.exportedPatterns().equals(manifest.exportedPatterns())) {
            if (Objects.equals(old.commit(), manifest.commit())) {
                return;
            }
            if (old.commit() != null && before.contains(old.commit())) {
                writer.write(Manifest.FILE, before.replace(old.commit(), String.valueOf(manifest.commit())));
                return;
            }
        }
        writeFile(
                writer,
                Manifest.FILE,
                before == null ? Manifest.HEADER + manifest.text() : inStyleOf(Manifest.FILE, manifest.text()));
    }
}
