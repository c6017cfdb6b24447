package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The check that a change puts no number or bool into a secret Struct or Value. A schema without plain spelling seals only texts there, so
 * {@code pin: 1234} would be stored in plain, while {@code pin: "1234"} is sealed.
 *
 * <p>A tree may have such values already. They may stay, move with their node, and return by a merge or a restore, so each value is looked
 * up in the sources of the change.
 */
public final class UnquotedSecretCheck {

    private static final String QUOTE_NEW = "write it as a text in quotes, in a shell as 'FIELD=\"…\"'";
    private static final String QUOTE_STORED =
            "first set it as a text in quotes, or leave it plain with --keep-violations";

    private final TreeSecrets secrets;
    private final List<NodePair> changes;
    private final List<SourceTree> sources;

    /** @param secrets those of the schema after the change */
    public UnquotedSecretCheck(TreeSecrets secrets, List<NodePair> changes, List<SourceTree> sources) {
        this.secrets = secrets;
        this.changes = changes;
        this.sources = sources;
    }

    /** Throws {@link io.revtree.SecretException} for a value that no source has. */
    public void refuseNew() {
        refuseAllBut(source -> secrets);
    }

    /** Throws also for a value that a source has, but not as a secret: the change marks its field, and would leave the value plain. */
    public void refuseNewOrNewlyMarked() {
        refuseAllBut(SourceTree::secrets);
    }

    private void refuseAllBut(Function<SourceTree, @Nullable TreeSecrets> marksOf) {
        List<SecretValue> unquoted = new ArrayList<>(0);
        changes.forEach(pair -> unquoted.addAll(secrets.unquotedIn(pair.place(), pair.after())));
        if (unquoted.isEmpty()) {
            return;
        }
        Set<ByteString> accepted = inSources(marksOf);
        for (SecretValue value : unquoted) {
            if (!accepted.contains(value.withContext())) {
                boolean isStored = inSources(source -> secrets).contains(value.withContext());
                throw TreeSecrets.refusal(
                        value,
                        "is secret, but a number or a bool cannot be sealed; " + (isStored ? QUOTE_STORED : QUOTE_NEW));
            }
        }
    }

    /**
     * Returns the unquoted secrets that the sources have in the changed nodes.
     *
     * @param marksOf tells which fields of a source count as secret; null for none
     */
    private Set<ByteString> inSources(Function<SourceTree, @Nullable TreeSecrets> marksOf) {
        Set<ByteString> values = new HashSet<>();
        for (SourceTree source : sources) {
            TreeSecrets marks = marksOf.apply(source);
            if (marks == null) {
                continue;
            }
            for (NodePair pair : changes) {
                LazyPath place = pair.place().typedBy(source.tree().context().rootType());
                if (place != null) {
                    marks.unquotedIn(place, place.in(source.tree())).forEach(value -> values.add(value.withContext()));
                }
            }
        }
        return values;
    }
}
