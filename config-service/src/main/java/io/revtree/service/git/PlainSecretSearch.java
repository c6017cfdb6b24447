package io.revtree.service.git;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Schema;
import io.revtree.internal.bridge.Bridge;
import io.revtree.internal.bridge.OlderMessages;
import io.revtree.internal.bridge.PathDeclaration;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ShortSecrets;
import io.revtree.service.folder.FolderHistory.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The search in the files of one schema for plain values of the fields that another schema marks as secret. Not thread-safe. */
final class PlainSecretSearch {

    private final Schema schema;
    private final Schema marking;
    private final Set<String> secretFields;
    private final @Nullable OlderMessages migration;

    PlainSecretSearch(Schema schema, Schema marking) {
        this.schema = schema;
        this.marking = marking;
        this.secretFields = marking.secretFields();
        this.migration = OlderMessages.between(schema, marking);
    }

    /**
     * Returns the field path of a plain secret in a file; null if it has none. The old names find it in places that are gone, and the
     * conversion to the marking schema finds it in fields that were renamed or moved.
     */
    @Nullable
    String find(File file) {
        String found = find(schema, file.content());
        Message converted = found != null || Bridge.isSame(schema, marking) ? null : converted(file);
        return converted == null ? found : find(marking, converted);
    }

    private @Nullable Message converted(File file) {
        ConfigPath place = SplitPatterns.samePlace(schema, file.path(), marking);
        if (place == null) {
            return null;
        }
        Descriptor type = PathDeclaration.of(marking, place).type();
        if (migration != null) {
            return migration.converted(file.path(), file.content(), type);
        }
        try {
            return DynamicMessage.newBuilder(type)
                    .mergeFrom(file.content().toByteString())
                    .buildPartial();
        } catch (InvalidProtocolBufferException e) {
            return null; // the marking schema has no field for this value
        }
    }

    private @Nullable String find(Schema types, Message node) {
        List<NestedValue> plain = new ArrayList<>();
        Bridge.valueOf(types, node).forEachLeaf(leaf -> {
            if (isMarked(leaf) && isPlain(leaf)) {
                plain.add(leaf);
            }
        });
        return plain.isEmpty() ? null : plain.get(0).path().toString();
    }

    private boolean isMarked(NestedValue leaf) {
        for (NestedValue place = leaf; place != null; place = place.above()) {
            FieldDescriptor field = place.field();
            if (field != null && secretFields.contains(field.getFullName())) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a leaf has a value that a mark would seal: a text, or any scalar in free JSON. */
    private static boolean isPlain(NestedValue leaf) {
        boolean isSealable = leaf.isText() || (leaf.isFree() && leaf.element().isJsonPrimitive());
        return isSealable && !leaf.text().isEmpty() && !ShortSecrets.isSealed(leaf.text());
    }
}
