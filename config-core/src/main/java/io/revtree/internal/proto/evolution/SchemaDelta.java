package io.revtree.internal.proto.evolution;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.revtree.SchemaChange;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One difference between two versions of a schema. A merge compares the edits, so the lines can be reworded freely.
 *
 * @param edit the difference as data
 * @param line the difference as people read it
 */
record SchemaDelta(Edit edit, SchemaChange line) {

    enum Kind {
        MESSAGE_ADDED,
        MESSAGE_REMOVED,
        FILE_OPTIONS,

        /** A field or an enum value was added. */
        ADDED,
        /** A field or an enum value was removed. */
        REMOVED,
        RENAMED,
        /** A field has a different {@link FieldDeclaration}. */
        REDECLARED,
        MERGE_POLICY,
        OPTIONS,
        VALUE_RULE;

        /** Returns whether a merge can lose such an edit. It keeps the files and the types for an Any of both sides. */
        boolean canBeLost() {
            return this != MESSAGE_ADDED && this != MESSAGE_REMOVED && this != FILE_OPTIONS;
        }
    }

    /**
     * One change of one declaration. Two branches have made the same change if their edits are equal.
     *
     * @param element the full name of the declaration, or the name of a file
     * @param number the number of a field or an enum value; 0 for other declarations
     * @param values the details that distinguish edits of the same kind and declaration, such as the new name
     */
    record Edit(Kind kind, String element, int number, List<?> values) {

        static Edit of(Kind kind, GenericDescriptor element, Object... values) {
            int number = element instanceof FieldDescriptor field
                    ? field.getNumber()
                    : element instanceof EnumValueDescriptor value ? value.getNumber() : 0;
            return new Edit(kind, element.getFullName(), number, List.of(values));
        }
    }

    /** Returns the lines of the changes that a merge loses if it keeps one side's schema and drops the other's. */
    static List<SchemaChange> lost(List<SchemaDelta> kept, List<SchemaDelta> dropped) {
        Set<Edit> made = kept.stream().map(SchemaDelta::edit).collect(Collectors.toSet());
        return dropped.stream()
                .filter(delta -> delta.edit.kind.canBeLost() && !made.contains(delta.edit))
                .map(SchemaDelta::line)
                .toList();
    }
}
