package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.tree.inherit.EffectiveNode;
import io.revtree.internal.tree.inherit.EffectiveTree;
import io.revtree.internal.tree.walk.LazyPath;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The secrets that heirs get from their layers. A text is sealed for its layer, and a reconciler must reveal its copy of an heir even
 * when that layer is gone. So the text names its context, as "Sealed texts" in docs/format.md defines. No tree stores this form.
 */
public record InheritedSecrets(TreeSecrets secrets) implements EffectiveTree.Passing {

    private static final String PREFIX = SealedText.PREFIX + "from:";
    private static final Pattern TEXT = Pattern.compile(PREFIX + "([0-9a-f]+):(.*)");

    /** Returns the way in which layers pass their fields to a reader who may reveal them. */
    public static EffectiveTree.Passing of(@Nullable TreeSecrets secrets) {
        return secrets == null ? UNCHANGED : new InheritedSecrets(secrets);
    }

    @Override
    public byte[] of(LazyPath layer, byte[] own) {
        return secrets.replaced(layer, own, value -> value.isSealed() ? text(value) : value.bytes());
    }

    /** Returns a sealed text that names its context. */
    static ByteString text(SecretValue sealed) {
        return ByteString.copyFromUtf8(
                        PREFIX + HexFormat.of().formatHex(sealed.context().toByteArray()) + ":")
                .concat(sealed.bytes().substring(SealedText.PREFIX.length()));
    }

    /** Returns an inherited secret with the text and the context of its layer; null for any other value. */
    static @Nullable SecretValue atLayer(SecretValue value) {
        Matcher parts = TEXT.matcher(value.bytes().toString(StandardCharsets.ISO_8859_1));
        return !parts.matches() || parts.group(1).length() % 2 != 0
                ? null
                : new SecretValue(
                        value.place(),
                        value.field(),
                        ByteString.copyFrom(HexFormat.of().parseHex(parts.group(1))),
                        value.kind(),
                        ByteString.copyFromUtf8(SealedText.PREFIX + parts.group(2)));
    }

    /** Returns whether a value has the inherited form, by which its writer could have another node's secret revealed. */
    public static boolean isOne(SecretValue value) {
        return atLayer(value) != null;
    }

    /** Returns the layer of each secret that a node inherits, by its place in the node without positions. Null stands for none. */
    public static Map<ByteString, LazyPath> layersOf(@Nullable TreeSecrets secrets, @Nullable EffectiveNode heir) {
        Map<ByteString, LazyPath> layers = new LinkedHashMap<>();
        if (secrets != null && heir != null) {
            secrets.in(heir.place(), heir.fields())
                    .forEach(value -> layers.computeIfAbsent(value.context(), first -> heir.originOf(value.field())));
            layers.values().removeIf(heir.place()::equals);
        }
        return layers;
    }
}
