package io.revtree.internal.check.secrets;

import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.RuleViolationException;
import io.revtree.SecretException;
import io.revtree.Violation;
import io.revtree.internal.proto.json.InvalidJsonException;
import io.revtree.internal.proto.json.JsonSource;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.proto.value.NestedValue;
import io.revtree.internal.proto.value.ValueTypes;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Seals one value for a file. It makes the edit on a copy of the node, so the text and the rules are those of a commit. */
public final class SingleSecret {

    /** A text that is valid as a string and as base64. */
    private static final String PROBE = "AAAA";

    private SingleSecret() {}

    /**
     * Returns the sealed text of a value at a place.
     *
     * @param secrets null for a schema without secrets
     */
    public static String seal(
            @Nullable TreeSecrets secrets, Tree tree, ConfigPath path, FieldPath field, ByteString plain) {
        LazyPath place = LazyPath.of(tree, path);
        NodeType root = tree.context().rootType();
        Node stored = place.in(tree);
        Message own = stored == null ? place.type().defaultInstance() : stored.message();
        NestedValue node =
                NestedValue.of(new ValueTypes(root, list -> null), own).refusingChildren(field);
        NestedValue target = node.toEditWithNewElements(field);
        List<SecretValue> probed = secrets == null ? List.of() : plainIn(secrets, place, target);
        if (secrets == null || probed.size() != 1) {
            throw new SecretException(
                    place.toString(),
                    field
                            + " is not a single secret; name a string or bytes value that revtree schema shows as secret, in a list as FIELD[0]");
        }
        boolean isText = probed.get(0).kind() != SecretValue.Kind.BYTES;
        if (SealedText.isSealed(plain) || (isText && !plain.isValidUtf8())) {
            throw new SecretException(
                    place.toString(),
                    field
                            + (SealedText.isSealed(plain)
                                    ? " is given a sealed text; give the plain value"
                                    : " is a string; give UTF-8"));
        }
        if (plain.isEmpty()) {
            return "";
        }
        Sealing sealing = new Sealing(null);
        byte[] given =
                with(target, isText ? plain.toStringUtf8() : Base64.getEncoder().encodeToString(plain.toByteArray()));
        byte[] sealed = new EditSealer(secrets, sealing).sealPlain(place, new byte[0], given);
        SecretValue made = secrets.in(place, sealed).stream()
                .filter(value -> plain.equals(sealing.reveal(value)))
                .findFirst()
                .orElseThrow();
        List<Violation> violations = sealing.violations(made).stream()
                .map(broken -> new Violation(broken.path(), field.toString(), broken.rule(), broken.message()))
                .toList();
        if (!violations.isEmpty()) {
            throw new RuleViolationException(violations, violations.size());
        }
        return made.bytes().toStringUtf8();
    }

    /** Returns the plain secrets of the node when the target holds a text. */
    private static List<SecretValue> plainIn(TreeSecrets secrets, LazyPath place, NestedValue target) {
        FieldDescriptor field = target.field();
        if (field == null || target.isWholeList()) {
            return List.of();
        }
        try {
            return secrets.in(place, with(target, PROBE)).stream()
                    .filter(value -> !value.isSealed() && !value.isPlainScalar())
                    .toList();
        } catch (InvalidJsonException e) {
            return List.of();
        }
    }

    private static byte[] with(NestedValue target, String text) {
        Object value = Objects.requireNonNull(target.read(JsonSource.ofJson(new JsonPrimitive(text).toString())));
        return target.replacedBy(value).toByteArray();
    }
}
