package io.revtree.internal.proto.value;

import com.google.protobuf.Message;
import io.revtree.ConfigChange;
import io.revtree.internal.proto.json.FieldValues;
import io.revtree.internal.proto.json.JsonCodec;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Prints changes as lines: {@code +} for an added node, {@code -} for a removed one, {@code ~} for a changed leaf. The change of a secret
 * is told in words, and a sealed text within a greater value is short. A schema without secrets has all its values printed as they are.
 */
public final class ChangeLines {

    private static final String UNSET = "unset";

    private final JsonCodec json;
    private final FieldValues values;
    private final @Nullable Function<ConfigChange, List<ChangedLeaf>> leaves;
    private final Highlighter highlighter;
    private final Consumer<String> out;

    /** Marks parts of a line, as by colours. */
    public interface Highlighter {

        /** Highlighter that returns each text as it is. */
        Highlighter NONE = new Highlighter() {};

        /** Marks what is new. */
        default String added(String text) {
            return text;
        }

        /** Marks what was there before. */
        default String removed(String text) {
            return text;
        }

        /** Marks the place of a change. */
        default String place(String text) {
            return text;
        }
    }

    /**
     * Creates a printer.
     *
     * @param json knows the schema of the tree
     * @param leaves returns the leaves of a change; null to print each changed list, map, Struct and Any whole
     * @param highlighter marks parts of the lines
     * @param out gets each line
     */
    public ChangeLines(
            JsonCodec json,
            @Nullable Function<ConfigChange, List<ChangedLeaf>> leaves,
            Highlighter highlighter,
            Consumer<String> out) {
        this.leaves = leaves;
        this.json = json;
        this.values = new FieldValues(json);
        this.highlighter = highlighter;
        this.out = out;
    }

    /** Prints the lines of a change: one for an added or removed node, otherwise one for each changed value. */
    public void print(ConfigChange change) {
        List<ChangedLeaf> found = leaves == null ? List.of() : leaves.apply(change);
        boolean hasSecrets = hasSecrets(change.after()) || hasSecrets(change.before());
        if (!found.isEmpty()) {
            found.forEach(leaf -> printLeaf(leaf, hasSecrets));
            return;
        }
        switch (change.kind()) {
            case ADD -> out.accept(highlighter.added("+ " + change.path() + " " + line(change.after(), hasSecrets)));
            case REMOVE ->
                out.accept(highlighter.removed("- " + change.path() + " " + line(change.before(), hasSecrets)));
            case LIST -> {
                String list = change.path().substring(change.path().lastIndexOf('/') + 1);
                printField(change, "", list, hasSecrets);
            }
            case UPDATE ->
                FieldValues.valuePaths(change).forEach(field -> printField(change, " " + field, field, hasSecrets));
        }
    }

    private boolean hasSecrets(@Nullable Message node) {
        return node != null && json.hasSecrets(node.getDescriptorForType());
    }

    private void printLeaf(ChangedLeaf leaf, boolean hasSecrets) {
        String field = leaf.field().toString();
        out.accept(highlighter.place("~ " + leaf.path() + (field.isEmpty() ? "" : " " + field)) + ": "
                + description(leaf, hasSecrets));
    }

    private String description(ChangedLeaf leaf, boolean hasSecrets) {
        NestedValue subject = leaf.subject();
        if (leaf.kind() == ChangedLeaf.Kind.REENCODED) {
            return "same value, other encoding";
        }
        if (leaf.kind() == ChangedLeaf.Kind.MOVED) {
            return "moved from position "
                    + Objects.requireNonNull(leaf.before()).position() + " to " + subject.position();
        }
        String before = Objects.toString(leaf.before(), UNSET);
        String after = Objects.toString(leaf.after(), UNSET);
        // The value that the marking of a field replaces is plain, and as secret as the sealed one.
        if (subject.isSecretText()) {
            return ofSecret(before, after);
        }
        if (leaf.kind() != ChangedLeaf.Kind.CHANGED && subject.position() >= 0) {
            return leaf.kind() == ChangedLeaf.Kind.ADDED
                    ? highlighter.added("inserted " + shortened(after, hasSecrets))
                    : highlighter.removed("removed " + shortened(before, hasSecrets));
        }
        return ofValues(before, after, hasSecrets);
    }

    /** Describes the change of a secret between two values in JSON, and shows neither. */
    private String ofSecret(String before, String after) {
        if (isEmpty(after)) {
            return highlighter.removed("secret removed");
        }
        return highlighter.added(
                isEmpty(before) ? "secret set" : isSealed(before) ? "secret changed" : "secret sealed");
    }

    private String ofValues(String before, String after, boolean hasSecrets) {
        return highlighter.removed(shortened(before, hasSecrets)) + " -> "
                + highlighter.added(shortened(after, hasSecrets));
    }

    private static String shortened(String json, boolean hasSecrets) {
        return hasSecrets ? ShortSecrets.in(json) : json;
    }

    private static boolean isEmpty(String json) {
        return json.equals(UNSET) || json.equals("\"\"");
    }

    private static boolean isSealed(String json) {
        return json.startsWith("\"") && ShortSecrets.isSealed(json.substring(1));
    }

    private void printField(ConfigChange change, String shown, String field, boolean hasSecrets) {
        String before = values.value(change.before(), field);
        String after = values.value(change.after(), field);
        out.accept(highlighter.place("~ " + change.path() + shown) + ": "
                + (hasSecrets && isSealed(isEmpty(after) ? before : after)
                        ? ofSecret(before, after)
                        : ofValues(before, after, hasSecrets)));
    }

    private String line(@Nullable Message message, boolean hasSecrets) {
        return message == null ? "" : shortened(json.line(message), hasSecrets);
    }
}
