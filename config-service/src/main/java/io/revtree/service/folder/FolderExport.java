package io.revtree.service.folder;

import com.google.protobuf.Message;
import io.revtree.ConfigException;
import io.revtree.ConfigPath;
import io.revtree.folder.Folder;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.TreeHead;
import io.revtree.service.TreeState;
import io.revtree.service.folder.Layout.NodeFile;
import io.revtree.service.request.RequestException;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputException;
import io.revtree.service.text.InputFaults;
import io.revtree.service.text.InputListener;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One export of a state into a folder. It touches only files whose content differs, and refuses before it touches any. */
public final class FolderExport {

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
    private final InputListener listener;
    private final FolderTexts folder;
    private final ExportChecks checks;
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
        this.directory = directory;
        this.options = options;
        this.head = head;
        this.state = state;
        this.listener = listener;
        this.folder = FolderTexts.readAny(directory, listener);
        this.checks = new ExportChecks(folder, head, state, states, listener);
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
        checks.refuseHiddenParts(name, layout);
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
            // A plan reads the files by their own patterns, and by the newest schema.
            if (old == null
                    || (isSameFolder
                            && !isOutdated
                            && state.commit().id().equals(head.commit().id())
                            && unreadable.isEmpty())) {
                checks.refuseEdits(files, unreadable);
            } else {
                checks.refuseEditsInOlderFiles(old);
            }
        }
        boolean keepsCommit = isSameFolder && !isOutdated && gone.isEmpty() && due.isEmpty() && checks.hasBase(files);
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
