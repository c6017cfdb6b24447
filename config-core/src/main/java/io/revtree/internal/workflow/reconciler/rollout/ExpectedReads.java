package io.revtree.internal.workflow.reconciler.rollout;

import com.google.protobuf.ByteString;
import io.revtree.ConfigPath;
import io.revtree.internal.proto.schema.NodeType;
import io.revtree.internal.workflow.reconciler.due.CommitState;
import io.revtree.internal.workflow.reconciler.input.Read;
import io.revtree.internal.workflow.reconciler.input.ReadResult;
import io.revtree.internal.workflow.reconciler.input.TargetKeys;
import io.revtree.internal.workflow.reconciler.settings.DeclaredReads;
import io.revtree.internal.workflow.reconciler.stored.CallResult;
import io.revtree.internal.workflow.reconciler.stored.LedgerRecords;
import io.revtree.internal.workflow.reconciler.stored.ReaderIndex;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The prediction of the reads that the next call of a new or edited target will make. Without it, a switch that is pointed at a profile would
 * get that profile's halted change without a wave. Not thread-safe.
 *
 * <p>The reads of agents and programs follow from their options. Those of a Java driver follow from an <em>example</em>, which is the target's
 * last success or that of another target: if a switch with {@code profile=office} has read {@code /profiles/office}, one with
 * {@code profile=lab} will read {@code /profiles/lab}.
 */
final class ExpectedReads {

    /** The limit on the results among which an example is sought, if the first ones are failures. */
    private static final int SEARCHED_MAX = 1_000;

    private final LedgerRecords records;
    private final CommitState head;
    private @Nullable CallResult example;

    ExpectedReads(LedgerRecords records, CommitState head) {
        this.records = records;
        this.head = head;
    }

    /** Returns the call from which the reads of new targets follow; null if none has succeeded. */
    @Nullable
    CallResult example() {
        if (example == null) {
            example = records.results()
                    .all()
                    .limit(SEARCHED_MAX)
                    .filter(CallResult::hasApplied)
                    .findFirst()
                    .orElse(null);
        }
        return example;
    }

    /** Returns the reads of a target that the head has, given its last call. */
    Stream<Read> of(String path, @Nullable CallResult last) {
        DeclaredReads options = records.declaredReads();
        if (options != null) {
            NodeType root = head.tree().context().rootType();
            return Stream.concat(
                    options.paths().stream().map(read -> Read.content(read, -1).canonical(root, root)),
                    options.hasReferences() ? references(path) : Stream.empty());
        }
        CallResult call = last != null && last.hasApplied() ? last : example();
        if (call == null) {
            records.changeSearch().setLacksExampleCall(true);
        }
        if (call == null || call.appliedReads().isEmpty()) {
            return Stream.empty();
        }
        Map<String, Set<String>> theirs = keys(call.path(), call.applied().content());
        Map<String, Set<String>> ours = keys(path, head.content(path));
        return call.appliedReads().stream()
                .map(ReadResult::read)
                .flatMap(read -> read.isOfReferences()
                        ? references(path)
                        : translated(read.path(), theirs, ours).stream().map(read::at))
                .filter(read -> read.text().length() <= TargetKeys.CHARS_MAX)
                .distinct()
                .limit(ReaderIndex.READS_MAX);
    }

    private Stream<Read> references(String path) {
        NodeType root = head.tree().context().rootType();
        return head.referredBy(ConfigPath.parse(path)).stream()
                .map(node -> Read.content(node, -1).canonical(root, root));
    }

    /** Returns the values of a target by place. The segments of its path are values too. */
    private Map<String, Set<String>> keys(String path, ByteString content) {
        NodeType type = head.typeAt(path);
        Map<String, Set<String>> keys = new PlaceDiff(type, null, type.parse(content.toByteArray())).asKeys();
        List<String> segments = ConfigPath.parse(path).segments();
        IntStream.range(0, segments.size()).forEach(i -> keys.put("/" + i, Set.of(segments.get(i))));
        return keys;
    }

    /** Returns the paths that correspond to a read of the example: each key that was one of its values is replaced by the target's values there. */
    private List<ConfigPath> translated(
            ConfigPath read, Map<String, Set<String>> theirs, Map<String, Set<String>> ours) {
        if (read.isRoot()) {
            return List.of(read);
        }
        String last = read.segments().get(read.segments().size() - 1);
        List<String> places = !head.isContainer(read.above())
                ? List.of()
                : theirs.keySet().stream()
                        .filter(place -> theirs.getOrDefault(place, Set.of()).contains(last))
                        .toList();
        Set<String> keys = new TreeSet<>(places.isEmpty() ? Set.of(last) : Set.of());
        places.forEach(place -> ours.getOrDefault(place, Set.of()).stream()
                .filter(key -> key.equals(last)
                        || !(key.isEmpty()
                                || theirs.getOrDefault(place, Set.of()).contains(key)))
                .forEach(keys::add));
        return translated(read.above(), theirs, ours).stream()
                .flatMap(above -> keys.stream().map(above::with))
                .limit(ReaderIndex.READS_MAX)
                .toList();
    }
}
