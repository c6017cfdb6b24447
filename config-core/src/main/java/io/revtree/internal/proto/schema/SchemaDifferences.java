package io.revtree.internal.proto.schema;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.revtree.internal.proto.descriptor.SchemaWalk;
import io.revtree.internal.proto.wire.FieldRole;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Comparison of the meaning that two schemas give to their common fields, matched by number. Missing fields and other
 * names are not differences, because that is how protos evolve. Used once.
 */
final class SchemaDifferences extends SchemaWalk {

    private final List<String> differences = new ArrayList<>();

    /** Nodes are noted apart from the walk, since the same type has no children where a plain field holds it. */
    private final Set<List<NodeType>> comparedNodes = new HashSet<>();

    private final String storedSide;
    private final String programSide;

    /** Creates a comparison with the words for its two sides. */
    SchemaDifferences(String storedSide, String programSide) {
        this.storedSide = storedSide;
        this.programSide = programSide;
    }

    List<String> of(NodeType stored, NodeType program) {
        if (!stored.fullName().equals(program.fullName())) {
            return List.of("the root of %s is %s, but that of %s is %s"
                    .formatted(storedSide, stored.fullName(), programSide, program.fullName()));
        }
        nodes(stored, program);
        return Collections.unmodifiableList(differences);
    }

    private void nodes(NodeType stored, NodeType program) {
        if (!comparedNodes.add(List.of(stored, program))) {
            return;
        }
        for (FieldDescriptor field : stored.descriptor().getFields()) {
            FieldDescriptor now = program.descriptor().findFieldByNumber(field.getNumber());
            // Nothing is stored of a real-time field, so it can become anything.
            if (now == null || stored.shape().role(field.getNumber()) == FieldRole.REAL_TIME) {
                continue;
            }
            ChildField child = stored.child(field.getNumber());
            ChildField childNow = program.child(field.getNumber());
            if (child != null && childNow != null) {
                children(child, childNow);
            } else if (child != null) {
                differ(field, "a child", "a plain field");
            } else if (childNow != null) {
                differ(field, "a plain field", "a child");
            } else {
                walk(field, now);
            }
        }
    }

    private void children(ChildField stored, ChildField program) {
        if (stored.form() != program.form()) {
            differ(stored.descriptor(), stored.described(), program.described());
            return;
        }
        if (!stored.key().isSameAs(program.key())) {
            differ(stored.descriptor(), "key " + stored.key(), program.key().toString());
        }
        nodes(stored.type(), program.type());
    }

    @Override
    protected boolean fields(FieldDescriptor stored, FieldDescriptor program) {
        boolean isSame = stored.getType() == program.getType()
                && stored.isRepeated() == program.isRepeated()
                && stored.isMapField() == program.isMapField();
        if (!isSame) {
            differ(stored, described(stored), described(program));
        }
        return isSame;
    }

    private static String described(FieldDescriptor field) {
        if (field.isMapField()) {
            return "map";
        }
        String type = field.getType().name().toLowerCase(Locale.ROOT);
        return field.isRepeated() ? "repeated " + type : type;
    }

    private void differ(FieldDescriptor field, String stored, String program) {
        differences.add("%s (field %s): %s in %s and %s in %s"
                .formatted(field.getFullName(), field.getNumber(), stored, storedSide, program, programSide));
    }
}
