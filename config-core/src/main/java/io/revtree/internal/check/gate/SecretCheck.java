package io.revtree.internal.check.gate;

import com.google.protobuf.ByteString;
import io.revtree.Violation;
import io.revtree.internal.check.gate.CommitInfo.Leniency;
import io.revtree.internal.check.secrets.EditSealer;
import io.revtree.internal.check.secrets.InheritedSecrets;
import io.revtree.internal.check.secrets.Sealing;
import io.revtree.internal.check.secrets.SecretValue;
import io.revtree.internal.check.secrets.SecretValue.State;
import io.revtree.internal.check.secrets.TreeSecrets;
import io.revtree.internal.check.secrets.UnquotedSecretCheck;
import io.revtree.internal.proto.schema.TreeSchema;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.spi.NodeRules;
import io.revtree.store.BlobId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The last look at the secrets of one commit on one head, which no commit avoids. Edits are sealed already. This seals
 * what comes from history or is newly marked, and finds the texts that must not land. The cost follows the change, unless
 * the schema changes. Not thread-safe.
 */
public final class SecretCheck {

    /**
     * The tree that may land if there are no violations.
     *
     * @param tree sealed, and without a plain secret
     */
    public record Result(Tree tree, List<Violation> violations) {}

    private final TreeSecrets secrets;
    private final Sealing sealing;
    private final EditSealer sealer;
    private final Leniency leniency;
    private final List<Violation> violations = new ArrayList<>(0);
    private boolean changesKey;
    private List<NodePair> replaced = List.of();
    private @Nullable Set<ByteString> oldValues;

    /** @param secrets those of the schema that the commit links */
    public SecretCheck(TreeSecrets secrets, Sealing sealing, Leniency leniency) {
        this.secrets = secrets;
        this.sealing = sealing;
        this.sealer = new EditSealer(secrets, sealing);
        this.leniency = leniency;
    }

    /**
     * Seals and checks a commit.
     *
     * @param idBefore the id of the head's schema
     * @param schemaBefore that schema
     * @param before the tree of the head
     * @param after the hashed tree of the commit
     * @param stored a similar tree that is in the store
     * @throws io.revtree.SecretException if a plain secret cannot be sealed
     */
    public Result of(BlobId idBefore, TreeSchema schemaBefore, Tree before, Tree after, Tree stored) {
        changesKey = !Objects.equals(schemaBefore.sealingKey(), secrets.schema().sealingKey());
        Tree was = before.in(secrets.context(), stored);
        Tree now = after.in(secrets.context(), stored);
        // Another schema can make any value a secret, also by a new type for an Any.
        replaced = schemaBefore == secrets.schema() ? secrets.changes(was, now) : withUnchanged(was, now);
        if (!sealing.admitsRetiredKeys()) { // nothing stops a commit that rolls another one back
            UnquotedSecretCheck unquoted = new UnquotedSecretCheck(secrets, replaced, sealing.sources());
            if (leniency == Leniency.NONE) {
                unquoted.refuseNewOrNewlyMarked();
            } else {
                unquoted.refuseNew();
            }
        }
        Tree sealed = TreeSecrets.withFields(
                after, sealer.nodesAhead(replaced, this::needsNewKey), (pair, own) -> admitted(idBefore, pair, own));
        return new Result(sealed, violations);
    }

    private List<NodePair> withUnchanged(Tree before, Tree after) {
        List<NodePair> all = new ArrayList<>();
        secrets.changes(null, after)
                .forEach(pair -> all.add(new NodePair(pair.place(), pair.place().in(before), pair.after())));
        secrets.changes(before, after).stream()
                .filter(pair -> pair.after() == null)
                .forEach(all::add);
        return all;
    }

    private byte[] admitted(BlobId schemaBefore, NodePair pair, byte[] given) {
        // An old violation does not stop the marking of its field.
        Map<LazyPath, Set<List<Object>>> broken = new HashMap<>(0);
        byte[] own = sealer.sealPlain(
                pair.place(),
                pair.ownBefore(),
                given,
                (plain, breach) -> isOld(plain)
                        && (leniency != Leniency.NONE
                                || broken.computeIfAbsent(
                                                plain.place(),
                                                place ->
                                                        secrets.breaches(schemaBefore, place, pair.ownBefore()).stream()
                                                                .map(SecretCheck::identity)
                                                                .collect(Collectors.toSet()))
                                        .contains(identity(breach))));
        own = sealer.sealAgain(pair.place(), own, this::needsNewKey);
        secrets.in(pair.place(), own).forEach(this::check);
        return own;
    }

    private static List<Object> identity(NodeRules.Breach breach) {
        return List.of(breach.field(), breach.rule());
    }

    private boolean needsNewKey(SecretValue value) {
        return value.state(secrets.keyId()) == State.RETIRED
                && !sealing.isWritten(value)
                && (changesKey || !isOld(value));
    }

    private void check(SecretValue value) {
        if (leniency != Leniency.IGNORE_RULES) {
            violations.addAll(sealing.violations(value));
        }
        String problem = switch (value.state(secrets.keyId())) {
            case VALID -> null;
            case PLAIN -> throw new IllegalStateException(value + " was not sealed");
            case MALFORMED ->
                isOld(value) && !InheritedSecrets.isOne(value)
                        ? null
                        : "is a sealed text that is cut short or damaged; copy the whole text, or give the plain value";
            case MOVED ->
                isOld(value)
                        ? null
                        : "was sealed for another node or field; seal the value for this place with revtree seal. To rename a node, use revtree mv, and export its files again";
            case RETIRED -> ofRetired(value);
        };
        if (problem != null) {
            violations.add(value.violation(problem));
        }
    }

    private @Nullable String ofRetired(SecretValue value) {
        String keys = "is sealed with the key " + value.keyId() + ", not with the branch's key "
                + Objects.toString(secrets.keyId(), "(none)");
        if (sealing.isWritten(value)) {
            return keys + "; export the file again, or seal the value anew with revtree seal";
        }
        boolean isAdmitted = leniency != Leniency.NONE
                || sealing.admitsRetiredKeys()
                || sealing.catchesUp()
                || (!changesKey && isOld(value));
        return isAdmitted
                ? null
                : keys + ", and " + sealing.whyNotAgain(secrets, value)
                        + (sealing.keys().areWithheldFrom(value)
                                ? ", or set the secret anew (in a proposal, after merging its target)"
                                : "; if its key is lost, go on with --keep-violations");
    }

    /** Returns whether the head has a value at the same place, but perhaps at another position. */
    private boolean isOld(SecretValue value) {
        if (oldValues == null) {
            Set<ByteString> all = new HashSet<>();
            replaced.forEach(
                    pair -> secrets.in(pair.place(), pair.before()).forEach(old -> all.add(old.withContext())));
            oldValues = all;
        }
        return oldValues.contains(value.withContext());
    }
}
