package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Keyring;
import io.revtree.SecretException;
import io.revtree.Violation;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives readers the plain values of secrets. It keeps none of them. Thread-safe. */
public final class Revealer implements ReadHooks {

    /** Throws for a secret that stays sealed, so that no device gets a sealed text as a password. */
    public static final Consumer<Violation> REFUSAL = spoiled -> {
        throw new SecretException(spoiled.path(), spoiled.field() + " " + spoiled.message());
    };

    private final TreeSecrets secrets;
    private final NodeType root;
    private final @Nullable Keyring keyring;
    private final Consumer<Violation> spoiled;
    private final Consumer<ByteString> revealed;

    /**
     * Creates a revealer that needs keys only for the secrets that it meets.
     *
     * @param root the type of the root in the tree that is read
     * @param spoiled is told of each secret that stays sealed
     * @param revealed is told of each plain value
     */
    public Revealer(
            TreeSecrets secrets,
            NodeType root,
            @Nullable Keyring keyring,
            Consumer<Violation> spoiled,
            Consumer<ByteString> revealed) {
        this.secrets = secrets;
        this.root = root;
        this.keyring = keyring;
        this.spoiled = spoiled;
        this.revealed = revealed;
    }

    /**
     * Returns a revealer whose keys have that of the schema.
     *
     * @throws SecretException if there are no keys, or they lack that one
     */
    public static Revealer withKey(
            TreeSecrets secrets, NodeType root, @Nullable Keyring keyring, Consumer<Violation> spoiled) {
        if (keyring == null) {
            throw new SecretException(null, "revealing needs the private key; give the key file, as with --key-file");
        }
        keyring.checkOpens(secrets.schema().sealingKey());
        return new Revealer(secrets, root, keyring, spoiled, plain -> {});
    }

    @Override
    public ReadHooks belowSegment(String segment) {
        return this;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the same array means that nothing was revealed
    public Message seen(Message own, NodeType type, @Nullable ChildField child, Supplier<ConfigPath> path) {
        byte[] sealed = own.toByteArray();
        byte[] plain = secrets.replaced(LazyPath.of(root, path.get()), sealed, this::revealed);
        return plain == sealed ? own : type.parse(plain);
    }

    private ByteString revealed(SecretValue given) {
        SecretValue value = Objects.requireNonNullElse(InheritedSecrets.atLayer(given), given);
        ByteString plain = value.isSealed() ? value.revealed(keyring) : value.bytes();
        if (plain == null) {
            spoiled.accept(
                    value.violation((value.equals(given) ? "" : "is inherited, and ") + value.whyHidden(keyring)));
            return value.bytes();
        }
        revealed.accept(SecretScalars.quoted(value, plain));
        return plain;
    }
}
