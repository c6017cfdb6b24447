package io.revtree.service.shape;

import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.ValuePositions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The way from a file to one of its values. The text is read again for its lines at most once, and only for evidence. Not thread-safe. */
public final class ValueOrigin {
    final String file;
    final JsonSource text;

    private final @Nullable ValueOrigin parent;
    private final String name;

    /** The index in a list; -1 for a member of an object. */
    private final int index;

    private @Nullable ValuePositions positions;

    /** Creates the origin of a whole document. */
    public ValueOrigin(String file, JsonSource text) {
        this(file, text, null, "", -1);
    }

    private ValueOrigin(String file, JsonSource text, @Nullable ValueOrigin parent, String name, int index) {
        this.file = file;
        this.text = text;
        this.parent = parent;
        this.name = name;
        this.index = index;
    }

    /** Returns the origin of an element of this list. */
    public ValueOrigin element(int position) {
        return new ValueOrigin(file, text, this, name, position);
    }

    ValueOrigin member(String member) {
        return new ValueOrigin(file, text, this, member, -1);
    }

    /** Returns this value as the evidence of a trait. An ordinary value gets a line only if a name above it may yet make it a secret. */
    Evidence evidence(ValueTrait trait) {
        boolean mayBePrinted = switch (trait) {
            case SECRET, BLANK_SECRET, NULL, EMPTY -> true;
            default -> hasSecretStem();
        };
        return new Evidence(
                name, file, mayBePrinted ? "line " + positions().position().line() : "");
    }

    private boolean hasSecretStem() {
        return parent == null
                ? LikelySecrets.hasStem(file)
                : name.equals("data") || LikelySecrets.hasStem(name) || parent.hasSecretStem();
    }

    /** Returns the positions of this value, or else of the nearest one around it that the text has. */
    private ValuePositions positions() {
        if (parent == null) {
            positions = Objects.requireNonNullElseGet(positions, text::positions);
            return positions;
        }
        ValuePositions outer = parent.positions();
        return index >= 0 && index < outer.elements().size()
                ? outer.elements().get(index)
                : outer.members().getOrDefault(name, outer);
    }
}
