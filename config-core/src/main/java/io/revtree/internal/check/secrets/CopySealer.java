package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Keyring;
import io.revtree.SecretException;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Seals a copy of an old state, as a side branch keeps one, by a newer schema. A text of a retired key stays if the keys cannot reveal
 * it. A plain value that cannot be sealed is dropped. Thread-safe.
 */
public final class CopySealer implements ReadHooks {

    private final TreeSecrets secrets;
    private final NodeType root;
    private final Sealing sealing;

    /** @param root the type of the root in the tree that is read */
    public CopySealer(TreeSecrets secrets, NodeType root, @Nullable Keyring keyring) {
        this.secrets = secrets;
        this.root = root;
        this.sealing = new Sealing(keyring);
    }

    @Override
    public ReadHooks belowSegment(String segment) {
        return this;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same array means that nothing was sealed
    public Message seen(Message own, NodeType type, @Nullable ChildField child, Supplier<ConfigPath> path) {
        byte[] old = own.toByteArray();
        byte[] sealed = secrets.replaced(LazyPath.of(root, path.get()), old, this::sealed);
        return sealed == old ? own : type.parse(sealed);
    }

    private ByteString sealed(SecretValue value) {
        SecretValue inherited = InheritedSecrets.atLayer(value);
        return inherited == null
                ? sealedInPlace(value)
                : InheritedSecrets.text(inherited.holding(sealedInPlace(inherited)));
    }

    private ByteString sealedInPlace(SecretValue value) {
        try {
            ByteString text = switch (value.state(secrets.keyId())) {
                case PLAIN -> secrets.sealed(value);
                case RETIRED -> sealing.sealAgain(secrets, value, value);
                default -> null;
            };
            return text == null ? value.bytes() : text;
        } catch (SecretException e) {
            return value.isSealed() ? value.bytes() : ByteString.EMPTY;
        }
    }
}
