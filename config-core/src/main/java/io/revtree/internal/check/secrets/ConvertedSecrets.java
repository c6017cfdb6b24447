package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.internal.proto.rewrite.Steps;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Seals anew the secrets that a migration has put into a type of another shape. A conversion has no key, so it leaves each text bound to its
 * old place. The commit finds that place in its sources, and only in the same node: a copy elsewhere stays unreadable. Not thread-safe.
 */
public final class ConvertedSecrets {
    private final TreeSecrets secrets;
    private final Sealing sealing;

    /** The trees from before such a migration. */
    private final List<SourceTree> sources;

    /** The sealed texts of the sources, by the nearest node without a position. */
    private final Map<LazyPath, Map<ByteString, SecretValue>> origins = new HashMap<>(0);

    /** @param secrets those of the schema that the commit links */
    public ConvertedSecrets(TreeSecrets secrets, Sealing sealing) {
        this.secrets = secrets;
        this.sealing = sealing;
        this.sources = sealing.sources().stream()
                .filter(source -> areBetween(source.secrets(), secrets))
                .toList();
    }

    /** Returns whether a migration between two schemas may have given secrets other places. */
    public static boolean areBetween(@Nullable TreeSecrets older, TreeSecrets newer) {
        return older != null
                && older != newer
                && newer.schema().migrations().rewrites().stream()
                        .skip(older.schema().migrations().era())
                        .flatMap(Steps::of)
                        .anyMatch(Steps::isThroughJson);
    }

    /**
     * Returns a hashed tree with its converted secrets sealed for their places.
     *
     * @param before a tree whose nodes need no look; null for none
     * @throws io.revtree.SecretException if such a secret cannot be revealed, or its new place is not secret
     */
    public Tree sealed(@Nullable Tree before, Tree after) {
        if (sources.isEmpty()) {
            return after;
        }
        return TreeSecrets.withFields(after, secrets.changes(before, after), (pair, own) -> sealed(pair.place(), own));
    }

    private byte[] sealed(LazyPath place, byte[] own) {
        Map<ByteString, SecretValue> old =
                origins.computeIfAbsent(TreeSecrets.withoutPositions(place), this::originsAt);
        refuseUnmarked(place, own, old);
        return secrets.replaced(place, own, value -> {
            SecretValue origin = old.get(keyOf(value));
            return origin == null || value.state(null) != SecretValue.State.MOVED
                    ? value.bytes()
                    : sealedAgain(origin, value);
        });
    }

    private void refuseUnmarked(LazyPath place, byte[] own, Map<ByteString, SecretValue> old) {
        LazyPath typed = place.typedBy(secrets.schema().root());
        if (typed == null || old.isEmpty()) {
            return;
        }
        byte[] _ = new SecretScan(secrets, typed, secrets.replaced(place, own, marked -> ByteString.EMPTY), value -> {
                    SecretValue origin = old.get(keyOf(value));
                    if (origin != null && value.state(null) == SecretValue.State.MOVED) {
                        throw TreeSecrets.refusal(
                                origin,
                                "is a secret, but its new place " + value.field() + " is not; mark that field too");
                    }
                    return value.bytes();
                })
                .resultOfAllFields();
    }

    private ByteString sealedAgain(SecretValue origin, SecretValue value) {
        ByteString text = sealing.sealAgain(secrets, origin, value);
        if (text == null) {
            throw TreeSecrets.refusal(
                    origin,
                    "is a secret that must be sealed for its new type, but " + sealing.whyNotAgain(secrets, origin));
        }
        if (!value.canHold(Objects.requireNonNull(sealing.reveal(origin)))) {
            throw TreeSecrets.refusal(
                    origin, "is a sealed number or bool, which only free JSON holds; set it as a text first");
        }
        return text;
    }

    private Map<ByteString, SecretValue> originsAt(LazyPath node) {
        Map<ByteString, SecretValue> found = new HashMap<>();
        for (SourceTree source : sources) {
            TreeSecrets older = Objects.requireNonNull(source.secrets());
            LazyPath place = node.typedBy(source.tree().context().rootType());
            if (place != null) {
                older.nodesAt(source.tree(), Map.of(place, false)).stream()
                        .flatMap(each -> older.in(each.place(), each.after()).stream())
                        .filter(value -> value.state(value.keyId()) == SecretValue.State.VALID)
                        .forEach(value -> found.put(keyOf(value), value));
            }
        }
        return found;
    }

    private static ByteString keyOf(SecretValue value) {
        return SecretPath.NODE.context(value.place()).concat(value.bytes());
    }
}
