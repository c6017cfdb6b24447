package io.revtree.internal.tree.object;

import io.revtree.internal.fault.CorruptObjectException;
import java.util.Locale;

/** The kind of a stored object. Its code is part of the envelope. */
public enum ObjectKind {
    NODE(1),
    CHUNK(2),
    COMMIT(3),
    SCHEMA(4),
    PART(5),
    CUTS(6);

    private final int code;

    ObjectKind(int code) {
        this.code = code;
    }

    /** Returns the code of this kind. */
    public int code() {
        return code;
    }

    /**
     * Returns the kind with a code.
     *
     * @throws CorruptObjectException if no kind has this code
     */
    public static ObjectKind of(int code) {
        return switch (code) {
            case 1 -> NODE;
            case 2 -> CHUNK;
            case 3 -> COMMIT;
            case 4 -> SCHEMA;
            case 5 -> PART;
            case 6 -> CUTS;
            default -> throw new CorruptObjectException("An envelope has the unknown kind " + code);
        };
    }

    /** Returns the name that the format uses, such as {@code node} or {@code chunk}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
