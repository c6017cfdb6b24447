package io.revtree.cli.infer;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.cli.draft.SchemaDraft;
import io.revtree.cli.draft.StoredFields;
import io.revtree.cli.layers.SharedFields;
import io.revtree.service.shape.InferredNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The names that stored fields give up, because later files use them for other values. An import finds a field by its proto name and by
 * its JSON name, but the files of the stored nodes had only one of them. Used once.
 *
 * <ul>
 *   <li>The field {@code max_bytes} gives up {@code maxBytes} by stating its JSON name, and the new field is added at once.
 *   <li>The field {@code log_level}, which files call {@code log-level}, is renamed. A migration pairs fields by name, so only the next
 *       extension can add the new {@code log_level}.
 * </ul>
 */
final class YieldedNames {
    private final SharedFields shared;
    private final SchemaDraft draft;

    /** The fields to rename, each with a place that needs its name. */
    private final Map<FieldDescriptor, String> renamed = new LinkedHashMap<>();

    YieldedNames(SharedFields shared, SchemaDraft draft) {
        this.shared = shared;
        this.draft = draft;
    }

    /** Takes a name from a field, in all its heirs and layers, and returns whether that needs a migration. */
    boolean take(String name, FieldDescriptor field, String place) {
        List<FieldDescriptor> namesakes = shared.families().namesakes(field);
        if (!name.equals(field.getName())) {
            namesakes.forEach(draft::stateJsonName);
            return false;
        }
        if (namesakes.stream().noneMatch(renamed::containsKey)) {
            renamed.put(field, place);
        }
        return true;
    }

    /**
     * Renames the fields, once the draft has all new ones. A field that widens must wait, since a migration recognises a renamed field by
     * its number and its type.
     */
    void rename(Predicate<FieldDescriptor> widens, BiConsumer<InferenceNote, String> notes) {
        renamed.forEach((field, place) -> {
            List<FieldDescriptor> namesakes = shared.families().namesakes(field);
            if (namesakes.stream().anyMatch(widens)) {
                notes.accept(InferenceNote.RENAMED_LATER, place);
                return;
            }
            Set<String> taken = shared.takenNames(field.getContainingType(), Set.of());
            shared.families().of(field.getContainingType()).stream()
                    .flatMap(draft::fieldNames)
                    .forEach(each -> taken.add(InferredNames.folded(each)));
            String name =
                    InferredNames.numbered(field.getName(), "_", each -> !taken.contains(InferredNames.folded(each)));
            namesakes.forEach(each -> draft.rename(each, name));
            notes.accept(
                    InferenceNote.RENAMED_FIELD,
                    place + ": the field for " + StoredFields.spelling(field) + " becomes " + name);
        });
    }
}
