package io.revtree.internal.commit.refs;

import com.google.protobuf.Message;
import com.google.protobuf.RuntimeVersion;
import io.revtree.refs.RefProtos;
import java.security.CodeSource;

/**
 * Check that the protobuf runtime is new enough for Revtree. Another version than Revtree's may have been selected.
 */
public final class ProtobufVersion {

    /** The compiler copies the numbers, so that they are those of the version that Revtree was built with. */
    private static final String OLDEST = RuntimeVersion.MAJOR + "." + RuntimeVersion.MINOR + "." + RuntimeVersion.PATCH;

    private ProtobufVersion() {}

    /**
     * Checks that the library can run the classes of Revtree's own messages.
     *
     * @throws IllegalStateException if it is too old
     */
    public static void check() {
        try {
            Message _ = RefProtos.Meta.getDefaultInstance();
        } catch (LinkageError e) {
            CodeSource library = Message.class.getProtectionDomain().getCodeSource();
            throw new IllegalStateException(
                    "Revtree needs protobuf-java " + OLDEST + " or a newer one, but your build selects "
                            + (library == null ? "an older one" : library.getLocation())
                            + "; mvn dependency:tree shows why",
                    e);
        }
    }
}
