package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.FieldPath;
import io.revtree.internal.proto.wire.ByteWriter;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The way from a node to a value in its own fields. It gives the field path for people, and the context of the
 * encryption, which "Sealed texts" in docs/format.md defines. The context has numbers, so it survives a renaming.
 *
 * @param above null for the node
 * @param shown the step of the field path; null if there is none
 * @param tag the kind of the context's step; 0 if there is none
 */
record SecretPath(@Nullable SecretPath above, FieldPath.@Nullable Step shown, int tag, int number, String text) {

    static final SecretPath NODE = new SecretPath(null, null, 0, 0, "");

    private static final String VERSION = "revtree secret 1";
    private static final int FIELD = 1;
    private static final int CHILD_KEY = 2;
    private static final int MAP_KEY = 3;
    private static final int PACKED_TYPE = 4;

    /** @param name null in a wrapper or a Struct, whose fields are not steps of field paths */
    SecretPath field(int fieldNumber, @Nullable String name) {
        return new SecretPath(this, name == null ? null : new FieldPath.Name(name), FIELD, fieldNumber, "");
    }

    SecretPath element(int position) {
        return new SecretPath(this, new FieldPath.Index(position), 0, 0, "");
    }

    SecretPath entry(String key) {
        boolean isStruct = shown == null;
        return new SecretPath(this, isStruct ? new FieldPath.Name(key) : new FieldPath.Key(key), MAP_KEY, 0, key);
    }

    /** @param member the name under which JSON has the content of the Any; null if it has its fields */
    SecretPath packed(String type, @Nullable String member) {
        return new SecretPath(this, member == null ? null : new FieldPath.Name(member), PACKED_TYPE, 0, type);
    }

    FieldPath fieldPath() {
        Deque<FieldPath.Step> steps = new ArrayDeque<>();
        for (SecretPath step = this; step != null; step = step.above) {
            if (step.shown != null) {
                steps.push(step.shown);
            }
        }
        return new FieldPath(List.copyOf(steps));
    }

    ByteString context(LazyPath node) {
        ByteWriter out = new ByteWriter().string(VERSION);
        write(node, out);
        write(out);
        return ByteString.copyFrom(out.array(), 0, out.size());
    }

    private static void write(LazyPath node, ByteWriter out) {
        if (!node.isRoot()) {
            write(node.parent(), out);
            out.u8(FIELD).uvarint(node.field().number());
            if (node.hasKey()) {
                out.u8(CHILD_KEY).bytes(Objects.requireNonNull(node.key()).bytes());
            }
        }
    }

    private void write(ByteWriter out) {
        if (above != null) {
            above.write(out);
        }
        if (tag == FIELD) {
            out.u8(tag).uvarint(number);
        } else if (tag != 0) {
            out.u8(tag).string(text);
        }
    }
}
