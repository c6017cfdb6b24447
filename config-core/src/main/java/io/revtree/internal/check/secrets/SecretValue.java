package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.FieldPath;
import io.revtree.Keyring;
import io.revtree.Violation;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.spi.SecretCipher;
import org.jspecify.annotations.Nullable;

/**
 * A value that is not empty, at a place where the schema wants a secret.
 *
 * @param place the node
 * @param field the place in the node
 * @param context the place without positions, to which a sealed text is bound
 * @param bytes the value: plain, or a sealed text
 */
public record SecretValue(LazyPath place, FieldPath field, ByteString context, Kind kind, ByteString bytes) {

    /** The rule of a violation by a sealed text. */
    private static final String RULE = "secret";

    /** The type of a value. */
    public enum Kind {
        STRING,
        BYTES,
        /** The text of a Value, or one of the {@link SecretScalars}. */
        FREE,
        /** An unknown field, or the content of an Any that the schema cannot read, so that its secrets cannot be found. */
        UNREADABLE
    }

    /** The state of a value, as far as it is known without a private key. */
    public enum State {
        PLAIN,
        MALFORMED,
        /** Sealed for another place. */
        MOVED,
        /** Sealed with another key than that of the schema. */
        RETIRED,
        VALID
    }

    boolean isSealed() {
        return kind != Kind.UNREADABLE && SealedText.isSealed(bytes);
    }

    /** Returns the state of this value in a tree whose key has an id; null for a tree without a key. */
    public State state(@Nullable String keyId) {
        if (!isSealed()) {
            return State.PLAIN;
        }
        SealedForm form = SealedForm.parse(bytes);
        if (form == null) {
            return State.MALFORMED;
        }
        return !form.isFor(context) ? State.MOVED : form.keyId().equals(keyId) ? State.VALID : State.RETIRED;
    }

    /** Returns the id of the key of a whole sealed text; null for any other value. */
    public @Nullable String keyId() {
        SealedForm form = SealedForm.parse(bytes);
        return form == null ? null : form.keyId();
    }

    /** Returns the plain value of a sealed text, by the place where it stands; null if the keys cannot reveal it. */
    @Nullable
    ByteString revealed(@Nullable Keyring keys) {
        SealedForm form = keys == null ? null : SealedForm.parse(bytes);
        SecretCipher.PrivateKey key = keys == null || form == null ? null : keys.find(form.keyId());
        ByteString value = form == null || key == null ? null : key.decrypt(form.ciphertext(), context.toByteArray());
        if (value == null) {
            return null;
        }
        // Anybody can encrypt any bytes, and these must not make the whole node unreadable.
        return value.isEmpty() || !canHold(value) ? null : value;
    }

    /** Returns whether the type of this place has a plain value. */
    boolean canHold(ByteString plain) {
        return switch (kind) {
            case STRING -> plain.isValidUtf8();
            case FREE -> plain.isValidUtf8() || SecretScalars.isOne(plain);
            case BYTES, UNREADABLE -> true;
        };
    }

    /** Returns whether this is a number or a bool that is not sealed. */
    boolean isPlainScalar() {
        return kind == Kind.FREE && SecretScalars.isOne(bytes);
    }

    /** Returns why a sealed text cannot be revealed, with the remedy. */
    String whyHidden(@Nullable Keyring keys) {
        String keyId = keyId();
        if (keys == null) {
            return "needs the private key; give the key file, as with --key-file";
        }
        return keyId != null && keys.find(keyId) == null
                ? "is sealed with the key " + keyId + ", which " + keys.file()
                        + " lacks; use the file that has it, or set the secret anew"
                : "cannot be revealed, since it is damaged or was sealed for another place; set the secret anew";
    }

    /** Returns this place with another value. */
    SecretValue holding(ByteString other) {
        return new SecretValue(place, field, context, kind, other);
    }

    /** Returns a key that is equal for equal values with one context. */
    public ByteString withContext() {
        return ByteString.copyFromUtf8(context.size() + ":").concat(context).concat(bytes);
    }

    /** Returns a violation at this place, without the value. */
    public Violation violation(String message) {
        return violation(RULE, message);
    }

    Violation violation(String rule, String message) {
        return new Violation(place.toString(), field.toString(), rule, message);
    }

    /** Returns the place, without the value. */
    @Override
    public String toString() {
        return place + " " + field;
    }
}
