package io.revtree.cli.infer;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Schema;
import io.revtree.cli.terminal.Terminal;
import io.revtree.service.proto.SchemaText;
import io.revtree.service.request.SchemaWrite;
import io.revtree.service.text.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A stored schema with all that some input needs, and the findings on the way. */
public final class ExtendedSchema {
    private final Schema stored;
    private final FileDescriptorSet files;
    private final List<InferredChild> children;
    private final Map<String, Set<String>> absentLayers;
    private final Map<InferenceNote, Set<String>> notes;

    /** The arguments with which {@code infer --extend} gives this schema. */
    private final String arguments;

    ExtendedSchema(
            Schema stored,
            FileDescriptorSet files,
            List<InferredChild> children,
            Map<String, Set<String>> absentLayers,
            Map<InferenceNote, Set<String>> notes,
            String arguments) {
        this.stored = stored;
        this.files = files;
        this.children = children;
        this.absentLayers = absentLayers;
        this.notes = notes;
        this.arguments = arguments;
    }

    /** Returns the schema. It has no sealing key unless the stored one has. */
    public Schema schema() {
        return SchemaWrite.builder(stored, files, null).build();
    }

    public boolean isChanged() {
        return !files.equals(stored.files());
    }

    /** Returns whether a stored field changes, so that an upgrade is not enough. */
    public boolean needsMigration() {
        return notes.containsKey(InferenceNote.MIGRATION) || renames();
    }

    /** Returns whether a key or another field gives up its name, for which the next extension adds a field. */
    boolean renames() {
        return has(InferenceNote.RENAMED_KEY) || has(InferenceNote.RENAMED_FIELD) || has(InferenceNote.RENAMED_LATER);
    }

    /** Returns the corrections without which even the new schema refuses the input, such as "once the keys are corrected". */
    public List<String> importConditions() {
        List<String> conditions = new ArrayList<>();
        if (has(InferenceNote.NEEDS_QUOTES)) {
            conditions.add("once the ambiguous values and very long numbers in free JSON have quotes");
        }
        if (has(InferenceNote.NARROW_KEY)) {
            conditions.add("once the keys are corrected");
        }
        return conditions;
    }

    boolean needsFirstKey() {
        return has(InferenceNote.SECRET) && stored.sealingKey() == null;
    }

    boolean has(InferenceNote note) {
        return notes.containsKey(note);
    }

    /** Lists the findings on stderr. */
    public void printNotes(Terminal terminal) {
        notes.forEach((note, places) -> list(note.heading, places, terminal));
    }

    static void list(String heading, Collection<String> lines, Terminal terminal) {
        terminal.errorLine("revtree: " + heading + ":");
        lines.forEach(line -> terminal.errorLine("  " + Text.plain(line)));
    }

    String arguments() {
        return arguments;
    }

    List<InferredChild> children() {
        return children;
    }

    /** Returns the keys of the layers that the input names in a child, but does not have. */
    Set<String> absentLayers(InferredChild child) {
        return absentLayers.getOrDefault("/" + child.name(), Set.of());
    }

    FileDescriptorSet files() {
        return files;
    }

    /** Returns whether the {@link #text} is one file, which replaces that of the root under any name. */
    boolean isOneFile() {
        List<String> names = printedFiles();
        return names.size() == 1
                && files.getFileList().stream()
                        .noneMatch(file -> file.getDependencyList().containsAll(names));
    }

    /** Returns the .proto text of the root's file, and of the other files that change. */
    String text() {
        return SchemaText.joined(new SchemaText(files, FileDescriptorSet.getDefaultInstance()).of(printedFiles()));
    }

    private List<String> printedFiles() {
        return stored.files().getFileList().stream()
                .filter(file -> file.getName().equals(stored.root().getFile().getName())
                        || !files.getFileList().contains(file))
                .map(FileDescriptorProto::getName)
                .toList();
    }
}
