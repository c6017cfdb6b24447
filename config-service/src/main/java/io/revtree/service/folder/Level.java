package io.revtree.service.folder;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.FilePatterns;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.json.FileForm;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A node or a container on the way to the files of a folder. The levels of all patterns form a trie with one way for each path. Immutable. */
final class Level {

    private static final String ANY = "*";

    final PathDeclaration declared;
    final boolean isContainer;

    /** True if the node has a file of its own. */
    final boolean isFile;

    /** The levels of the fields or keys that patterns name. */
    final Map<String, Level> named = new TreeMap<>();

    /** The level of all other keys; null if no pattern has a wildcard here. */
    final @Nullable Level others;

    private final List<FieldDescriptor> keyFields;
    private final boolean hasOnlyFields;

    /** @param rests the segments of the patterns that lead here, from here on */
    private Level(PathDeclaration declared, boolean isContainer, List<List<String>> rests) {
        this.declared = declared;
        this.isContainer = isContainer;
        this.keyFields = declared.keyFields().stream()
                .map(declared.type()::findFieldByName)
                .toList();
        Descriptor type = declared.type();
        this.hasOnlyFields = FileForm.hasOnlyFields(type)
                && type.getFields().stream().filter(FileForm::isName).allMatch(keyFields::contains);
        this.isFile = rests.contains(List.<String>of());
        for (List<String> rest : rests) {
            if (!rest.isEmpty() && !rest.get(0).equals(ANY)) {
                named.computeIfAbsent(rest.get(0), segment -> step(segment, rests));
            }
        }
        this.others = after(ANY, rests).isEmpty() ? null : step(ANY, rests);
    }

    /** Returns the level of the root. */
    static Level root(Schema schema, FilePatterns patterns) {
        return new Level(
                PathDeclaration.of(schema, ConfigPath.ROOT),
                false,
                patterns.patterns().stream()
                        .map(pattern -> ConfigPath.parse(pattern).segments())
                        .toList());
    }

    private Level step(String segment, List<List<String>> rests) {
        if (isContainer) {
            return new Level(declared, false, after(segment, rests));
        }
        PathDeclaration child = Objects.requireNonNull(declared.child(segment));
        return new Level(child, child.isContainer(), after(segment, rests));
    }

    private static List<List<String>> after(String segment, List<List<String>> rests) {
        return rests.stream()
                .filter(rest -> !rest.isEmpty()
                        && (rest.get(0).equals(segment) || rest.get(0).equals(ANY)))
                .map(rest -> rest.subList(1, rest.size()))
                .toList();
    }

    /** Returns the level of a field or of a canonical key; null if no pattern leads there. */
    @Nullable
    Level below(String segment) {
        return named.getOrDefault(segment, others);
    }

    /** Returns the fields that have the key of a child at this level; none for the root and for a single child. */
    List<FieldDescriptor> keyFields() {
        return keyFields;
    }

    /** Returns whether every file is one object with the fields of its node, at most without the key. */
    boolean hasOnlyFields() {
        return hasOnlyFields;
    }

    /** Returns whether the key is only in the names of the files, as in a directory that was there before the tree. */
    boolean hasKeyOutsideFile() {
        return !keyFields.isEmpty() && keyFields.stream().allMatch(FileForm::isName);
    }

    /** Returns whether a file has the content of a node at this level. It may list children with keys in any order. */
    boolean isSame(Message file, Message node) {
        return file.equals(node) || declared.sorted(file).equals(node);
    }

    /** Returns the key of a child at this level, as a path has it. */
    String keyOf(Message child) {
        Message.Builder key = child.newBuilderForType(); // encoding all of the child would cost by its size
        for (FieldDescriptor part : keyFields) {
            FieldDescriptor own = child.getDescriptorForType().findFieldByNumber(part.getNumber());
            key.setField(own, child.getField(own));
        }
        return declared.keyOf(key.buildPartial(), 0, declared.name());
    }
}
