package io.revtree.internal.check.secrets;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.FieldPath;
import io.revtree.internal.proto.json.SealedText;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.tree.node.FieldFilter;
import io.revtree.internal.tree.node.Node;
import io.revtree.internal.tree.path.Tree;
import io.revtree.internal.tree.walk.LazyPath;
import io.revtree.internal.tree.walk.NodePair;
import io.revtree.internal.util.memory.WorkMemory;
import io.revtree.spi.NodeRules;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Seals the plain secrets in the edits of one commit, before they enter the tree. So hooks, conflicts, previews and
 * reads of a transaction need no mask. Thread-safe.
 */
public record EditSealer(TreeSecrets secrets, Sealing sealing) implements FieldFilter {

    /** The size of the shortest sealed texts. */
    private static final int TEXT_BYTES = 90;

    private record Sealed(SecretValue plain, ByteString text) {}

    @Override
    public byte[] admit(NodeType root, ConfigPath path, byte[] stored, byte[] given) {
        LazyPath place = LazyPath.of(root, path);
        byte[] own = secrets.replaced(place, given, EditSealer::trimmed);
        List<SecretValue> retired = secrets.in(place, own).stream()
                .filter(value -> value.state(secrets.keyId()) == SecretValue.State.RETIRED)
                .toList();
        if (!retired.isEmpty()) {
            Set<ByteString> known = bytesOf(secrets.in(place, stored));
            retired.stream().filter(value -> !known.contains(value.bytes())).forEach(sealing::noteWritten);
        }
        return sealPlain(place, stored, own);
    }

    @Override
    public <T> Iterable<T> ahead(Collection<T> items, BiConsumer<Stream<T>, FieldFilter> rehearsal) {
        return sealing.prefetcher().prefetching(items, (rest, tasks) -> rehearsal.accept(rest, rehearsing(tasks)));
    }

    /** Returns the filter of a rehearsal. Not even its tree gets a plain secret. */
    private FieldFilter rehearsing(Executor tasks) {
        WorkMemory.Tally memory = new WorkMemory.Tally();
        return (root, path, stored, given) -> {
            memory.add(4L * given.length);
            LazyPath place = LazyPath.of(root, path);
            byte[] own = secrets.replaced(place, given, EditSealer::trimmed);
            prepare(place, stored, own, value -> false, tasks);
            return secrets.replaced(place, own, SecretsBySchema::hidden);
        };
    }

    /** Returns the nodes for a loop that seals their plain values, and seals the selected texts again. */
    public Iterable<NodePair> nodesAhead(List<NodePair> nodes, Predicate<SecretValue> isSelected) {
        return sealing.prefetcher()
                .prefetching(
                        nodes,
                        (rest, tasks) -> rest.forEach(pair -> {
                            Node node = pair.after();
                            if (node != null) {
                                prepare(pair.place(), pair.ownBefore(), node.own(), isSelected, tasks);
                            }
                        }));
    }

    /** Submits a task for each plain value and each selected text in own fields. */
    private void prepare(LazyPath place, byte[] stored, byte[] own, Predicate<SecretValue> isSelected, Executor tasks) {
        Map<FieldPath, SecretValue> replaced = new HashMap<>();
        secrets.in(place, stored).forEach(old -> replaced.put(old.field(), old));
        for (SecretValue value : secrets.in(place, own)) {
            if (!value.isSealed()) {
                tasks.execute(() -> sealing.prepare(secrets, value, replaced.get(value.field())));
            } else if (isSelected.test(value)) {
                tasks.execute(() -> sealing.prepareAgain(secrets, value, value));
            }
        }
    }

    /** Returns the later of two hashed trees without the plain values that it has brought from history. */
    public Tree sealBrought(Tree before, Tree after) {
        return TreeSecrets.withFields(
                after,
                nodesAhead(secrets.changes(before, after), value -> false),
                (pair, own) -> sealPlain(pair.place(), pair.ownBefore(), own));
    }

    byte[] sealPlain(LazyPath place, byte[] stored, byte[] own) {
        return sealPlain(place, stored, own, (value, breach) -> false);
    }

    /** Drops the white space around a sealed text, which a block of YAML or a copy from a terminal adds. */
    static ByteString trimmed(SecretValue value) {
        String text = value.bytes().toString(StandardCharsets.ISO_8859_1).strip();
        return SealedText.isSealed(text) ? ByteString.copyFrom(text, StandardCharsets.ISO_8859_1) : value.bytes();
    }

    private static Set<ByteString> bytesOf(List<SecretValue> values) {
        return values.stream().map(SecretValue::bytes).collect(Collectors.toSet());
    }

    /**
     * Returns own fields without plain secrets; the same array if they have none.
     *
     * @param stored the fields before, whose texts are kept for equal values if the commit can reveal them
     * @param isExcused tells the broken rules that do not count for a plain value
     */
    public byte[] sealPlain(
            LazyPath place, byte[] stored, byte[] own, BiPredicate<SecretValue, NodeRules.Breach> isExcused) {
        List<SecretValue> values = secrets.in(place, own);
        List<SecretValue> plain =
                values.stream().filter(value -> !value.isSealed()).toList();
        if (plain.isEmpty()) {
            return own;
        }
        if (plain.size() >= CipherPrefetcher.PARALLEL_MIN) {
            sealing.prefetcher().prefetch(tasks -> prepare(place, stored, own, value -> false, tasks));
        }
        Map<ByteString, Deque<ByteString>> equal = replacedTexts(place, stored, values, plain);
        Map<List<String>, Sealed> texts = new LinkedHashMap<>();
        byte[] sealed = secrets.replaced(place, own, value -> {
            if (value.isSealed()) {
                return value.bytes();
            }
            Deque<ByteString> kept =
                    value.kind() == SecretValue.Kind.UNREADABLE ? null : equal.get(value.withContext());
            ByteString text = kept == null || kept.isEmpty() ? sealing.seal(secrets, value) : kept.remove();
            texts.put(spelling(value.field()), new Sealed(value, text));
            return text;
        });
        noteBreaches(plain.get(0).place(), own, sealed, texts, isExcused);
        return sealed;
    }

    /** Returns the stored texts that plain values replace, by their contexts and values, as far as the commit can reveal them. */
    private Map<ByteString, Deque<ByteString>> replacedTexts(
            LazyPath place, byte[] stored, List<SecretValue> values, List<SecretValue> plain) {
        Set<ByteString> contexts = plain.stream().map(SecretValue::context).collect(Collectors.toSet());
        Set<ByteString> staying = bytesOf(values);
        Map<ByteString, Deque<ByteString>> texts = new HashMap<>();
        for (SecretValue old : secrets.in(place, stored)) {
            boolean isReplaced = contexts.contains(old.context()) && !staying.contains(old.bytes());
            ByteString value =
                    isReplaced && old.state(secrets.keyId()) == SecretValue.State.VALID ? sealing.reveal(old) : null;
            if (value != null) {
                texts.computeIfAbsent(old.holding(value).withContext(), absent -> new ArrayDeque<>())
                        .add(old.bytes());
            }
        }
        return texts;
    }

    /** Keeps for the gate the rules that only the plain values break. The gate finds all other violations itself. */
    private void noteBreaches(
            LazyPath place,
            byte[] plain,
            byte[] sealed,
            Map<List<String>, Sealed> texts,
            BiPredicate<SecretValue, NodeRules.Breach> isExcused) {
        List<NodeRules.Breach> breaches = secrets.breaches(place, plain);
        if (breaches.isEmpty()) {
            return;
        }
        Set<NodeRules.Breach> others = new HashSet<>(secrets.breaches(place, sealed));
        Map<ByteString, List<NodeRules.Breach>> byText = new HashMap<>();
        for (NodeRules.Breach breach : breaches) {
            // No breach is lost, even if the rule names its place in another way.
            Sealed value = texts.getOrDefault(
                    spelling(breach.field()), texts.values().iterator().next());
            if (!others.contains(breach) && !isExcused.test(value.plain(), breach)) {
                byText.computeIfAbsent(value.text(), absent -> new ArrayList<>())
                        .add(breach);
            }
        }
        byText.forEach(sealing::noteBreaches);
    }

    /** Returns the steps of a path, without the difference between names, keys and positions. */
    private static List<String> spelling(FieldPath path) {
        Function<FieldPath.Step, String> text = step -> {
            if (step instanceof FieldPath.Name name) {
                return name.name();
            }
            return step instanceof FieldPath.Key key
                    ? key.key()
                    : step instanceof FieldPath.Index at ? Integer.toString(at.position()) : step.toString();
        };
        return path.steps().stream().map(text).toList();
    }

    /** Returns own fields in which the texts that a predicate selects have the key of the schema, as far as they can be revealed. */
    public byte[] sealAgain(LazyPath place, byte[] own, Predicate<SecretValue> isSelected) {
        if (own.length >= CipherPrefetcher.PARALLEL_MIN * TEXT_BYTES) {
            sealing.prefetcher().prefetch(tasks -> prepare(place, new byte[0], own, isSelected, tasks));
        }
        return secrets.replaced(place, own, value -> {
            ByteString text = isSelected.test(value) ? sealing.sealAgain(secrets, value, value) : null;
            return text == null ? value.bytes() : text;
        });
    }

    /**
     * Returns the hashed tree after a change of keys, with the secrets that have moved sealed for their new places.
     *
     * @throws io.revtree.SecretException if one of them cannot be revealed
     */
    public Tree moved(Tree before, Tree after) {
        List<NodePair> changes = secrets.changes(before, after);
        Map<ByteString, SecretValue> origins = new HashMap<>();
        changes.forEach(pair -> secrets.in(pair.place(), pair.before()).forEach(old -> origins.put(old.bytes(), old)));
        sealing.prefetcher()
                .prefetch(tasks -> changes.forEach(pair -> {
                    for (SecretValue value : secrets.in(pair.place(), pair.after())) {
                        SecretValue old = movedFrom(origins, value);
                        if (old != null) {
                            tasks.execute(() -> sealing.prepareAgain(secrets, old, value));
                        }
                    }
                }));
        return secrets.replaced(after, changes, value -> {
            SecretValue old = movedFrom(origins, value);
            if (old == null) {
                return value.bytes();
            }
            ByteString text = sealing.sealAgain(secrets, old, value);
            if (text == null) {
                throw TreeSecrets.refusal(
                        old,
                        "is a secret that must be sealed for its new path, but " + sealing.whyNotAgain(secrets, old));
            }
            return text;
        });
    }

    /** Returns a text at its earlier place; null if it has not moved. */
    private static @Nullable SecretValue movedFrom(Map<ByteString, SecretValue> origins, SecretValue value) {
        SecretValue old = origins.get(value.bytes());
        return old == null || !old.isSealed() || old.context().equals(value.context()) ? null : old;
    }
}
