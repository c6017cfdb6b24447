package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.Keyring;
import io.revtree.SecretException;
import io.revtree.Violation;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.proto.schema.ChildField;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.ReadHooks;
import io.revtree.internal.tree.walk.LazyPath;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The read hooks that keep sealed texts from devices. A field can hold one without being marked: the mark was removed, or the text came
 * from a branch or an old state that has the mark. A driver would take it for the password. Thread-safe.
 *
 * @param secrets those of the schema, which may have none
 * @param root the type of the root in the tree that is read
 * @param revealed is told of each plain value
 * @param isCopy true for the record of an earlier call. Nobody can mend that, so all of it is revealed as far as the keys go
 */
public record DriverSecrets(
        TreeSecrets secrets, NodeType root, @Nullable Keyring keyring, Consumer<ByteString> revealed, boolean isCopy)
        implements ReadHooks {

    @Override
    public ReadHooks belowSegment(String segment) {
        return this;
    }

    @Override
    public Message seen(Message own, NodeType type, @Nullable ChildField child, Supplier<ConfigPath> path) {
        Message node = secrets.schema().hasSecrets()
                ? new Revealer(secrets, root, keyring, this::spoiled, revealed).seen(own, type, child, path)
                : own;
        byte[] bytes = node.toByteArray();
        LazyPath place = new String(bytes, StandardCharsets.ISO_8859_1).contains(SealedText.PREFIX)
                ? LazyPath.of(root, path.get()).typedBy(secrets.schema().root())
                : null;
        return place == null
                ? node
                : type.parse(new SecretScan(secrets, place, bytes, this::unmarked).resultOfAllFields());
    }

    private void spoiled(Violation secret) {
        if (!isCopy || keyring == null) {
            throw new SecretException(secret.path(), secret.field() + " " + secret.message());
        }
    }

    private ByteString unmarked(SecretValue value) {
        if (!value.isSealed() || (value.keyId() == null && !InheritedSecrets.isOne(value))) {
            return value.bytes();
        }
        if (!isCopy) {
            throw TreeSecrets.refusal(
                    value,
                    "holds a sealed text, but is not marked as a secret; set the value again, or mark the field with revtree schema --secret");
        }
        ByteString plain = value.revealed(keyring);
        if (plain == null) {
            return value.bytes();
        }
        revealed.accept(SecretScalars.quoted(value, plain));
        return plain;
    }
}
