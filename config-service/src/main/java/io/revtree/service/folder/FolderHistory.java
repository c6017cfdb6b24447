package io.revtree.service.folder;

import com.google.protobuf.Message;
import io.revtree.ChangeKind;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.service.TreeService;
import io.revtree.service.TreeState;
import io.revtree.service.request.DiffRequest;
import io.revtree.service.text.Format;
import io.revtree.service.text.InputListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The files that an export into an empty directory would write, for one commit after another. A step reads only the files of the changed
 * nodes. It reads all files if the schema changes, which can change any text, or if it adds or removes a file below keys that differ
 * only in case, whose names depend on each other. Not thread-safe.
 */
public final class FolderHistory {

    private static final InputListener SILENT = new InputListener(step -> count -> {}, errors -> {});
    private static final String SEVERAL = "";

    /** The file of a node, by its path in the folder. */
    public record File(String name, ConfigPath path, Message content) {}

    /**
     * The difference from the files of the previous commit.
     *
     * @param isWhole whether the written files replace all others
     */
    public record Step(boolean isWhole, List<String> removed, List<File> written) {}

    private final TreeService service;
    private final Function<Schema, List<String>> patterns;
    private final Format format;

    private final Map<ConfigPath, String> names = new HashMap<>();
    private final Map<ConfigPath, String> shortenedNames = new HashMap<>();

    /** The paths of the files and directories by their lower case; {@link #SEVERAL} where they differ only in case. */
    private final Map<String, String> spellings = new HashMap<>();

    private @Nullable TreeState state;

    /** Null while the schema has no place for a file. */
    private @Nullable Layout layout;

    private @Nullable FileEditor editor;

    /** Creates a history before its first commit, with the patterns for each schema. */
    public FolderHistory(TreeService service, Function<Schema, List<String>> patterns, Format format) {
        this.service = service;
        this.patterns = patterns;
        this.format = format;
    }

    /** Goes on to another commit. */
    public Step advance(TreeState next) {
        TreeState previous = state;
        state = next;
        if (previous == null || !Bridge.isSame(previous.schema(), next.schema())) {
            List<String> split = patterns.apply(next.schema());
            layout = split.isEmpty() ? null : new Layout(next.schema(), split, List.of());
            editor = layout == null ? null : new FileEditor(layout, FolderTexts.of("", Map.of()));
            return whole(next);
        }
        return layout == null ? new Step(false, List.of(), List.of()) : changes(layout, previous, next);
    }

    private Step whole(TreeState next) {
        names.clear();
        shortenedNames.clear();
        spellings.clear();
        List<File> written = new ArrayList<>();
        if (layout != null) {
            FolderNames free = new FolderNames(layout.top);
            TreeFiles.read(next, layout, SILENT).forEach((path, content) -> {
                boolean _ = addSpellings(path);
                written.add(remember(new File(free.newName(path, content, format), path, content)));
            });
        }
        return new Step(true, List.of(), written);
    }

    private Step changes(Layout layout, TreeState previous, TreeState next) {
        Map<ConfigPath, Boolean> changed = changedFiles(layout, previous, next);
        for (Map.Entry<ConfigPath, Boolean> file : changed.entrySet()) {
            boolean isUpdate = file.getValue() && names.containsKey(file.getKey());
            if (!isUpdate && addSpellings(file.getKey())) {
                return whole(next);
            }
        }
        List<String> removed = new ArrayList<>();
        List<File> written = new ArrayList<>();
        FolderNames free = new FolderNames(layout.top);
        changed.forEach((path, exists) -> {
            String before = names.remove(path);
            shortenedNames.remove(path);
            String name = null;
            if (exists) {
                Message content = TreeFiles.content(next, layout.levelOf(path), path);
                name = before == null
                        ? free.newName(path, content, format)
                        : FolderNames.withEnding(
                                Objects.requireNonNull(FileNames.withoutEnding(before)), content, format);
                written.add(remember(new File(name, path, content)));
            } else {
                spellings.remove(FileNames.folded(path.toString()));
            }
            if (before != null && !before.equals(name)) {
                removed.add(before);
            }
        });
        return new Step(false, removed, written);
    }

    /** Returns the nodes whose files differ between two commits, each with whether the later commit has it. */
    private Map<ConfigPath, Boolean> changedFiles(Layout layout, TreeState previous, TreeState next) {
        Map<ConfigPath, Boolean> files = new LinkedHashMap<>();
        service.diff(new DiffRequest(
                        previous.commit().id().toString(), next.commit().id().toString(), null, false))
                .changes()
                .forEach(change -> {
                    ConfigPath path = ConfigPath.parse(change.path());
                    ConfigPath file = layout.fileAbove(path);
                    if (file != null) { // a node comes before those below it
                        files.putIfAbsent(file, change.kind() != ChangeKind.REMOVE || !file.equals(path));
                    }
                });
        return files;
    }

    /** Records the path of a file with those of its directories, and returns whether one of them differs from another only in case. */
    private boolean addSpellings(ConfigPath file) {
        boolean isAmbiguous = false;
        for (ConfigPath place = file; !place.isRoot(); place = place.above()) {
            String path = place.toString();
            isAmbiguous |= spellings
                    .merge(FileNames.folded(path), path, (known, other) -> known.equals(other) ? known : SEVERAL)
                    .equals(SEVERAL);
        }
        return isAmbiguous;
    }

    private File remember(File file) {
        names.put(file.path, file.name);
        if (FileNames.hasShortenedPart(file.name)) {
            shortenedNames.put(file.path, file.name);
        }
        return file;
    }

    /** Returns the text of a file of the last step. */
    public String text(File file) {
        return Objects.requireNonNull(editor).text(file.name, file.path, file.content);
    }

    /** Returns the text of {@link Manifest#FILE} after the last step; null if its schema has no place for a file. */
    public @Nullable String manifest(String folder) {
        if (layout == null || state == null) {
            return null;
        }
        List<String> spelled = layout.spelledPatterns();
        Manifest manifest = new Manifest(
                folder,
                spelled,
                state.commit().id().toString(),
                spelled,
                FolderNames.longKeys(shortenedNames),
                Bridge.mappingsHash(state.schema()));
        return Manifest.HEADER + manifest.text();
    }
}
