package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The refusal of numbers and bools in a secret Struct or Value. Without plain spelling only texts are sealed, so a
 * password of digits would stay plain. One that a stored state has under the mark already may stay, move and come back.
 */
public final class UnquotedSecrets {

    /** A hashed tree that a commit takes values from, with the secrets of its schema; null if that has none. */
    public record Source(@Nullable TreeSecrets secrets, Tree tree) {}

    private UnquotedSecrets() {}

    /** Throws {@link io.revtree.SecretException} if a hashed tree has such a value, and the head does not. */
    public static void refuseNew(TreeSecrets secrets, Tree head, Tree tree) {
        refuseNew(secrets, secrets.changes(head, tree), List.of(new Source(secrets, head)), false);
    }

    /**
     * Throws {@link io.revtree.SecretException} if changed nodes have such a value that comes from no source.
     *
     * @param isLenient true to accept also those that a source has without the mark
     */
    public static void refuseNew(TreeSecrets secrets, List<NodePair> changes, List<Source> sources, boolean isLenient) {
        List<SecretValue> values = new ArrayList<>(0);
        changes.forEach(pair -> values.addAll(secrets.unquotedIn(pair.place(), pair.after())));
        if (values.isEmpty()) {
            return;
        }
        Set<ByteString> stored = new HashSet<>();
        Set<ByteString> marked = new HashSet<>();
        for (Source source : sources) {
            addAll(secrets, source.tree, changes, stored);
            if (source.secrets != null) {
                addAll(source.secrets, source.tree, changes, marked);
            }
        }
        for (SecretValue value : values) {
            if (!(isLenient ? stored : marked).contains(value.withContext())) {
                throw TreeSecrets.refusal(
                        value,
                        "is secret, but a number or a bool cannot be sealed; "
                                + (stored.contains(value.withContext())
                                        ? "first set it as a text in quotes, or leave it plain with --keep-violations"
                                        : "write it as a text in quotes, in a shell as 'FIELD=\"…\"'"));
            }
        }
    }

    private static void addAll(TreeSecrets marks, Tree tree, List<NodePair> places, Set<ByteString> values) {
        for (NodePair pair : places) {
            LazyPath place = pair.place().typedBy(tree.context().rootType());
            if (place != null) {
                marks.unquotedIn(place, place.in(tree)).forEach(value -> values.add(value.withContext()));
            }
        }
    }
}
