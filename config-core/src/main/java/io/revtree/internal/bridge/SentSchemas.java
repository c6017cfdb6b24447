package io.revtree.internal.bridge;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.revtree.Schema;
import io.revtree.internal.proto.descriptor.SchemaFiles;
import io.revtree.internal.proto.option.OwnerAnnotations;
import io.revtree.internal.proto.schema.TreeSchema;
import java.util.Set;

/** The parts of a schema that {@link Schema#files} lacks, and that a server and its clients must tell each other. */
public final class SentSchemas {

    private SentSchemas() {}

    /** Returns the files of a newer schema. Options that it switches off are stated, since a tree keeps those that are only absent. */
    public static FileDescriptorSet statedFiles(Schema newer) {
        return OwnerAnnotations.writeStated(newer.files(), Bridge.CORE.compiled(newer).options);
    }

    /** Returns whether the sealing key of a newer schema also holds for a tree that has another one. */
    public static boolean replacesKey(Schema newer) {
        return Bridge.CORE.compiled(newer).replacesKey;
    }

    /** Returns the full names of all messages in some files. */
    public static Set<String> messageNames(FileDescriptorSet files) {
        return SchemaFiles.messages(files).keySet();
    }

    /** Returns a schema as a store has it, with its migrations. Callers must not change the bytes. */
    public static byte[] storedForm(Schema stored) {
        return Bridge.CORE.compiled(stored).storedBody();
    }

    /**
     * Returns the schema with a {@link #storedForm}.
     *
     * @throws io.revtree.internal.fault.UnreadableTreeException if it requires a feature of a later release
     */
    public static Schema ofStoredForm(byte[] bytes) {
        return Bridge.CORE.stored(TreeSchema.ofStored(bytes));
    }
}
