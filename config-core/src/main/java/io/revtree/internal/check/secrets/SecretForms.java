package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.internal.fault.CorruptObjectException;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of secrets by value. One value has several forms: the plain one from before its field was marked, and a sealed text
 * for each key. The {@linkplain Resealing resealings} in the history link these, and so do the private keys. Not thread-safe.
 */
final class SecretForms {

    private final TreeSecrets secrets;
    private final CommitKeys keys;
    private final Supplier<List<Resealing>> history;
    private @Nullable List<Resealing> resealings;
    private final Set<LazyPath> searched = new HashSet<>();

    /** Disjoint sets of the forms of one value: each form, with its context, leads to the next one on the way to the best. */
    private final Map<ByteString, SecretValue> better = new HashMap<>();

    private final Map<ByteString, ByteString> identities = new ConcurrentHashMap<>();
    private final CipherPrefetcher prefetcher = new CipherPrefetcher(identities::size, "compared");

    /** @param history is asked at most once, and only if secrets are compared */
    SecretForms(TreeSecrets secrets, CommitKeys keys, Supplier<List<Resealing>> history) {
        this.secrets = secrets;
        this.keys = keys;
        this.history = history;
    }

    /** Returns the function that gives each outdated form a valid one, if one is known; first of all one of the earlier nodes. */
    Function<SecretValue, ByteString> carrying(List<NodePair> nodes) {
        List<SecretValue> ofHead = new ArrayList<>();
        nodes.forEach(pair -> ofHead.addAll(secrets.in(pair.place(), pair.before())));
        Set<ByteString> stored = ofHead.stream().map(SecretValue::withContext).collect(Collectors.toSet());
        Map<ByteString, List<SecretValue>> unread = ofHead.stream()
                .filter(SecretValue::isSealed)
                .collect(Collectors.groupingBy(SecretValue::context, HashMap::new, Collectors.toList()));
        Map<ByteString, Deque<ByteString>> texts = new HashMap<>();
        Predicate<SecretValue> stays = value ->
                isValid(value) || value.kind() == SecretValue.Kind.UNREADABLE || stored.contains(value.withContext());
        Set<ByteString> contexts = new HashSet<>();
        revealAhead(in(nodes).filter(stays.negate()).<SecretValue>mapMulti((value, compared) -> {
            compared.accept(value);
            if (contexts.add(value.context())) {
                unread.getOrDefault(value.context(), List.of()).forEach(compared);
            }
        }));
        return value -> {
            if (stays.test(value)) {
                return value.bytes();
            }
            for (SecretValue each :
                    Objects.requireNonNullElse(unread.remove(value.context()), List.<SecretValue>of())) {
                texts.computeIfAbsent(identity(each), absent -> new ArrayDeque<>())
                        .add(each.bytes());
            }
            Deque<ByteString> equal = texts.get(identity(value));
            return equal == null || equal.isEmpty() ? validOrSame(value).bytes() : equal.remove();
        };
    }

    /** Returns the secrets in the later nodes of some pairs. */
    Stream<SecretValue> in(List<NodePair> nodes) {
        return nodes.stream().flatMap(pair -> secrets.in(pair.place(), pair.after()).stream());
    }

    /** Decrypts for later calls of {@link #identity}. */
    void revealAhead(Stream<SecretValue> values) {
        if (keys.keyring() != null) {
            prefetcher.prefetch(
                    tasks -> values.map(this::best).forEach(best -> tasks.execute(() -> identityOfBest(best))));
        }
    }

    /** Returns a key that is equal for secrets that have one context, and are known to have one value. */
    ByteString identity(SecretValue value) {
        return identityOfBest(best(value));
    }

    private ByteString identityOfBest(SecretValue best) {
        return identities.computeIfAbsent(best.withContext(), same -> {
            ByteString plain = best.revealed(keys.of(best));
            return plain == null ? same : best.holding(plain).withContext();
        });
    }

    /** Returns a secret with the key of the schema; the given one if the history has no such form of it. */
    SecretValue validOrSame(SecretValue value) {
        return isValid(value) || !isValid(best(value)) ? value : best(value);
    }

    boolean isValid(SecretValue value) {
        return value.state(secrets.keyId()) == SecretValue.State.VALID;
    }

    private SecretValue best(SecretValue value) {
        if (resealings == null) {
            resealings = history.get();
        }
        LazyPath node = TreeSecrets.withoutPositions(value.place());
        if (!searched.contains(node)) {
            for (Resealing each : resealings) {
                try {
                    each.forEachAt(node, this::link);
                } catch (CorruptObjectException e) {
                    // The commit was pruned meanwhile, or is damaged. Its forms count as different values.
                }
            }
            searched.add(node);
        }
        return value.holding(last(value).bytes());
    }

    private void link(SecretValue was, SecretValue now) {
        SecretValue one = last(was);
        SecretValue other = last(now);
        if (!one.bytes().equals(other.bytes())) {
            better.put((isValid(one) ? other : one).withContext(), isValid(one) ? one : other);
        }
    }

    private SecretValue last(SecretValue form) {
        SecretValue last = form;
        for (SecretValue next = form; next != null; next = better.get(next.withContext())) {
            last = next;
        }
        return last;
    }
}
